package onsite.app.platform.practice;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.platform.registry.LessonEntries;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;

/// Decides which lessons one person is offered.
///
/// @param finished the study day on which they finished each lesson, by its id
/// @param opened the ids of those, and of the worked designs that they chose to read despite the warning
public record LessonProgress(
        LessonCatalog catalog, Map<String, LocalDate> finished, Set<String> opened, PracticeSnapshot practiced) {
    /// The journal's text for a lesson that counts as practice time. Worked designs lack it.
    public static final String COUNTED = "counted";

    /// The journal's text for a worked design that they've opened, but haven't marked as read.
    public static final String OPENED = "opened";

    /// Somebody who has solved this many of its exercises doesn't need a lesson.
    private static final int KNOWN = 2;

    /// After this many failed submissions, they may need it after all.
    private static final int STUCK = 3;

    public static LessonProgress of(LoadedContent content, Journal journal, PracticeHistory practice) {
        List<JournalEntry<JournalEntryKind.Text>> entries =
                journal.entries(LessonEntries.KIND).current();
        Set<String> opened = entries.stream().map(JournalEntry::id).collect(Collectors.toSet());
        Map<String, LocalDate> finished = entries.stream()
                .filter(entry -> meansFinished(entry.body()))
                .collect(Collectors.toMap(JournalEntry::id, entry -> practice.dayOf(entry.addedAt())));
        return new LessonProgress(LessonCatalog.of(content), finished, opened, practice.now());
    }

    /// Whether a lesson's journal entry says that they've passed its check, or have read the worked design.
    public static boolean meansFinished(JournalEntryKind.Text note) {
        return !note.text().equals(OPENED);
    }

    public boolean hasOpened(Lesson worked) {
        return opened.contains(worked.id().text());
    }

    public boolean isFinished(Lesson lesson) {
        return finished.containsKey(lesson.id().text());
    }

    /// The lesson to read before an exercise that they haven't done.
    public Optional<Lesson> before(ExerciseId exercise) {
        return practiced.isDone(exercise) ? Optional.empty() : about(exercise).filter(this::needs);
    }

    /// Whether they've neither read a lesson nor shown that they know its subject.
    public boolean needs(Lesson lesson) {
        return !isFinished(lesson)
                && lesson.exercises().stream().filter(practiced::isDone).count() < KNOWN;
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
