package onsite.app.platform.submissions;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.store.SubmissionId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Locks on the submissions that a server is judging. Several servers can share a data folder, and one that starts must
/// only take over submissions that no live server holds.
///
/// Each claim locks one byte of a file. The operating system releases the locks of a process when it ends, even if it
/// is killed. Thread-safe.
public final class JudgingLocks implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(JudgingLocks.class);

    private final FileChannel file;

    /// Empty where the file system doesn't support locks, such as some network file systems. There,
    /// two servers may judge the same submission.
    private final Map<SubmissionId, Optional<FileLock>> held = new HashMap<>();

    private JudgingLocks(FileChannel file) {
        this.file = file;
    }

    /// @param file the same for all servers on a data folder; created if it is missing
    /// @throws StoreException if it can't be written
    public static JudgingLocks open(Path file) {
        DataFolder.createPrivate(file);
        try {
            return new JudgingLocks(FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        } catch (IOException e) {
            throw new StoreException("The file " + file + " can't be written.", e);
        }
    }

    /// @return false if this server or another one is working on this submission
    public synchronized boolean claim(SubmissionId id) {
        if (held.containsKey(id)) {
            return false;
        }
        Optional<FileLock> lock = Optional.empty();
        try {
            lock = Optional.ofNullable(file.tryLock(position(id), 1, false));
            if (lock.isEmpty()) {
                return false;
            }
        } catch (OverlappingFileLockException e) {
            return false; // another server in this process
        } catch (IOException e) {
            log.debug("submission {} can't be locked", id, e);
        }
        held.put(id, lock);
        return true;
    }

    public synchronized void release(SubmissionId id) {
        Optional<FileLock> lock = held.getOrDefault(id, Optional.empty());
        held.remove(id);
        try {
            if (lock.isPresent()) {
                lock.get().release();
            }
        } catch (IOException e) {
            log.debug("the lock of submission {} is gone already", id, e);
        }
    }

    /// A lock can be anywhere in the file, however short the file is.
    private static long position(SubmissionId id) {
        byte[] name = id.text().getBytes(StandardCharsets.US_ASCII);
        return UUID.nameUUIDFromBytes(name).getMostSignificantBits() >>> 2;
    }

    /// Releases all claims.
    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            log.debug("the file of claims can't be closed", e);
        }
    }
}
