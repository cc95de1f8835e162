package onsite.app.platform.store.database;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.sql.DataSource;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.store.DiskFullException;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.store.StoreUnusableException;
import onsite.app.platform.store.erasure.SpeechEraser;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/// Creates and prunes online backups, in the folder `backups` beside the database. Each is a single SQLite file with
/// every commit from before it began. Making one doesn't block writers.
public final class BackupService {
    private static final DateTimeFormatter SECOND = DateTimeFormatter.ofPattern("uuuu-MM-dd-HHmmss", Locale.ROOT);

    private static final String DAMAGED = "damaged-";

    private static final Duration LOCK_PATIENCE = Duration.ofMinutes(10);
    private static final Duration LOCK_POLL = Duration.ofMillis(50);

    private final Path database;
    private volatile String failure = "";

    public BackupService(Path database) {
        this.database = database;
    }

    /// Why a copy was made.
    public enum Reason {
        DAILY("daily-", "Daily", 7),
        UPDATE("before-update-", "Before an update", 3),
        MANUAL("manual-", "Made by you", Integer.MAX_VALUE);

        private final String prefix;
        private final String label;
        private final int kept;

        Reason(String prefix, String label, int kept) {
            this.prefix = prefix;
            this.label = label;
            this.kept = kept;
        }

        public String label() {
            return label;
        }

        /// How many of the latest copies Onsite keeps.
        public int kept() {
            return kept;
        }
    }

    public record Backup(Path file, Reason reason, Instant at, long bytes) {}

    public Path folder() {
        return database.resolveSibling("backups");
    }

    /// The newest first.
    public List<Backup> all() {
        try (Stream<Path> files = Files.list(folder())) {
            return files.flatMap(BackupService::backup)
                    .sorted(Comparator.comparing(Backup::at)
                            .thenComparing(Backup::file)
                            .reversed())
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static Stream<Backup> backup(Path file) {
        String name = file.getFileName().toString();
        File there = file.toFile();
        return Stream.of(Reason.values())
                .filter(reason -> name.startsWith(reason.prefix) && name.endsWith(".db"))
                .map(reason -> new Backup(file, reason, Instant.ofEpochMilli(there.lastModified()), there.length()));
    }

    /// The file name for a manual backup.
    public static String manualName(ZonedDateTime now) {
        return Reason.MANUAL.prefix + SECOND.format(now) + ".db";
    }

    /// Where [DatabaseRecovery] keeps a damaged database.
    Path damaged(ZonedDateTime now) throws IOException {
        return Files.createDirectories(folder()).resolve(DAMAGED + SECOND.format(now) + ".db");
    }

    /// Copies everything.
    ///
    /// @throws StoreException if that fails, which leaves no file behind
    public void save(Store store, Path target, Instant now) {
        store.check();
        copy(store.source(), target, now, _ -> true);
    }

    /// Makes today's backup, unless it exists or the database is empty. It omits transcripts, so that deleting one
    /// really erases it.
    ///
    /// @throws StoreException if that fails, which leaves the older backups alone
    public void daily(Store store, ZonedDateTime now) {
        try {
            exclusively(() -> copyOnce(store, now));
            failure = "";
        } catch (StoreException e) {
            failure = String.valueOf(e.getMessage());
            throw e;
        }
    }

    /// Why [#daily] failed last time; empty if it didn't.
    public String failure() {
        return failure;
    }

    private void copyOnce(Store store, ZonedDateTime now) {
        Path target = folder().resolve(Reason.DAILY.prefix + now.toLocalDate() + ".db");
        if (Files.exists(target) || store.isEmpty()) {
            return;
        }
        store.check();
        File file = database.toFile();
        // The last free space is better spent on the next submission.
        if (file.getUsableSpace() < 2 * file.length()) {
            throw new StoreException("The disk of " + folder() + " is too full for today's backup.");
        }
        copy(store.source(), target, now.toInstant(), copy -> {
            try (Handle handle = Jdbi.open(copy)) {
                handle.createQuery("pragma secure_delete = on").mapToMap().list();
                SpeechEraser.eraseSpoken(handle);
                handle.execute("delete from entries where body is not null and kind = ?", LinkedKind.TRANSCRIPT.word());
            }
            return true;
        });
        prune(Reason.DAILY, target);
    }

    /// Keeps a daily backup and an erasure apart, in every process. Otherwise, the backup could begin before the
    /// erasure, and end after it.
    public void exclusively(Runnable work) {
        synchronized (BackupService.class) { // a file's lock belongs to the whole process
            Path lock = database.resolveSibling("backups.lock");
            DataFolder.createPrivate(lock);
            try (FileChannel file = FileChannel.open(lock, StandardOpenOption.WRITE);
                    var _ = awaitLock(file)) {
                work.run();
            } catch (IOException e) {
                throw DiskFullException.caused(e)
                        ? new DiskFullException(folder(), e)
                        : new StoreException("The backups in " + folder() + " can't be locked.", e);
            }
        }
    }

    private FileLock awaitLock(FileChannel file) throws IOException {
        for (long polls = LOCK_PATIENCE.dividedBy(LOCK_POLL); polls > 0; polls--) {
            FileLock lock = file.tryLock();
            if (lock != null) {
                return lock;
            }
            LockSupport.parkNanos(LOCK_POLL.toNanos());
        }
        throw new StoreException("Another Onsite has been writing to " + folder() + " for " + LOCK_PATIENCE.toMinutes()
                + " minutes. Resume it or end it.");
    }

    /// The files in the folder that an erasure doesn't change: the person's own backups, and damaged databases.
    public List<Path> untouchedByErasures() {
        return Stream.concat(
                        all().stream()
                                .filter(each -> each.reason() == Reason.MANUAL)
                                .map(Backup::file),
                        named(name -> name.startsWith(DAMAGED) && name.endsWith(".db")))
                .toList();
    }

    /// Includes damaged databases.
    public void deleteAutomatic() {
        List<Path> files = named(name -> Stream.of(Reason.DAILY.prefix, Reason.UPDATE.prefix, DAMAGED)
                        .anyMatch(name::startsWith))
                .toList();
        for (Path file : files) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                throw new StoreException("The backup " + file + " can't be deleted, so delete it yourself.", e);
            }
        }
    }

