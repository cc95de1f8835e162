package onsite.coach.plan;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.Category;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.Company.Favorites;

/// Chooses new problems for plans of up to six weeks, and puts them in order. For others, see
/// [LongPlanProblemSelector].
///
/// First come the topics that every interview may ask about, the company's reported and typical problems, and one
/// problem for each of its topics. The rest is divided: more to the company's topics and to weak
/// ones, less to strong ones and to those that come late in the order of topics.
final class ShortPlanProblemSelector {
    /// Every plan has a medium problem about each of these topics. A short plan covers only the
    /// first ones.
    private static final List<String> CORE = List.of(
            "sliding-window",
            "trees",
            "graphs",
            "binary-search",
            // Such as Coin Change, the usual introduction to dynamic programming.
            "knapsack",
            "topological-sort",
            "hash-map",
            "heap",
            "binary-search-tree",
            "stack",
            "backtracking",
            "caching");

    private static final int CORE_OF_ALL = 6;

    /// With time for fewer problems than this, the most reported ones come before the core topics.
    private static final int FEW = 18;

    /// In a month with time for fewer problems than this, every topic gets one before any gets a second.
    private static final int TIGHT = 36;

    /// It builds on graphs and heaps, so it introduces neither.
    static final String SHORTEST_PATH = "shortest-path";

    /// The plan has few problems about these topics, unless the company asks for them.
    private static final Set<String> SELDOM = Set.of("linked-list", "bits", "geometry");

    private static final double TYPICAL_LEAST = 0.6;
    private static final double TREES_LEAST = 0.25;
    private static final double MASTERY_UNKNOWN = 0.5;

    /// The rank penalty of the least-known problem: it waits until its topic could have had this many others.
    private static final double KNOWN = 10;

    private final PlannableExercises catalog;
    private final boolean isAMonthAtMost;
    private final Favorites typical;
    private final ReportedRanks reported;
    private final Map<String, Double> mastery;
    private final List<ExerciseInfo> solved;

    /// Candidates for the plan, the most useful first.
    private final List<ExerciseInfo> ranked;

    private final List<ExerciseInfo> mostReportedFirst;

    /// Names of problems that have a second part, such as Course Schedule. One part is enough.
    private final Set<String> sequels;

    private final Map<ExerciseId, Map<String, Double>> limits = new HashMap<>();
    private final Map<ExerciseId, Integer> catalogOrder = new HashMap<>();

    /// How many problems about the company's topics are in other categories than trees and graphs.
    private final long typicalElsewhere;

    /// @param problems that fit the level
    /// @param typical what the company likes to ask
    ShortPlanProblemSelector(
            PlannableExercises catalog,
            List<ExerciseInfo> problems,
            Favorites typical,
            ReportedRanks reported,
            StudyHistory history,
            StudyCalendar timeline) {
        this.isAMonthAtMost = timeline.isAMonthAtMost();
        this.reported = reported;
        this.catalog = catalog;
        this.typical = typical;
        catalog.exercises().forEach(each -> catalogOrder.putIfAbsent(each.id(), catalogOrder.size()));
        this.mastery = history.mastery();
        Predicate<ExerciseInfo> isSolved = each -> history.past().containsKey(each.id());
        this.solved = problems.stream().filter(isSolved).toList();
        this.ranked = ranked(problems.stream().filter(isSolved.negate()).toList());
        this.mostReportedFirst = ranked.stream()
                .filter(reported::has)
                .sorted(Comparator.comparingInt(reported::of))
                .toList();
        this.sequels = problems.stream()
                .flatMap(each -> names(each).filter(name -> name.endsWith(" II")))
                .map(ShortPlanProblemSelector::series)
                .collect(Collectors.toSet());
        problems.forEach(each -> limits.put(each.id(), limits(each)));
        this.typicalElsewhere = problems.stream()
                .filter(each -> isTypical(each) && !isOf(each, "trees"))
                .count();
    }

