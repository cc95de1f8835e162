package onsite.app.people;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.store.Member;
import onsite.app.store.Ticket;
import onsite.app.store.Tickets;
import onsite.app.web.Access;
import onsite.app.web.Chrome;
import onsite.app.web.Form;
import onsite.app.web.Forms;
import onsite.app.web.Moment;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.app.web.Visitor;

/// The pages for people who aren't signed in: joining, signing in, and choosing a new password.
public final class SignInPages implements Routes {
    static final String RESET = "/reset/";
    private static final String PATH = "/sign-in";
    private static final int NEXT_MAX = 1_001;

    private final House house;
    private final Credentials credentials;
    private final Invitations invitations;
    private final Optional<Provider> provider;

    /// The single sign-on link.
    public record SingleSignOn(String name, String address) {}

    /// @param left whether somebody has just deleted their account
    public record SignIn(Form form, String next, Optional<SingleSignOn> provider, boolean left) {}

    public record Join(Form form, String invited, String until, Optional<SingleSignOn> provider) {}

    public record Reset(Form form, String email) {}

    SignInPages(House house, Credentials credentials, Optional<Provider> provider) {
        this.house = house;
        this.credentials = credentials;
        this.invitations = new Invitations(house.store(), house.clock());
        this.provider = provider;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, context -> ask(context, new Form(Map.of())), Access.ANYONE);
        routes.post(PATH, this::signIn, Access.ANYONE);
        String join = Invitations.PATH + "{secret}";
        routes.get(join, this::greet, Access.ANYONE);
        routes.post(join, this::join, Access.ANYONE);
        String reset = RESET + "{secret}";
        routes.get(reset, context -> offer(context, new Form(Map.of())), Access.ANYONE);
        routes.post(reset, this::reset, Access.ANYONE);
    }

    static void enter(Context context, String cookie, String next) {
        Cookies.SIGN_IN.set(context, cookie);
        context.redirect(Fields.next(next), HttpStatus.SEE_OTHER);
    }

    private static String next(Context context) {
        return Fields.next(Forms.typed(context, List.of("next"), NEXT_MAX).getOrDefault("next", ""));
    }

    private Optional<SingleSignOn> provider(String parameter, String value) {
        return provider.map(
                it -> new SingleSignOn(it.name(), Forms.address(ProviderPages.PATH, Map.of(parameter, value))));
    }

    private void ask(Context context, Form form) {
        String next = next(context);
        boolean left = context.queryParam("left") != null;
        var view = new SignIn(form, next, provider("next", next), left);
        show(context, "sign-in", left ? "You've left the group" : "Sign in", form, view);
    }

    private void signIn(Context context) {
        Form form = Fields.form(context);
        Optional<String> cookie = credentials.signIn(form.value("email"), Fields.password(context, "password"));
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
        Optional<Member> member = Visitor.of(context).member();
        if (member.isPresent()
                && Tickets.isWhole(secret)
                && invitations.find(secret).isEmpty()) {
            throw new Refusal(
                    404,
                    "You've already joined",
                    "You're signed in as %s. This invitation no longer works, and you don't need it."
                            .formatted(member.get().name()));
        }
        Ticket invitation = invitations.open(secret);
        // Without a sender, the note says where the invitation came from.
        invite(context, Fields.invited(invitation.person().isPresent() ? invitation.note() : ""));
    }

    private void invite(Context context, Form form) {
        String secret = context.pathParam("secret");
        Ticket invitation = invitations.open(secret);
        String invited = invitation
                        .person()
                        .flatMap(house.store().members()::find)
                        .map(sender -> sender.name() + " invited you")
                        .orElse("You're invited")
                + switch (invitation.role()) {
                    case MEMBER -> " to practice for interviews.";
                    case TEACHER -> " to teach here.";
                    case ADMINISTRATOR -> " to be an administrator.";
                };
        String until =
                Moment.of(invitation.expires(), house.now(), house.zone()).day();
        String title = "Join " + Visitor.of(context).group().orElseThrow().name();
        show(context, "join", title, form, new Join(form, invited, until, provider("invitation", secret)));
    }

    private void join(Context context) {
        String secret = context.pathParam("secret");
        var _ = invitations.open(secret);
        Form form = Fields.form(context);
        String email = Fields.email(form);
        form.require("name", "Enter your name.");
        String password = Fields.newPassword(context, form, email);
        if (!form.hasComplaints()) {
            Optional<String> cookie = credentials.join(secret, form.value("name"), email, password);
            if (cookie.isPresent()) {
                enter(context, cookie.get(), "/");
                return;
            }
            form.complain("email", "Somebody has already joined with this email.");
        }
        invite(context, form);
    }

    private String resetting(Context context) {
        Member member = credentials.resetting(context.pathParam("secret"));
        return member.email().orElse("");
    }

    private void offer(Context context, Form form) {
        show(context, "reset", "Choose a new password", form, new Reset(form, resetting(context)));
    }

    private void reset(Context context) {
        var form = new Form(Map.of());
        String password = Fields.newPassword(context, form, resetting(context));
        if (form.hasComplaints()) {
            offer(context, form);
        } else {
            enter(context, credentials.reset(context.pathParam("secret"), password), "/");
        }
    }

    private void show(Context context, String template, String title, Form form, Object view) {
        if (form.hasComplaints()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
        }
        house.show(context, "people/" + template, title, Chrome.Section.NONE, view);
    }
}
