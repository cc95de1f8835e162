package onsite.app.group.people;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import io.javalin.http.HttpStatus;
import io.javalin.security.RouteRole;
import io.javalin.websocket.WsCloseStatus;
import io.javalin.websocket.WsContext;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.GroupInfo;
import onsite.app.platform.web.JournalFilter;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.Role;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;

/// Authenticates and authorizes every request and WebSocket on a group's server.
record AuthFilter(GroupInfo group, MemberStore members, Clock clock, SignedOutPage signedOut) implements Routes {
    /// Paths closed to API tokens: a leaked one must not be enough to take over or create accounts.
    private static final String ACCOUNTS =
            "(" + AccountPages.PATH + "|" + MemberPages.PATH + "|/teaching/classes/[^/]+/(roster|renew))(/.*)?";

    private static final String PROOF = "onsite.proof";
    private static final Duration RECHECK = Duration.ofSeconds(5);

    private record Credential(AuthToken.Kind kind, String secret) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.before(this::authenticate);
        routes.beforeMatched(context -> {
            boolean needsToSignIn = isAnonymousNavigation(context);
            if (needsToSignIn && context.method().equals(HandlerType.GET)) {
                String page = context.queryString() == null ? "" : "?" + context.queryString();
                String next = context.path().equals("/") ? "" : context.path() + page;
                context.redirect(FormParams.address("/sign-in", Map.of("next", next)), HttpStatus.SEE_OTHER);
                context.skipRemainingHandlers();
            } else if (needsToSignIn && context.method().equals(HandlerType.POST) && context.isFormUrlencoded()) {
                signedOut.show(context);
                context.skipRemainingHandlers();
            } else {
                authorize(context);
            }
        });
        routes.wsBeforeUpgrade(context -> {
            authenticate(context);
            authorize(context);
            if (!context.routeRoles().contains(RouteAccess.ANYONE)) {
                context.attribute(PROOF, proof(context).orElseThrow());
            }
        });
        routes.wsBefore(ws -> ws.onConnect(browser -> {
            if (browser.attribute(PROOF) instanceof Credential proof) {
                Thread.ofVirtual().name("gate").start(() -> watch(browser, proof));
            }
        }));
    }

    /// Closes a WebSocket once its member has signed out, or was removed.
    private void watch(WsContext browser, Credential proof) {
        try {
            while (browser.session.isOpen()) {
                if (hasEnded(proof)) {
                    browser.closeSession(WsCloseStatus.POLICY_VIOLATION, "signed out");
                }
                Thread.sleep(RECHECK);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean hasEnded(Credential proof) {
        try {
            return holder(proof).isEmpty();
        } catch (RuntimeException e) {
            return false; // without the database, nobody can sign out
        }
    }

    private void authenticate(Context context) {
        // Attach the group first, so that an error page has it even if the database is down.
        new RequestIdentity(Optional.of(group), Optional.empty()).attachTo(context);
        if (!context.path().startsWith("/assets/")) {
            context.header("Cache-Control", "private, no-cache");
            new RequestIdentity(Optional.of(group), proof(context).flatMap(this::holder)).attachTo(context);
        }
    }

    private Optional<Member> holder(Credential proof) {
        return members.holding(proof.kind(), proof.secret(), clock.instant());
    }

    private static Optional<Credential> proof(Context context) {
        return token(context)
                .map(token -> new Credential(AuthToken.Kind.TOKEN, token))
                .or(() ->
                        AuthCookie.SIGN_IN.read(context).map(cookie -> new Credential(AuthToken.Kind.BROWSER, cookie)));
    }

    /// The bearer token in the `Authorization` header.
    private static Optional<String> token(Context context) {
        return Optional.ofNullable(context.header("Authorization"))
                .filter(header -> header.regionMatches(true, 0, "Bearer ", 0, 7))
                .map(header -> header.substring(7).strip());
    }

    /// Whether a browser is about to show the answer as a page. Our scripts name a journal, and need a status instead.
    private static boolean isAnonymousNavigation(Context context) {
        return RequestIdentity.of(context).isAnonymous()
                && !context.routeRoles().contains(RouteAccess.ANYONE)
                && acceptsHtml(context)
                && context.header(JournalFilter.HEADER) == null
                && !context.path().startsWith("/api/");
    }

    private static boolean acceptsHtml(Context context) {
        return String.valueOf(context.header("Accept")).contains("text/html");
    }

    private static boolean isApiClient(Context context) {
        boolean isBrowser = acceptsHtml(context)
                || context.header(JournalFilter.HEADER) != null
                || context.header("Sec-Fetch-Site") != null
                || AuthCookie.SIGN_IN.read(context).isPresent();
        return token(context).isPresent() || !isBrowser;
    }

    private static void authorize(Context context) {
        Set<RouteRole> access = context.routeRoles();
        if (access.contains(RouteAccess.ANYONE)) {
            return;
        }
        if (RequestIdentity.of(context).isAnonymous() && isApiClient(context)) {
            throw new RefusalException(
                    RefusalReason.NOT_SIGNED_IN,
                    "Not signed in",
                    "Send a valid token from your account page in the header Authorization: Bearer TOKEN.");
        }
        Role role = RequestIdentity.of(context).signedIn().role();
        if (token(context).isPresent() && context.path().matches(ACCOUNTS)) {
            throw Refusals.forbidden("Tokens can't do this", "To manage accounts, sign in with a browser.");
        }
        if (access.contains(RouteAccess.OWN_COMPUTER)) {
            throw Refusals.forbidden(
                    "Not on a group's server", "This only works when you run Onsite on your own computer.");
        }
        if (access.contains(RouteAccess.ADMINISTRATOR) && !role.includes(Role.ADMINISTRATOR)) {
            throw Refusals.forbidden("For administrators", "Only an administrator can do this.");
        }
        if (access.contains(RouteAccess.TEACHER) && !role.includes(Role.TEACHER)) {
            throw Refusals.forbidden("For teachers", "Only a teacher can do this.");
        }
    }
}
