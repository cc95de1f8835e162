package onsite.workshop.sandbox;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Files in a cache that several processes share. Any process may be killed at any moment, so a
/// file is either missing or complete. One process creates it while the others wait.
public final class CacheFile {
    private static final Logger LOG = LoggerFactory.getLogger(CacheFile.class);
    private static final Map<Path, Object> LOCKS = new ConcurrentHashMap<>();

    private CacheFile() {}

    /// Creates one file. The file must appear complete, by a move.
    public interface Maker {
        void make() throws IOException, InterruptedException;
    }

    /// Calls the maker unless the file exists. If the process that holds the lock dies, the lock is
    /// released.
    public static void makeOnce(Path file, Maker maker) throws IOException, InterruptedException {
        if (Files.exists(file)) {
            return;
        }
        Files.createDirectories(file.getParent());
        // A file lock belongs to the whole process, so threads need a lock of their own.
        synchronized (LOCKS.computeIfAbsent(file, missing -> new Object())) {
            try (var channel =
                            FileChannel.open(
                                    file.resolveSibling(file.getFileName() + ".lock"),
                                    StandardOpenOption.CREATE,
                                    StandardOpenOption.WRITE);
                    var _ = lock(channel).orElse(null)) {
                if (!Files.exists(file)) {
                    maker.make();
                }
            }
        }
    }

    /// Some network file systems don't support locks. There, two processes may do the same work.
    private static Optional<FileLock> lock(FileChannel channel) throws IOException {
        try {
            return Optional.of(channel.lock());
        } catch (java.nio.channels.ClosedChannelException | java.io.InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            LOG.debug("no file lock", e);
            return Optional.empty();
        }
    }

    /// Writes a file that anybody may read, unless it already has this content.
    public static Path write(Path file, byte[] content) throws IOException {
        if (Files.isRegularFile(file) && Arrays.equals(Files.readAllBytes(file), content)) {
            return file;
        }
        Files.createDirectories(file.getParent());
        Path unfinished = Files.createTempFile(file.getParent(), "new", ".tmp");
        try {
            Files.write(unfinished, content);
            unfinished.toFile().setReadable(true, false);
            return Files.move(
                    unfinished,
                    file,
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }
}
