package onsite.runner.sandbox;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;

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
        var usage = new Usage();
        try {
            Files.walkFileTree(path, usage);
        } catch (IOException _) {
            return Double.POSITIVE_INFINITY;
        }
        return Math.max((double) usage.entries / ENTRIES_MAX, (double) usage.bytes / Math.max(1, bytesMax));
    }

    /// Adds up a folder while a program changes it.
    private static final class Usage extends SimpleFileVisitor<Path> {
        private int entries = -1; // the folder itself doesn't count
        private long bytes;

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return count(0);
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            return count(attributes.size());
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (e instanceof NoSuchFileException || e instanceof NotDirectoryException) {
                return FileVisitResult.CONTINUE; // it has just been deleted or replaced
            }
            throw e;
        }

        private FileVisitResult count(long size) {
            bytes += size;
            entries++;
            return entries < 3 * ENTRIES_MAX ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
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
