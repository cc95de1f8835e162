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
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.Role;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;

/// Routes for teachers to invite people, and for administrators to manage accounts.
public final class MemberPages implements Routes {
    static final String PATH = "/people";
    private static final String ONE = PATH + "/{id}";

    private final AppContext app;
    private final AuthService auth;
    private final InvitationService invitations;
    private final MemberAdministration roster;

    public record Everybody(
            Form form, List<Member> members, List<AuthTokenListItem> invitations, RosterResult result) {}

    /// @param link to reset the password, if one was just made
    public record One(Member member, Form form, String link) {}

    MemberPages(AppContext app, AuthService auth) {
        this.app = app;
        this.auth = auth;
        this.invitations = new InvitationService(app.store(), app.clock());
        this.roster = new MemberAdministration(app.store());
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, context -> list(context, new Form(Map.of()), RosterResult.NONE), RouteAccess.TEACHER);
        routes.post(PATH + "/invitations", this::invite, RouteAccess.TEACHER);
        routes.post(PATH + "/invitations/renew", this::renew, RouteAccess.TEACHER);
        routes.post(PATH + "/invitations/{n}/withdraw", this::withdraw, RouteAccess.TEACHER);
        routes.get(ONE, context -> show(context, ""), RouteAccess.ADMINISTRATOR);
        routes.post(ONE + "/role", this::setRole, RouteAccess.ADMINISTRATOR);
        routes.post(ONE + "/email", this::changeEmail, RouteAccess.ADMINISTRATOR);
        routes.post(ONE + "/reset", this::offerReset, RouteAccess.ADMINISTRATOR);
        routes.post(ONE + "/remove", this::remove, RouteAccess.ADMINISTRATOR);
    }

    private void list(Context context, Form form, RosterResult result) {
        Member reader = RequestIdentity.of(context).signedIn();
        var view = new Everybody(
                form,
                new MemberStore(app.store()).all(),
                AuthTokenListItem.ofInvitations(invitations.managedBy(reader), reader, app),
                result);
        app.show(context, "group/people/people", "People", Section.SETUP, view);
        context.header("Cache-Control", "no-store");
    }

    private void invite(Context context) {
        Member sender = RequestIdentity.of(context).signedIn();
        Role role = FormParams.field(context, "role").isEmpty() ? Role.MEMBER : role(context);
        if (role != Role.MEMBER && sender.role() != Role.ADMINISTRATOR) {
            throw Refusals.forbidden(
                    "For administrators", "Only an administrator can invite teachers and administrators.");
        }
        var form = new Form(Map.of("names", FormParams.field(context, "names"), "role", role.id()));
        List<Invitee> people = RosterParser.read(form);
        if (form.hasComplaints()) {
            list(context.status(HttpStatus.UNPROCESSABLE_CONTENT), form, RosterResult.NONE);
            return;
        }
        var inviter = new RosterInviter(app, context);
        RosterResult result = app.store()
                .callInTransaction(GroupScope.ACCOUNTS, () -> inviter.invite(people, role, Optional.empty()));
        list(context, new Form(Map.of()), result);
    }

    private void renew(Context context) {
        list(context, new Form(Map.of()), new RosterInviter(app, context).renew());
    }

    private void withdraw(Context context) {
        Member member = RequestIdentity.of(context).signedIn();
        new AuthTokenStore(app.store()).withdraw(AuthTokenListItem.named(context, invitations.managedBy(member)));
        context.redirect(PATH, HttpStatus.SEE_OTHER);
    }

    private static Role role(Context context) {
        return Role.of(FormParams.field(context, "role"))
                .orElseThrow(() -> Refusals.invalid("No such role", "Choose member, teacher or administrator."));
    }

    private Member member(Context context) {
        return new MemberStore(app.store())
                .withId(context.pathParam("id"))
                .orElseThrow(() -> Refusals.notFound("No such member", "No member has this ID."));
    }

    private void show(Context context, String link) {
        show(context, new Form(Map.of("email", member(context).email().orElse(""))), link);
    }

    private void show(Context context, Form form, String link) {
        Member member = member(context);
        app.show(context, "group/people/member", member.name(), Section.SETUP, new One(member, form, link));
        context.header("Cache-Control", "no-store");
    }

    private void setRole(Context context) {
        roster.setRole(member(context), role(context));
        back(context);
    }

    private void changeEmail(Context context) {
        Member member = member(context);
        Form form = AccountFormParser.form(context);
        var _ = AccountFormParser.email(form);
        if (!form.hasComplaints()) {
            auth.changeEmail(member, form);
        }
        if (form.hasComplaints()) {
            show(context.status(HttpStatus.UNPROCESSABLE_CONTENT), form, "");
        } else {
            context.redirect(PATH + "/" + member.id(), HttpStatus.SEE_OTHER);
        }
    }

    private void offerReset(Context context) {
        show(context, RequestIdentity.link(context, SignInPages.RESET + auth.offerReset(member(context))));
    }

    private void remove(Context context) {
        roster.remove(member(context), FormParams.field(context, "confirmation"));
        back(context);
    }

    /// After changing their own account, a member may no longer have access to the list.
    private static void back(Context context) {
        String own = RequestIdentity.of(context).signedIn().id();
        context.redirect(own.equals(context.pathParam("id")) ? AccountPages.PATH : PATH, HttpStatus.SEE_OTHER);
    }
}
