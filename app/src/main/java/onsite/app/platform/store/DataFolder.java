package onsite.app.platform.store;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;
import org.slf4j.LoggerFactory;

/// The data folder: `ONSITE_HOME`, or `~/.onsite`. Other users of the machine can't open it.
///
/// @param directory exists and is writable after [#open]
public record DataFolder(Path directory) {
    private static final Set<PosixFilePermission> FOLDER = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");

    /// Only resolves the path, which may not exist. Loads no library, so this class has no static logger.
    public static DataFolder at(Map<String, String> environment, Path userHome) {
        String named = environment.getOrDefault("ONSITE_HOME", "");
        return new DataFolder(
                named.isBlank() ? userHome.resolve(".onsite") : Path.of(named).toAbsolutePath());
    }

    /// Creates the folder if it's missing.
    ///
    /// @throws StoreException if it can't be read or written
    public static DataFolder open(Map<String, String> environment, Path userHome) {
        Path directory = at(environment, userHome).directory();
        try {
            Files.createDirectories(directory);
            // isWritable only checks the mode bits; only a write reveals a read-only disk.
            Files.delete(Files.createTempFile(directory, "writable", ".probe"));
            keepPrivate(directory);
        } catch (IOException e) {
            if (DiskFullException.caused(e)) {
                throw new DiskFullException(directory, e);
            }
            throw new StoreException(
                    "The home folder "
                            + directory
                            + " can't be read and written. Change its permissions, or set"
                            + " ONSITE_HOME to another folder.",
                    e);
        }
        return new DataFolder(directory);
    }

    /// Removes permissions that an older version, or copying the folder, gave to other users. It
    /// leaves permissions inside the cache alone: sandboxes that run as other users read some files
    /// there, and nobody else can get into the folder above it.
    private static void keepPrivate(Path directory) throws IOException {
        restrict(directory, FOLDER);
        try (var entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    restrict(entry, FOLDER);
                } else if (Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)) {
                    restrict(entry, FILE);
                }
            }
        }
    }

    private static void restrict(Path path, Set<PosixFilePermission> allowed) {
        var view = Files.getFileAttributeView(path, PosixFileAttributeView.class);
        try {
            if (view != null && !view.readAttributes().permissions().equals(allowed)) {
                view.setPermissions(allowed);
            }
        } catch (NoSuchFileException e) {
            // Another Onsite process has deleted it.
        } catch (IOException e) {
            // Some file systems have no permissions, and some folders belong to other users.
            LoggerFactory.getLogger(DataFolder.class)
                    .warn("other users may be able to read {}: {}", path, e.getMessage());
        }
    }

    /// Creates an empty file that only its owner can read, unless it exists.
    public static void createPrivate(Path file) {
        try {
            if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.createFile(file, PosixFilePermissions.asFileAttribute(FILE));
            } else {
                Files.createFile(file);
            }
        } catch (FileAlreadyExistsException e) {
            // Leave an existing file alone.
        } catch (IOException e) {
            throw DiskFullException.caused(e)
                    ? new DiskFullException(file, e)
                    : new StoreException("The file " + file + " can't be created.", e);
        }
    }

    public Path database() {
        return directory.resolve("onsite.db");
    }

    /// The lock file for [JudgingLocks].
    public Path claims() {
        return directory.resolve("judging.lock");
    }

    /// The folder for derived data: test sets, measured limits, build caches.
    public Path cache() {
        return directory.resolve("cache");
    }
}
