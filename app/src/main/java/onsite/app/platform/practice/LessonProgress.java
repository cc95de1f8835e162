package onsite.app.platform.practice;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.store.DailyTodoList.Step;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;

/// Decides which lessons one person is offered.
///
/// @param finished the ids of their lessons
public record LessonProgress(LessonCatalog catalog, Set<String> finished, PracticeSnapshot practiced) {
    /// Somebody who has solved this many of its exercises doesn't need a lesson.
    private static final int KNOWN = 2;

    /// After this many failed submissions, they may need it after all.
    private static final int STUCK = 3;

    public static LessonProgress of(LoadedContent content, Journal journal, PracticeHistory practice) {
        Set<String> finished = journal.entries(JournalEntryKind.LESSON).current().stream()
                .map(JournalEntry::id)
                .collect(Collectors.toSet());
        return new LessonProgress(LessonCatalog.of(content), finished, practice.now());
    }

    public boolean isFinished(Lesson lesson) {
        return finished.contains(lesson.id().text());
    }

    /// The lesson to read before an exercise that they haven't done.
    public Optional<Lesson> before(ExerciseId exercise) {
        return practiced.isDone(exercise)
                ? Optional.empty()
                : about(exercise)
                        .filter(lesson -> !isFinished(lesson))
                        .filter(lesson -> lesson.exercises().stream()
                                        .filter(practiced::isDone)
                                        .count()
                                < KNOWN);
    }

    /// Spreads the lessons over a list of steps, each before the first step that it prepares for.
    public Map<Step, Lesson> before(Stream<Step> steps) {
        Map<Step, Lesson> lessons = new HashMap<>();
        steps.filter(step -> step.exercises().size() == 1
                        && step.address()
                                .equals(ExerciseRegistry.address(step.ids().getFirst())))
                .forEach(step -> before(step.ids().getFirst())
                        .filter(lesson -> !lessons.containsValue(lesson))
                        .ifPresent(lesson -> lessons.put(step, lesson)));
        return lessons;
    }

    /// The lesson for an exercise that they keep failing, even if they've read it.
    public Optional<Lesson> afterFailures(ExerciseId exercise) {
        return practiced.unsolved().getOrDefault(exercise, 0) >= STUCK ? about(exercise) : Optional.empty();
    }

    /// The lesson that names the exercise for practice, or else that of its topic.
    public Optional<Lesson> about(ExerciseId exercise) {
        List<Lesson> all = catalog.lessons().stream()
                .filter(each -> each.exercises().contains(exercise))
                .toList();
        return all.stream()
                .filter(each -> each.practice().contains(exercise))
                .findFirst()
                .or(() -> all.stream().findFirst());
    }
}
