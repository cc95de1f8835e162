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
import onsite.app.web.Chrome;
import onsite.app.web.Form;
import onsite.app.web.Forms;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.app.web.Visitor;

/// One's own account: name, email, password, tokens, signing out and leaving.
public final class AccountPages implements Routes {
    static final String PATH = "/account";
    private static final int TOKENS_MAX = 20;

    private final House house;
    private final Credentials credentials;

    /// @param token a newly created one, shown only once
    /// @param changed whether the password was just changed
    public record View(Member member, Form form, List<TicketRow> tokens, String token, boolean changed) {}

    AccountPages(House house, Credentials credentials) {
        this.house = house;
        this.credentials = credentials;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, context -> show(context, form(context), ""));
        routes.post(PATH + "/name", this::rename);
        routes.post(PATH + "/email", this::changeEmail);
        routes.post(PATH + "/password", this::changePassword);
        routes.post(PATH + "/tokens", this::addToken);
        routes.post(PATH + "/tokens/{n}/withdraw", this::withdrawToken);
        routes.post(PATH + "/sign-out", this::signOut);
        routes.post(PATH + "/sign-out-everywhere", this::signOutEverywhere);
        routes.post(PATH + "/delete", this::delete);
    }

    private static Member member(Context context) {
        return Visitor.of(context).signedIn();
    }

    private static Form form(Context context) {
        Member member = member(context);
        return new Form(Map.of("name", member.name(), "email", member.email().orElse("")));
    }

    private List<Ticket> tokens(Context context) {
        return house.store().tickets().of(member(context).person(), Ticket.Kind.TOKEN, house.now());
    }

    private void show(Context context, Form form, String token) {
        if (form.hasComplaints()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
        }
        var view = new View(
                member(context),
                form,
                TicketRow.of(tokens(context), house),
                token,
                context.queryParam("changed") != null);
        house.show(context, "people/account", "Your account", Chrome.Section.SETUP, view);
        context.header("Cache-Control", "no-store");
    }

    private void rename(Context context) {
        Form form = Fields.form(context);
        form.require("name", "Enter your name.");
        if (form.hasComplaints()) {
            show(context, form, "");
        } else {
            house.store().members().setName(member(context).person(), form.value("name"));
            context.redirect(PATH, HttpStatus.SEE_OTHER);
        }
    }

    private void changeEmail(Context context) {
        Member member = member(context);
        Form form = new Form(
                Map.of("name", member.name(), "email", Fields.form(context).value("email")));
        var _ = Fields.email(form);
        if (!form.hasComplaints()) {
            if (credentials.isPassword(member, Fields.password(context, "proof"))) {
                credentials.changeEmail(member, form);
            } else {
                form.complain("proof", "That isn't your password.");
            }
        }
        if (form.hasComplaints()) {
            show(context, form, "");
        } else {
            context.redirect(PATH, HttpStatus.SEE_OTHER);
        }
    }

    private void changePassword(Context context) {
        Member member = member(context);
        Form form = form(context);
        String password = Fields.newPassword(context, form, member.email().orElse(""));
        if (!form.hasComplaints()) {
            Optional<String> cookie = credentials.change(member, Fields.password(context, "current"), password);
            if (cookie.isPresent()) {
                SignInPages.enter(context, cookie.get(), PATH + "?changed");
                return;
            }
            form.complain("current", "That isn't your current password.");
        }
        show(context, form, "");
    }

    private void addToken(Context context) {
        String note = Fields.line(Forms.text(context, "note", Fields.NAME_MAX), Fields.NAME_MAX);
        if (tokens(context).size() >= TOKENS_MAX) {
            throw new Refusal(409, "Too many tokens", "You have " + TOKENS_MAX + " tokens. Withdraw one first.");
        }
        String token =
                house.store().tickets().issue(Ticket.Kind.TOKEN, member(context).person(), note, house.now());
        show(context, form(context), token);
    }

    private void withdrawToken(Context context) {
        house.store().tickets().withdraw(TicketRow.named(context, tokens(context)));
        context.redirect(PATH, HttpStatus.SEE_OTHER);
    }

    private void signOut(Context context) {
        Cookies.SIGN_IN.read(context).ifPresent(credentials::signOut);
        leave(context, "/sign-in");
    }

    private void signOutEverywhere(Context context) {
        credentials.signOutEverywhere(member(context).person());
        leave(context, "/sign-in");
    }

    private void delete(Context context) {
        new Roster(house.store()).remove(member(context), Forms.field(context, "confirmation"));
        leave(context, "/sign-in?left");
    }

    /// Clears cached pages and unsaved text, which the next user of this computer shouldn't see.
    private static void leave(Context context, String next) {
        Cookies.SIGN_IN.clear(context);
        context.header("Clear-Site-Data", "\"cache\", \"storage\"");
        context.redirect(next, HttpStatus.SEE_OTHER);
    }
}
