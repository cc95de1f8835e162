package onsite.migrations.rounds;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import onsite.exercise.ExerciseId;
import onsite.interviewer.CountedHelp;
import onsite.migrations.json.Journal;

/// The help that a candidate opened on an exercise's own page, from an hour before a round.
record OpenedHelp(Journal journal, OldRound round, OldItem item) {
    private static final Duration FRESH = Duration.ofHours(1);

    /// The indexes of the hints.
    List<Integer> hints(Instant until) {
        return opened("hint", until);
    }

    /// With those that the interviewer gave.
    List<Integer> allHints(Instant until) {
        Stream<Integer> given = asOf(until).hints.stream().map(OldItem.Hint::index);
        return Stream.concat(hints(until).stream(), given).distinct().toList();
    }

    /// With the replies that count like hints.
    int count(Instant until) {
        return allHints(until).size() + inReplies(asOf(until)).size();
    }

    /// The positions of the replies that count like hints.
    static List<Integer> inReplies(OldItem item) {
        var help = new CountedHelp();
        return item.replies.keySet().stream()
                .filter(seq -> item.spoken(seq).filter(help::add).isPresent())
                .toList();
    }

    boolean hadReadSolution(Instant until) {
        return !opened("editorial", until).isEmpty();
    }

    private OldItem asOf(Instant moment) {
        return round.asOf(moment).items().get(item.index());
    }

    private List<Integer> opened(String kind, Instant until) {
        ExerciseId exercise = item.exercise();
        return journal.entries("help", (item.isProblem() ? "" : exercise.kind() + "-") + exercise.slug()).stream()
                .filter(step -> step.at().isAfter(round.startedAt().minus(FRESH))
                        && !step.at().isAfter(until))
                .filter(step -> step.body().path("kind").asText().equals(kind))
                .map(step -> step.body().path("item").asInt())
                .distinct()
                .toList();
    }
}