    private List<ExerciseInfo> ranked(List<ExerciseInfo> problems) {
        Map<ExerciseId, Double> scores = new HashMap<>();
        Map<String, Integer> ranks = new HashMap<>();
        int places = 1 + problems.stream().mapToInt(catalog::place).max().orElse(0);
        for (ExerciseInfo each : problems) {
            int place = catalog.place(each);
            int rank = ranks.merge(place + each.difficulty().id(), 1, Integer::sum);
            double known = KNOWN * scores.size() / problems.size();
            double weight =
                    isTypical(each) && each.difficulty() != Difficulty.HARD ? 2.5 : 1.2 - (double) place / places;
            scores.put(each.id(), (rank + known) / weight / (1.5 - mastery(each)));
        }
        return problems.stream()
                .sorted(Comparator.comparingDouble(each -> scores.getOrDefault(each.id(), 0.0)))
                .toList();
    }

    double mastery(ExerciseInfo problem) {
        return problem.topics().stream()
                .mapToDouble(topic -> mastery.getOrDefault(topic, MASTERY_UNKNOWN))
                .average()
                .orElse(MASTERY_UNKNOWN);
    }

    /// Whether the company asks this problem, or the candidate added it.
    boolean isNamed(ExerciseInfo problem) {
        return !problem.id().is(ExerciseId.PROBLEM)
                || reported.has(problem)
                || typical.problems().contains(problem.id().slug());
    }

    boolean isReportedMost(ExerciseInfo problem) {
        return reported.isTop(problem);
    }

    boolean isTypical(ExerciseInfo problem) {
        return isNamed(problem)
                || typical.topics().isEmpty()
                || problem.topics().stream().anyMatch(typical.topics()::contains);
    }

    /// @param count how many there is time for
    /// @return fewer if more would only repeat the same ideas
    List<ExerciseInfo> choose(int count) {
        var choice = new Choice(count).filled();
        for (int most = count; choice.chosen.size() < most; choice = new Choice(most).filled()) {
            most = choice.chosen.size();
        }
        return ordered(choice.chosen);
    }

    /// The must-have problems: the core topics, the company's problems, and one for each of its topics.
    Set<ExerciseId> essential() {
        return new Choice(ranked.size()).chosen.keySet();
    }

    /// Each topic starts with an easy problem and two others. The rest comes in a second pass.
    private Set<ExerciseId> firstPass(Collection<ExerciseInfo> chosen) {
        Map<Integer, Integer> begun = new HashMap<>();
        Set<ExerciseId> first = new HashSet<>();
        for (ExerciseInfo each : chosen) {
            if (TimeEstimates.isEasy(each)
                    || reported.isTop(each)
                    || begun.merge(catalog.place(each), 1, Integer::sum) <= 2) {
                first.add(each.id());
            }
        }
        return first;
    }

    /// Each topic gets one medium problem, and at most one easy one before it. Missed days then cost second
    /// problems, and not whole topics.
    private Set<ExerciseId> tightFirstPass(Collection<ExerciseInfo> chosen) {
        Set<Integer> opened = solved.stream().map(catalog::place).collect(Collectors.toSet());
        Set<Integer> covered = solved.stream()
                .filter(each -> !TimeEstimates.isEasy(each))
                .map(catalog::place)
                .collect(Collectors.toSet());
        Set<ExerciseId> first = new HashSet<>();
        for (ExerciseInfo each : chosen) {
            Set<Integer> places = TimeEstimates.isEasy(each) ? opened : covered;
            if (each.difficulty() == Difficulty.HARD || places.add(catalog.place(each))) {
                first.add(each.id());
            }
        }
        return first;
    }

    private List<ExerciseInfo> ordered(Map<ExerciseId, ExerciseInfo> chosen) {
        int total = solved.size() + chosen.size();
        boolean isTight = isAMonthAtMost && total >= FEW && total < TIGHT;
        Set<ExerciseId> first = isTight ? tightFirstPass(chosen.values()) : firstPass(chosen.values());
        return catalog.exercises().stream()
                .filter(each -> chosen.containsKey(each.id()))
                .sorted(Comparator.comparing((ExerciseInfo each) -> isOf(each, "hard") && !isNamed(each))
                        .thenComparing(each -> !first.contains(each.id()))
                        .thenComparingInt(this::place)
                        .thenComparing(ExerciseInfo::difficulty))
                .toList();
    }

