package onsite.app.exercises.systems;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.RunnableSystemListing;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.systems.run.RunningSystem;
import onsite.systems.run.SystemGuide;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Routes to start, load-test and break a system, and to read its source.
public record SystemPages(AppContext app, LiveSystemRegistry systems) implements Routes {
    private static final Logger log = LoggerFactory.getLogger(SystemPages.class);
    private static final String SYSTEM = "/systems/{slug}";

    /// Proxies and browsers close idle connections.
    private static final long HEARTBEAT_MILLIS = 15_000;

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(SYSTEM, this::show);
        routes.get(SYSTEM + "/events", this::follow, RouteAccess.OWN_COMPUTER);
        routes.post(SYSTEM + "/start", this::start, RouteAccess.OWN_COMPUTER);
        routes.post(SYSTEM + "/stop", this::stop, RouteAccess.OWN_COMPUTER);
        routes.post(SYSTEM + "/load", this::load, RouteAccess.OWN_COMPUTER);
        routes.post(SYSTEM + "/faults/{number}", this::turn, RouteAccess.OWN_COMPUTER);
        routes.post(SYSTEM + "/experiments/{number}", this::experiment, RouteAccess.OWN_COMPUTER);
        routes.post(SYSTEM + "/repair", this::repair, RouteAccess.OWN_COMPUTER);
    }

    private void show(Context context) {
        show(context, "");
    }

    private void show(Context context, String failure) {
        UserContext user = app.user(context);
        SystemGuide guide = guide(context);
        var view = new SystemView(
                guide,
                systems.current(guide.slug()).map(LiveSystemView::of),
                systems.inUse().map(LiveSystem::guide),
                CodeWalkthroughBuilder.of(systems.current(guide.slug())
                        .map(live -> guide.on(URI.create(live.address()).getPort()))
                        .orElse(guide)),
                designOf(guide, user).map(ExerciseRegistry::address).orElse(""),
                failure);
        app.show(context, "exercises/systems/system", guide.name(), Section.PRACTICE, view);
    }

    /// The design question that this system is listed beside. Their slugs may differ.
    private static Optional<ExerciseId> designOf(SystemGuide guide, UserContext user) {
        var system = new ExerciseId(RunnableSystemListing.KIND, new Slug(guide.slug()));
        return user.exercises().types().stream()
                .flatMap(type -> type.companions().get().entrySet().stream())
                .filter(pair -> pair.getValue().equals(system))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private void start(Context context) throws IOException {
        try {
            systems.start(guide(context));
            back(context);
        } catch (RunningSystem.StartFailed e) {
            log.warn("the {} didn't start: {}", guide(context).name(), e.getMessage());
            if (!String.valueOf(context.header("Accept")).contains("text/html")) {
                throw failed(e);
            }
            show(context.status(500), String.valueOf(e.getMessage()));
        }
    }

    private static RefusalException failed(RunningSystem.StartFailed e) {
        return new RefusalException(RefusalReason.BROKEN, "A server didn't start", e.getMessage() + " Try again.");
    }

    private void stop(Context context) {
        if (systems.current(guide(context).slug()).isPresent()) {
            systems.stop();
        }
        back(context);
    }

    private void load(Context context) {
        int rate = FormParams.integer(context, "rate");
        if (rate < 0 || rate > LiveSystemView.RATE_MAX) {
            throw Refusals.invalid("Too much load", "Choose 0 to " + LiveSystemView.RATE_MAX + " requests a second.");
        }
        running(context).rate(rate);
        back(context);
    }

    private void turn(Context context) throws IOException {
        LiveSystem system = running(context);
        String number = context.pathParam("number");
        var faults = system.guide().faults();
        if (!number.matches("\\d") || Integer.parseInt(number) >= faults.size()) {
            throw Refusals.notFound("No such switch", "This system has no switch " + number + ".");
        }
        change(
                context,
                () -> system.turn(faults.get(Integer.parseInt(number)), FormParams.integer(context, "on") == 1));
    }

    private void experiment(Context context) throws IOException {
        LiveSystem system = running(context);
        String number = context.pathParam("number");
        var all = system.guide().experiments();
        if (!number.matches("\\d")
                || Integer.parseInt(number) >= all.size()
                || all.get(Integer.parseInt(number)).setup().isEmpty()) {
            throw Refusals.notFound("No such experiment", "The page can't run experiment " + number + ".");
        }
        int index = Integer.parseInt(number);
        String guess = FormParams.field(context, "guess");
        if (all.get(index).guesses().contains(guess)) {
            system.guess(index, guess);
        }
        change(context, () -> system.tryExperiment(index));
    }

    private void repair(Context context) throws IOException {
        change(context, running(context)::repair);
    }

    private interface Change {
        void apply() throws IOException, RunningSystem.StartFailed;
    }

    private static void change(Context context, Change change) throws IOException {
        try {
            change.apply();
        } catch (RunningSystem.StartFailed e) {
            throw failed(e);
        }
        back(context);
    }

    /// Streams an update each second as server-sent events, until the system stops or the client disconnects.
    private void follow(Context context) throws InterruptedException {
        Optional<LiveSystem> system = systems.current(guide(context).slug());
        var response = context.res();
        response.setContentType("text/event-stream");
        response.setCharacterEncoding(StandardCharsets.UTF_8.name());
        response.setHeader("Cache-Control", "no-store");
        try {
            long known = 0;
            while (known >= 0) {
                long seconds = system.isPresent() ? system.get().await(known, HEARTBEAT_MILLIS) : -1;
                String event = seconds < 0
                        ? "event: end\ndata:\n\n"
                        : seconds == known ? ": still there\n\n" : live(system.get());
                response.getOutputStream().write(event.getBytes(StandardCharsets.UTF_8));
                response.flushBuffer();
                known = seconds;
            }
        } catch (IOException e) {
            log.debug("the client is gone", e);
        }
    }

    private String live(LiveSystem system) {
        return app.templates()
                .text("exercises/systems/live", Map.of("live", LiveSystemView.of(system)))
                .lines()
                .map(line -> "data: " + line + "\n")
                .collect(Collectors.joining("", "event: live\n", "\n"));
    }

    private LiveSystem running(Context context) {
        SystemGuide guide = guide(context);
        return systems.current(guide.slug())
                .orElseThrow(() ->
                        Refusals.conflict("Not running", "The " + guide.name() + " has stopped. Start it first."));
    }

    private static SystemGuide guide(Context context) {
        return SystemGuide.find(context.pathParam("slug"))
                .orElseThrow(
                        () -> Refusals.notFound("No such system", "The Systems page lists everything you can run."));
    }

    private static void back(Context context) {
        context.redirect("/systems/" + context.pathParam("slug"), HttpStatus.SEE_OTHER);
    }
}
