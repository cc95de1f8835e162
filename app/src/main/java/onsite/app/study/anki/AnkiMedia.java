package onsite.app.study.anki;

import io.airlift.compress.v3.MalformedInputException;
import io.airlift.compress.v3.zstd.ZstdInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import onsite.app.platform.cards.CardPicture;
import onsite.app.platform.text.Json;
import onsite.catalog.file.Sha256Builder;

/// The pictures that a file's cards use. Reads each from the package when a card first names it.
final class AnkiMedia {
    private static final int LIST_BYTES_MAX = 20_000_000;

    private interface Source {
        byte[] read() throws IOException;
    }

    private final Map<String, Source> files = new HashMap<>();
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, CardLoss> failures = new HashMap<>();
    private final Map<String, CardPicture> pictures = new HashMap<>();
    private long bytes;

    /// Reads the list of a package's files. The package must stay open while cards are converted.
    ///
    /// @param compressed whether it has the newest format, with zstd and protobuf
    void list(ZipFile zip, boolean compressed) throws IOException {
        byte[] list = read(zip, "media", compressed, LIST_BYTES_MAX);
        Map<String, String> entries = new HashMap<>();
        if (compressed) {
            for (byte[] entry : Protobuf.values(list, 1)) {
                entries.put(String.valueOf(entries.size()), Protobuf.text(entry, 1));
            }
        } else {
            Json.MAPPER
                    .readTree(list)
                    .properties()
                    .forEach(entry ->
                            entries.put(entry.getKey(), entry.getValue().asText()));
        }
        entries.forEach((entry, name) ->
                files.put(normalized(name), () -> read(zip, entry, compressed, CardPicture.BYTES_MAX + 1)));
    }

    private static byte[] read(ZipFile zip, String name, boolean compressed, int bytesMax) throws IOException {
        ZipEntry entry = zip.getEntry(name);
        if (entry == null) {
            return new byte[0];
        }
        try (InputStream packed = zip.getInputStream(entry);
                InputStream in = compressed ? new ZstdInputStream(packed) : packed) {
            return in.readNBytes(bytesMax);
        } catch (MalformedInputException | IOException e) {
            throw AnkiPackageReader.damaged(e);
        }
    }

    private static String normalized(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFC);
    }

    /// By Onsite's names.
    Map<String, CardPicture> pictures() {
        return pictures;
    }

    /// Onsite's name for the picture at an address. If there's none, it adds the cause to `losses`.
    Optional<String> name(String address, Set<CardLoss> losses) {
        String key = new Sha256Builder().add(address).hex(); // an address can hold a whole picture
        if (!names.containsKey(key) && !failures.containsKey(key)) {
            load(key, address).ifPresent(loss -> failures.put(key, loss));
        }
        Optional.ofNullable(failures.get(key)).ifPresent(losses::add);
        return Optional.ofNullable(names.get(key));
    }

    private Optional<CardLoss> load(String key, String address) {
        if (address.matches("(?is)(https?:)?//.*")) {
            return Optional.of(CardLoss.WEB_PICTURE);
        }
        byte[] content = content(address);
        if (content.length == 0) {
            return Optional.of(CardLoss.MISSING_PICTURE);
        }
        if (content.length > CardPicture.BYTES_MAX) {
            return Optional.of(CardLoss.LARGE_PICTURE);
        }
        Optional<String> name = CardPicture.nameOf(content);
        if (name.isEmpty()) {
            return Optional.of(CardLoss.PICTURE_FORMAT);
        }
        if (!pictures.containsKey(name.get())) {
            if (bytes + content.length > CardPicture.TOTAL_BYTES_MAX) {
                return Optional.of(CardLoss.NO_ROOM);
            }
            bytes += content.length;
            pictures.put(name.get(), CardPicture.of(content));
        }
        names.put(key, name.get());
        return Optional.empty();
    }

    /// Empty if the address leads nowhere.
    private byte[] content(String address) {
        try {
            if (address.startsWith("data:")) {
                String data = decoded(address.substring(address.indexOf(',') + 1));
                return address.contains(";base64,")
                        ? Base64.getMimeDecoder().decode(data)
                        : data.getBytes(StandardCharsets.UTF_8);
            }
            String name = files.containsKey(normalized(address)) ? address : decoded(address);
            return files.getOrDefault(normalized(name), () -> new byte[0]).read();
        } catch (IllegalArgumentException e) { // not a valid address
            return new byte[0];
        } catch (IOException e) {
            throw AnkiPackageReader.damaged(e);
        }
    }

    private static String decoded(String address) {
        return URLDecoder.decode(address.replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