    /// The problem's position on the roadmap. A rarely asked topic moves up if this company asks about it.
    int place(ExerciseInfo problem) {
        boolean movesUp = problem.topics().stream()
                .limit(1)
                .anyMatch(each -> SELDOM.contains(each) && typical.topics().contains(each));
        return movesUp ? catalog.place(problem) / 2 : catalog.place(problem);
    }

    /// The quota of each group that the problem belongs to. A value below 1 is a fraction of the plan; any other is
    /// a number of problems.
    private Map<String, Double> limits(ExerciseInfo problem) {
        Map<String, Double> limits = new HashMap<>();
        if (problem.difficulty() == Difficulty.HARD) {
            limits.put("hard", 0.1);
        } else if (TimeEstimates.isEasy(problem)) {
            limits.put("easy", 0.3);
            limits.put("easy " + problem.group(), 3.0);
            limits.put("easy " + catalog.place(problem), 1.0);
        }
        if (problem.group().equals(Category.TREES_AND_GRAPHS.label())) {
            limits.put("trees", 0.35);
        } else if (problem.group().equals(Category.ARRAYS_AND_STRINGS.label())) {
            limits.put("arrays", 0.2);
        }
        problem.topics().stream()
                .limit(1)
                .filter(topic -> SELDOM.contains(topic) && !typical.topics().contains(topic))
                .forEach(topic -> limits.put(topic, 0.05));
        if (!isTypical(problem)) {
            limits.put("others", 1 - TYPICAL_LEAST);
        }
        names(problem)
                .map(ShortPlanProblemSelector::series)
                .filter(sequels::contains)
                .forEach(
                        series -> limits.put(series + " " + problem.difficulty().id(), 1.0));
        return limits;
    }

    /// False if the company has reports, and none is about this topic.
    private boolean mayBeAsked(String topic) {
        return reported.ranks().isEmpty()
                || Stream.concat(solved.stream(), ranked.stream())
                        .anyMatch(each -> reported.has(each) && each.topics().contains(topic));
    }

    private static Stream<String> names(ExerciseInfo problem) {
        return Stream.concat(Stream.of(problem.name()), problem.aliases().stream());
    }

    private static String series(String name) {
        return name.endsWith(" I") || name.endsWith(" II") ? name.substring(0, name.lastIndexOf(' ')) : name;
    }

    private boolean isOf(ExerciseInfo problem, String kind) {
        return limits.getOrDefault(problem.id(), Map.of()).containsKey(kind);
    }

    private final class Choice {
        private final Map<ExerciseId, ExerciseInfo> chosen = new LinkedHashMap<>();
        private final Map<String, Integer> counts = new HashMap<>();
        private final int count;
        private final double total;

        Choice(int count) {
            this.count = count;
            this.total = solved.size() + count;
            solved.forEach(this::count);
            int unreported = count - mostReportedFirst.size();
            boolean hasFew = total < FEW;
            if (hasFew) {
                mostReportedFirst.stream().filter(reported::isTop).forEach(this::add);
            }
            CORE.stream()
                    .limit(Math.max(CORE_OF_ALL, Math.ceilDiv(unreported, 3)))
                    .filter(topic -> !hasFew || mayBeAsked(topic))
                    .forEach(topic -> addOne(each -> each.difficulty() == Difficulty.MEDIUM
                            && each.topics().contains(topic)
                            && !each.topics().contains(SHORTEST_PATH)));
            for (String topic : List.of("hash-map", "trees")) {
                addOne(each -> TimeEstimates.isEasy(each) && each.topics().contains(topic));
            }
            ranked.stream().filter(each -> !each.id().is(ExerciseId.PROBLEM)).forEach(this::add);
            if (!mostReportedFirst.isEmpty()) {
                mostReportedFirst.stream().filter(reported::isTop).forEach(this::add);
                mostReportedFirst.stream()
                        .filter(each ->
                                catalog.classics().contains(each.id()) && each.difficulty() == Difficulty.MEDIUM)
                        .forEach(this::add);
                addOne(each -> each.difficulty() == Difficulty.HARD && reported.has(each));
                openTypicalTopics();
                mostReportedFirst.forEach(this::addWithinQuota);
                ranked.stream()
                        .filter(each -> isNamed(each) && !reported.has(each))
                        .forEach(this::addWithinQuota);
            } else {
                ranked.stream().filter(each -> isNamed(each)).forEach(this::add);
            }
            openTypicalTopics();
        }

