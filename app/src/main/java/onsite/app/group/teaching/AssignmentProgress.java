package onsite.app.group.teaching;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import onsite.app.group.teaching.AssignmentProgressQueries.Run;
import onsite.app.group.teaching.AssignmentProgressQueries.Work;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.registry.ExercisesOfType;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.rounds.InterviewLoopState;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.schedule.Assignment;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SessionId;
import onsite.exercise.ExerciseId;

/// The members' statuses on a set of assignments. Loads everything in the constructor, in at most six queries.
final class AssignmentProgress {
    private final Set<Work> done = new HashSet<>();

    /// Worked designs that a member has opened, but hasn't marked as read.
    private final Set<Work> opened = new HashSet<>();

    /// The time at which a member last passed a new stage.
    private final Map<Work, Instant> advanced = new HashMap<>();

    private final Map<Work, List<Run>> runs = new HashMap<>();
    private final Map<PersonId, StoredInterviewTarget> targets;
    private final Map<PersonId, Map<SessionId, List<MockEventLog.Event>>> sessions;

    AssignmentProgress(AssignmentProgressQueries work, List<Assignment> assignments, ExerciseRegistry exercises) {
        Map<Boolean, Set<ExerciseId>> judged = assignments.stream()
                .flatMap(each -> each.task().exercises().stream())
                .filter(id -> !Lesson.isLesson(id))
                .collect(Collectors.partitioningBy(id -> isJudged(id, exercises), Collectors.toSet()));
        Set<ExerciseId> submitted = judged.getOrDefault(true, Set.of()).stream()
                .flatMap(id -> ExerciseStage.ids(id).stream())
                .collect(Collectors.toSet());
        // Query the runs first: if a submission is accepted in between, the second query says "done".
        earliest(assignments, task -> !task.exercises().isEmpty())
                .map(since -> work.unsolved(submitted, since))
                .orElse(List.of())
                .forEach(run -> runs.computeIfAbsent(whole(run.work()), _ -> new ArrayList<>())
                        .add(run));
        work.accepted(submitted).forEach((passed, at) -> {
            Work whole = whole(passed);
            if (whole.equals(passed)) {
                done.add(passed);
            } else {
                advanced.merge(whole, at, (a, b) -> a.isAfter(b) ? a : b);
            }
        });
        done.addAll(work.finished(judged.getOrDefault(false, Set.of())));
        addLessons(work, assignments);
        targets = earliest(assignments, Assignment.Plan.class::isInstance)
                .map(_ -> work.targets())
                .orElse(Map.of());
        sessions = earliest(assignments, Assignment.Loop.class::isInstance)
                .map(work::loopEvents)
                .orElse(Map.of());
    }

    private void addLessons(AssignmentProgressQueries work, List<Assignment> assignments) {
        Set<ExerciseId> lessons = assignments.stream()
                .flatMap(each -> each.task().exercises().stream())
                .filter(Lesson::isLesson)
                .collect(Collectors.toSet());
        work.lessonNotes(lessons).forEach((lesson, note) -> {
            if (LessonProgress.meansFinished(note)) {
                done.add(lesson);
            } else {
                opened.add(lesson);
            }
        });
    }

    /// Whether only an accepted submission finishes the exercise, rather than a grade or a rating.
    static boolean isJudged(ExerciseId id, ExerciseRegistry exercises) {
        return id.is(ExerciseId.PROBLEM)
                || exercises
                        .exercisesOfType(id.kind())
                        .filter(ExercisesOfType::showsSubmissions)
                        .isPresent();
    }

    private static Optional<Instant> earliest(List<Assignment> assignments, Predicate<Assignment.Task> wanted) {
        return assignments.stream()
                .filter(each -> wanted.test(each.task()))
                .map(Assignment::at)
                .min(Comparator.naturalOrder());
    }

    private static Work whole(Work work) {
        return new Work(work.person(), ExerciseStage.whole(work.exercise()));
    }

    AssignmentStatus of(PersonId person, Assignment assignment, ExerciseId exercise) {
        var work = new Work(person, exercise);
        if (done.contains(work)) {
            return AssignmentStatus.DONE;
        }
        if (opened.contains(work)) {
            return AssignmentStatus.WORKING;
        }
        List<Run> since = unsolved(person, assignment, exercise);
        return since.isEmpty() && advanced.containsKey(work)
                ? AssignmentStatus.WORKING
                : AssignmentStatus.unsolved(since);
    }

    /// The runs since the assignment, and since the person last passed a stage; none once they've solved it.
    List<Run> unsolved(PersonId person, Assignment assignment, ExerciseId exercise) {
        var work = new Work(person, exercise);
        Instant advancedAt = advanced.getOrDefault(work, Instant.MIN);
        return runs.getOrDefault(work, List.of()).stream()
                .filter(run -> !run.at().isBefore(assignment.at()))
                .filter(run -> run.at().isAfter(advancedAt))
                .toList();
    }

    boolean follows(PersonId person, Assignment assignment, Assignment.Plan plan) {
        StoredInterviewTarget target = targets.get(person);
        return target != null && isAssigned(target, assignment, plan);
    }

    /// Whether only the date keeps a member's plan from being the assigned one, as after a teacher has moved it.
    boolean differsOnlyInDate(PersonId person, Assignment assignment, Assignment.Plan plan) {
        StoredInterviewTarget target = targets.get(person);
        return target != null && hasSameGoal(target, plan) && !target.date().equals(assignment.due());
    }

    /// Whether a member's plan is the assigned one. Ignores their hours and days off.
    static boolean isAssigned(StoredInterviewTarget target, Assignment assignment, Assignment.Plan plan) {
        return target.date().equals(assignment.due()) && hasSameGoal(target, plan);
    }

    private static boolean hasSameGoal(StoredInterviewTarget target, Assignment.Plan plan) {
        return target.company().equals(plan.company())
                && target.level() == plan.level()
                && target.list().equals(plan.list());
    }

    /// @param over the number of its rounds that have ended
    record LoopProgress(SessionId id, int over, int rounds) {
        AssignmentStatus standing() {
            return over == rounds ? AssignmentStatus.DONE : AssignmentStatus.WORKING;
        }
    }

    /// Empty if the person hasn't started the loop; the furthest if they started it twice.
    Optional<LoopProgress> loop(PersonId person, Assignment.Loop assigned) {
        Map<SessionId, List<MockEventLog.Event>> events = sessions.getOrDefault(person, Map.of());

        Predicate<SessionId> ended = round -> Optional.ofNullable(events.get(round))
                .filter(all -> all.stream().anyMatch(event -> event.body() instanceof MockEvent.Ended))
                .isPresent();
        return events.values().stream()
                .flatMap(session -> InterviewLoopState.of(session).stream())
                .filter(state -> state.loop().seed() == assigned.seed()
                        && state.loop().company().equals(assigned.company())
                        && state.loop().level() == assigned.level())
                .map(state -> new LoopProgress(
                        state.id(),
                        (int) state.rounds().values().stream().filter(ended).count(),
                        state.loop().rounds().size()))
                .max(Comparator.comparingInt(LoopProgress::over));
    }

    AssignmentStatus of(PersonId person, Assignment.Loop assigned) {
        return loop(person, assigned).map(LoopProgress::standing).orElse(AssignmentStatus.NOTHING);
    }
}
