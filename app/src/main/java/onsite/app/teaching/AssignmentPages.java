package onsite.app.teaching;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.store.Assignment;
import onsite.app.store.Entries;
import onsite.app.store.Kind;
import onsite.app.store.Member;
import onsite.app.store.Role;
import onsite.app.store.StoredTarget;
import onsite.app.text.Words;
import onsite.app.web.Chrome;
import onsite.app.web.Forms;
import onsite.app.web.Html;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.app.web.Visitor;
import onsite.career.application.Dates;
import onsite.coach.memory.StudyDay;
import onsite.coach.plan.Target;
import onsite.coach.plan.TargetCheck;

/// Routes for members' assignments: a section of Today, and a page that shows what teachers see of them.
public final class AssignmentPages implements Routes {
    static final String PATH = "/assignments";

    private final House house;
    private final Course course;

    public AssignmentPages(House house) {
        this.house = house;
        this.course = new Course(house);
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::show);
        routes.post(PATH + "/consent", this::answer);
        routes.get(PATH + "/{n}/plan", context -> adopt(context, false));
        routes.post(PATH + "/{n}/plan", context -> adopt(context, true));
    }

    /// Renders the section of Today; empty for teachers, and while nothing is assigned.
    public Html today(Context context) {
        List<Assignment> current = Visitor.of(context).is(Role.TEACHER) ? List.of() : course.current();
        return current.isEmpty()
                ? Html.NONE
                : house.templates().part("teaching/today", view(house.visit(context), current));
    }

    private void show(Context context) {
        if (Visitor.of(context).is(Role.TEACHER)) {
            context.redirect(TeacherPages.PATH, HttpStatus.SEE_OTHER);
            return;
        }
        AssignedView view = view(house.visit(context), course.current());
        house.show(context, "teaching/assignments", "Assignments", Chrome.Section.TODAY, view);
    }

    private AssignedView view(Visit visit, List<Assignment> current) {
        var homework = new Homework(course, visit, current);
        return new AssignedView(
                current.stream().map(homework::card).toList(),
                course.assignments().consent(visit.person()),
                Course.names(house.store().members().all().stream()
                        .filter(member -> member.role().includes(Role.TEACHER))
                        .map(Member::name)
                        .toList()));
    }

    private void answer(Context context) {
        boolean shares = switch (Forms.field(context, "share")) {
            case "yes" -> true;
            case "no" -> false;
            default -> throw new Refusal(422, "No answer", "The field 'share' must be yes or no.");
        };
        course.assignments().setConsent(house.visit(context).person(), shares, house.now());
        boolean fromToday = Forms.field(context, "from").equals("today");
        context.redirect(fromToday ? "/today" : PATH, HttpStatus.SEE_OTHER);
    }

    /// Adopts an assigned plan. Only replaces an active plan if the request has its version, which comes from the
    /// confirmation page.
    private void adopt(Context context, boolean sent) {
        Assignment assignment = course.find(context.pathParam("n"))
                .filter(each -> each.due().isAfter(course.today()))
                .orElseThrow(AssignmentPages::gone);
        if (!(assignment.task() instanceof Assignment.Plan plan)) {
            throw gone();
        }
        Entries<StoredTarget> targets = house.visit(context).journal().entries(Kind.TARGET);
        Optional<StoredTarget> before = targets.only();
        Optional<StoredTarget> running = before.filter(own -> !own.date().isBefore(course.today()));
        StoredTarget target = target(assignment, plan, before);
        String seen = Forms.seen(running.map(StoredTarget::at));
        if (running.filter(own -> Standings.isAssigned(own, assignment, plan)).isPresent()
                || (running.isEmpty() && !sent)) {
            context.redirect("/today", HttpStatus.SEE_OTHER);
        } else if (!sent) {
            var view = new AssignedView.Replacing(assignment.n(), words(running.orElseThrow()), words(target), seen);
            house.show(context, "teaching/replace", "Replace your plan", Chrome.Section.TODAY, view);
        } else if (running.isPresent() && !Forms.field(context, "seen").equals(seen)) {
            context.redirect(context.path(), HttpStatus.SEE_OTHER);
        } else {
            targets.put(checked(target), target.at());
            context.redirect("/today", HttpStatus.SEE_OTHER);
        }
    }

    private static Refusal gone() {
        return new Refusal(404, "No such plan", "This plan was withdrawn, or its date has passed.");
    }

    /// Keeps the member's own settings: their time, languages and known topics.
    private StoredTarget target(Assignment assignment, Assignment.Plan plan, Optional<StoredTarget> before) {
        LocalDate due = assignment.due();
        return new StoredTarget(
                plan.company(),
                plan.level(),
                due,
                before.map(StoredTarget::minutesADay).orElse(plan.minutesADay()),
                before.map(StoredTarget::daysOff).orElseGet(TreeSet::new),
                before.map(StoredTarget::datesOff).orElseGet(TreeSet::new),
                before.map(StoredTarget::languages).orElseGet(TreeSet::new),
                before.map(StoredTarget::known).orElseGet(TreeSet::new),
                before.filter(own -> own.date().equals(due))
                        .map(StoredTarget::startedOn)
                        .orElse(StudyDay.of(house.now(), house.zone())),
                house.now(),
                plan.list(),
                before.flatMap(own -> own.firstDateOf(plan.company(), due, course.today())));
    }

    private StoredTarget checked(StoredTarget stored) {
        var target = new Target(
                Optional.empty(),
                stored.level(),
                stored.date(),
                stored.minutesADay(),
                stored.daysOff(),
                stored.datesOff(),
                stored.languages());
        Optional<String> complaint = TargetCheck.complaint(target, course.today());
        if (complaint.isPresent()) {
            throw new Refusal(409, "Your plan is unchanged", complaint.get());
        }
        return stored;
    }

    private String words(StoredTarget target) {
        return Words.capital(course.goal(target.company(), target.level(), target.list()))
                + ", until "
                + Dates.full(target.date());
    }
}
