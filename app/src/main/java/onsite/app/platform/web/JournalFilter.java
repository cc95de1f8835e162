package onsite.app.platform.web;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import io.javalin.security.RouteRole;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.app.platform.store.DatabaseState;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.erasure.ErasureLog;
import onsite.app.platform.text.Refusals;

/// Refuses a request from a page that belongs to another journal. `early.js` adds the [PageJournal#id] to every `fetch`
/// and every form. A program sends none, and isn't checked. Add this after the routes that authenticate.
public record JournalFilter(Store store) implements Routes {
    public static final String HEADER = "Onsite-Journal";
    public static final String FIELD = "onsite-journal";
    private static final String ERASURE_HEADER = "Onsite-Erasure";

    /// For a route whose form is too large for Javalin. It parses the form itself, and calls [#checkOwnForm].
    public enum Role implements RouteRole {
        PARSES_ITS_FORM
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.before(context -> {
            RequestIdentity visitor = RequestIdentity.of(context);
            if (!visitor.isAnonymous()) {
                PageJournal.showOn(context, () -> journalOf(visitor));
            }
        });
        routes.beforeMatched(context -> check(context, () -> named(context)));
    }

    public void checkOwnForm(Context context, Map<String, String> form) {
        check(context, () -> Optional.ofNullable(form.get(FIELD)));
    }

    private void check(Context context, Supplier<Optional<String>> id) {
        RequestIdentity visitor = RequestIdentity.of(context);
        if (visitor.isAnonymous() || context.routeRoles().contains(RouteAccess.ANYONE)) {
            return;
        }
        Optional<String> named = id.get();
        if (named.isEmpty()) {
            return;
        }
        PageJournal journal = journalOf(visitor);
        if (!journal.id().equals(named.get())) {
            boolean isOtherMember = visitor.member()
                    .filter(member -> !named.get().startsWith(member.id()))
                    .isPresent();
            throw Refusals.conflict(
                    "Outdated page",
                    isOtherMember
                            ? "Someone else has signed in since this page was opened. Keep it open, and sign in again"
                                    + " in another tab."
                            : "The data behind this page was erased or replaced. Copy anything that you want to keep,"
                                    + " and reload the page.");
        }
        context.header(ERASURE_HEADER, String.valueOf(journal.erasure()));
    }

    private static Optional<String> named(Context context) {
        return Optional.ofNullable(context.header(HEADER))
                .or(() -> Optional.ofNullable(isBrowsersForm(context) ? context.formParam(FIELD) : null));
    }

    /// Reading a form uses up the body, and curl calls every body a form.
    private static boolean isBrowsersForm(Context context) {
        String accept = context.header("Accept");
        return context.method().equals(HandlerType.POST)
                && context.isFormUrlencoded()
                && !context.routeRoles().contains(Role.PARSES_ITS_FORM)
                && accept != null
                && accept.contains("text/html")
                && !context.path().startsWith("/api/");
    }

    private PageJournal journalOf(RequestIdentity visitor) {
        String owner = visitor.member().map(Member::id).orElseGet(() -> new DatabaseState(store).databaseId());
        ErasureLog erasures = store.journal(visitor.member().map(Member::person).orElse(PersonId.LOCAL))
                .erasures();
        String wipe = erasures.lastWipe().map(at -> "-" + at.toEpochMilli()).orElse("");
        return new PageJournal(owner + wipe, erasures.newest());
    }
}
