package onsite.app.platform.store;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.runner.sandbox.BuildFolder;
import org.slf4j.LoggerFactory;

/// Temporary files for a person's data, which only their owner can read. Each is named after its process, so that
/// another one can delete it after a crash.
public final class TemporaryFiles {
    private static final String PREFIX = "onsite-data-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d{1,18})-.*");

    private TemporaryFiles() {}

    /// The caller deletes it. Where nothing needs its path, do that as soon as it's open.
    public static Path file() throws IOException {
        return Files.createTempFile(prefix(), ".tmp");
    }

    public static Path folder() throws IOException {
        return Files.createTempDirectory(prefix());
    }

    private static String prefix() {
        return PREFIX + ProcessHandle.current().pid() + "-";
    }

    /// Deletes those whose process has ended.
    public static void deleteLeftovers() {
        Path folder = Path.of(System.getProperty("java.io.tmpdir"));
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, PREFIX + "*")) {
            for (Path file : files) {
                Matcher name = NAME.matcher(file.getFileName().toString());
                if (name.matches()
                        && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty()
                        && Files.isWritable(file)) { // or it's another user's
                    BuildFolder.delete(file);
                }
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(TemporaryFiles.class)
                    .warn("old temporary files in {} can't be deleted: {}", folder, e.getMessage());
        }
    }
}
