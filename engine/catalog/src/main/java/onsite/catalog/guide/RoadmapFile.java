package onsite.catalog.guide;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import onsite.catalog.yaml.ErrorSink;
import onsite.catalog.yaml.YamlBinder;
import onsite.catalog.yaml.YamlLocations;
import onsite.exercise.Category;
import onsite.exercise.Difficulty;
import onsite.exercise.Problem;
import onsite.exercise.Slug;

/// The schema and validation of `roadmap.yaml`.
record RoadmapFile(
        Map<Category, Optional<Integer>> problems, Map<Difficulty, Optional<Integer>> percent, List<Topic> topics) {
    // A longer name doesn't fit into the drawing.
    private static final int NAME_MAX = 28;

    private record Topic(
            String id,
            String name,
            String sentence,
            Optional<Roadmap.Priority> priority,
            Optional<Roadmap.Frequency> asked,
            Optional<List<String>> prerequisites,
            Optional<List<Slug>> topics,
            Optional<List<Slug>> problems) {

        List<String> before() {
            return prerequisites.orElse(List.of());
        }

        List<Slug> named() {
            return problems.orElse(List.of());
        }
    }

    static Optional<Roadmap> read(String text, ProblemSlugIndex known, ErrorSink mistakes) {
        return new YamlBinder(mistakes)
                .range("problems", 1, 9999)
                .range("percent", 1, 100)
                .check(Topic.class, (topic, at) -> check(topic, known, at))
                .check(RoadmapFile.class, (file, at) -> file.check(known, at))
                .read(text, RoadmapFile.class)
                .map(file -> file.roadmap(known));
    }

    private static void check(Topic topic, ProblemSlugIndex known, YamlLocations lines) {
        known.requireKnown(topic, topic.named(), lines);
        if (topic.name.length() > NAME_MAX) {
            lines.of(topic, "name").mustBe("at most " + NAME_MAX + " characters long");
        }
    }

    private void check(ProblemSlugIndex known, YamlLocations lines) {
        int sum = present(percent).values().stream().mapToInt(Integer::intValue).sum();
        if (sum != 100) {
            lines.of(this, "percent").mistake("the percentages add up to " + sum + ": make it 100");
        }
        List<String> ids = topics.stream().map(Topic::id).toList();
        for (Topic topic : topics) {
            lines.requireKnown(topic, "prerequisites", topic.before(), ids, "topic");
        }
        if (topics.stream().allMatch(topic -> ids.containsAll(topic.before()))) {
            List<Topic> left = new ArrayList<>(topics);
            left.removeAll(inOrder());
            if (!left.isEmpty()) {
                reportCycle(left, lines);
            } else if (known.isWhole()) {
                requireProblems(known, lines);
            }
        }
    }

    /// @param left topics that each depend on another one in this list
    private static void reportCycle(List<Topic> left, YamlLocations lines) {
        List<Topic> path = new ArrayList<>();
        Topic next = left.getFirst();
        while (!path.contains(next)) {
            path.add(next);
            List<String> before = next.before();
            next = left.stream().filter(t -> before.contains(t.id)).findFirst().orElseThrow();
        }
        Topic first = next;
        lines.of(first)
                .mistake("the prerequisites form a cycle: "
                        + path.subList(path.indexOf(first), path.size()).stream()
                                .map(topic -> topic.id + " needs ")
                                .collect(Collectors.joining())
                        + first.id
                        + "; remove one of them");
    }

    private void requireProblems(ProblemSlugIndex known, YamlLocations lines) {
        Map<String, SortedSet<Slug>> problems = problemsByTopic(known);
        for (Topic topic : topics) {
            if (!problems.containsKey(topic.id)) {
                lines.of(topic)
                        .mistake("the topic " + topic.id + " has no problem: add topics or problems, or remove it");
            }
        }
    }

    private Roadmap roadmap(ProblemSlugIndex known) {
        Map<String, SortedSet<Slug>> problemsByTopic = problemsByTopic(known);
        return new Roadmap(
                inOrder().stream()
                        .map(topic -> new Roadmap.Topic(
                                topic.id,
                                topic.name,
                                topic.sentence,
                                topic.priority,
                                topic.asked,
                                topic.before(),
                                problemsByTopic.getOrDefault(topic.id, new TreeSet<>())))
                        .toList(),
                new RecommendedProblemCounts(present(problems), present(percent)));
    }

    private static <K> Map<K, Integer> present(Map<K, Optional<Integer>> numbers) {
        Map<K, Integer> present = new HashMap<>();
        numbers.forEach((key, number) -> number.ifPresent(n -> present.put(key, n)));
        return present;
    }

    /// Sorts the topics topologically, breaking ties by file order. Omits topics that depend on a cycle.
    private List<Topic> inOrder() {
        List<Topic> ordered = new ArrayList<>();
        Set<String> placed = new HashSet<>();
        Optional<Topic> next = Optional.of(topics.getFirst());
        while (next.isPresent()) {
            next = topics.stream()
                    .filter(topic -> !placed.contains(topic.id))
                    .filter(topic -> placed.containsAll(topic.before()))
                    .findFirst();
            next.ifPresent(topic -> {
                ordered.add(topic);
                placed.add(topic.id);
            });
        }
        return ordered;
    }

    /// Assigns each problem to the matching topics that no other match builds on, and to each topic that lists it
    /// explicitly.
    private Map<String, SortedSet<Slug>> problemsByTopic(ProblemSlugIndex known) {
        Map<String, SortedSet<Slug>> problems = new HashMap<>();
        for (Topic topic : topics) {
            for (Slug named : known.selected(topic.named(), List.of())) {
                problems.computeIfAbsent(topic.id, _ -> new TreeSet<>()).add(named);
            }
        }
        Map<String, Set<String>> allBefore = allBefore();
        for (Problem problem : known.problems().values()) {
            Set<String> matching = new HashSet<>();
            for (Topic topic : topics) {
                if (ProblemSlugIndex.isAbout(problem, topic.topics.orElse(List.of()))) {
                    matching.add(topic.id);
                }
            }
            Set<String> last = new HashSet<>(matching);
            matching.forEach(id -> last.removeAll(allBefore.getOrDefault(id, Set.of())));
            last.forEach(
                    id -> problems.computeIfAbsent(id, _ -> new TreeSet<>()).add(problem.slug()));
        }
        return problems;
    }

    /// The transitive prerequisites of each topic.
    private Map<String, Set<String>> allBefore() {
        Map<String, Set<String>> allBefore = new HashMap<>();
        for (Topic topic : inOrder()) {
            Set<String> all = new HashSet<>(topic.before());
            topic.before().forEach(id -> all.addAll(allBefore.getOrDefault(id, Set.of())));
            allBefore.put(topic.id, all);
        }
        return allBefore;
    }
}
