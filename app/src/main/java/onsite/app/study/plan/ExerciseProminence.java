package onsite.app.study.plan;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import onsite.app.platform.problemlists.FilteredProblemList;
import onsite.app.platform.problemlists.ProblemList;
import onsite.catalog.guide.Roadmap;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.ReportedProblems;

/// Where an exercise stands on the roadmap, and how often interviews ask it. The same for every candidate. Thread-safe.
final class ExerciseProminence {
    private static final Set<String> OTHER_WAYS = Set.of("sorting", "bits", "union-find", "design", "greedy");

    /// LeetCode's first hundred problems are about equally well known, so list membership breaks ties among them.
    private static final int CLASSICS = 100;

    private final Set<ExerciseId> classics;
    private final List<Roadmap.Topic> roadmap;
    private final List<ProblemList> lists;
    private final Map<ExerciseId, Long> listCounts = new ConcurrentHashMap<>();
    private final Map<ExerciseId, Integer> problemPlaces = new ConcurrentHashMap<>();
    private final Map<Slug, Integer> companiesThatAsk = new HashMap<>();

    ExerciseProminence(LoadedContent content, List<ProblemList> lists) {
        this.roadmap = content.catalog().guide().roadmap().map(Roadmap::topics).orElse(List.of());
        this.lists = lists.stream().filter(list -> !list.isPaths()).toList();
        List<ReportedProblems> reports = content.interview().companies().values().stream()
                .flatMap(company -> company.reported().stream())
                .toList();
        Map<Slug, Long> counts = reports.stream()
                .flatMap(reported -> reported.all().stream())
                .collect(Collectors.groupingBy(slug -> slug, Collectors.counting()));
        this.classics = counts.entrySet().stream()
                .filter(each -> each.getValue() > 1 && 2 * each.getValue() >= reports.size())
                .map(each -> ExerciseId.problem(each.getKey()))
                .collect(Collectors.toUnmodifiableSet());
        for (Company company : content.interview().companies().values()) {
            Set<Slug> asked = new HashSet<>(company.typical().problems());
            asked.addAll(company.typical().questions());
            asked.forEach(slug -> companiesThatAsk.merge(slug, 1, Integer::sum));
        }
    }

    /// The problems that are reported at half of the companies or more, such as LRU Cache.
    Set<ExerciseId> classics() {
        return classics;
    }

    List<Roadmap.Topic> roadmap() {
        return roadmap;
    }

    /// The index of the last roadmap topic that an exercise requires, or -1. Topics that are only an alternative
    /// technique don't count if it has others.
    int place(ExerciseInfo exercise) {
        // Candidates can change the topics of their own exercises, so only problems are cached.
        return exercise.id().is(ExerciseId.PROBLEM)
                ? problemPlaces.computeIfAbsent(exercise.id(), _ -> findPlace(exercise))
                : findPlace(exercise);
    }

    private int findPlace(ExerciseInfo exercise) {
        int last = -1;
        for (int i = 0; i < roadmap.size(); i++) {
            Roadmap.Topic topic = roadmap.get(i);
            boolean belongs = exercise.id().is(ExerciseId.PROBLEM)
                    ? topic.problems().contains(exercise.id().slug())
                    : exercise.topics().contains(topic.id());
            // A graph problem never comes before the graphs topic, whatever technique solves it.
            belongs |= topic.id().equals("graphs") && exercise.topics().contains("graphs");
            if (belongs && (last <= 0 || !OTHER_WAYS.contains(topic.id()))) {
                last = i;
            }
        }
        return last;
    }
    /// The last roadmap topic that the exercise requires.
    Optional<Roadmap.Topic> topic(ExerciseInfo exercise) {
        int place = place(exercise);
        return place < 0 ? Optional.empty() : Optional.of(roadmap.get(place));
    }

    boolean isAbout(ExerciseInfo exercise, String topic) {
        return exercise.id().is(ExerciseId.PROBLEM)
                && topic(exercise).filter(each -> each.id().equals(topic)).isPresent();
    }
    /// Ranks first the classics that are on several lists and asked by several companies.
    List<ExerciseInfo> bestKnownFirst(List<ExerciseInfo> exercises, Set<ExerciseId> seldom) {
        record Ranked(ExerciseInfo exercise, boolean seldom, double obscurity, int companies) {}
        return exercises.stream()
                .map(each -> {
                    int companies = companiesThatAsk.getOrDefault(each.id().slug(), 0);
                    double obscurity = (CLASSICS + age(each)) / (1.0 + companies) / (1 + listsWith(each));
                    return new Ranked(each, seldom.contains(each.id()), obscurity, companies);
                })
                .sorted(Comparator.comparing(Ranked::seldom)
                        .thenComparingDouble(Ranked::obscurity)
                        .thenComparingInt(each -> -each.companies()))
                .map(Ranked::exercise)
                .toList();
    }
    /// Whether it's low priority: seldom asked, and on no well-known list.
    boolean isAside(ExerciseInfo exercise) {
        return isSeldomAsked(exercise) && listsWith(exercise) == 0;
    }

    boolean isSeldomAsked(ExerciseInfo exercise) {
        return exercise.id().is(ExerciseId.PROBLEM)
                && (FilteredProblemList.leetCodeNumber(exercise.aliases()).isEmpty()
                        || exercise.topics().contains("minimum-spanning-tree")
                        || hasRareTopic(exercise));
    }

    /// Whether the roadmap says that interviewers rarely ask about its topic.
    boolean hasRareTopic(ExerciseInfo exercise) {
        return topic(exercise)
                .flatMap(Roadmap.Topic::asked)
                .filter(asked -> asked.compareTo(Roadmap.Frequency.RARELY) >= 0)
                .isPresent();
    }

    private long listsWith(ExerciseInfo exercise) {
        return listCounts.computeIfAbsent(
                exercise.id(),
                _ -> lists.stream().filter(list -> list.has(exercise)).count());
    }
    /// The LeetCode number, capped, as a measure of obscurity: the oldest problems are the ones that interviewers
    /// know best.
    static int age(ExerciseInfo exercise) {
        return FilteredProblemList.leetCodeNumber(exercise.aliases())
                .map(number -> Math.min(Integer.parseInt(number), 450))
                .orElse(Integer.MAX_VALUE);
    }
}
