package onsite.app.group.people;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.html.Form;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;
import onsite.exercise.text.HumanFormat;

/// The pages for people who aren't signed in: joining, signing in, and choosing a new password.
public final class SignInPages implements Routes {
    static final String RESET = "/reset/";
    private static final String PATH = "/sign-in";

    private final AppContext app;
    private final AuthService auth;
    private final InvitationService invitations;
    private final Optional<OidcProvider> provider;

    /// The single sign-on link.
    public record SingleSignOn(String name, String address) {}

    /// @param left whether somebody has just deleted their account
    public record SignIn(Form form, String next, Optional<SingleSignOn> provider, boolean left) {}

    /// @param toClass whether somebody who has an account can use the invitation, too
    /// @param student whoever is signed in, if they can
    public record Join(
            Form form,
            String invited,
            String until,
            Optional<SingleSignOn> provider,
            boolean toClass,
            Optional<Member> student) {}

    public record Reset(Form form, String email) {}

    SignInPages(AppContext app, AuthService auth, Optional<OidcProvider> provider) {
        this.app = app;
        this.auth = auth;
        this.invitations = new InvitationService(app.store(), app.clock());
        this.provider = provider;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, context -> ask(context, new Form(Map.of())), RouteAccess.ANYONE);
        routes.post(PATH, this::signIn, RouteAccess.ANYONE);
        String join = InvitationService.PATH + "{secret}";
        routes.get(join, this::greet, RouteAccess.ANYONE);
        routes.post(join, this::join, RouteAccess.ANYONE);
        String reset = RESET + "{secret}";
        routes.get(reset, context -> offer(context, new Form(Map.of())), RouteAccess.ANYONE);
        routes.post(reset, this::reset, RouteAccess.ANYONE);
    }

    static void enter(Context context, String cookie, String next) {
        AuthCookie.SIGN_IN.set(context, cookie);
        context.redirect(AccountFormParser.next(next), HttpStatus.SEE_OTHER);
    }

    private static String next(Context context) {
        return AccountFormParser.next(
                FormParams.typed(context, List.of("next"), Integer.MAX_VALUE).getOrDefault("next", ""));
    }

    private Optional<SingleSignOn> provider(String parameter, String value) {
        return provider.map(
                it -> new SingleSignOn(it.name(), FormParams.address(OidcRoutes.PATH, Map.of(parameter, value))));
    }

    private void ask(Context context, Form form) {
        String next = next(context);
        boolean left = context.queryParam("left") != null;
        var view = new SignIn(form, next, provider("next", next), left);
        show(context, "sign-in", left ? "You've left the group" : "Sign in", form, view);
    }

    private void signIn(Context context) {
        Form form = AccountFormParser.form(context);
        String email = AccountFormParser.line(form.value("email"), AccountFormParser.EMAIL_MAX);
        Optional<String> cookie = auth.signIn(email, AccountFormParser.password(context, "password"));
        if (cookie.isPresent()) {
            enter(context, cookie.get(), next(context));
        } else {
            form.complain(
                    "password",
                    "The email or the password is wrong. An administrator can look up your email, or give you a link to reset your password.");
            ask(context, form);
        }
    }

    private void greet(Context context) {
        String secret = context.pathParam("secret");
        Optional<Member> member = RequestIdentity.of(context).member();
        if (member.isPresent()
                && AuthTokenStore.isWellFormed(secret)
                && invitations.find(secret).isEmpty()) {
            throw Refusals.notFound(
                    "You've already joined",
                    "You're signed in as %s. This invitation no longer works, and you don't need it."
                            .formatted(member.get().name()));
        }
        invite(context, InvitationService.invitee(invitations.open(secret)).form());
    }

    private void invite(Context context, Form form) {
        String secret = context.pathParam("secret");
        AuthToken invitation = invitations.open(secret);
        List<String> classes = new ClassroomStore(app.store())
                .all().stream()
                        .filter(classroom -> invitation.classrooms().contains(classroom.n()))
                        .map(Classroom::name)
                        .toList();
        String toClasses = (classes.size() == 1 ? " to the class " : " to the classes ") + HumanFormat.list(classes);
        String invited = invitation
                        .person()
                        .flatMap(new MemberStore(app.store())::find)
                        .map(sender -> sender.name() + " invited you")
                        .orElse("You're invited")
                + switch (invitation.role()) {
                    case MEMBER -> classes.isEmpty() ? " to practice for interviews." : toClasses + ".";
                    case TEACHER -> " to teach here.";
                    case ADMINISTRATOR -> " to be an administrator.";
                };
        String until = app.formatted(invitation.expires()).day();
        String title =
                "Join " + RequestIdentity.of(context).group().orElseThrow().name();
        Optional<Member> student =
                RequestIdentity.of(context).member().filter(member -> InvitationService.enrolls(invitation, member));
        var view = new Join(form, invited, until, provider("invitation", secret), !classes.isEmpty(), student);
        show(context, "join", title, form, view);
    }

    private void join(Context context) {
        String secret = context.pathParam("secret");
        var _ = invitations.open(secret);
        Optional<Member> member = RequestIdentity.of(context).member();
        if (member.isPresent() && FormParams.field(context, "enroll").equals("yes")) {
            invitations.enroll(secret, member.get());
            context.redirect("/assignments", HttpStatus.SEE_OTHER);
            return;
        }
        Form form = AccountFormParser.form(context);
        String email = AccountFormParser.email(form);
        form.require("name", "Enter your name.");
        String password = AccountFormParser.newPassword(context, form, email);
        if (!form.hasComplaints()) {
            Optional<String> cookie = auth.join(secret, form, password);
            if (cookie.isPresent()) {
                enter(context, cookie.get(), "/");
                return;
            }
        }
        invite(context, form);
    }

    private String resetting(Context context) {
        Member member = auth.resetting(context.pathParam("secret"));
        return member.email().orElse("");
    }

    private void offer(Context context, Form form) {
        show(context, "reset", "Choose a new password", form, new Reset(form, resetting(context)));
    }

    private void reset(Context context) {
        var form = new Form(Map.of());
        String password = AccountFormParser.newPassword(context, form, resetting(context));
        if (form.hasComplaints()) {
            offer(context, form);
        } else {
            enter(context, auth.reset(context.pathParam("secret"), password), "/");
        }
    }

    private void show(Context context, String template, String title, Form form, Object view) {
        if (form.hasComplaints()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
        }
        app.show(context, "group/people/" + template, title, Section.NONE, view);
    }
}
