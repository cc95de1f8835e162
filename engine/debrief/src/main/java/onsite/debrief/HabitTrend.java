package onsite.debrief;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A habit that came up in at least two of the candidate's recent rounds.
///
/// @param rounds whether it came up in each round that could have shown it, oldest first
public record HabitTrend(Habit habit, List<Round> rounds) {

    private static final int ROUNDS_MAX = 6;
    private static final int TIMES_MIN = 2;

    /// One round without it may be luck.
    private static final int FADING_MIN = 2;

    public record Round(String id, boolean cameUp) {}

    public HabitTrend {
        rounds = List.copyOf(rounds);
    }

    /// A round that somebody read.
    ///
    /// @param area its kind, such as `coding`
    public record Read(String id, String area, List<Habit> weaknesses) {}

    /// Those that persist come first, and then the more frequent ones.
    ///
    /// @param rounds oldest first
    public static List<HabitTrend> of(List<Read> rounds) {
        return Stream.of(Habit.values())
                .map(habit -> of(habit, rounds))
                .filter(trend -> trend.times() >= TIMES_MIN)
                .sorted(Comparator.comparing(HabitTrend::isFading).thenComparingLong(trend -> -trend.times()))
                .toList();
    }

    /// A round could have shown a habit if it's of the same kind as one that did.
    private static HabitTrend of(Habit habit, List<Read> all) {
        Set<String> areas = all.stream()
                .filter(each -> each.weaknesses().contains(habit))
                .map(Read::area)
                .collect(Collectors.toSet());
        List<Round> rounds = all.stream()
                .filter(each -> areas.contains(each.area()))
                .map(each -> new Round(each.id(), each.weaknesses().contains(habit)))
                .toList();
        return new HabitTrend(habit, rounds.subList(Math.max(0, rounds.size() - ROUNDS_MAX), rounds.size()));
    }

    public long times() {
        return rounds.stream().filter(Round::cameUp).count();
    }

    /// The number of rounds since it last came up.
    public long roundsWithout() {
        return rounds.reversed().stream().takeWhile(round -> !round.cameUp()).count();
    }

    public boolean isFading() {
        return roundsWithout() >= FADING_MIN;
    }

    /// The id of the last round in which it came up.
    public String latest() {
        return rounds.reversed().stream()
                .filter(Round::cameUp)
                .findFirst()
                .orElseThrow()
                .id();
    }
}
