package onsite.app.platform.command;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import onsite.app.platform.text.TerminalColors;

/// A command line for the running server. Only two processes of the same build exchange it, so its
/// encoding is the one that's quickest to load.
///
/// @param key see [RunningServerInfo#key]
/// @param directory the client's working directory
/// @param content the client's content folder
/// @param paint of the client's terminal
/// @param lively see [onsite.app.platform.text.Terminal#lively]
public record RemoteCommandRequest(
        String key, Path directory, Path content, TerminalColors paint, boolean lively, List<String> words) {
    public static final String PATH = "/api/v1/commands";

    public RemoteCommandRequest {
        words = List.copyOf(words);
    }

    public byte[] bytes() throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.writeUTF(key);
        out.writeUTF(directory.toString());
        out.writeUTF(content.toString());
        out.writeUTF(paint.name());
        out.writeBoolean(lively);
        for (String word : words) {
            out.writeUTF(word);
        }
        return bytes.toByteArray();
    }

    /// @throws IOException if the bytes aren't a request
    public static RemoteCommandRequest read(byte[] bytes) throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(bytes));
        try {
            String key = in.readUTF();
            Path directory = Path.of(in.readUTF());
            Path content = Path.of(in.readUTF());
            TerminalColors paint = TerminalColors.valueOf(in.readUTF());
            boolean lively = in.readBoolean();
            List<String> words = new ArrayList<>();
            do {
                words.add(in.readUTF());
            } while (in.available() > 0);
            return new RemoteCommandRequest(key, directory, content, paint, lively, words);
        } catch (IllegalArgumentException e) {
            throw new IOException(e);
        }
    }
}
