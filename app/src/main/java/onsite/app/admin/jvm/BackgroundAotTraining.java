package onsite.app.admin.jvm;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs `AotCacheTraining` in the background, through the launcher, when a server starts without an AOT cache. Pauses
/// it while the server is judging.
///
/// The launcher kills the training when its standard input closes, so nothing outlives this process, even after `kill
/// -9`.
///
/// @param launcher the path of `onsite`
/// @param judging whether a submission is being judged
public record BackgroundAotTraining(String launcher, BooleanSupplier judging) implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(BackgroundAotTraining.class);
    private static final int POLL_MILLIS = 20;

    /// A pause ends after 30 seconds, in case a verdict waits for a lock that the training holds.
    private static final int PAUSE_POLLS_MAX = 30_000 / POLL_MILLIS;

    /// Whether this server started without an AOT cache, as it does after an installation or a build.
    public static boolean isDue() {
        return Boolean.getBoolean("onsite.untrained");
    }

    /// Empty unless the launcher asked for it.
    public static Optional<BackgroundAotTraining> ifDue(BooleanSupplier judging) {
        if (!isDue()) {
            return Optional.empty();
        }
        return Optional.ofNullable(System.getProperty("onsite.launcher"))
                .map(launcher -> new BackgroundAotTraining(launcher, judging));
    }

    public void start() {
        Thread.ofPlatform().daemon().name("background-training").start(this);
    }

    /// Blocks until the training ends.
    @Override
    public void run() {
        try {
            supervise(new ProcessBuilder("sh", launcher, "--train-in-background")
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start());
        } catch (IOException e) {
            log.debug("the training has ended, or never began", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void supervise(Process training) throws IOException, InterruptedException {
        try (Writer signals = training.outputWriter(StandardCharsets.US_ASCII)) {
            boolean paused = false;
            long busyPolls = 0;
            while (!training.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                busyPolls = judging.getAsBoolean() ? busyPolls + 1 : 0;
                boolean pause = busyPolls > 0 && busyPolls <= PAUSE_POLLS_MAX;
                if (pause != paused) {
                    signals.write(pause ? "STOP\n" : "CONT\n");
                    signals.flush();
                    paused = pause;
                }
            }
        }
    }
}
