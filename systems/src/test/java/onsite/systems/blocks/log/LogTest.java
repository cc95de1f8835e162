package onsite.systems.blocks.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogTest {
    @TempDir
    private Path folder;

    @Test
    void halfALineFromACrashIsDropped() throws IOException {
        Path file = folder.resolve("log");
        try (var log = new Log(file)) {
            log.append("first");
        }
        Files.writeString(file, "sec", StandardOpenOption.APPEND);
        try (var log = new Log(file)) {
            log.append("zweite ✓");
        }
        var lines = new ArrayList<String>();
        Log.read(file, lines::add);
        assertThat(lines).containsExactly("first", "zweite ✓");
    }
}
