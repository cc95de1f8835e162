package onsite.coach.plan;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;

/// Chooses new problems for broad plans: those longer than six weeks, and those that follow a list.
/// [ShortPlanProblemSelector] caps each category so that a few problems cover everything. With many problems that
/// happens anyway, and the caps would only leave time unused.
///
/// Picks 30% easy, 60% medium and 10% hard problems while they last. Within each difficulty, the most frequently asked
/// come first. A list comes before all other problems.
final class LongPlanProblemSelector {
    private static final Map<Difficulty, Integer> PERCENT =
            Map.of(Difficulty.EASY, 30, Difficulty.MEDIUM, 60, Difficulty.HARD, 10);

    /// The weight multiplier for a problem on one of the company's topics.
    private static final double TYPICAL = 2;

    /// Added to every rank, so that weak topics and the company's topics can overtake even the best-known problems.
    private static final int HEAD_START = 10;

    /// The maximum number of passes through the roadmap.
    private static final int PASSES = 4;

    private final PlannableExercises catalog;
    private final ShortPlanProblemSelector selector;
    private final int solved;

    /// Every new problem. A plan that has time for fewer takes the first ones.
    private final List<ExerciseInfo> all = new ArrayList<>();

    /// @param problems those that fit the level, most frequently asked first
    LongPlanProblemSelector(
            PlannableExercises catalog,
            List<ExerciseInfo> problems,
            ShortPlanProblemSelector selector,
            StudyHistory history) {
        this.catalog = catalog;
        this.selector = selector;
        Map<Difficulty, Integer> counts = new EnumMap<>(Difficulty.class);
        Map<ExerciseId, Double> scores = new HashMap<>();
        List<ExerciseInfo> open = new ArrayList<>();
        for (ExerciseInfo each : problems) {
            if (history.past().containsKey(each.id())) {
                counts.merge(each.difficulty(), 1, Integer::sum);
            } else {
                double weight = (selector.isTypical(each) ? TYPICAL : 1) * (1.5 - selector.mastery(each));
                scores.put(each.id(), (HEAD_START + open.size()) / weight);
                open.add(each);
            }
        }
        this.solved = problems.size() - open.size();
        Set<ExerciseId> essential = selector.essential();
        open.sort(Comparator.comparing((ExerciseInfo each) -> !selector.isReportedMost(each))
                .thenComparing(each -> !essential.contains(each.id()))
                .thenComparing(each -> catalog.seldom().contains(each.id()))
                .thenComparingDouble(each -> scores.getOrDefault(each.id(), 0.0)));
        take(open.stream().filter(this::isAddedToList), counts);
        take(open.stream().filter(each -> isListed(each) && !isAddedToList(each)), counts);
        take(open.stream().filter(each -> !isListed(each) && selector.isReportedMost(each)), counts);
        take(open.stream().filter(each -> !isListed(each) && !selector.isReportedMost(each)), counts);
    }

    private boolean isListed(ExerciseInfo problem) {
        return catalog.list().contains(problem.id()) || isAddedToList(problem);
    }

    /// The candidate's exercises from other sites would never get their turn behind a long list.
    private boolean isAddedToList(ExerciseInfo problem) {
        return !catalog.list().isEmpty() && problem.id().is(ExerciseId.OWN);
    }

    /// Appends the problems, always picking from the difficulty that is furthest behind its share.
    private void take(Stream<ExerciseInfo> problems, Map<Difficulty, Integer> counts) {
        Map<Difficulty, Deque<ExerciseInfo>> left = problems.collect(Collectors.groupingBy(
                ExerciseInfo::difficulty, TreeMap::new, Collectors.toCollection(ArrayDeque::new)));
        while (!left.isEmpty()) {
            var next = Collections.min(
                    left.entrySet(),
                    Comparator.comparingDouble(each ->
                            (counts.getOrDefault(each.getKey(), 0) + 1.0) / PERCENT.getOrDefault(each.getKey(), 1)));
            all.add(next.getValue().remove());
            counts.merge(next.getKey(), 1, Integer::sum);
            left.values().removeIf(Deque::isEmpty);
        }
    }

    /// Goes through the roadmap several times, with a few problems of each topic, so that every
    /// topic is open early and comes back later.
    ///
    /// @param count how many there is time for
    List<ExerciseInfo> choose(int count) {
        List<ExerciseInfo> chosen = all.subList(0, Math.min(count, all.size()));
        int mediums = Math.clamp((solved + chosen.size()) / 50, 1, 3);
        Map<String, Integer> before = new HashMap<>();
        Map<ExerciseId, Integer> passes = new HashMap<>();
        for (ExerciseInfo each : chosen) {
            int rank = before.merge(catalog.place(each) + each.difficulty().id() + isListed(each), 1, Integer::sum) - 1;
            int pass = rank / (TimeEstimates.isEasy(each) ? Math.max(1, mediums - 1) : mediums);
            passes.put(
                    each.id(),
                    catalog.seldom().contains(each.id()) && !selector.isNamed(each)
                            ? PASSES
                            : Math.min(pass, PASSES - 1));
        }
        return chosen.stream()
                .sorted(Comparator.comparing((ExerciseInfo each) -> !isListed(each))
                        .thenComparing(each -> passes.getOrDefault(each.id(), 0))
                        .thenComparingInt(selector::place)
                        .thenComparing(ExerciseInfo::difficulty))
                .toList();
    }
}
