package onsite.app.platform.registry;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.html.FoldedTabs;
import onsite.app.platform.html.Tab;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundType;

/// The areas of Practice, split into those that some rounds need and the rest.
///
/// @param all the nonempty areas, in order
/// @param needed the addresses of those that aren't folded
public record PracticeMenu(List<PracticeArea> all, Set<String> needed) {
    /// With "All", "More" and the visitor's own area, this many tabs fit in one row.
    private static final int NEEDED_MAX = 7;

    public PracticeMenu {
        all = List.copyOf(all);
        needed = Set.copyOf(needed);
    }

    /// Cards serve everyone. If the rounds need too many areas, each type keeps at least its first.
    ///
    /// @param ahead the rounds of the interviews ahead; empty for a typical onsite
    public static PracticeMenu of(ExerciseRegistry exercises, List<Round> ahead) {
        List<Round> rounds = ahead.isEmpty() ? Round.typical(LoopPhase.ONSITE) : ahead;
        List<RoundType> types = Stream.concat(
                        rounds.stream().map(Round::type),
                        rounds.stream().flatMap(round -> round.also().stream().sorted()))
                .distinct()
                .toList();
        Map<RoundType, List<String>> areas = areasByRound(exercises);
        List<List<String>> byType =
                types.stream().map(type -> areas.getOrDefault(type, List.of())).toList();
        List<PracticeArea> all = PracticeArea.shown(exercises);
        Set<String> needed = Stream.of(
                        all.stream().filter(PracticeArea::isCards).map(PracticeArea::address),
                        byType.stream().flatMap(addresses -> addresses.stream().limit(1)),
                        byType.stream().flatMap(List::stream))
                .flatMap(Function.identity())
                .distinct()
                .limit(NEEDED_MAX)
                .collect(Collectors.toSet());
        return new PracticeMenu(all, needed);
    }

    /// The address of the first area that prepares for a type of round.
    public static Optional<String> firstFor(RoundType type, ExerciseRegistry exercises) {
        return areasByRound(exercises).getOrDefault(type, List.of()).stream().findFirst();
    }

    /// An area prepares for the main round types of its exercises, except for those with a hands-on version
    /// elsewhere.
    private static Map<RoundType, List<String>> areasByRound(ExerciseRegistry exercises) {
        return exercises.cached("areas by round", _ -> {
            Map<RoundType, List<String>> areas = new EnumMap<>(RoundType.class);
            PracticeArea.shown(exercises).stream()
                    .filter(area -> !area.isCards())
                    .forEach(area -> area.exercises().stream()
                            .filter(exercise -> !exercises.hasHandsOnVersion(exercise.id()))
                            .flatMap(exercise -> exercise.rounds().stream().limit(1))
                            .distinct()
                            .forEach(type -> areas.computeIfAbsent(type, _ -> new ArrayList<>())
                                    .add(area.address())));
            return areas;
        });
    }

    public List<PracticeArea> shown() {
        return all.stream().filter(area -> needed.contains(area.address())).toList();
    }

    public List<PracticeArea> folded() {
        return all.stream().filter(area -> !needed.contains(area.address())).toList();
    }

    /// The tab bar of every page under Practice.
    public FoldedTabs tabs() {
        List<Tab> tabs = new ArrayList<>(List.of(new Tab("All", PracticeArea.HOME)));
        all.forEach(area -> tabs.add(new Tab(area.name(), area.address())));
        Set<String> important = new HashSet<>(needed);
        important.add(PracticeArea.HOME);
        return new FoldedTabs(tabs, important);
    }
}
