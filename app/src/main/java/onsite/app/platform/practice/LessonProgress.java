package onsite.app.platform.practice;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.registry.Curriculum;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.LearningPath;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.platform.registry.LessonEntries;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.evidence.HelpUsed;
import onsite.coach.memory.Rating;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;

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
                && solved(lesson) < KNOWN
                && curriculum().pathOf(lesson.id()).filter(this::isPlacedOut).isEmpty();
    }

    /// A step of another path doesn't count, even if it has this lesson's topic, too.
    private long solved(Lesson lesson) {
        return lesson.exercises().stream()
                .filter(practiced::isDone)
                .filter(id -> lesson.practice().contains(id)
                        || curriculum().pathOf(id).isEmpty())
                .count();
    }

    public Curriculum curriculum() {
        return catalog.curriculum();
    }

    /// The lessons that one builds on and that they still need, in learning order.
    public List<Lesson> neededBefore(Lesson lesson) {
        return curriculum().pathOf(lesson.id()).stream()
                .flatMap(path -> curriculum().before(path).stream())
                .map(LearningPath::lesson)
                .filter(this::needs)
                .toList();
    }

    /// Whether they solved the path's placement problem here, alone and without a struggle.
    public boolean isPlacedOut(LearningPath path) {
        return curriculum()
                .placement(path)
                .flatMap(practiced::of)
                .filter(known -> known.wasJudgedHere() && known.help() == HelpUsed.NONE)
                .filter(known -> known.rating().compareTo(Rating.GOOD) >= 0)
                .isPresent();
    }

    /// Whether it's an easy step of a path that they've placed out of.
    public boolean skips(ExerciseInfo problem) {
        return problem.difficulty() == Difficulty.EASY
                && curriculum().pathOf(problem.id()).filter(this::isPlacedOut).isPresent();
    }

    /// The next open problem of a path, after its lesson or one of its problems. Empty if they only dipped into the
    /// path: they've neither read its lesson nor done the steps before this one.
    public Optional<ExerciseInfo> nextOnPath(ExerciseId done, ExerciseRegistry exercises) {
        return curriculum().pathOf(done).flatMap(path -> {
            List<ExerciseInfo> open = path.problems().stream()
                    .filter(id -> !id.equals(done) && !practiced.isDone(id))
                    .flatMap(id -> exercises.find(id).stream())
                    .filter(problem -> !skips(problem))
                    .toList();
            int step = path.problems().indexOf(done);
            List<ExerciseInfo> ahead = open.stream()
                    .filter(problem -> path.problems().indexOf(problem.id()) > step)
                    .toList();
            boolean isOnPath = isFinished(path.lesson()) || ahead.size() == open.size();
            if (!isOnPath) {
                return Optional.empty();
            }
            return Stream.concat(ahead.stream(), open.stream()).findFirst();
        });
    }

    /// The patterns that they've practiced, placed out of, or told us that they know.
    ///
    /// @param known the ids of roadmap topics
    /// @return names as in [Curriculum#patterns]
    public Set<String> learned(Set<String> known) {
        Set<String> learned = new HashSet<>(known);
        for (LearningPath path : curriculum().paths()) {
            long solved = path.problems().stream().filter(practiced::isDone).count();
            if (isPlacedOut(path) || solved >= KNOWN || (solved > 0 && isFinished(path.lesson()))) {
                learned.add(path.slug());
            }
        }
        return learned;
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
