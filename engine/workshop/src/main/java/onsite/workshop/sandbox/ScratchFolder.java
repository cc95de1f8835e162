package onsite.workshop.sandbox;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A folder on the host that stands in for a process's `/tmp` where nothing can be mounted.
///
/// @param bytesMax for all its files together
record ScratchFolder(Path path, long bytesMax) {
    private static final int ENTRIES_MAX = 1_000;

    /// @param cache the judge's own folder
    static ScratchFolder create(Path cache, long bytesMax) throws IOException {
        Path folder = Files.createTempDirectory(BuildFolder.open(cache), "scratch");
        return new ScratchFolder(folder.toRealPath(), bytesMax);
    }

    /// How full it is: 1 at its limit of bytes or of entries. A folder that hides its contents is overfull.
    double fullness() {
        try (Stream<Path> entries = Files.walk(path)) {
            var sizes = entries.skip(1)
                    .limit(3 * ENTRIES_MAX)
                    .mapToLong(entry ->
                            Files.isDirectory(entry) ? 0 : entry.toFile().length())
                    .summaryStatistics();
            return Math.max((double) sizes.getCount() / ENTRIES_MAX, (double) sizes.getSum() / Math.max(1, bytesMax));
        } catch (UncheckedIOException e) {
            return e.getCause() instanceof NoSuchFileException ? 0 : Double.POSITIVE_INFINITY;
        } catch (IOException _) {
            return 0; // it's deleted
        }
    }

    void delete() {
        try {
            BuildFolder.delete(path);
        } catch (IOException _) {
            // A program can make folders that it may not list, and paths that are too long for Java.
            var _ = ExecutableFinder.outputOf(
                    List.of("/bin/sh", "-c", "chmod -R u+rwx \"$0\"; rm -rf \"$0\"", path.toString()));
        }
    }
}
