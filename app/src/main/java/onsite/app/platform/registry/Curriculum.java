package onsite.app.platform.registry;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import onsite.catalog.guide.Roadmap;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;

/// The learning paths in their order, what each builds on, and which patterns each problem needs. Immutable.
public final class Curriculum {
    /// The id of the list that has the problems of all paths.
    public static final String LIST = "learning-paths";

    /// A row of `paths.yaml`.
    ///
    /// @param after the paths that it builds on
    /// @param placement the problem that shows that somebody knows its basics
    public record Settings(
            Slug lesson, Optional<Boolean> essential, Optional<List<Slug>> after, Optional<Slug> placement) {}

    private final List<LearningPath> paths;
    private final Map<ExerciseId, LearningPath> pathsByStep = new HashMap<>();
    private final Map<String, Settings> settings = new HashMap<>();

    /// The slugs of paths, and the ids of the roadmap topics that no path teaches.
    private final Map<ExerciseId, Set<String>> patterns = new HashMap<>();

    Curriculum(List<Lesson> lessons, List<Settings> settings, List<Roadmap.Topic> roadmap) {
        this.paths = lessons.stream()
                .flatMap(lesson -> LearningPath.of(lesson).stream())
                .toList();
        settings.forEach(each -> this.settings.put(each.lesson().text(), each));
        for (Roadmap.Topic topic : roadmap) {
            for (Slug problem : topic.problems()) {
                patterns.computeIfAbsent(ExerciseId.problem(problem), _ -> new HashSet<>())
                        .addAll(patterns(topic));
            }
        }
        for (LearningPath path : paths) {
            pathsByStep.put(path.lesson().id(), path);
            for (ExerciseId problem : path.problems()) {
                pathsByStep.put(problem, path);
                patterns.put(problem, Set.of(path.slug()));
            }
        }
    }

    /// A basic topic without a path of its own, such as arrays, needs only its prerequisites.
    private List<String> patterns(Roadmap.Topic topic) {
        boolean isBasic = topic.priority().equals(Optional.of(Roadmap.Priority.MUST));
        return isBasic && path(topic.id()).isEmpty() ? topic.prerequisites() : List.of(topic.id());
    }

    public List<LearningPath> paths() {
        return paths;
    }

    public Optional<LearningPath> path(String slug) {
        return paths.stream().filter(path -> path.slug().equals(slug)).findFirst();
    }

    /// The path that has this lesson or problem.
    public Optional<LearningPath> pathOf(ExerciseId id) {
        return Optional.ofNullable(pathsByStep.get(id));
    }

    /// The slugs of the paths that a problem needs, and the ids of its roadmap topics that no path teaches.
    public Set<String> patterns(ExerciseId problem) {
        return Collections.unmodifiableSet(patterns.getOrDefault(problem, Set.of()));
    }

    /// Every path that one builds on, directly or not, in learning order.
    public List<LearningPath> before(LearningPath path) {
        Set<String> needed = new HashSet<>(after(path));
        List<LearningPath> before = new ArrayList<>();
        for (LearningPath earlier : paths.reversed()) {
            if (needed.contains(earlier.slug())) {
                before.addFirst(earlier);
                needed.addAll(after(earlier));
            }
        }
        return before;
    }

    private List<String> after(LearningPath path) {
        return settings(path).flatMap(Settings::after).orElse(List.of()).stream()
                .map(Slug::text)
                .toList();
    }

    /// Whether even a short plan teaches it.
    public boolean isEssential(LearningPath path) {
        return settings(path).flatMap(Settings::essential).orElse(false);
    }

    public Optional<ExerciseId> placement(LearningPath path) {
        return settings(path).flatMap(Settings::placement).map(ExerciseId::problem);
    }

    /// The placement's problems in order, each with the paths that it stands for.
    public SequencedMap<ExerciseId, List<LearningPath>> placement() {
        SequencedMap<ExerciseId, List<LearningPath>> all = new LinkedHashMap<>();
        for (LearningPath path : paths) {
            placement(path)
                    .ifPresent(problem ->
                            all.computeIfAbsent(problem, _ -> new ArrayList<>()).add(path));
        }
        return all;
    }

    private Optional<Settings> settings(LearningPath path) {
        return Optional.ofNullable(settings.get(path.slug()));
    }
}
