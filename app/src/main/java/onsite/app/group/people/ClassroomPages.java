package onsite.app.group.people;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.html.Form;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.Role;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;
import onsite.exercise.text.HumanFormat;

/// Routes for teachers to create classes, and to choose who is in them.
public final class ClassroomPages implements Routes {
    private static final String PATH = "/teaching/classes";
    private static final String ONE = PATH + "/{n}";

    private final AppContext app;
    private final ClassroomStore classrooms;
    private final InvitationService invitations;

    /// @param others the students who aren't in this class
    public record View(
            Classroom classroom,
            Form form,
            List<Member> members,
            List<Member> others,
            List<AuthTokenListItem> invitations,
            RosterResult result) {}

    /// @param links new invitations, each after its name; shown only once
    /// @param summary who needed no new invitation; may be empty
    public record RosterResult(List<String> links, String summary) {
        private static final RosterResult NONE = new RosterResult(List.of(), "");
    }

    ClassroomPages(AppContext app) {
        this.app = app;
        this.classrooms = new ClassroomStore(app.store());
        this.invitations = new InvitationService(app.store(), app.clock());
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, context -> askForName(context, new Form(Map.of())), RouteAccess.TEACHER);
        routes.post(PATH, RepeatedForms.once(this::create), RouteAccess.TEACHER);
        routes.get(ONE, context -> show(context, form(context, ""), RosterResult.NONE), RouteAccess.TEACHER);
        routes.post(ONE + "/roster", this::addRoster, RouteAccess.TEACHER);
        routes.post(ONE + "/enroll", context -> enroll(context, true), RouteAccess.TEACHER);
        routes.post(ONE + "/unenroll", context -> enroll(context, false), RouteAccess.TEACHER);
        routes.post(ONE + "/withdraw", this::withdraw, RouteAccess.TEACHER);
        routes.post(ONE + "/name", this::rename, RouteAccess.TEACHER);
        routes.post(ONE + "/delete", this::delete, RouteAccess.TEACHER);
    }

    private Classroom classroom(Context context) {
        return classrooms
                .find(context.pathParam("n"))
                .orElseThrow(() -> Refusals.notFound("No such class", "This class doesn't exist anymore."));
    }

    private List<Member> students() {
        return new MemberStore(app.store())
                .all().stream().filter(member -> member.role() == Role.MEMBER).toList();
    }

    private Form form(Context context, String roster) {
        return new Form(Map.of("name", classroom(context).name(), "names", roster));
    }

    private void askForName(Context context, Form form) {
        app.show(context, "group/people/new-class", "New class", Section.TEACHING, form);
    }

    private void show(Context context, Form form, RosterResult result) {
        Classroom classroom = classroom(context);
        List<Member> students = students();
        var view = new View(
                classroom,
                form,
                students.stream().filter(classroom::has).toList(),
                students.stream().filter(each -> !classroom.has(each)).toList(),
                AuthTokenListItem.of(invitations.to(classroom).reversed(), app),
                result);
        context.status(form.hasComplaints() ? HttpStatus.UNPROCESSABLE_CONTENT : HttpStatus.OK);
        app.show(context, "group/people/class", classroom.name(), Section.TEACHING, view);
        context.header("Cache-Control", "no-store");
    }

    private static void back(Context context, long n) {
        context.redirect(PATH + "/" + n, HttpStatus.SEE_OTHER);
    }

    /// @param own the class that is being renamed
    private Form name(Context context, Optional<Long> own) {
        Form form = AccountFormParser.form(context);
        form.require("name", "Enter a name, such as Tuesday section.");
        if (classrooms.all().stream()
                .anyMatch(other ->
                        !own.equals(Optional.of(other.n())) && other.name().equalsIgnoreCase(form.value("name")))) {
            form.complain("name", "Another class has this name. Choose a different one.");
        }
        return form;
    }

    private void create(Context context) {
        Form form = name(context, Optional.empty());
        if (form.hasComplaints()) {
            askForName(context.status(HttpStatus.UNPROCESSABLE_CONTENT), form);
        } else {
            back(context, classrooms.add(form.value("name")));
        }
    }

    private void rename(Context context) {
        long n = classroom(context).n();
        Form form = name(context, Optional.of(n));
        if (form.hasComplaints()) {
            show(context, form, RosterResult.NONE);
        } else {
            classrooms.setName(n, form.value("name"));
            back(context, n);
        }
    }

    private void delete(Context context) {
        Classroom classroom = classroom(context);
        if (!FormParams.field(context, "confirmation").equalsIgnoreCase(classroom.name())) {
            throw Refusals.invalid(
                    "Nothing was deleted", "To delete this class, type its name: " + classroom.name() + ".");
        }
        classrooms.remove(classroom.n());
        context.redirect("/teaching", HttpStatus.SEE_OTHER);
    }

    private void enroll(Context context, boolean enrolled) {
        List<String> chosen = context.formParams("person");
        app.store().inTransaction(GroupScope.ACCOUNTS, () -> {
            long n = classroom(context).n();
            for (Member student : students()) {
                if (!chosen.contains(student.id())) {
                    continue;
                }
                if (enrolled) {
                    classrooms.enroll(n, student.person(), app.now());
                } else {
                    classrooms.unenroll(n, student.person());
                }
            }
        });
        back(context, classroom(context).n());
    }

    /// Withdraws the invitation in the field `invitation`, or all of the class's.
    private void withdraw(Context context) {
        Classroom classroom = classroom(context);
        String chosen = FormParams.field(context, "invitation");
        app.store()
                .inTransaction(
                        GroupScope.ACCOUNTS,
                        () -> invitations.to(classroom).stream()
                                .filter(each -> chosen.equals("all") || chosen.equals(String.valueOf(each.n())))
                                .forEach(new AuthTokenStore(app.store())::withdraw));
        back(context, classroom.n());
    }

    private void addRoster(Context context) {
        Form form = form(context, FormParams.field(context, "names"));
        List<Invitee> people = RosterParser.read(form);
        if (form.hasComplaints()) {
            show(context, form, RosterResult.NONE);
        } else {
            show(
                    context,
                    form(context, ""),
                    app.store().callInTransaction(GroupScope.ACCOUNTS, () -> add(context, people)));
        }
    }

    /// Enrolls those who have an account, and invites the others once, so that a roster can be pasted again.
    private RosterResult add(Context context, List<Invitee> people) {
        Classroom classroom = classroom(context);
        var accounts = new RosterMatcher(students(), people);
        Map<String, List<AuthToken>> pending =
                invitations.to(classroom).stream().collect(Collectors.groupingBy(AuthToken::note));
        List<String> found = new ArrayList<>();
        List<Invitee> unknown = new ArrayList<>();
        for (Invitee person : people) {
            Optional<Member> member = accounts.find(person);
            if (member.isPresent()) {
                classrooms.enroll(classroom.n(), member.get().person(), app.now());
                found.add(member.get().name());
                pending.getOrDefault(person.note(), List.of()).forEach(new AuthTokenStore(app.store())::withdraw);
            } else if (!pending.containsKey(person.note())) {
                unknown.add(person);
            }
        }
        Member sender = RequestIdentity.of(context).signedIn();
        return new RosterResult(
                MemberPages.links(context, unknown, true, note -> invitations.send(sender, classroom, note)),
                summary(found, people.size() - found.size() - unknown.size()));
    }

    private static String summary(List<String> found, int invited) {
        String enrolled = found.isEmpty() ? "" : "Added from the group: " + HumanFormat.list(found) + ". ";
        return enrolled
                + (invited == 0 ? "" : HumanFormat.count(invited, "person was", "people were") + " already invited.");
    }
}
