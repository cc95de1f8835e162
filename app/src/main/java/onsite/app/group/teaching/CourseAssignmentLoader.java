package onsite.app.group.teaching;

import java.text.Collator;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import onsite.app.group.people.ClassroomStore;
import onsite.app.group.people.MemberStore;
import onsite.app.group.teaching.AssignmentProgressQueries.FailedTest;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.problemlists.CuratedProblemList;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.platform.schedule.Assignment;
import onsite.app.platform.schedule.AssignmentStore;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.web.Role;
import onsite.career.application.DateLabels;
import onsite.catalog.InputNotation;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import onsite.exercise.text.HumanFormat;

/// Loads the group's current assignments, and formats them for teachers and members.
final class CourseAssignmentLoader {
    private final AppContext app;
    private final AssignmentStore assignments;
    private final List<CuratedProblemList> lists;

    CourseAssignmentLoader(AppContext app) {
        this.app = app;
        this.assignments = new AssignmentStore(app.store());
        this.lists = CuratedProblemList.of(app.content());
    }

    AssignmentStore assignments() {
        return assignments;
    }

    List<CuratedProblemList> lists() {
        return lists;
    }

    LessonCatalog lessons() {
        return LessonCatalog.of(app.content());
    }

    LocalDate today() {
        return app.today();
    }

    /// Sorted by due date.
    List<Assignment> current() {
        return assignments.dueSince(today().minusDays(Assignment.DAYS_AFTER_DUE));
    }

    /// Those that a member gets, sorted by due date.
    List<Assignment> current(PersonId person) {
        return assignments.dueSince(today().minusDays(Assignment.DAYS_AFTER_DUE), person);
    }

    ClassroomStore classrooms() {
        return new ClassroomStore(app.store());
    }

    /// The students and classes as they are now.
    Enrollment enrollment() {
        return new Enrollment(
                new MemberStore(app.store())
                        .all().stream()
                                .filter(member -> member.role() == Role.MEMBER)
                                .toList(),
                classrooms().all());
    }

    /// @param n the assignment number from the URL
    static Optional<Assignment> find(List<Assignment> among, String n) {
        return among.stream().filter(each -> String.valueOf(each.n()).equals(n)).findFirst();
    }

    /// Such as `Due on Friday`.
    String due(Assignment assignment) {
        return (assignment.due().isBefore(today()) ? "Was due " : "Due ") + DateLabels.in(assignment.due(), today());
    }

    /// Such as `Mock loop: Google, senior`.
    String about(Assignment.Task task) {
        return switch (task) {
            case Assignment.ExerciseList list -> amounts(list.exercises());
            case Assignment.Plan plan -> "Plan: " + goal(plan.company(), plan.level(), plan.list());
            case Assignment.Loop loop ->
                "Mock loop: " + goal(Optional.of(loop.company()), loop.level(), Optional.empty());
        };
    }

    /// Such as `1 lesson and 3 exercises`.
    private static String amounts(List<ExerciseId> assigned) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (ExerciseId id : assigned) {
            String noun = switch (id.kind()) {
                case Lesson.KIND -> "lesson";
                case Lesson.WORKED -> "worked design";
                default -> "exercise";
            };
            counts.merge(noun, 1, Integer::sum);
        }
        return HumanFormat.list(counts.entrySet().stream()
                .map(each -> HumanFormat.count(each.getValue(), each.getKey()))
                .toList());
    }

    /// Such as `Google, senior, Blind 75`.
    String goal(Optional<Slug> company, Level level, Optional<String> list) {
        List<String> words = new ArrayList<>();
        words.add(company.flatMap(app.interview()::company).map(Company::name).orElse("a typical company"));
        words.add(level.id());
        list.flatMap(this::list).map(CuratedProblemList::name).ifPresent(words::add);
        return String.join(", ", words);
    }

    /// Formats a failed test in the problem page's notation, such as `nums = [1,2]`.
    FailedTest shown(ExerciseId exercise, FailedTest test) {
        Optional<Signature> signature = app.catalog().problem(exercise).map(Problem::signature);
        if (signature.isEmpty() || test.input().isEmpty()) {
            return test;
        }
        String input = test.input().get();
        return new FailedTest(
                test.name(),
                Optional.of(InputNotation.showInput(signature.get(), input)),
                test.expected().map(answer -> InputNotation.showAnswer(signature.get(), input, answer)),
                test.isSmallest());
    }

    Optional<CuratedProblemList> list(String id) {
        return lists.stream().filter(list -> list.id().equals(id)).findFirst();
    }

    /// Joins names alphabetically, so that the order implies no ranking: `Ana, Ben and Cy`.
    static String names(List<String> names) {
        return HumanFormat.list(
                names.stream().sorted(Collator.getInstance(Locale.US)).toList());
    }
}
