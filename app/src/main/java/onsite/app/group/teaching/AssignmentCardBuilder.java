package onsite.app.group.teaching;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.group.people.Classroom;
import onsite.app.group.teaching.AssignmentProgressQueries.FailedTest;
import onsite.app.group.teaching.AssignmentProgressQueries.Run;
import onsite.app.group.teaching.AssignmentStatus.State;
import onsite.app.group.teaching.MemberAssignmentsView.Action;
import onsite.app.group.teaching.MemberAssignmentsView.Card;
import onsite.app.group.teaching.MemberAssignmentsView.Row;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.schedule.Assignment;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.web.Member;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;

/// Builds one member's assignment cards: their progress, and their next action.
final class AssignmentCardBuilder {
    private final CourseAssignmentLoader course;
    private final Member member;
    private final PersonId person;
    private final boolean sharesCompletion;
    private final List<Classroom> classrooms;
    private final AssignmentProgressQueries work;
    private final AssignmentProgress standings;
    private final Function<ExerciseId, Optional<ExerciseInfo>> exercises;

    AssignmentCardBuilder(
            CourseAssignmentLoader course, UserContext user, Member member, List<Assignment> assignments) {
        this.course = course;
        this.person = user.person();
        this.member = member;
        this.sharesCompletion = course.assignments().sharesCompletion(person);
        this.classrooms = assignments.stream().anyMatch(each -> each.classroom().isPresent())
                ? course.classrooms().all()
                : List.of();
        this.work = AssignmentProgressQueries.own(course.assignments(), person);
        this.standings = new AssignmentProgress(work, assignments, user.exercises());
        this.exercises = course.lessons().finder(user.exercises());
    }

    /// The parts of a card that depend on the assignment type.
    private record Next(String progress, Optional<Action> action, String shared) {}

    Card card(Assignment assignment) {
        List<Row> rows = rows(assignment);
        Next next = switch (assignment.task()) {
            case Assignment.ExerciseList _ -> list(rows);
            case Assignment.Plan plan -> plan(assignment, plan);
            case Assignment.Loop loop -> loop(loop);
        };
        return new Card(
                assignment.n(),
                assignment.title(),
                course.about(assignment.task())
                        + new Enrollment(List.of(member), classrooms)
                                .classroom(assignment)
                                .map(it -> ", for " + it.name())
                                .orElse(""),
                course.due(assignment),
                next.progress(),
                next.action(),
                next.shared(),
                sharesCompletion
                        ? Completion.of(member, assignment, standings, exercises)
                        : Completion.notShared(member),
                rows);
    }

    private List<Row> rows(Assignment assignment) {
        record Line(ExerciseInfo exercise, AssignmentStatus standing) {}
        List<Line> lines = assignment.task().exercises().stream()
                .flatMap(id -> exercises.apply(id).stream())
                .map(each -> new Line(each, standings.of(person, assignment, each.id())))
                .toList();
        Map<SubmissionId, FailedTest> tests = work.failedTests(lines.stream()
                .flatMap(line -> line.standing().mistake().stream())
                .map(Run::id)
                .toList());
        List<Row> rows = new ArrayList<>();
        for (Line line : lines) {
            AssignmentStatus standing = line.standing();
            String test = standing.mistake()
                    .map(run -> tests.get(run.id()))
                    .map(failed -> " on “" + failed.name() + "”")
                    .orElse("");
            rows.add(new Row(
                    line.exercise().name(),
                    ExerciseRegistry.address(line.exercise().id()),
                    standing.state() == State.DONE,
                    standing.state() == State.STUCK
                            ? State.STUCK.label + ": " + standing.verdict() + test
                            : standing.state().label,
                    standing.mistake().map(run -> run.id().text()).orElse("")));
        }
        return rows;
    }

    private static Next list(List<Row> rows) {
        long done = rows.stream().filter(Row::done).count();
        boolean begun = rows.stream().anyMatch(row -> !row.state().equals(State.NOTHING.label));
        return new Next(
                done == 0 ? "" : done + " of " + rows.size() + " done",
                rows.stream()
                        .filter(row -> !row.done())
                        .findFirst()
                        .map(row -> new Action(begun ? "Continue" : "Start", row.address(), Map.of())),
                "");
    }

    private Next plan(Assignment assignment, Assignment.Plan plan) {
        if (standings.follows(person, assignment, plan)) {
            return new Next("", Optional.empty(), "You use this plan.");
        }
        String address = AssignmentPages.PATH + "/" + assignment.n() + "/plan";
        boolean onlyDate = standings.differsOnlyInDate(person, assignment, plan);
        var use = new Action(onlyDate ? "Use this date" : "Use this plan", address, Map.of("seen", ""));
        boolean isOpen = assignment.due().isAfter(course.today());
        return new Next(
                onlyDate ? "Your plan ends on a different date" : "",
                isOpen ? Optional.of(use) : Optional.empty(),
                "You don't use this plan.");
    }

    private Next loop(Assignment.Loop loop) {
        Optional<AssignmentProgress.LoopProgress> begun = standings.loop(person, loop);
        String shared = standings.of(person, loop).state().label + ".";
        if (begun.isEmpty()) {
            Map<String, String> fields = Map.of(
                    "company",
                    loop.company().text(),
                    "level",
                    loop.level().id(),
                    "seed",
                    String.valueOf(loop.seed()),
                    "assigned",
                    "yes");
            return new Next("", Optional.of(new Action("Start", "/mocks", fields)), shared);
        }
        AssignmentProgress.LoopProgress progress = begun.get();
        return progress.over() == progress.rounds()
                ? new Next("", Optional.empty(), shared)
                : new Next(
                        "Round " + (progress.over() + 1) + " of " + progress.rounds(),
                        Optional.of(new Action("Continue", "/mocks/" + progress.id(), Map.of())),
                        shared);
    }
}
