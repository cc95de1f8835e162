package onsite.app.platform.rounds;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.HintLog.Help;
import onsite.app.platform.store.Journal;

/// Looks up where a round stood at an earlier moment: its timer, and the help that the candidate had by then.
public record RoundTimeline(Journal journal) {
    /// Someone who read the solution this recently still remembers it.
    private static final Duration FRESH = Duration.ofHours(1);

    /// The round's timer reading at that moment.
    Duration usedUntil(RoundState round, Instant moment) {
        return asOf(round, moment).used(moment);
    }

    /// An exercise's timer reading at that moment.
    public Duration usedOn(RoundState round, int item, Instant moment) {
        RoundState then = asOf(round, moment);
        return item < then.items().size() ? then.usedOn(item, moment) : Duration.ZERO;
    }

    RoundState asOf(RoundState round, Instant moment) {
        return RoundState.of(new MockEventLog(journal)
                        .of(round.id()).stream()
                                .takeWhile(event -> !event.at().isAfter(moment))
                                .toList())
                .orElse(round);
    }

    /// The hints, and the replies that count like hints, by then.
    int countHelp(RoundState round, RoundExerciseState item, Instant until) {
        return hints(round, item, until).size()
                + asOf(round, until).items().get(item.index()).countedHelp().size();
    }

    /// The indexes of the hints that the candidate had by then, from the exercise's page or from the interviewer.
    List<Integer> hints(RoundState round, RoundExerciseState item, Instant until) {
        Stream<Integer> asked =
                asOf(round, until).items().get(item.index()).hints().stream().map(RoundExerciseState.Hint::index);
        return Stream.concat(hintsOpened(round, item, until).stream(), asked)
                .distinct()
                .toList();
    }

    /// The indexes of the hints that the candidate had opened on the exercise's own page by then.
    List<Integer> hintsOpened(RoundState round, RoundExerciseState item, Instant until) {
        return opened(Help.HINT, round, item, until);
    }

    boolean hadReadSolution(RoundState round, RoundExerciseState item, Instant until) {
        return !opened(Help.EDITORIAL, round, item, until).isEmpty();
    }

    /// The indexes of the help that the candidate opened on the exercise's own page, just before or during the round.
    private List<Integer> opened(Help kind, RoundState round, RoundExerciseState item, Instant until) {
        return new HintLog(journal)
                .steps(HintLog.name(item.exercise())).stream()
                        .filter(step -> step.at().isAfter(round.startedAt().minus(FRESH))
                                && !step.at().isAfter(until))
                        .filter(step -> step.body().kind() == kind)
                        .map(step -> step.body().item())
                        .distinct()
                        .toList();
    }
}
