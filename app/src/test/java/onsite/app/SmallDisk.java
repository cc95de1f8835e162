package onsite.app;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// A disk that a test can fill up. Needs the right to mount one.
public record SmallDisk(Path folder) implements AutoCloseable {

    /// Skips the test if mounting isn't allowed.
    public static SmallDisk mount(Path folder, String size) {
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=" + size, "tmpfs", folder.toString()));
        return new SmallDisk(folder);
    }

    /// @param options such as `noexec` or `nr_inodes=20`
    public void remount(String options) {
        assertTrue(run("mount", "-o", "remount," + options, folder.toString()));
    }

    /// Lazily, because a judge's lock on its cache lasts as long as this process.
    @Override
    public void close() {
        run("umount", "--lazy", folder.toString());
    }

    private static boolean run(String... command) {
        try {
            return new ProcessBuilder(command)
                            .inheritIO()
                            .start()
                            .onExit()
                            .join()
                            .exitValue()
                    == 0;
        } catch (IOException e) {
            return false; // no such program
        }
    }

    /// Can be called again, when somebody else has deleted files.
    ///
    /// @return the file that takes all the space
    public Path fill() throws IOException {
        Path filler = folder.resolve("filler");
        try (OutputStream out = Files.newOutputStream(filler, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            byte[] block = new byte[4096];
            while (true) {
                out.write(block);
            }
        } catch (IOException e) {
            return filler;
        }
    }
}
