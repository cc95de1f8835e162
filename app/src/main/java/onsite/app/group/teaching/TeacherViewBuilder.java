package onsite.app.group.teaching;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import onsite.app.group.people.Classroom;
import onsite.app.group.sharing.Inbox;
import onsite.app.group.sharing.ThreadStore;
import onsite.app.group.teaching.AssignmentProgressQueries.FailedTest;
import onsite.app.group.teaching.AssignmentProgressQueries.Run;
import onsite.app.group.teaching.AssignmentStatus.State;
import onsite.app.group.teaching.MistakeGroup.Stuck;
import onsite.app.group.teaching.TeacherView.Block;
import onsite.app.group.teaching.TeacherView.Counts;
import onsite.app.group.teaching.TeacherView.Row;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.schedule.Assignment;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.web.Member;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.text.HumanFormat;

/// Aggregates the consenting members' progress for one request of a teacher's page. It names only those who are
/// stuck, and has no per-person totals, so nobody can be ranked.
final class TeacherViewBuilder {
    private static final int ROWS_UNFOLDED = 12;

    private final CourseAssignmentLoader course;
    private final AssignmentProgressQueries work;
    private final List<Assignment> assignments;
    private final Function<ExerciseId, Optional<ExerciseInfo>> exercises;
    private final AssignmentProgress standings;
    private final Enrollment enrollment;
    private final Optional<Classroom> chosen;
    private final Set<PersonId> agreed;
    private final Set<PersonId> showCompletion;
    private final MistakeFinder mistakes;
    private final ExerciseRegistry registry;

    /// @param chosen the class that the page is about; empty for the whole group
    TeacherViewBuilder(
            CourseAssignmentLoader course,
            List<Assignment> assignments,
            Optional<Classroom> chosen,
            ExerciseRegistry exercises,
            MistakeFinder mistakes) {
        this.course = course;
        this.work = AssignmentProgressQueries.shared(course.assignments());
        this.assignments = assignments;
        this.mistakes = mistakes;
        this.registry = exercises;
        this.exercises = course.lessons().finder(exercises);
        this.enrollment = course.enrollment();
        this.chosen = chosen;
        // A member who changes their consent meanwhile is left out, rather than shown with half of their work.
        this.agreed = new HashSet<>(work.people());
        this.standings = new AssignmentProgress(work, assignments, exercises);
        agreed.retainAll(new HashSet<>(work.people()));
        this.showCompletion = new HashSet<>(
                AssignmentProgressQueries.sharedCompletion(course.assignments()).people());
    }

    private List<Member> sharing(List<Member> students) {
        return students.stream().filter(each -> agreed.contains(each.person())).toList();
    }

    /// Teachers choose who's in a class, so a class's totals would tell them what any one member has finished.
    private boolean countsInTotals(Member member, Assignment assignment) {
        return assignment.classroom().isEmpty() || showCompletion.contains(member.person());
    }

    /// @param stuck the run that shows what each member is stuck on, in the order of their names
    private record Tally(Assignment assignment, ExerciseInfo exercise, Counts counts, Map<Member, Run> stuck) {}

    /// @param waiting how many of the runs have yet to be compared with known mistakes
    private record Explained(Map<SubmissionId, Stuck> byRun, int waiting) {
        List<MistakeGroup> groups(Tally tally) {
            List<Stuck> stuck = tally.stuck().values().stream()
                    .map(run -> Objects.requireNonNull(byRun.get(run.id())))
                    .toList();
            return MistakeGroup.of(tally.exercise().id(), stuck);
        }
    }

