package onsite.app.platform.store.database;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import onsite.app.platform.text.AtomicFile;
import org.slf4j.LoggerFactory;
import org.sqlite.util.LibraryLoaderUtil;

/// Extracts SQLite's native library to the folder in `onsite.native`. Otherwise, the driver extracts it to the
/// temporary folder on every start.
public final class SqliteNativeLibrary {
    private SqliteNativeLibrary() {}

    /// Call before opening a database. Safe to call from several processes at once.
    public static void unpack() {
        String folder = System.getProperty("onsite.native");
        if (folder == null) {
            return;
        }
        String name = LibraryLoaderUtil.getNativeLibName();
        String resource = LibraryLoaderUtil.getNativeLibResourcePath() + "/" + name;
        try (InputStream packed = LibraryLoaderUtil.class.getResourceAsStream(resource)) {
            if (packed != null) { // else there is none for this machine, as the store will say
                Path file = Files.createDirectories(Path.of(folder)).resolve(name);
                AtomicFile.write(file, packed::transferTo);
                file.toFile().setReadable(true, false); // whoever may run this build
                System.setProperty("org.sqlite.lib.path", folder);
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(SqliteNativeLibrary.class).debug("the driver unpacks it instead", e);
        }
    }
}
