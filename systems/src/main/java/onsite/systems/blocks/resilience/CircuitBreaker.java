package onsite.systems.blocks.resilience;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/// Stops calls to a dependency that keeps failing. Callers fail fast, and the dependency gets time to recover.
///
/// The circuit is **closed** as long as calls succeed. After several failures within a short time, it **opens**, and
/// rejects all calls. After a pause it's **half-open**: a few callers may try. If they all succeed, it closes. If one
/// fails, it opens again.
///
/// The price: calls are still rejected for a moment after the dependency has recovered. The idea is from Michael
/// Nygard's "Release It!" (2007). Thread-safe.
public final class CircuitBreaker {
    /// @param failures how many open the circuit if they happen within `window`
    /// @param pause how long it stays open
    /// @param trials how many callers may try after that
    public record Settings(int failures, Duration window, Duration pause, int trials) {}

    public enum State {
        CLOSED,
        OPEN,
        HALF_OPEN
    }

    /// Permission for one call. Report how it ended.
    public final class Call {
        private final int phase;

        private Call(int phase) {
            this.phase = phase;
        }

        public void succeeded() {
            end(phase, true);
        }

        /// Reports an error or a timeout.
        public void failed() {
            end(phase, false);
        }
    }

    private final Settings settings;
    private final InstantSource clock;
    private final Deque<Instant> failures = new ArrayDeque<>();
    private State state = State.CLOSED;
    private Instant since;
    private int phase;
    private int started;
    private int succeeded;

    public CircuitBreaker(Settings settings, InstantSource clock) {
        this.settings = settings;
        this.clock = clock;
        since = clock.instant();
    }

    /// Asks for permission to call. Empty if the circuit is open, or all trial calls are taken.
    public synchronized Optional<Call> begin() {
        // This also replaces trials that never report how they ended.
        if (state != State.CLOSED && !clock.instant().isBefore(since.plus(settings.pause))) {
            change(State.HALF_OPEN);
        }
        if (state == State.OPEN || state == State.HALF_OPEN && started == settings.trials) {
            return Optional.empty();
        }
        started++;
        return Optional.of(new Call(phase));
    }

    private synchronized void end(int begunIn, boolean success) {
        if (begunIn != phase) {
            return; // it began before the last change, and says nothing about the time since
        }
        if (state == State.HALF_OPEN) {
            succeeded += success ? 1 : 0;
            if (!success) {
                change(State.OPEN);
            } else if (succeeded == settings.trials) {
                change(State.CLOSED);
            }
        } else if (!success) {
            Instant now = clock.instant();
            failures.removeIf(each -> !each.isAfter(now.minus(settings.window)));
            failures.add(now);
            if (failures.size() >= settings.failures) {
                change(State.OPEN);
            }
        }
    }

    private void change(State next) {
        state = next;
        since = clock.instant();
        phase++;
        started = 0;
        succeeded = 0;
        failures.clear();
    }

    public synchronized State state() {
        return state;
    }
}
