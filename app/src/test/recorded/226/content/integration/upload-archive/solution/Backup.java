import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;

class Backup {
    private static final int ATTEMPTS = 6;
    private static final int PIECE_BYTES = 4096;

    private final Api api;
    private final String name;
    private final byte[] content;

    /** Holds the upload's ID, so that it survives a restart. */
    private final Path note;

    Backup(Api api, String name) throws IOException {
        this.api = api;
        this.name = name;
        content = Files.readAllBytes(Path.of(name));
        note = Path.of(name + ".upload");
    }

    void upload() throws IOException, InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            boolean small = content.length <= PIECE_BYTES;
            if (small ? api.put("/v1/files/" + name, content) : sendRest()) {
                return;
            }
            Thread.sleep(Duration.ofSeconds(1 << attempt));
        }
        throw new IOException(name + " failed " + ATTEMPTS + " times");
    }

    void uploadAgain() throws IOException, InterruptedException {
        Files.deleteIfExists(note);
        upload();
    }

    /** Sends pieces from Tamarack's offset on. Returns false if one fails. */
    private boolean sendRest() throws IOException, InterruptedException {
        String path = "/v1/uploads/" + uploadId();
        int offset = api.get(path).get("offset").asInt();
        while (offset < content.length) {
            int end = Math.min(offset + PIECE_BYTES, content.length);
            if (!api.put(path + "?offset=" + offset, Arrays.copyOfRange(content, offset, end))) {
                return false;
            }
            offset = end;
        }
        return true;
    }

    private String uploadId() throws IOException, InterruptedException {
        if (!Files.exists(note)) {
            Json upload = api.post("/v1/uploads", Map.of("name", name, "size", content.length));
            Files.writeString(note, upload.get("id").text());
        }
        return Files.readString(note);
    }
}