    /// @param shared what members have shared or written, and no teacher has read
    TeacherView view(String group, Optional<Long> withdrawn, List<Inbox.Item> shared) {
        List<Block> blocks = new ArrayList<>();
        List<Tally> all = new ArrayList<>();
        for (Assignment assignment : assignments) {
            List<Tally> tallies = tallies(assignment);
            all.addAll(tallies);
            blocks.add(block(assignment, tallies.stream().map(this::row).toList()));
        }
        List<Member> students = chosen.map(enrollment::students).orElse(enrollment.students());
        long groupAssignments = course.current().stream()
                .filter(each -> chosen.isPresent() && each.classroom().isEmpty())
                .count();
        return new TeacherView(
                chosen.map(Classroom::name).orElse(group),
                chosen,
                enrollment.classrooms(),
                all.stream()
                        .filter(tally -> !tally.stuck().isEmpty())
                        .max(Comparator.comparingInt(tally -> tally.stuck().size()))
                        .map(this::topic),
                blocks,
                groupAssignments,
                sharing(students).size(),
                students.size(),
                withdrawn,
                shared);
    }

    AssignmentView view(Assignment assignment) {
        List<Tally> tallies = tallies(assignment);
        Explained explained = explain(assignment, tallies);
        List<AssignmentView.Exercise> exercises = tallies.stream()
                .sorted(Comparator.comparingInt(tally -> -tally.stuck().size()))
                .map(tally -> new AssignmentView.Exercise(tally.exercise().id(), row(tally), explained.groups(tally)))
                .toList();
        return new AssignmentView(
                assignment,
                block(assignment, List.of()),
                exercises,
                explained.waiting(),
                new ThreadStore(course.assignments().store()).commented());
    }

    /// Those of these runs that are of a consenting member, on an assigned exercise that they haven't solved.
    List<Run> unsolved(Assignment assignment, Set<String> runs) {
        return sharing(enrollment.students(assignment)).stream()
                .flatMap(member -> assignment.task().exercises().stream()
                        .flatMap(exercise -> standings.unsolved(member.person(), assignment, exercise).stream()))
                .filter(run -> runs.contains(run.id().text()))
                .toList();
    }

    private List<Tally> tallies(Assignment assignment) {
        return assignment.task().exercises().stream()
                .flatMap(id -> exercises.apply(id).stream())
                .map(exercise -> tally(assignment, exercise))
                .toList();
    }

    /// Finds each stuck member's failing input, and the named mistake of those who share their code.
    private Explained explain(Assignment assignment, List<Tally> tallies) {
        List<Run> runs = tallies.stream()
                .flatMap(tally -> tally.stuck().values().stream())
                .toList();
        Map<PersonId, Instant> codeSince = course.assignments().codeSince(assignment);
        Map<SubmissionId, FailedTest> tests =
                work.failedTests(runs.stream().map(Run::id).toList());
        MistakeFinder.Found found = mistakes.find(
                runs.stream().filter(run -> run.isSince(codeSince)).toList());
        Map<SubmissionId, Stuck> byRun = new HashMap<>();
        for (Tally tally : tallies) {
            Map<FailedTest, FailedTest> shown = new HashMap<>();
            tally.stuck().forEach((member, run) -> {
                Optional<FailedTest> test = Optional.ofNullable(tests.get(run.id()))
                        .map(failed -> shown.computeIfAbsent(
                                failed, _ -> course.shown(tally.exercise().id(), failed)));
                String mistake = found.mistakes().getOrDefault(run.id(), "");
                byRun.put(run.id(), new Stuck(member, run, test, mistake, run.isSince(codeSince)));
            });
        }
        return new Explained(byRun, found.waiting());
    }

    private Tally tally(Assignment assignment, ExerciseInfo exercise) {
        List<AssignmentStatus> all = new ArrayList<>();
        Map<Member, Run> stuck = new LinkedHashMap<>();
        for (Member member : sharing(enrollment.students(assignment))) {
            AssignmentStatus standing = standings.of(member.person(), assignment, exercise.id());
            if (standing.state() == State.STUCK || countsInTotals(member, assignment)) {
                all.add(standing);
            }
            standing.mistake().ifPresent(run -> stuck.put(member, run));
        }
        return new Tally(assignment, exercise, counts(all), stuck);
    }

