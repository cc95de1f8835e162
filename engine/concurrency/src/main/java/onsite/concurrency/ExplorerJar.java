package onsite.concurrency;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import onsite.concurrency.inside.Main;
import onsite.runner.language.Jars;

/// The classes that run inside the sandbox, as a jar.
final class ExplorerJar {
    private static final String FOLDER = "onsite/concurrency/inside";
    private static final byte[] BYTES = packed();

    private ExplorerJar() {}

    static void write(Path file) throws IOException {
        Files.write(file, BYTES);
        file.toFile().setReadable(true, false);
    }

    private static byte[] packed() {
        try {
            return Jars.pack(Jars.entriesBeside(Main.class, path -> path.startsWith(FOLDER + "/")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
