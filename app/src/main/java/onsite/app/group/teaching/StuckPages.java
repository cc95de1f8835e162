package onsite.app.group.teaching;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.app.group.sharing.Comment;
import onsite.app.group.sharing.Comments;
import onsite.app.group.sharing.SharedWorkPages;
import onsite.app.group.teaching.AssignmentProgressQueries.Run;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.html.FormattedTime;
import onsite.app.platform.report.VerdictBadge;
import onsite.app.platform.schedule.Assignment;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.Verdict;

/// Routes for an assignment's page: who is stuck on the same mistake, one comment to all of them, and members' code.
public final class StuckPages implements Routes {
    private static final String PATH = TeacherPages.PATH + "/{n}";

    private final AppContext app;
    private final CourseAssignmentLoader course;
    private final MistakeFinder mistakes;

    /// @param open the key of the group whose form is open; empty if nobody is stuck
    /// @param complaint may be empty
    /// @param sent the comment that was just sent
    public record Page(AssignmentView view, String open, String text, String complaint, Optional<Sent> sent) {}

    public record Sent(String id, int people) {}

    /// @param rows the latest try of each member who shares code, by name
    public record Code(Assignment assignment, String exercise, List<CodeRow> rows) {}

    public record CodeRow(String name, String address, VerdictBadge verdict, FormattedTime at) {}

    public StuckPages(AppContext app, MistakeFinder mistakes) {
        this.app = app;
        this.course = new CourseAssignmentLoader(app);
        this.mistakes = mistakes;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::open, RouteAccess.TEACHER);
        routes.post(PATH + "/comments", RepeatedForms.once(this::comment), RouteAccess.TEACHER);
        routes.get(PATH + "/code", this::listCode, RouteAccess.TEACHER);
    }

    private Assignment assignment(Context context) {
        return CourseAssignmentLoader.find(course.current(), context.pathParam("n"))
                .orElseThrow(TeacherPages::missing);
    }

    private TeacherViewBuilder builder(Context context, Assignment assignment) {
        return new TeacherViewBuilder(
                course, List.of(assignment), Optional.empty(), app.user(context).exercises(), mistakes);
    }

    private void open(Context context) {
        Assignment assignment = assignment(context);
        show(context, builder(context, assignment).view(assignment), "", "");
    }

    private void show(Context context, AssignmentView view, String text, String complaint) {
        List<String> keys = view.groups().stream().map(MistakeGroup::key).toList();
        Optional<String> asked = FormParams.query(context, "group").filter(keys::contains);
        Optional<Sent> sent = FormParams.query(context, "sent")
                .flatMap(SubmissionId::of)
                .map(id -> new Sent(id.text(), new Comments(app).recipients(id.text())))
                .filter(it -> it.people() > 0);
        String first = keys.isEmpty() || sent.isPresent() ? "" : keys.getFirst();
        var page = new Page(view, asked.orElse(first), text, complaint, sent);
        app.show(context, "group/teaching/assignment", view.assignment().title(), Section.TEACHING, page);
        context.header("Cache-Control", "no-store");
    }

    /// The form names the tries that the teacher saw, because the groups may have changed since.
    private void comment(Context context) {
        Assignment assignment = assignment(context);
        TeacherViewBuilder builder = builder(context, assignment);
        List<Run> runs = builder.unsolved(assignment, Set.copyOf(context.formParams("run")));
        String text = Comment.typed(context);
        Optional<String> complaint = runs.isEmpty()
                ? Optional.of("Nobody got your comment: these people have solved it, or stopped sharing.")
                : Comment.complaint(text);
        if (complaint.isPresent()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            show(context, builder.view(assignment), text, complaint.get());
            return;
        }
        SubmissionId id = app.newId();
        Comment comment = Comment.by(RequestIdentity.of(context).signedIn(), "", 0, text);
        for (Run run : runs) {
            new Comments(app).add(run.work().person(), run.id().text(), id, comment);
        }
        app.user(context).drafts().closeForm(context);
        context.redirect(TeacherPages.PATH + "/" + assignment.n() + "?sent=" + id + "#sent", HttpStatus.SEE_OTHER);
    }

    private void listCode(Context context) {
        Assignment assignment = assignment(context);
        List<ExerciseId> assigned = assignment.task().exercises();
        String asked = FormParams.query(context, "exercise").orElse("");
        ExerciseId exercise = assigned.stream()
                .filter(id -> asked.isEmpty() || id.text().equals(asked))
                .findFirst()
                .orElseThrow(() -> Refusals.notFound("No such exercise", "This assignment has no such exercise."));
        Map<PersonId, Instant> since = course.assignments().codeSince(assignment);
        Map<PersonId, Run> latest = new HashMap<>();
        for (Run run : AssignmentProgressQueries.shared(course.assignments()).tries(exercise, assignment.at())) {
            if (run.isSince(since)) {
                latest.merge(
                        run.work().person(),
                        run,
                        (before, after) -> before.submitted() && !after.submitted() ? before : after);
            }
        }
        List<CodeRow> rows = course.enrollment().students(assignment).stream()
                .flatMap(member ->
                        Optional.ofNullable(latest.get(member.person())).map(run -> row(member, run)).stream())
                .toList();
        var view = new Code(assignment, app.user(context).exercises().name(exercise), rows);
        app.show(context, "group/teaching/code", "Code for " + view.exercise(), Section.TEACHING, view);
        context.header("Cache-Control", "no-store");
    }

    private CodeRow row(Member member, Run run) {
        boolean passedExamples = !run.submitted() && run.verdict().equals(Optional.of(Verdict.ACCEPTED));
        VerdictBadge verdict = passedExamples
                ? new VerdictBadge("Passed the examples", "circle-dashed", "v-wait")
                : run.verdict().map(VerdictBadge::of).orElse(VerdictBadge.WAITING);
        return new CodeRow(
                member.name(),
                SharedWorkPages.teachersAddress(member, run.id().text()),
                verdict,
                app.formatted(run.at()));
    }
}
