package onsite.explorer;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import onsite.explorer.inside.Main;

/// The classes that run inside the sandbox, as a jar.
final class ExplorerJar {
    private static final String FOLDER = "onsite/explorer/inside";
    private static final byte[] BYTES = packed();

    private ExplorerJar() {}

    static void write(Path file) throws IOException {
        Files.write(file, BYTES);
        file.toFile().setReadable(true, false);
    }

    private static byte[] packed() {
        String name = "/" + Main.class.getName().replace('.', '/') + ".class";
        URL url = Objects.requireNonNull(Main.class.getResource(name), name);
        try {
            if (url.openConnection() instanceof JarURLConnection jar) {
                try (FileSystem files = FileSystems.newFileSystem(
                        Path.of(URI.create(jar.getJarFileURL().toString())))) {
                    return packed(files.getPath(FOLDER));
                }
            }
            return packed(
                    Objects.requireNonNull(Path.of(URI.create(url.toString())).getParent()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] packed(Path folder) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ZipOutputStream(bytes);
                Stream<Path> files = Files.list(folder)) {
            for (Path file : (Iterable<Path>) files.sorted()::iterator) {
                out.putNextEntry(new ZipEntry(FOLDER + "/" + file.getFileName()));
                out.write(Files.readAllBytes(file));
                out.closeEntry();
            }
        }
        return bytes.toByteArray();
    }
}
