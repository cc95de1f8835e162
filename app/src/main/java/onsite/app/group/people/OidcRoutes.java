package onsite.app.group.people;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;

/// Routes for the redirect to the OpenID Connect provider, and for its callback.
record OidcRoutes(Optional<OidcProvider> configured, AuthService credentials) implements Routes {
    static final String PATH = "/sign-in/provider";
    private static final String CALLBACK = "/sign-in/callback";

    @Override
    public void addTo(RoutesConfig routes) {
        // A GET, because our forms may not redirect to other sites. It only sets a cookie.
        routes.get(PATH, this::leave, RouteAccess.ANYONE);
        routes.get(CALLBACK, this::comeBack, RouteAccess.ANYONE);
    }

    private OidcProvider provider() {
        return configured.orElseThrow(
                () -> Refusals.notFound("No single sign-on", "This group signs in with passwords."));
    }

    private void leave(Context context) {
        String invitation = query(context, "invitation");
        var attempt = new OidcProvider.Attempt(
                invitation.matches("\\w{1,100}") ? invitation : "", AccountFormParser.next(query(context, "next")));
        URI address = provider().address(attempt, callback(context));
        AuthCookie.PROVIDER.set(context, attempt.cookie());
        context.redirect(address.toString(), HttpStatus.SEE_OTHER);
    }

    private void comeBack(Context context) {
        OidcProvider provider = provider();
        OidcProvider.Attempt attempt = AuthCookie.PROVIDER
                .read(context)
                .flatMap(OidcProvider.Attempt::of)
                .filter(it -> it.state().getValue().equals(query(context, "state")))
                .orElseThrow(() -> Refusals.malformed(
                        "Please start over", "This sign-in took too long, or didn't begin in this browser."));
        AuthCookie.PROVIDER.clear(context);
        String code = query(context, "code");
        if (code.isBlank()) {
            throw provider.refused(query(context, "error"), query(context, "error_description"));
        }
        String cookie = credentials.signIn(
                provider.identify(attempt, code, callback(context)),
                Optional.of(attempt.invitation()).filter(it -> !it.isEmpty()));
        SignInPages.enter(context, cookie, attempt.next());
    }

    private static URI callback(Context context) {
        return URI.create(RequestIdentity.link(context, CALLBACK));
    }

    private static String query(Context context, String name) {
        return Objects.requireNonNullElse(context.queryParam(name), "");
    }
}
