package onsite.app.group.workers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;

/// A fingerprint of everything that a verdict depends on, except the machine: the bytes of Onsite's program and of its
/// content. File locations and timestamps don't matter.
public final class BuildFingerprint {
    private final Path content;
    private final String contentDigest;
    private final String text;
    private String stamps;
    private boolean current = true;

    /// Computed when it's first needed.
    private static final class Program {
        static final String DIGEST = read();

        private static String read() {
            try {
                return digest(program());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private BuildFingerprint(Path content, String program) throws IOException {
        this.content = content;
        this.stamps = digest(list(content, BuildFingerprint::stamp));
        this.contentDigest = digest(list(content, BuildFingerprint::checksum));
        this.text = program + "x" + contentDigest;
    }

    /// Reads every file, which takes about a second.
    public static BuildFingerprint of(Path content) {
        try {
            return new BuildFingerprint(content, Program.DIGEST);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The program's digest, an `x`, and the content's.
    public String text() {
        return text;
    }

    /// False if the content has changed since. Graders read some files only when they need them, so
    /// they would then judge with other content than the server shows.
    synchronized boolean isCurrent() {
        try {
            String now = digest(list(content, BuildFingerprint::stamp));
            if (!now.equals(stamps)) {
                current = digest(list(content, BuildFingerprint::checksum)).equals(contentDigest);
                stamps = now;
            }
            return current;
        } catch (IOException e) {
            return false; // files vanish while they are replaced
        }
    }

    /// Every jar or folder of the class path that has classes of Onsite.
    private static List<String> program() throws IOException {
        List<String> lines = new ArrayList<>();
        for (URL url : Collections.list(BuildFingerprint.class.getClassLoader().getResources("onsite"))) {
            if (url.openConnection() instanceof JarURLConnection jar) {
                try (var zip = new ZipFile(path(jar.getJarFileURL()).toFile())) {
                    zip.stream()
                            .filter(entry -> !entry.isDirectory())
                            .forEach(entry -> lines.add(entry.getName() + " " + entry.getCrc()));
                }
            } else {
                lines.addAll(list(Objects.requireNonNull(path(url).getParent()), BuildFingerprint::checksum));
            }
        }
        lines.removeIf(line -> line.startsWith("META-INF/"));
        return lines;
    }

    private static Path path(URL url) throws IOException {
        try {
            return Path.of(url.toURI());
        } catch (URISyntaxException e) {
            throw new IOException(e);
        }
    }

    private interface Fact {
        String of(Path file, BasicFileAttributes attributes) throws IOException;
    }

    private static String stamp(Path file, BasicFileAttributes attributes) {
        return attributes.size() + " " + attributes.lastModifiedTime().toMillis();
    }

    private static String checksum(Path file, BasicFileAttributes attributes) throws IOException {
        var crc = new CRC32();
        crc.update(Files.readAllBytes(file));
        return String.valueOf(crc.getValue());
    }

    /// A line for each file, except hidden ones and those that Python leaves behind.
    private static List<String> list(Path root, Fact fact) throws IOException {
        List<String> lines = new ArrayList<>();
        Files.walkFileTree(root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return folder.equals(root) || counts(folder) ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isRegularFile() && counts(file)) {
                    lines.add(root.relativize(file) + " " + fact.of(file, attributes));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return lines;
    }

    private static boolean counts(Path path) {
        String name = path.getFileName().toString();
        return !name.startsWith(".") && !name.equals("__pycache__");
    }

    private static String digest(List<String> lines) {
        lines.sort(null);
        byte[] all = String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
        return UUID.nameUUIDFromBytes(all).toString().replace("-", "").substring(0, 12);
    }
}
