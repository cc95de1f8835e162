package onsite.app.group.people;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        routes.post(ONE + "/renew", this::renew, RouteAccess.TEACHER);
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
                AuthTokenListItem.ofInvitations(
                        invitations.to(classroom).reversed(),
                        RequestIdentity.of(context).signedIn(),
                        app),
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

    /// Takes this class off the invitation in the field `invitation`, or off all of them.
    private void withdraw(Context context) {
        Classroom classroom = classroom(context);
        String chosen = FormParams.field(context, "invitation");
        app.store()
                .inTransaction(
                        GroupScope.ACCOUNTS,
                        () -> invitations.to(classroom).stream()
                                .filter(each -> chosen.equals("all") || chosen.equals(String.valueOf(each.n())))
                                .forEach(each -> new AuthTokenStore(app.store()).removeClass(each, classroom)));
        back(context, classroom.n());
    }

    private void addRoster(Context context) {
        Form form = form(context, FormParams.field(context, "names"));
        List<Invitee> people = RosterParser.read(form);
        if (form.hasComplaints()) {
            show(context, form, RosterResult.NONE);
            return;
        }
        var inviter = new RosterInviter(app, context);
        RosterResult result = app.store()
                .callInTransaction(
                        GroupScope.ACCOUNTS,
                        () -> inviter.invite(people, Role.MEMBER, Optional.of(classroom(context))));
        show(context, form(context, ""), result);
    }

    private void renew(Context context) {
        show(context, form(context, ""), new RosterInviter(app, context).renew());
    }
}
