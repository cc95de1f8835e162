package onsite.app.platform.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/// Which Onsite this is.
public final class Version {
    private Version() {}

    /// Such as `1.1.0`. The build copies it from `pom.xml`.
    public static String number() {
        try (InputStream in = Objects.requireNonNull(Version.class.getResourceAsStream("version.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The commit of the clone or package, or `unknown`. The launcher passes it to `--version` and to the server.
    public static String commit() {
        return System.getProperty("onsite.commit", "unknown");
    }
}
