package onsite.app.platform.files;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import onsite.app.platform.text.BadInputException;

/// Runs the [Converter] in a JVM of its own. A few kilobytes of PDF can make a parser fill any heap or loop forever,
/// and only a process can be stopped then. The file goes through a pipe, so it's never on disk. Thread-safe.
final class ConverterProcess {

    static final Duration TIME_MAX = Duration.ofSeconds(30);

    /// The exit code of `-XX:+ExitOnOutOfMemoryError`.
    private static final int OUT_OF_MEMORY = 3;

    private static final Semaphore RUNNING = new Semaphore(2, true);

    private ConverterProcess() {}

    static FileText run(Converter.Format format, byte[] file, String sheet) {
        return run(format, file, sheet, TIME_MAX);
    }

    static FileText run(Converter.Format format, byte[] file, String sheet, Duration timeMax) {
        try {
            if (!RUNNING.tryAcquire(TIME_MAX.toSeconds(), TimeUnit.SECONDS)) {
                throw new BadInputException("Onsite is busy reading other files. Try again in a moment.");
            }
            try {
                return convert(format, file, sheet, timeMax);
            } finally {
                RUNNING.release();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BadInputException("Onsite stopped before it had read this file. Try again.", e);
        }
    }

    private static FileText convert(Converter.Format format, byte[] file, String sheet, Duration timeMax)
            throws IOException, InterruptedException {
        Process process = start(format);
        var deadline = new CompletableFuture<Boolean>();
        var _ = deadline.completeOnTimeout(true, timeMax.toMillis(), TimeUnit.MILLISECONDS)
                .thenRun(() -> process.toHandle().destroyForcibly());
        try {
            send(process, file, sheet);
            String reply = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int exitCode = process.waitFor();
            if (exitCode == 0) {
                return Converter.parse(reply);
            }
            if (deadline.isDone()) {
                throw new BadInputException("This file takes more than %d seconds to read, which is the limit. %s"
                        .formatted(timeMax.toSeconds(), format.advice));
            }
            throw new BadInputException(
                    exitCode == OUT_OF_MEMORY
                            ? "This file unpacks to more than Onsite can read. " + format.advice
                            : format.damaged());
        } finally {
            deadline.cancel(false);
            process.destroyForcibly();
        }
    }

    private static void send(Process process, byte[] file, String sheet) {
        try (OutputStream in = process.getOutputStream()) {
            in.write((sheet.replace("\0", "") + "\0").getBytes(StandardCharsets.UTF_8));
            in.write(file);
        } catch (IOException _) {
            // The process has ended, and its exit code says why.
        }
    }

    private static Process start(Converter.Format format) throws IOException {
        var builder = new ProcessBuilder(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx384m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Xlog:disable",
                "-Djava.awt.headless=true",
                "-Dorg.apache.commons.logging.LogFactory=org.apache.commons.logging.impl.LogFactoryImpl",
                "-Dorg.apache.commons.logging.Log=org.apache.commons.logging.impl.NoOpLog",
                "-cp",
                System.getProperty("java.class.path"),
                Converter.class.getName(),
                format.name()));
        // It needs no keys or passwords, but the locale decides how it reads the class path.
        builder.environment().keySet().removeIf(name -> !name.matches("LANG|LC_.*|LD_LIBRARY_PATH"));
        return builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    }
}
