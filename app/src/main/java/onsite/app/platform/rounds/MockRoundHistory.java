package onsite.app.platform.rounds;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.ExerciseId;

/// One person's mock rounds, oldest first. Reads the log again only when it has grown. A retry is only
/// here while it runs, and only for [#asking] and [#isAnyOpen]. Thread-safe.
public final class MockRoundHistory {
    /// A round that has been open for longer was abandoned, until the candidate resumes it.
    private static final Duration OPEN_MAX = Duration.ofHours(3);

    /// A longer round stays open for its own length, and this.
    private static final Duration OVERTIME_MAX = Duration.ofHours(1);

    private final MockEventLog log;
    private List<RoundState> ended = List.of();
    private List<RoundState> open = List.of();
    private long seen = -1;
    private List<InterviewLoopState> loops = List.of();
    private long loopsSeen = -1;

    public MockRoundHistory(MockEventLog log) {
        this.log = log;
    }

    /// The rounds that have ended.
    public synchronized List<RoundState> all() {
        refresh();
        return ended;
    }

    /// The rounds that haven't ended, including retries and abandoned ones.
    public synchronized List<RoundState> open() {
        refresh();
        return open;
    }

    synchronized List<InterviewLoopState> loops() {
        long newest = log.newest();
        if (newest != loopsSeen) {
            loops = log.startingWith(InterviewLoopPlan.class).stream()
                    .flatMap(events -> InterviewLoopState.of(events).stream())
                    .toList();
            loopsSeen = newest;
        }
        return loops;
    }

    /// Whether any round began between these moments.
    synchronized boolean anyBegan(Instant after, Instant before) {
        refresh();
        return firstTries()
                .map(RoundState::startedAt)
                .anyMatch(start -> start.isAfter(after) && start.isBefore(before));
    }

    /// The rounds that the candidate walked away from.
    public synchronized List<RoundState> abandoned(Instant now) {
        refresh();
        return firstTries()
                .filter(round -> !round.ended() && isAbandoned(round, now))
                .toList();
    }

    static boolean isAbandoned(RoundState round, Instant now) {
        Duration withOvertime = Duration.ofMinutes(round.plan().minutes()).plus(OVERTIME_MAX);
        Duration openMax = Collections.max(List.of(OPEN_MAX, withOvertime));
        return !round.runningSince().orElse(round.startedAt()).plus(openMax).isAfter(now);
    }

    /// The newest round that asks for this exercise, and is neither over nor abandoned.
    public synchronized Optional<RoundState> asking(ExerciseId exercise, Instant now) {
        refresh();
        return open.reversed().stream()
                .filter(round -> round.indexOf(exercise).isPresent())
                .filter(round -> !isAbandoned(round, now))
                .findFirst();
    }

    /// Whether any round is neither over nor abandoned.
    public synchronized boolean isAnyOpen(Instant now) {
        refresh();
        return open.stream().anyMatch(round -> !isAbandoned(round, now));
    }

    /// The rounds with this exercise, whether or not they have ended.
    public synchronized List<RoundState> about(ExerciseId exercise) {
        refresh();
        return firstTries().filter(round -> round.indexOf(exercise).isPresent()).toList();
    }

    /// The exercises of all rounds, whether or not they have ended.
    public synchronized Set<ExerciseId> asked() {
        refresh();
        return firstTries()
                .flatMap(round -> round.items().stream())
                .map(RoundExerciseState::exercise)
                .collect(Collectors.toSet());
    }

    private Stream<RoundState> firstTries() {
        return Stream.concat(ended.stream(), open.stream().filter(round -> !round.isRetry()));
    }

    private void refresh() {
        long newest = log.newest();
        if (newest != seen) {
            List<RoundState> rounds = log.startingWith(RoundPlan.class).stream()
                    .flatMap(events -> RoundState.of(events).stream())
                    .toList();
            ended = rounds.stream()
                    .filter(round -> round.ended() && !round.isRetry())
                    .toList();
            open = rounds.stream().filter(round -> !round.ended()).toList();
            seen = newest;
        }
    }
}
