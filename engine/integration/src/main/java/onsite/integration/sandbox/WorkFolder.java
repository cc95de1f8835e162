package onsite.integration.sandbox;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import onsite.runner.sandbox.BuildFolder;

/// The folder that a candidate's program runs in, and can write to. Use its files only while the program isn't running.
public record WorkFolder(Path path) {
    private static final int ENTRIES_MAX = 1_000;
    private static final long BYTES_MAX = 32L << 20;

    public void write(String name, byte[] content) throws IOException {
        Path file = path.resolve(name);
        BuildFolder.delete(file); // the program may have put a link there
        Files.write(file, content, StandardOpenOption.CREATE_NEW);
        file.toFile().setReadable(true, false);
        file.toFile().setWritable(true, false);
    }

    public void clear() throws IOException {
        try (Stream<Path> entries = Files.list(path)) {
            for (Path entry : entries.toList()) {
                BuildFolder.delete(entry);
            }
        }
    }

    /// Whether it holds more than 1,000 files or 32 MB. Safe while the program runs.
    public boolean isOverfull() {
        try (Stream<Path> walked = Files.walk(path)) {
            List<Path> entries = walked.limit(ENTRIES_MAX + 2).toList();
            return entries.size() > ENTRIES_MAX + 1
                    || entries.stream()
                                    .mapToLong(entry -> entry.toFile().length())
                                    .sum()
                            > BYTES_MAX;
        } catch (IOException | UncheckedIOException e) {
            // A file may vanish at any time, but an unreadable folder could hide anything.
            return (e instanceof UncheckedIOException ? e.getCause() : e) instanceof AccessDeniedException;
        }
    }
}
