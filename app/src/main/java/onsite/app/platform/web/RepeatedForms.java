package onsite.app.platform.web;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import io.javalin.http.HttpStatus;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import onsite.catalog.file.Sha256Builder;
import org.jspecify.annotations.Nullable;

/// Runs a form that starts or adds something only once, and redirects its repeats to the same place. Thread-safe.
///
/// A form is a repeat if its page was already open when the same person sent the same form, as with a double click or a
/// second tab. `early.js` reports how long the page has been open. Without that, a form is a repeat unless the person
/// has opened another page or changed something in between.
///
/// Each server has its own memory, and a group's proxy keeps a browser on one server.
public final class RepeatedForms implements Routes {
    private static final Duration MEMORY = Duration.ofMinutes(1);

    /// In milliseconds, as a field or a header.
    private static final String PAGE_AGE = "onsite-page-age";

    private static final Set<String> CHANGING_FIELDS =
            Set.of(PAGE_AGE, PageDraft.VERSION_FIELD, "onsite-page", "onsite-typed");
    private static final String ATTRIBUTE = RepeatedForms.class.getName();
    private static final String SENT = ATTRIBUTE + ".sent";

    private final Clock clock;
    private final List<SentForm> recent = new ArrayList<>();

    private record Redirect(String location, HttpStatus status) {}

    private static final class SentForm {
        private final String sender;
        private final String digest;
        private final Instant at;

        /// Empty if the form was refused.
        private final CompletableFuture<Optional<Redirect>> reply = new CompletableFuture<>();

        private boolean hasSenderMovedOn;

        SentForm(String sender, String digest, Instant at) {
            this.sender = sender;
            this.digest = digest;
            this.at = at;
        }

        boolean leadsTo(String path) {
            return reply.getNow(Optional.empty())
                    .filter(redirect ->
                            redirect.location().replaceFirst("[?#].*", "").equals(path))
                    .isPresent();
        }

        boolean isRepeatedBy(SentForm next, Optional<Duration> pageAge) {
            return sender.equals(next.sender)
                    && digest.equals(next.digest)
                    && pageAge.map(age -> Duration.between(at, next.at).abs().compareTo(age) < 0)
                            .orElse(!hasSenderMovedOn);
        }
    }

    public RepeatedForms(Clock clock) {
        this.clock = clock;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.before(context -> context.attribute(ATTRIBUTE, this));
        routes.after(this::noteMovingOn);
    }

    /// @param handler of a form, which redirects if it succeeds
    public static Handler once(Handler handler) {
        return context -> Objects.requireNonNull(
                        context.<RepeatedForms>attribute(ATTRIBUTE), "the site has this filter")
                .handle(context, handler);
    }

    private void handle(Context context, Handler handler) throws Exception {
        var form = new SentForm(sender(context), digest(context), clock.instant());
        Optional<Duration> pageAge = pageAge(context);
        while (true) {
            Optional<SentForm> first = findFirstOrAdd(form, pageAge);
            if (first.isEmpty()) {
                run(form, context, handler);
                return;
            }
            Optional<Redirect> redirect = first.get().reply.join();
            if (redirect.isPresent()) {
                context.attribute(SENT, first.get());
                context.redirect(redirect.get().location(), redirect.get().status());
                return;
            }
        }
    }

    private synchronized Optional<SentForm> findFirstOrAdd(SentForm form, Optional<Duration> pageAge) {
        Optional<SentForm> first = recent.reversed().stream()
                .filter(each -> !isForgotten(each) && each.isRepeatedBy(form, pageAge))
                .findFirst();
        if (first.isEmpty()) {
            recent.add(form);
        }
        return first;
    }

    private boolean isForgotten(SentForm form) {
        return form.reply.isDone()
                && (form.reply.join().isEmpty()
                        || Duration.between(form.at, clock.instant()).abs().compareTo(MEMORY) > 0);
    }

    private void run(SentForm form, Context context, Handler handler) throws Exception {
        Optional<Redirect> redirect = Optional.empty();
        try {
            handler.handle(context);
            redirect = Optional.ofNullable(context.res().getHeader("Location"))
                    .map(location -> new Redirect(location, context.status()));
        } finally {
            noteMovingOn(context, form);
            context.attribute(SENT, form);
            form.reply.complete(redirect);
        }
    }

    private void noteMovingOn(Context context) {
        boolean isPage = String.valueOf(context.res().getContentType()).startsWith("text/html");
        if (context.attribute(SENT) == null && (isPage || !context.method().equals(HandlerType.GET))) {
            noteMovingOn(context, null);
        }
    }

    /// Following a form's redirect is still part of that form.
    private synchronized void noteMovingOn(Context context, @Nullable SentForm own) {
        recent.removeIf(this::isForgotten);
        List<SentForm> others = recent.stream()
                .filter(each -> each.sender.equals(sender(context)) && !each.equals(own))
                .toList();
        if (others.stream().noneMatch(each -> each.leadsTo(context.path()))) {
            others.forEach(each -> each.hasSenderMovedOn = true);
        }
    }

    private static String sender(Context context) {
        return RequestIdentity.of(context).member().map(Member::id).orElse("");
    }

    private static String digest(Context context) {
        var digest = new Sha256Builder().add(context.path() + "?" + context.queryString());
        var fields = new TreeMap<>(context.formParamMap());
        fields.keySet().removeAll(CHANGING_FIELDS);
        return digest.add(fields.toString()).hex();
    }

    private static Optional<Duration> pageAge(Context context) {
        return Optional.ofNullable(context.formParam(PAGE_AGE))
                .or(() -> Optional.ofNullable(context.header(PAGE_AGE)))
                .filter(millis -> millis.matches("\\d{1,15}"))
                .map(millis -> Duration.ofMillis(Long.parseLong(millis)));
    }
}
