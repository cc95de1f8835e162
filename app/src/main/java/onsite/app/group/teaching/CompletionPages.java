package onsite.app.group.teaching;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.group.people.Classroom;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.schedule.Assignment;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.text.Csv;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;

/// Routes for teachers to see and download who has finished an assignment.
public final class CompletionPages implements Routes {
    static final List<String> COLUMNS = List.of("Name", "Status", "Exercises done", "Exercises assigned", "Member ID");

    private final AppContext app;
    private final CourseAssignmentLoader course;

    /// @param classroom empty for the whole group
    /// @param rows one for everyone who got the assignment, by name
    public record View(Assignment assignment, Optional<Classroom> classroom, String due, List<Completion> rows) {}

    public CompletionPages(AppContext app) {
        this.app = app;
        this.course = new CourseAssignmentLoader(app);
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(TeacherPages.PATH + "/{n}/finished", this::show, RouteAccess.TEACHER);
        routes.get(TeacherPages.PATH + "/{n}/finished.csv", this::download, RouteAccess.TEACHER);
    }

    private void show(Context context) {
        app.show(context, "group/teaching/finished", "Who has finished", Section.TEACHING, view(context));
        context.header("Cache-Control", "no-store");
    }

    private void download(Context context) {
        View view = view(context);
        String table = Csv.forSpreadsheet(
                Stream.concat(Stream.of(COLUMNS), view.rows().stream().map(Completion::cells))
                        .toList());
        context.header("Cache-Control", "no-store")
                .header(
                        "Content-Disposition",
                        "attachment; filename=assignment-" + view.assignment().n() + ".csv")
                .contentType("text/csv; charset=utf-8")
                .result(table.getBytes(StandardCharsets.UTF_8));
    }

    private View view(Context context) {
        Assignment assignment = CourseAssignmentLoader.find(course.current(), context.pathParam("n"))
                .orElseThrow(TeacherPages::missing);
        ExerciseRegistry exercises = app.user(context).exercises();
        AssignmentProgressQueries work = AssignmentProgressQueries.sharedCompletion(course.assignments());
        // A member who changes their consent meanwhile is left out, rather than shown with half of their work.
        Set<PersonId> agreed = new HashSet<>(work.people());
        var progress = new AssignmentProgress(work, List.of(assignment), exercises);
        agreed.retainAll(new HashSet<>(work.people()));
        Enrollment enrollment = course.enrollment();
        var finder = course.lessons().finder(exercises);
        List<Completion> rows = enrollment.students(assignment).stream()
                .map(member -> agreed.contains(member.person())
                        ? Completion.of(member, assignment, progress, finder)
                        : Completion.notShared(member))
                .toList();
        return new View(assignment, enrollment.classroom(assignment), course.due(assignment), rows);
    }
}
