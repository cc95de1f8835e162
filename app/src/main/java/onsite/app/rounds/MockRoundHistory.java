package onsite.app.rounds;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.app.store.MockEventLog;
import onsite.exercise.ExerciseId;

/// One person's mock rounds, oldest first. Reads the log again only when it has grown. Thread-safe.
public final class MockRoundHistory {
    /// A round that has been open for longer was abandoned.
    private static final Duration OPEN_MAX = Duration.ofHours(3);

    private final MockEventLog log;
    private List<RoundState> ended = List.of();
    private List<RoundState> open = List.of();
    private long seen = -1;

    public MockRoundHistory(MockEventLog log) {
        this.log = log;
    }

    /// The rounds that have ended.
    public synchronized List<RoundState> all() {
        refresh();
        return ended;
    }

    /// The start of the running round that asks for this exercise, if there is one.
    public synchronized Optional<Instant> askingSince(ExerciseId exercise, Instant now) {
        refresh();
        return open.reversed().stream()
                .filter(round -> round.plan().items().stream()
                        .anyMatch(item -> item.exercise().equals(exercise)))
                .map(RoundState::startedAt)
                .filter(start -> start.plus(OPEN_MAX).isAfter(now))
                .findFirst();
    }

    private void refresh() {
        long newest = log.newest();
        if (newest != seen) {
            List<RoundState> rounds = log.startingWith(MockEventLog.Kind.ROUND).stream()
                    .flatMap(events -> RoundState.of(events).stream())
                    .toList();
            ended = rounds.stream().filter(RoundState::ended).toList();
            open = rounds.stream().filter(round -> !round.ended()).toList();
            seen = newest;
        }
    }
}
