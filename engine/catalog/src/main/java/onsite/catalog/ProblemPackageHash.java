package onsite.catalog;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// A SHA-256 hash of everything that verdicts depend on. Each part includes its name and length, so moving text between
/// parts changes the hash.
final class ProblemPackageHash {
    private final MessageDigest digest;

    ProblemPackageHash() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256, but this one", e);
        }
    }

    ProblemPackageHash with(String name, String text) {
        feed(name);
        feed(text);
        return this;
    }

    private void feed(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        digest.update((bytes.length + ":").getBytes(StandardCharsets.UTF_8));
        digest.update(bytes);
    }

    /// Returns 64 hex digits. Don't use this object afterward.
    String hex() {
        return HexFormat.of().formatHex(digest.digest());
    }
}
