package onsite.app.study.plan;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.registry.LearningPath;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.platform.schedule.UpcomingInterview;
import onsite.coach.plan.Lessons;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundType;

/// Decides which lessons a plan puts before each exercise and each type of round.
final class PlanLessons {
    private static final Map<RoundType, String> OF_ROUNDS = Map.of(
            RoundType.CODING, "coding-round",
            RoundType.DESIGN, "design-round",
            RoundType.BEHAVIORAL, "telling-a-story",
            RoundType.CROSS_FUNCTIONAL, "telling-a-story",
            RoundType.PROJECT, "project-deep-dive",
            RoundType.OBJECT_DESIGN, "next-requirement");

    /// The lesson that all exercises of a kind build on.
    private static final Map<String, String> OF_KINDS = Map.of("kata", "races-and-deadlocks");

    private static final String ASSESSMENT = "online-assessment";
    private static final String BIG_O = "big-o";
    private static final String PRINCIPLES = "leadership-principles";

    private final ExerciseProminence prominence;
    private final Map<String, Lesson> bySlug = new HashMap<>();

    /// The lessons that solve each exercise or suggest it for practice, in learning order.
    private final Map<ExerciseId, List<Lesson>> naming = new HashMap<>();

    private final Set<ExerciseId> withPaths = new HashSet<>();

    PlanLessons(LessonCatalog catalog, ExerciseProminence prominence) {
        this.prominence = prominence;
        catalog.paths().forEach(path -> withPaths.add(path.lesson().id()));
        for (Lesson lesson : catalog.lessons()) {
            bySlug.put(lesson.id().slug().text(), lesson);
            Stream.concat(lesson.examples().stream(), lesson.practice().stream())
                    .distinct()
                    .forEach(id ->
                            naming.computeIfAbsent(id, _ -> new ArrayList<>()).add(lesson));
        }
    }

    /// The unread lessons for these exercises, and for every type of round.
    ///
    /// @param interviews those that are ahead
    Lessons unread(
            LessonProgress progress,
            List<ExerciseInfo> exercises,
            List<UpcomingInterview> interviews,
            boolean isLearning) {
        Map<ExerciseId, ExerciseInfo> unread =
                bySlug.values().stream().filter(progress::needs).collect(Collectors.toMap(Lesson::id, Lesson::info));
        Set<String> principles = principles(exercises, interviews);
        Map<ExerciseId, List<ExerciseInfo>> byExercise = new HashMap<>();
        for (ExerciseInfo exercise : exercises) {
            if (!exercise.isBrief() && !progress.practiced().isDone(exercise.id())) {
                boolean isPrinciple = exercise.rounds().contains(RoundType.BEHAVIORAL)
                        && exercise.topics().stream().anyMatch(principles::contains);
                byExercise.put(
                        exercise.id(),
                        Stream.concat(
                                        isPrinciple ? find(PRINCIPLES) : Stream.empty(),
                                        before(exercise, progress, isLearning))
                                .flatMap(lesson -> Stream.ofNullable(unread.get(lesson.id())))
                                .toList());
            }
        }
        boolean hasAssessment =
                interviews.stream().flatMap(each -> each.rounds().stream()).anyMatch(Round::isAssessment);
        Map<RoundType, List<ExerciseInfo>> byRound = new EnumMap<>(RoundType.class);
        OF_ROUNDS.forEach((type, slug) -> byRound.put(
                type,
                Stream.concat(find(slug), hasAssessment && type == RoundType.CODING ? find(ASSESSMENT) : Stream.empty())
                        .filter(lesson -> !progress.isFinished(lesson))
                        .map(Lesson::info)
                        .toList()));
        return new Lessons(byExercise, byRound);
    }

    /// The lessons that a day's list shows before an exercise: those to read, and those finished on that day.
    Stream<Lesson> onListOf(LocalDate day, ExerciseInfo exercise, LessonProgress progress, boolean isLearning) {
        return before(exercise, progress, isLearning)
                .filter(lesson -> day.equals(progress.finished().get(lesson.id().text()))
                        || (!progress.practiced().isDone(exercise.id()) && progress.needs(lesson)));
    }

    /// A learner reads about Big-O after their first problem, unless they've placed out of a path.
    private Stream<Lesson> before(ExerciseInfo exercise, LessonProgress progress, boolean isLearning) {
        List<LearningPath> paths = progress.curriculum().paths();
        boolean needsBigO = isLearning
                && progress.curriculum().pathOf(exercise.id()).isPresent()
                && !paths.getFirst().problems().getFirst().equals(exercise.id())
                && paths.stream().noneMatch(progress::isPlacedOut);
        return Stream.concat(needsBigO ? find(BIG_O) : Stream.empty(), own(exercise, progress));
    }

    /// A problem on a learning path needs that path's lesson. Any other needs the lesson of its roadmap topic.
    /// Many lessons may suggest the same design, so it gets only the first.
    private Stream<Lesson> own(ExerciseInfo exercise, LessonProgress progress) {
        List<Lesson> named = naming.getOrDefault(exercise.id(), List.of());
        if (!exercise.id().is(ExerciseId.PROBLEM)) {
            return Stream.concat(
                    find(OF_KINDS.getOrDefault(exercise.id().kind(), "")),
                    named.stream().limit(1));
        }
        Optional<Lesson> ofTopic = prominence.topic(exercise).map(topic -> bySlug.get(topic.id()));
        List<Lesson> paths =
                named.stream().filter(each -> withPaths.contains(each.id())).toList();
        return paths.stream()
                .filter(each -> each.practice().contains(exercise.id()))
                .findFirst()
                .or(() -> ofTopic.filter(paths::contains))
                .or(() -> paths.stream().findFirst())
                .or(() -> ofTopic)
                .or(() -> progress.about(exercise.id()))
                .stream();
    }

    /// The themes of the companies that ask about the principles, which are those that the lesson practices.
    private Set<String> principles(List<ExerciseInfo> exercises, List<UpcomingInterview> interviews) {
        List<ExerciseId> practice =
                find(PRINCIPLES).flatMap(lesson -> lesson.practice().stream()).toList();
        List<String> themes = exercises.stream()
                .filter(each -> practice.contains(each.id()))
                .flatMap(each -> each.topics().stream())
                .toList();
        return interviews.stream()
                .flatMap(each -> each.company().stream())
                .map(company -> company.typical().themes())
                .filter(own -> !themes.isEmpty() && own.containsAll(themes))
                .flatMap(Collection::stream)
                .collect(Collectors.toSet());
    }

    private Stream<Lesson> find(String slug) {
        return Stream.ofNullable(bySlug.get(slug));
    }
}
