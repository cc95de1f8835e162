package onsite.runner.language;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.Deflater;

/// Packs the jars that run in the sandbox, from compiled classes or from Onsite's own, and reads files from jars.
public final class Jars {
    /// 1980, so that the same entries make the same jar.
    private static final long ENTRY_MILLIS = 315_532_800_000L;

    private Jars() {}

    /// Reads a text file from this module's own jar.
    ///
    /// @param name relative to this package, unless it starts with a slash
    public static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(Jars.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// @param entries contents by path
    public static byte[] pack(Map<String, byte[]> entries) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new JarOutputStream(bytes)) {
            out.setLevel(Deflater.BEST_SPEED);
            for (var entry : entries.entrySet()) {
                var jarEntry = new JarEntry(entry.getKey());
                jarEntry.setTime(ENTRY_MILLIS);
                out.putNextEntry(jarEntry);
                out.write(entry.getValue());
            }
        }
        return bytes.toByteArray();
    }

    /// @param classes bytes by binary name
    public static byte[] packClasses(Map<String, byte[]> classes) throws IOException {
        var entries = new TreeMap<String, byte[]>();
        classes.forEach((name, bytes) -> entries.put(name.replace('.', '/') + ".class", bytes));
        return pack(entries);
    }

    /// Reads files from the folder or jar that a class comes from.
    ///
    /// @param wanted tests a path such as `onsite/harness/RunWorker.class`
    public static SortedMap<String, byte[]> entriesBeside(Class<?> type, Predicate<String> wanted) throws IOException {
        return entriesBeside(fileOf(type), wanted);
    }

    /// Reads files from the folder or jar that a resource comes from.
    public static SortedMap<String, byte[]> entriesBeside(String resource, Predicate<String> wanted)
            throws IOException {
        return entriesOf(origin(resource), wanted);
    }

    /// Reads files from a folder or a jar.
    public static SortedMap<String, byte[]> entriesOf(Path origin, Predicate<String> wanted) throws IOException {
        if (Files.isDirectory(origin)) {
            return entries(origin, wanted);
        }
        try (FileSystem jar = FileSystems.newFileSystem(origin)) {
            return entries(jar.getPath("/"), wanted);
        }
    }

    private static SortedMap<String, byte[]> entries(Path root, Predicate<String> wanted) throws IOException {
        var entries = new TreeMap<String, byte[]>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String path = root.relativize(file).toString().replace('\\', '/');
                if (wanted.test(path)) {
                    entries.put(path, Files.readAllBytes(file));
                }
            }
        }
        return entries;
    }

    /// The folder or jar that a class comes from. Doesn't use its code source, which a class from an AOT cache
    /// loses once the installation is moved.
    public static Path origin(Class<?> type) throws IOException {
        return origin(fileOf(type));
    }

    private static String fileOf(Class<?> type) {
        return type.getName().replace('.', '/') + ".class";
    }

    private static Path origin(String file) throws IOException {
        URL url = Objects.requireNonNull(Jars.class.getResource("/" + file), file);
        if (url.openConnection() instanceof JarURLConnection jar) {
            return Path.of(URI.create(jar.getJarFileURL().toString()));
        }
        Path found = Path.of(URI.create(url.toString()));
        for (int i = Path.of(file).getNameCount(); i > 0; i--) {
            found = Objects.requireNonNull(found.getParent());
        }
        return found;
    }
}
