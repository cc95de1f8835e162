package onsite.runner.run;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// Writes a program's standard input.
@FunctionalInterface
public interface StdinSource {
    void write(OutputStream out) throws IOException;

    static StdinSource of(Path file) {
        return out -> Files.copy(file, out);
    }
}