        /// Hard problems come too late to open a topic.
        private void openTypicalTopics() {
            typical.topics().stream()
                    .sorted()
                    .forEach(topic -> addOne(each -> each.difficulty() != Difficulty.HARD
                            && each.topics().contains(topic)));
        }

        Choice filled() {
            for (ExerciseInfo each : ranked) {
                if (isOf(each, "trees") && counts.getOrDefault("trees", 0) < TREES_LEAST * total) {
                    addIfBalanced(each, true);
                }
            }
            ranked.forEach(each -> addIfBalanced(each, true));
            // There are no more problems about the company's topics.
            ranked.forEach(each -> addIfBalanced(each, false));
            return this;
        }

        /// Adds the matching problem with the fewest prerequisites, preferably one that the company asks.
        private void addOne(Predicate<ExerciseInfo> wanted) {
            if (solved.stream().noneMatch(wanted) && chosen.values().stream().noneMatch(wanted)) {
                ranked.stream()
                        .filter(wanted)
                        .min(Comparator.<ExerciseInfo>comparingInt(reported::of)
                                .thenComparing(each -> !isNamed(each))
                                .thenComparingInt(catalog::place)
                                .thenComparingInt(each -> catalogOrder.getOrDefault(each.id(), 0)))
                        .ifPresent(this::add);
            }
        }

        /// The reports decide the mix of topics. Below their first tier, easy and hard problems keep their
        /// quotas.
        private void addWithinQuota(ExerciseInfo problem) {
            String difficulty = problem.difficulty().id();
            double share = limits.getOrDefault(problem.id(), Map.of()).getOrDefault(difficulty, 1.0);
            if (counts.getOrDefault(difficulty, 0) + 1 <= share * total) {
                add(problem);
            }
        }

        private void addIfBalanced(ExerciseInfo problem, boolean typicalFirst) {
            boolean fits = limits.getOrDefault(problem.id(), Map.of()).entrySet().stream()
                    .filter(limit -> typicalFirst || !limit.getKey().equals("others"))
                    .allMatch(limit ->
                            counts.getOrDefault(limit.getKey(), 0) + 1 <= most(limit.getKey(), limit.getValue()));
            if (fits) {
                add(problem);
            }
        }

        /// If all of the company's topics are about graphs, the plan has more of them.
        private double most(String kind, double limit) {
            double most = limit < 1 ? limit * total : limit;
            return kind.equals("trees") ? Math.max(most, (TYPICAL_LEAST + 0.1) * total - typicalElsewhere) : most;
        }

        private void add(ExerciseInfo problem) {
            if (problem.topics().contains(SHORTEST_PATH) && !problem.topics().contains("heap")) {

                addOne(each ->
                        each.difficulty() != Difficulty.HARD && each.topics().contains("heap"));
            }
            if (chosen.size() < count && chosen.putIfAbsent(problem.id(), problem) == null) {
                count(problem);
            }
        }

        private void count(ExerciseInfo problem) {
            limits.getOrDefault(problem.id(), Map.of()).keySet().forEach(kind -> counts.merge(kind, 1, Integer::sum));
        }
    }
}
