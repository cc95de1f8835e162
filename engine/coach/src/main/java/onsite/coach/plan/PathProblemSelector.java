package onsite.coach.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.coach.plan.PlannableExercises.Path;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;

/// Chooses new problems for a candidate who follows the learning paths, and puts them in order.
///
/// With little time, the plan has the start of the essential paths. More time adds depth and the other paths, in the
/// order of [Tier]. The essential paths begin first, in their order, so that missed days cost the others. A path's
/// harder problems wait until a few more paths have begun, so the first days are gentle, and each pattern comes back.
final class PathProblemSelector {
    /// How many paths later a path's first harder problem comes. The half puts it between two paths.
    private static final double FIRST_HARDER_DELAY = 2.5;

    /// The same for each further problem of the path.
    private static final int NEXT_DELAY = 3;

    private static final int OPENING_STEPS = 2;
    private static final int GENTLE_STEPS = 3;

    /// What a plan has first.
    private enum Tier {
        /// The first two steps of the essential paths.
        OPENING,
        /// Their third step, and their first harder one.
        ESSENTIAL,
        /// The company's most reported problems that need only the essential paths.
        REPORTED,
        /// The gentle steps and the first harder one of the other paths.
        OTHER_PATHS,
        LATER_STEPS,
        /// All of the other paths, in a plan of a month. That gains more from depth.
        OTHER_PATHS_IF_TIME,
        OFF_PATH,
        HARD
    }

    /// @param depth breaks ties within a tier
    /// @param position in the plan, counted in paths
    private record Candidate(ExerciseInfo problem, Tier tier, int depth, double position) {}

    private final List<Path> paths;
    private final boolean isAMonthAtMost;
    private final List<Candidate> candidates = new ArrayList<>();

    /// @param problems those that fit the level, most frequently asked first
    PathProblemSelector(
            List<Path> all,
            List<ExerciseInfo> problems,
            ReportedRanks reported,
            StudyHistory history,
            StudyCalendar timeline) {
        this.isAMonthAtMost = timeline.isAMonthAtMost();
        this.paths = all.stream()
                .sorted(Comparator.comparing(path -> !path.essential()))
                .toList();
        Map<ExerciseId, ExerciseInfo> left = new LinkedHashMap<>();
        problems.forEach(each -> left.put(each.id(), each));
        for (int index = 0; index < paths.size(); index++) {
            List<ExerciseInfo> steps = new ArrayList<>();
            for (ExerciseId id : paths.get(index).steps()) {
                Optional.ofNullable(left.remove(id)).ifPresent(steps::add);
            }
            addSteps(index, steps);
        }
        addOthers(
                left.values().stream()
                        .sorted(Comparator.comparingInt(reported::of))
                        .toList(),
                reported);
        candidates.removeIf(each -> history.past().containsKey(each.problem().id()));
        candidates.sort(Comparator.comparing(Candidate::tier).thenComparingInt(Candidate::depth));
    }

    private void addSteps(int path, List<ExerciseInfo> steps) {
        int gentle = (int) steps.stream().takeWhile(TimeEstimates::isEasy).count();
        for (int step = 0; step < steps.size(); step++) {
            Tier tier = tier(paths.get(path), step, gentle);
            int beyond = step - gentle;
            double position = beyond < 0 ? path : path + FIRST_HARDER_DELAY + NEXT_DELAY * beyond;
            add(steps.get(step), tier, tier == Tier.LATER_STEPS ? Math.max(0, beyond) : 0, position);
        }
    }

    /// @param gentle how many easy problems the path starts with
    private Tier tier(Path path, int step, int gentle) {
        if (isAMonthAtMost && !path.essential()) {
            return Tier.OTHER_PATHS_IF_TIME;
        }
        if (step != gentle && step >= Math.min(gentle, GENTLE_STEPS)) {
            return Tier.LATER_STEPS;
        }
        if (!path.essential()) {
            return Tier.OTHER_PATHS;
        }
        return step < OPENING_STEPS ? Tier.OPENING : Tier.ESSENTIAL;
    }

    /// A problem that's on no path follows the first harder step of the last path that it needs.
    private void addOthers(List<ExerciseInfo> problems, ReportedRanks reported) {
        Map<Path, Integer> counts = new HashMap<>();
        for (ExerciseInfo problem : problems) {
            List<Path> needed = paths.stream()
                    .filter(path -> path.related().contains(problem.id()))
                    .toList();
            Path last = needed.isEmpty() ? paths.getFirst() : needed.getLast();
            boolean isWanted = reported.isTop(problem) || !problem.id().is(ExerciseId.PROBLEM);
            Tier tier = isWanted && needed.stream().allMatch(Path::essential) ? Tier.REPORTED : Tier.OFF_PATH;
            add(problem, tier, 0, paths.indexOf(last) + FIRST_HARDER_DELAY + counts.merge(last, 1, Integer::sum));
        }
    }

    private void add(ExerciseInfo problem, Tier tier, int depth, double position) {
        candidates.add(
                problem.difficulty() == Difficulty.HARD
                        ? new Candidate(problem, Tier.HARD, depth, position + paths.size())
                        : new Candidate(problem, tier, depth, position));
    }

    /// @param count how many there is time for
    List<ExerciseInfo> choose(int count) {
        return candidates.stream()
                .limit(count)
                .sorted(Comparator.comparingDouble(Candidate::position))
                .map(Candidate::problem)
                .toList();
    }
}
