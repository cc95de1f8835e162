package onsite.app.group.people;

import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.JournalFilter;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.RouteAccess;

/// Answers a form whose sender is no longer signed in: shows what they typed, and lets them send it again. Stores
/// nothing. The form still names its journal, so [JournalFilter] refuses it if somebody else signs in.
public record SignedOutPage(AppContext app) {
    /// The address of the form's page, and the names of its text fields. `signed-out.js` adds both.
    private static final String PAGE = "onsite-page";

    private static final String TYPED = "onsite-typed";

    /// @param signIn leads back to the form's page
    /// @param fields to send to `action` again; empty if that isn't safe
    public record View(String signIn, String text, String action, Map<String, List<String>> fields) {}

    void show(Context context) {
        Map<String, List<String>> sent = sent(context);
        Map<String, List<String>> fields = mayHaveSecrets(context, sent) ? Map.of() : sent;
        String page = first(sent, PAGE).orElseGet(() -> referrer(context));
        var view = new View(
                FormParams.address("/sign-in", Map.of("next", AccountFormParser.next(page))),
                text(fields),
                context.path() + (context.queryString() == null ? "" : "?" + context.queryString()),
                fields.containsKey(JournalFilter.FIELD) ? fields : Map.of());
        context.status(HttpStatus.UNAUTHORIZED);
        app.show(context, "group/people/signed-out", "You're signed out", Section.NONE, view);
        context.header("Cache-Control", "no-store");
    }

    private static Map<String, List<String>> sent(Context context) {
        try {
            return context.formParamMap();
        } catch (HttpResponseException _) {
            return Map.of(); // too large
        }
    }

    /// The account's forms ask for passwords, and Setup's for keys.
    private static boolean mayHaveSecrets(Context context, Map<String, List<String>> fields) {
        return context.path().startsWith(AccountPages.PATH)
                || context.routeRoles().contains(RouteAccess.OWN_COMPUTER)
                || fields.keySet().stream().anyMatch(name -> name.contains("password"));
    }

    private static Optional<String> first(Map<String, List<String>> fields, String name) {
        return fields.getOrDefault(name, List.of()).stream().findFirst();
    }

    /// The path of the form's page; empty if the browser doesn't say.
    private static String referrer(Context context) {
        String site = RequestIdentity.link(context, "");
        return Optional.ofNullable(context.header("Referer"))
                .filter(address -> address.startsWith(site))
                .map(address -> address.substring(site.length()))
                .orElse("");
    }

    /// Without the script's list, any field may have been typed.
    private static String text(Map<String, List<String>> fields) {
        List<String> typed = first(fields, TYPED)
                .map(names -> List.of(names.split(" ")))
                .orElseGet(() -> List.copyOf(fields.keySet()));
        return typed.stream()
                .distinct()
                .filter(name -> !name.startsWith("onsite-"))
                .flatMap(name -> fields.getOrDefault(name, List.of()).stream())
                .filter(value -> !value.isBlank())
                .collect(Collectors.joining("\n\n"));
    }
}
