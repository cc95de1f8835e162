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
import onsite.app.platform.web.Routes;

/// One's own account: name, email, password, tokens, signing out and leaving.
public record AccountPages(AppContext app, AuthService auth) implements Routes {
    static final String PATH = "/account";
    private static final int TOKENS_MAX = 20;

    /// @param token a newly created one, shown only once
    /// @param changed whether the password was just changed
    public record View(Member member, Form form, List<AuthTokenListItem> tokens, String token, boolean changed) {}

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
        return RequestIdentity.of(context).signedIn();
    }

    private static Form form(Context context) {
        Member member = member(context);
        return new Form(Map.of("name", member.name(), "email", member.email().orElse("")));
    }

    private List<AuthToken> tokens(Context context) {
        return new AuthTokenStore(app.store()).of(member(context).person(), AuthToken.Kind.TOKEN, app.now());
    }

    private void show(Context context, Form form, String token) {
        if (form.hasComplaints()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
        }
        var view = new View(
                member(context),
                form,
                AuthTokenListItem.of(tokens(context), app),
                token,
                context.queryParam("changed") != null);
        app.show(context, "group/people/account", "Your account", Section.SETUP, view);
        context.header("Cache-Control", "no-store");
    }

    private void rename(Context context) {
        Form form = AccountFormParser.form(context);
        form.require("name", "Enter your name.");
        if (!form.hasComplaints()) {
            new MemberAdministration(app.store())
                    .rename(member(context), form, new InvitationService(app.store(), app.clock()));
        }
        if (form.hasComplaints()) {
            show(context, form, "");
        } else {
            context.redirect(PATH, HttpStatus.SEE_OTHER);
        }
    }

    private void changeEmail(Context context) {
        Member member = member(context);
        Form form = new Form(Map.of(
                "name", member.name(), "email", AccountFormParser.form(context).value("email")));
        var _ = AccountFormParser.email(form);
        if (!form.hasComplaints()) {
            if (auth.isPassword(member, AccountFormParser.password(context, "proof"))) {
                auth.changeEmail(member, form);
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
        String password =
                AccountFormParser.newPassword(context, form, member.email().orElse(""));
        if (!form.hasComplaints()) {
            Optional<String> cookie = auth.change(member, AccountFormParser.password(context, "current"), password);
            if (cookie.isPresent()) {
                SignInPages.enter(context, cookie.get(), PATH + "?changed");
                return;
            }
            form.complain("current", "That isn't your current password.");
        }
        show(context, form, "");
    }

    private void addToken(Context context) {
        String note = AccountFormParser.line(
                FormParams.text(context, "note", AccountFormParser.NAME_MAX), AccountFormParser.NAME_MAX);
        if (tokens(context).size() >= TOKENS_MAX) {
            throw Refusals.conflict("Too many tokens", "You have " + TOKENS_MAX + " tokens. Withdraw one first.");
        }
        String token = new AuthTokenStore(app.store())
                .issue(AuthToken.Kind.TOKEN, member(context).person(), note, app.now());
        show(context, form(context), token);
    }

    private void withdrawToken(Context context) {
        new AuthTokenStore(app.store()).withdraw(AuthTokenListItem.named(context, tokens(context)));
        context.redirect(PATH, HttpStatus.SEE_OTHER);
    }

    private void signOut(Context context) {
        AuthCookie.SIGN_IN.read(context).ifPresent(auth::signOut);
        leave(context, "/sign-in");
    }

    private void signOutEverywhere(Context context) {
        auth.signOutEverywhere(member(context).person());
        leave(context, "/sign-in");
    }

    private void delete(Context context) {
        new MemberAdministration(app.store()).remove(member(context), FormParams.field(context, "confirmation"));
        leave(context, "/sign-in?left");
    }

    /// Clears cached pages and unsaved text, which the next user of this computer shouldn't see.
    private static void leave(Context context, String next) {
        AuthCookie.SIGN_IN.clear(context);
        context.header("Clear-Site-Data", "\"cache\", \"storage\"");
        context.redirect(next, HttpStatus.SEE_OTHER);
    }
}
