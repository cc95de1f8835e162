package onsite.app.group.teaching;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import onsite.app.group.people.Classroom;
import onsite.app.group.teaching.AssignmentProgressQueries.FailedTest;
import onsite.app.group.teaching.AssignmentProgressQueries.Run;
import onsite.app.group.teaching.AssignmentStatus.State;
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

/// Aggregates the consenting members' progress for one request of the teacher's page. It names only those who are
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

    /// @param chosen the class whose assignments to show; empty for all assignments
    TeacherViewBuilder(CourseAssignmentLoader course, Optional<Classroom> chosen, ExerciseRegistry exercises) {
        this.course = course;
        this.work = AssignmentProgressQueries.shared(course.assignments());
        this.assignments = course.current().stream()
                .filter(each -> chosen.isEmpty() || each.classroom().equals(chosen.map(Classroom::n)))
                .toList();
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

    private record Stuck(String name, String verdict, Run run) {}

    private record Tally(ExerciseInfo exercise, Counts counts, List<Stuck> stuck) {}

    TeacherView view(String group, Optional<Long> withdrawn) {
        List<Block> blocks = new ArrayList<>();
        List<Tally> all = new ArrayList<>();
        for (Assignment assignment : assignments) {
            List<Tally> tallies = assignment.task().exercises().stream()
                    .flatMap(id -> exercises.apply(id).stream())
                    .map(exercise -> tally(assignment, exercise))
                    .toList();
            all.addAll(tallies);
            int assigned = enrollment.students(assignment).size();
            blocks.add(block(
                    assignment,
                    tallies.stream().map(tally -> row(tally, assigned)).toList()));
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
                withdrawn);
    }

    private Tally tally(Assignment assignment, ExerciseInfo exercise) {
        List<AssignmentStatus> all = new ArrayList<>();
        List<Stuck> stuck = new ArrayList<>();
        for (Member member : sharing(enrollment.students(assignment))) {
            AssignmentStatus standing = standings.of(member.person(), assignment, exercise.id());
            if (standing.state() == State.STUCK || countsInTotals(member, assignment)) {
                all.add(standing);
            }
            standing.mistake().ifPresent(run -> stuck.add(new Stuck(member.name(), standing.verdict(), run)));
        }
        return new Tally(exercise, counts(all), stuck);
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

    private static Row row(Tally tally, int assigned) {
        return new Row(
                tally.exercise().name(),
                ExerciseRegistry.address(tally.exercise().id()),
                tally.counts(),
                assigned,
                byVerdict(tally.stuck()).stream()
                        .map(same -> new TeacherView.Stuck(
                                same.getFirst().verdict(),
                                CourseAssignmentLoader.names(
                                        same.stream().map(Stuck::name).toList())))
                        .toList());
    }

    private static List<List<Stuck>> byVerdict(List<Stuck> stuck) {
        return grouped(stuck, Stuck::verdict);
    }

    /// The largest group first.
    private static List<List<Stuck>> grouped(List<Stuck> stuck, Function<Stuck, String> key) {
        return stuck.stream().collect(Collectors.groupingBy(key, TreeMap::new, Collectors.toList())).values().stream()
                .sorted(Comparator.comparingInt(same -> -same.size()))
                .toList();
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
        List<Stuck> stuck = tally.stuck();
        Map<SubmissionId, FailedTest> tests =
                work.failedTests(stuck.stream().map(each -> each.run().id()).toList());
        Function<Stuck, Optional<FailedTest>> test =
                each -> Optional.ofNullable(tests.get(each.run().id()));
        Optional<List<Stuck>> sameTest = grouped(
                        stuck.stream()
                                .filter(each -> test.apply(each).isPresent())
                                .toList(),
                        each -> each.verdict() + test.apply(each).orElseThrow())
                .stream()
                .findFirst()
                .filter(same -> same.size() > 1 || stuck.size() == 1);
        List<Stuck> same = sameTest.orElseGet(() -> byVerdict(stuck).getFirst());
        String where = sameTest.isPresent() ? " on this test:" : ".";
        return new TeacherView.Topic(
                (stuck.size() == 1 ? "One person is" : stuck.size() + " people are")
                        + " stuck on "
                        + tally.exercise().name(),
                who(same.size(), stuck.size())
                        .map(who -> who + " " + same.getFirst().verdict() + where)
                        .orElse("Each of them gets a different verdict."),
                ExerciseRegistry.address(tally.exercise().id()),
                sameTest.flatMap(_ -> test.apply(same.getFirst()))
                        .map(failed -> course.shown(tally.exercise().id(), failed)));
    }

    /// The start of the sentence about a shared verdict. Empty if every stuck member has a different one.
    private static Optional<String> who(int same, int stuck) {
        if (stuck == 1) {
            return Optional.of("The verdict is");
        }
        if (same == stuck) {
            return Optional.of(stuck == 2 ? "Both get" : "All of them get");
        }
        return same == 1 ? Optional.empty() : Optional.of(same + " of them get");
    }
}