    private static Counts counts(List<AssignmentStatus> all) {
        Function<State, Integer> count = state ->
                (int) all.stream().filter(each -> each.state() == state).count();
        return new Counts(
                count.apply(State.DONE),
                count.apply(State.WORKING),
                count.apply(State.STUCK),
                count.apply(State.NOTHING));
    }

    private Row row(Tally tally) {
        Map<String, List<String>> byVerdict = new TreeMap<>();
        tally.stuck()
                .forEach((member, run) -> byVerdict
                        .computeIfAbsent(run.verdict().orElseThrow().label(), _ -> new ArrayList<>())
                        .add(member.name()));
        return new Row(
                tally.exercise().name(),
                ExerciseRegistry.address(tally.exercise().id()),
                AssignmentProgress.isJudged(tally.exercise().id(), registry),
                tally.counts(),
                enrollment.students(tally.assignment()).size(),
                byVerdict.entrySet().stream()
                        .map(same -> new TeacherView.Stuck(same.getKey(), same.getValue()))
                        .sorted(Comparator.comparingInt(same -> -same.members().size()))
                        .toList());
    }

    private Block block(Assignment assignment, List<Row> rows) {
        boolean folds = rows.size() > ROWS_UNFOLDED;
        String about = course.about(assignment.task());
        if (chosen.isEmpty()) {
            about += enrollment
                    .classroom(assignment)
                    .map(it -> ", for " + it.name())
                    .orElse("");
        }
        return new Block(
                assignment.n(),
                assignment.title(),
                about,
                course.due(assignment),
                (summary(assignment) + " " + leftOut(assignment)).strip(),
                rows.stream().filter(row -> !folds || !row.stuck().isEmpty()).toList(),
                rows.stream().filter(row -> folds && row.stuck().isEmpty()).toList());
    }

    private String leftOut(Assignment assignment) {
        long count = sharing(enrollment.students(assignment)).stream()
                .filter(member -> !countsInTotals(member, assignment))
                .count();
        return count == 0
                ? ""
                : HumanFormat.count(count, "person shares", "people share") + " only where they're stuck.";
    }

    private String summary(Assignment assignment) {
        List<PersonId> people = sharing(enrollment.students(assignment)).stream()
                .filter(member -> countsInTotals(member, assignment))
                .map(Member::person)
                .toList();
        if (people.isEmpty()) {
            return "";
        }
        return switch (assignment.task()) {
            case Assignment.ExerciseList _ -> "";
            case Assignment.Plan plan -> {
                long following = people.stream()
                        .filter(person -> standings.follows(person, assignment, plan))
                        .count();
                yield following == 0
                        ? "Nobody who shares with you uses this plan yet."
                        : HumanFormat.count(following, "person uses", "people use") + " this plan.";
            }
            case Assignment.Loop loop ->
                counts(people.stream().map(person -> standings.of(person, loop)).toList())
                                .words()
                        + ".";
        };
    }

    private TeacherView.Topic topic(Tally tally) {
        int stuck = tally.stuck().size();
        MistakeGroup largest =
                explain(tally.assignment(), List.of(tally)).groups(tally).getFirst();
        int same = largest.members().size();
        boolean isShared = same > 1 || stuck == 1;
        return new TeacherView.Topic(
                (stuck == 1 ? "One person is" : stuck + " people are") + " stuck on "
                        + tally.exercise().name(),
                isShared
                        ? who(same, stuck) + " " + largest.cause(same > 1) + "."
                        : "Each of them fails in a different way.",
                TeacherPages.PATH + "/" + tally.assignment().n(),
                isShared ? largest.byTest().getFirst().getFirst().test() : Optional.empty());
    }

    /// The subject of the sentence about a shared mistake. It names nobody, because the class may see this panel.
    private static String who(int same, int stuck) {
        if (stuck == 1) {
            return "That person";
        }
        if (same == stuck) {
            return stuck == 2 ? "Both" : "All of them";
        }
        return same + " of them";
    }
}
