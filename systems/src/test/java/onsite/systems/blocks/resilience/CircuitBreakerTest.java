package onsite.systems.blocks.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import onsite.systems.blocks.resilience.CircuitBreaker.State;
import org.junit.jupiter.api.Test;

class CircuitBreakerTest {
    private volatile Instant now = Instant.EPOCH;
    private final CircuitBreaker breaker = new CircuitBreaker(
            new CircuitBreaker.Settings(3, Duration.ofSeconds(10), Duration.ofSeconds(5), 2), () -> now);

    private void pass(int seconds) {
        now = now.plusSeconds(seconds);
    }

    private CircuitBreaker.Call begin() {
        return breaker.begin().orElseThrow();
    }

    private void open() {
        for (int i = 0; i < 3; i++) {
            begin().failed();
        }
        assertThat(breaker.state()).isEqualTo(State.OPEN);
    }

    @Test
    void opensAfterSeveralFailuresWithinTheWindow() {
        begin().failed();
        begin().succeeded();
        begin().failed();
        assertThat(breaker.state()).isEqualTo(State.CLOSED);
        begin().failed();
        assertThat(breaker.state()).isEqualTo(State.OPEN);
        assertThat(breaker.begin()).isEmpty();
    }

    @Test
    void forgetsFailuresThatAreOlderThanTheWindow() {
        for (int i = 0; i < 20; i++) {
            begin().failed();
            pass(5);
        }
        assertThat(breaker.state()).isEqualTo(State.CLOSED);
    }

    @Test
    void closesOnceAllTrialsSucceed() {
        open();
        pass(5);
        var first = begin();
        first.succeeded();
        assertThat(breaker.state()).isEqualTo(State.HALF_OPEN);
        begin().succeeded();
        assertThat(breaker.state()).isEqualTo(State.CLOSED);
    }

    @Test
    void opensAgainWhenATrialFails() {
        open();
        pass(5);
        begin().failed();
        assertThat(breaker.begin()).isEmpty();
        pass(4);
        assertThat(breaker.begin()).as("it waits for the whole pause again").isEmpty();
        pass(1);
        assertThat(breaker.begin()).isPresent();
    }

    @Test
    void letsOnlyAFewThroughWhileHalfOpen() throws Exception {
        open();
        pass(5);
        try (var callers = Executors.newFixedThreadPool(8)) {
            List<Callable<Optional<CircuitBreaker.Call>>> calls = Collections.nCopies(200, breaker::begin);
            var begun = callers.invokeAll(calls);
            int allowed = 0;
            for (var each : begun) {
                allowed += each.get().isPresent() ? 1 : 0;
            }
            assertThat(allowed).isEqualTo(2);
        }
    }

    @Test
    void ignoresCallsThatBeganBeforeItChanged() {
        List<CircuitBreaker.Call> slow = List.of(begin(), begin(), begin());
        open();
        pass(5);
        slow.get(0).succeeded();
        slow.get(1).succeeded();
        assertThat(breaker.state()).as("no trial has ended").isEqualTo(State.OPEN);
        var trial = begin();
        slow.get(2).failed();
        assertThat(breaker.state()).isEqualTo(State.HALF_OPEN);
        trial.succeeded();
        begin().succeeded();
        assertThat(breaker.state()).isEqualTo(State.CLOSED);
    }

    @Test
    void replacesTrialsThatNeverEnd() {
        open();
        pass(5);
        begin();
        begin();
        assertThat(breaker.begin()).isEmpty();
        pass(5);
        assertThat(breaker.begin()).isPresent();
    }
}
