package onsite.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// Waits until the whole machine is idle, so that one build's background work never slows the next measurement.
final class MachineIdleWaiter {
    private static final Duration WINDOW = Duration.ofMillis(100);

    /// A tick is 10 ms, so this is a fifth of one core.
    private static final int BUSY_TICKS_MAX = 2;

    private static final Duration WAIT_MAX = Duration.ofSeconds(30);

    /// The shorter wait after a timeout; otherwise a run on a busy machine would take hours.
    private static final Duration BUSY_WAIT_MAX = Duration.ofMillis(1_500);

    private int waits;
    private int timeouts;
    private boolean staysBusy;

    void await() throws IOException, InterruptedException {
        Deadline end = Deadline.in(staysBusy ? BUSY_WAIT_MAX : WAIT_MAX);
        waits++;
        do {
            long before = MachineInfo.ticks(MachineInfo.BUSY);
            Thread.sleep(WINDOW);
            staysBusy = MachineInfo.ticks(MachineInfo.BUSY) - before > BUSY_TICKS_MAX;
        } while (staysBusy && !end.isOver());
        if (staysBusy) {
            timeouts++;
        }
    }

    Optional<String> warning() {
        return timeouts == 0
                ? Optional.empty()
                : Optional.of(
                        "The machine stayed busy in %d of %d pauses between measurements.".formatted(timeouts, waits));
    }
}