    private Stream<Path> named(Predicate<String> name) {
        return Stream.ofNullable(folder().toFile().list())
                .flatMap(Stream::of)
                .filter(name)
                .sorted()
                .map(folder()::resolve);
    }

    /// Backs up the database before a migration.
    public void beforeUpdate(DataSource source, String version) {
        Path target = folder().resolve(Reason.UPDATE.prefix + version + ".db");
        // Another process may have migrated the database in the meantime, and kept a copy.
        copy(source, target, null, copy -> SchemaVersion.version(copy).equals(Optional.of(version)));
        prune(Reason.UPDATE, target);
    }

    private interface Finish {
        /// @return whether to keep the copy
        boolean apply(Connection copy) throws SQLException;
    }

    private void copy(DataSource source, Path target, @Nullable Instant at, Finish finish) {
        Path part = part(target);
        try {
            if (target.startsWith(folder())) {
                Files.createDirectories(folder());
            }
            Files.deleteIfExists(part);
            try (Connection connection = source.getConnection()) {
                SqliteBackend.copy(connection, part);
            }
            try (Connection copy = SqliteBackend.connect(part, false)) {
                if (!finish.apply(copy)) {
                    return;
                }
            }
            if (at != null) {
                Files.setLastModifiedTime(part, FileTime.from(at));
            }
            Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException | SQLException | JdbiException e) {
            throw DiskFullException.caused(e)
                    ? new DiskFullException(target, e)
                    : SqliteBackend.isDamaged(e)
                            ? StoreUnusableException.damaged(database, e)
                            : new StoreException("The backup " + target + " can't be written.", e);
        } finally {
            var _ = part.toFile().delete();
        }
    }

    /// @param newest stays, even if the clock was set back
    private void prune(Reason reason, Path newest) {
        all().stream()
                .filter(each -> each.reason() == reason && !each.file().equals(newest))
                .skip(reason.kept - 1L)
                .forEach(each -> {
                    var _ = each.file().toFile().delete();
                });
        deleteParts();
    }

    /// Where this process writes a backup until it's complete.
    public static Path part(Path target) {
        return Path.of(target + "." + ProcessHandle.current().pid() + ".part");
    }

    /// Deletes the partial files of killed processes.
    public void deleteParts() {
        File[] parts = folder().toFile().listFiles((_, name) -> name.matches(".*\\.db\\.\\d{1,9}\\.part"));
        for (File part : parts == null ? new File[0] : parts) {
            long pid = Long.parseLong(part.getName().replaceFirst(".*\\.(\\d+)\\.part", "$1"));
            if (ProcessHandle.of(pid).isEmpty()) {
                var _ = part.delete();
            }
        }
    }
}
