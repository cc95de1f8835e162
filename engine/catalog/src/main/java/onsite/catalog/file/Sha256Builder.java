package onsite.catalog.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Builds a SHA-256 hash of strings and files.
public final class Sha256Builder {
    private final MessageDigest digest = newDigest();

    /// A plain digest, for hashes whose parts have no length prefix.
    public static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /// Reads every file under a folder, keyed by relative path. Follows symbolic links.
    public static SortedMap<String, byte[]> files(Path folder) throws IOException {
        var files = new TreeMap<String, byte[]>();
        try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(folder.relativize(file).toString(), Files.readAllBytes(file));
            }
        }
        return files;
    }

    public Sha256Builder add(String text) {
        return add(text.getBytes(StandardCharsets.UTF_8));
    }

    public Sha256Builder add(SortedMap<String, byte[]> files) {
        files.forEach((name, bytes) -> add(name).add(bytes));
        return this;
    }

    /// Length-prefixed, so that "ab" + "c" hashes differently from "a" + "bc".
    private Sha256Builder add(byte[] bytes) {
        digest.update((bytes.length + ":").getBytes(StandardCharsets.US_ASCII));
        digest.update(bytes);
        return this;
    }

    /// Returns 64 hex digits. Don't use this object afterward.
    public String hex() {
        return HexFormat.of().formatHex(digest.digest());
    }
}
