package onsite.app.group.teaching;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import onsite.app.group.people.MemberStore;
import onsite.app.group.sharing.Inbox;
import onsite.app.group.sharing.ThreadStore;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Html;
import onsite.app.platform.schedule.Assignment;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.Role;
import onsite.app.platform.web.Routes;
import onsite.career.application.DateLabels;
import onsite.coach.memory.StudyDay;
import onsite.coach.plan.InterviewTarget;
import onsite.coach.plan.InterviewTargetValidator;
import onsite.coach.plan.StudyTime;
import onsite.exercise.text.HumanFormat;

/// Routes for members' assignments: a section of Today, and a page that shows what teachers see of them.
public final class AssignmentPages implements Routes {
    static final String PATH = "/assignments";

    private final AppContext app;
    private final CourseAssignmentLoader course;

    public AssignmentPages(AppContext app) {
        this.app = app;
        this.course = new CourseAssignmentLoader(app);
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::show);
        routes.post(PATH + "/consent", this::answer);
        routes.post(PATH + "/completion", this::answerAboutCompletion);
        routes.post(PATH + "/code", this::answerAboutCode);
        routes.get(PATH + "/{n}/plan", context -> adopt(context, false));
        routes.post(PATH + "/{n}/plan", context -> adopt(context, true));
    }

    /// Renders the section of Today; empty for teachers, and while nothing is assigned or unread.
    public Html today(Context context) {
        if (RequestIdentity.of(context).is(Role.TEACHER)) {
            return Html.NONE;
        }
        List<Assignment> current = current(context);
        List<Inbox.Item> unread = new Inbox(app).unread(app.user(context));
        return current.isEmpty() && unread.isEmpty()
                ? Html.NONE
                : app.templates().part("group/teaching/today", view(context, current, unread));
    }

    private void show(Context context) {
        if (RequestIdentity.of(context).is(Role.TEACHER)) {
            context.redirect(TeacherPages.PATH, HttpStatus.SEE_OTHER);
            return;
        }
        MemberAssignmentsView view = view(context, current(context), new Inbox(app).of(app.user(context)));
        app.show(context, "group/teaching/assignments", "Assignments", Section.TODAY, view);
    }

    private List<Assignment> current(Context context) {
        return course.current(app.user(context).person());
    }

    private MemberAssignmentsView view(Context context, List<Assignment> current, List<Inbox.Item> comments) {
        UserContext user = app.user(context);
        var homework = new AssignmentCardBuilder(
                course, user, RequestIdentity.of(context).signedIn(), current);
        return new MemberAssignmentsView(
                current.stream().map(homework::card).toList(),
                course.assignments().consent(user.person()),
                course.assignments().sharesCompletion(user.person()),
                course.assignments().sharesCode(user.person()),
                comments,
                CourseAssignmentLoader.names(new MemberStore(app.store())
                        .all().stream()
                                .filter(member -> member.role().includes(Role.TEACHER))
                                .map(Member::name)
                                .toList()));
    }

    private static boolean shares(Context context) {
        return switch (FormParams.field(context, "share")) {
            case "yes" -> true;
            case "no" -> false;
            default -> throw Refusals.invalid("No answer", "The field 'share' must be yes or no.");
        };
    }

    private void answerAboutCompletion(Context context) {
        course.assignments().setCompletionConsent(app.user(context).person(), shares(context), app.now());
        context.redirect(PATH, HttpStatus.SEE_OTHER);
    }

    private void answerAboutCode(Context context) {
        course.assignments().setCodeConsent(app.user(context).person(), shares(context), app.now());
        context.redirect(PATH, HttpStatus.SEE_OTHER);
    }

    private void answer(Context context) {
        PersonId person = app.user(context).person();
        course.assignments().setConsent(person, shares(context), app.now());
        if (!shares(context)) {
            new ThreadStore(app.store()).unshareAll(person);
        }
        if (FormParams.field(context, "code").equals("yes")) {
            course.assignments().setCodeConsent(person, true, app.now());
        }
        if (FormParams.field(context, "completion").equals("yes")) {
            course.assignments().setCompletionConsent(person, true, app.now());
        }
        boolean fromToday = FormParams.field(context, "from").equals("today");
        context.redirect(fromToday ? "/today" : PATH, HttpStatus.SEE_OTHER);
    }

    /// Adopts an assigned plan. Only replaces an active plan if the request has its version, which comes from the
    /// confirmation page.
    private void adopt(Context context, boolean sent) {
        Assignment assignment = CourseAssignmentLoader.find(current(context), context.pathParam("n"))
                .filter(each -> each.due().isAfter(course.today()))
                .orElseThrow(AssignmentPages::gone);
        if (!(assignment.task() instanceof Assignment.Plan plan)) {
            throw gone();
        }
        JournalEntries<StoredInterviewTarget> targets =
                app.user(context).journal().entries(StoredInterviewTarget.KIND);
        Optional<StoredInterviewTarget> before = app.user(context).target();
        Optional<StoredInterviewTarget> running =
                before.filter(own -> !own.date().isBefore(course.today()));
        Optional<StoredInterviewTarget> stored = targets.only().map(own -> own.asOf(course.today()));
        StoredInterviewTarget target = target(assignment, plan, before);
        String seen = FormParams.seen(running.map(StoredInterviewTarget::at));
        if (stored.filter(own -> AssignmentProgress.isAssigned(own, assignment, plan))
                        .isPresent()
                || (running.isEmpty() && !sent)) {
            context.redirect("/today", HttpStatus.SEE_OTHER);
        } else if (!sent) {
            var view = new MemberAssignmentsView.Replacing(
                    assignment.n(), words(running.orElseThrow()), words(target), seen);
            app.show(context, "group/teaching/replace", "Replace your plan", Section.TODAY, view);
        } else if (running.isPresent() && !FormParams.field(context, "seen").equals(seen)) {
            context.redirect(context.path(), HttpStatus.SEE_OTHER);
        } else {
            targets.put(checked(target), target.at());
            context.redirect("/today", HttpStatus.SEE_OTHER);
        }
    }

    private static RefusalException gone() {
        return Refusals.notFound("No such plan", "This plan was withdrawn, or its date has passed.");
    }

    /// Keeps the member's own settings: their time, languages and known topics.
    private StoredInterviewTarget target(
            Assignment assignment, Assignment.Plan plan, Optional<StoredInterviewTarget> before) {
        // The due date is something to plan toward, not the date of an interview.
        var details = new StoredInterviewTarget.Details(
                Optional.empty(), Optional.empty(), true, Optional.of(assignment.due()));
        var target = new StoredInterviewTarget(
                        plan.company(),
                        plan.level(),
                        assignment.due(),
                        plan.minutesADay(),
                        before.map(StoredInterviewTarget::daysOff).orElseGet(TreeSet::new),
                        before.map(StoredInterviewTarget::datesOff).orElseGet(TreeSet::new),
                        before.map(StoredInterviewTarget::languages).orElseGet(TreeSet::new),
                        before.map(StoredInterviewTarget::known).orElseGet(TreeSet::new),
                        StudyDay.of(app.now(), app.zone()),
                        app.now(),
                        plan.list(),
                        Optional.empty(),
                        List.of(),
                        Optional.of(details))
                .withTime(before.map(StoredInterviewTarget::time).orElse(StudyTime.of(plan.minutesADay())));
        // The member is asked first, so this may take the place of their own plan. Their applications keep their dates.
        return before.map(own -> target.replacing(own, course.today()))
                .filter(kept -> kept.others().isEmpty())
                .orElse(target);
    }

    private StoredInterviewTarget checked(StoredInterviewTarget stored) {
        var target = new InterviewTarget(
                Optional.empty(),
                stored.level(),
                stored.date(),
                stored.time(),
                stored.daysOff(),
                stored.datesOff(),
                stored.languages(),
                List.of());
        Optional<String> complaint = InterviewTargetValidator.complaint(target, course.today());
        if (complaint.isPresent()) {
            throw Refusals.conflict("Your plan is unchanged", complaint.get());
        }
        return stored;
    }

    private String words(StoredInterviewTarget target) {
        int later = target.from(target.date()).size() - 1;
        return HumanFormat.capitalize(course.goal(target.company(), target.level(), target.list()))
                + ", until "
                + DateLabels.full(target.date())
                + (later == 0 ? "" : ", and " + HumanFormat.count(later, "later interview"));
    }
}
