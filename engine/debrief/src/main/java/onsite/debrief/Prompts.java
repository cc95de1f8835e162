package onsite.debrief;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/// Reads the texts that models get, which are resources of this package.
final class Prompts {

    private Prompts() {}

    static String read(String name) {
        try (InputStream in = Objects.requireNonNull(Prompts.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
