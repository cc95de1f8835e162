package onsite.app.group.teaching;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.group.people.Classroom;
import onsite.app.group.sharing.Inbox;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.html.Form;
import onsite.app.platform.schedule.Assignment;
import onsite.app.platform.schedule.AssignmentStore;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.GroupInfo;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;
import org.jspecify.annotations.Nullable;

/// Routes for the teacher's page, and for creating, postponing and withdrawing assignments.
public final class TeacherPages implements Routes {
    static final String PATH = "/teaching";

    private static final int UNREAD_MAX = 10;

    private final AppContext app;
    private final CourseAssignmentLoader course;
    private final MistakeFinder mistakes;

    public TeacherPages(AppContext app, MistakeFinder mistakes) {
        this.mistakes = mistakes;
        this.app = app;
        this.course = new CourseAssignmentLoader(app);
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::overview, RouteAccess.TEACHER);
        for (AssignmentForm.Type type : AssignmentForm.Type.values()) {
            String path = PATH + "/" + type.word;
            routes.get(path, context -> show(context, empty(type, context)), RouteAccess.TEACHER);
            routes.post(path, RepeatedForms.once(context -> assign(type, context)), RouteAccess.TEACHER);
        }
        routes.get(PATH + "/{n}/due", this::askForDate, RouteAccess.TEACHER);
        routes.post(PATH + "/{n}/due", this::move, RouteAccess.TEACHER);
        routes.post(PATH + "/{n}/withdraw", context -> withdraw(context, true), RouteAccess.TEACHER);
        routes.post(PATH + "/{n}/restore", context -> withdraw(context, false), RouteAccess.TEACHER);
    }

    private void overview(Context context) {
        Optional<Classroom> chosen = FormParams.query(context, "class")
                .map(n -> course.classrooms()
                        .find(n)
                        .orElseThrow(() -> Refusals.notFound("No such class", "This class doesn't exist anymore.")));
        List<Assignment> assignments = course.current().stream()
                .filter(each -> chosen.isEmpty() || each.classroom().equals(chosen.map(Classroom::n)))
                .toList();
        var overview = new TeacherViewBuilder(
                course, assignments, chosen, app.user(context).exercises(), mistakes);
        Enrollment enrollment = course.enrollment();
        List<Inbox.Item> unread = new Inbox(app)
                .unreadByTeachers(chosen.map(enrollment::students).orElse(enrollment.students()), UNREAD_MAX);
        TeacherView view = overview.view(
                RequestIdentity.of(context).group().map(GroupInfo::name).orElseThrow(),
                number(context.queryParam("withdrawn")),
                unread);
        app.show(context, "group/teaching/overview", "Teaching", Section.TEACHING, view);
        // The Back button mustn't show work that a member has since stopped sharing.
        context.header("Cache-Control", "no-store");
    }

    private static String address(Optional<Long> classroom) {
        return PATH + classroom.map(n -> "?class=" + n).orElse("");
    }

    private AssignmentForm.Offer offer(Context context) {
        return new AssignmentForm.Offer(
                app.user(context).exercises(),
                course.lessons(),
                List.copyOf(app.interview().companies().values()),
                course.lists(),
                course.classrooms().all());
    }

    private AssignmentForm empty(AssignmentForm.Type type, Context context) {
        String seed = String.valueOf(app.random().nextInt(Integer.MAX_VALUE));
        String classroom = FormParams.query(context, "class").orElse("");
        return new AssignmentForm(
                type,
                offer(context),
                Map.of("level", "senior", "hours", "2", "seed", seed, "class", classroom),
                List.of());
    }

    private void show(Context context, AssignmentForm form) {
        app.show(context, "group/teaching/assign", form.type().title, Section.TEACHING, form);
    }

    private void assign(AssignmentForm.Type type, Context context) {
        AssignmentForm form = AssignmentForm.typed(type, offer(context), context);
        String title = form.title();
        Optional<LocalDate> due = AssignmentForm.due(form, course.today(), type == AssignmentForm.Type.PLAN);
        Optional<Assignment.Task> task = form.task();
        Optional<Long> classroom = form.classroom();
        if (form.hasComplaints()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            show(context, form);
            return;
        }
        course.assignments().add(title, task.orElseThrow(), due.orElseThrow(), app.now(), classroom);
        context.redirect(address(classroom), HttpStatus.SEE_OTHER);
    }

    /// The form that changes an assignment's due date.
    public record Moving(Assignment assignment, Form form) {
        public boolean isPlan() {
            return assignment.task() instanceof Assignment.Plan;
        }
    }

    private Assignment assignment(Context context) {
        return CourseAssignmentLoader.find(course.current(), context.pathParam("n"))
                .orElseThrow(TeacherPages::missing);
    }

    static RefusalException missing() {
        return Refusals.notFound("No such assignment", "This assignment doesn't exist anymore.");
    }

    private void askForDate(Context context) {
        Assignment assignment = assignment(context);
        show(
                context,
                new Moving(assignment, new Form(Map.of("due", assignment.due().toString()))));
    }

    private void show(Context context, Moving view) {
        app.show(context, "group/teaching/due", "Change the due date", Section.TEACHING, view);
    }

    private void move(Context context) {
        var moving = new Moving(assignment(context), new Form(FormParams.typed(context, List.of("due"), 200)));
        Optional<LocalDate> due = AssignmentForm.due(moving.form(), course.today(), moving.isPlan());
        if (due.isEmpty()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            show(context, moving);
            return;
        }
        course.assignments().setDue(moving.assignment().n(), due.get());
        context.redirect(address(moving.assignment().classroom()), HttpStatus.SEE_OTHER);
    }

    private void withdraw(Context context, boolean withdrawn) {
        long n = number(context.pathParam("n")).orElseThrow(TeacherPages::missing);
        AssignmentStore assignments = course.assignments();
        boolean exists = withdrawn ? assignments.withdraw(n, app.now()) : assignments.restore(n, app.now());
        if (!exists) {
            throw missing();
        }
        context.redirect(withdrawn ? PATH + "?withdrawn=" + n : PATH, HttpStatus.SEE_OTHER);
    }

    private static Optional<Long> number(@Nullable String text) {
        return Optional.ofNullable(text).filter(it -> it.matches("\\d{1,18}")).map(Long::valueOf);
    }
}
