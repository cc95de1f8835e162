package onsite.app.system;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.practice.Exercises;
import onsite.app.web.Access;
import onsite.app.web.Chrome;
import onsite.app.web.Forms;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.systems.run.RunningSystem;
import onsite.systems.run.SystemGuide;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Routes to start, load-test and break a system, and to read its source.
public final class SystemPages implements Routes {
    private static final Logger log = LoggerFactory.getLogger(SystemPages.class);
    private static final String SYSTEM = "/systems/{slug}";

    /// Proxies and browsers close idle connections.
    private static final long HEARTBEAT_MILLIS = 15_000;

    private final House house;
    private final LiveSystems systems;

    public SystemPages(House house, LiveSystems systems) {
        this.house = house;
        this.systems = systems;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(SYSTEM, this::show);
        routes.get(SYSTEM + "/events", this::follow, Access.OWN_COMPUTER);
        routes.post(SYSTEM + "/start", this::start, Access.OWN_COMPUTER);
        routes.post(SYSTEM + "/stop", this::stop, Access.OWN_COMPUTER);
        routes.post(SYSTEM + "/load", this::load, Access.OWN_COMPUTER);
        routes.post(SYSTEM + "/faults/{number}", this::turn, Access.OWN_COMPUTER);
        routes.post(SYSTEM + "/experiments/{number}", this::experiment, Access.OWN_COMPUTER);
        routes.post(SYSTEM + "/repair", this::repair, Access.OWN_COMPUTER);
    }

    private void show(Context context) {
        show(context, "");
    }

    private void show(Context context, String failure) {
        Visit visit = house.visit(context);
        SystemGuide guide = guide(context);
        ExerciseId question = ExerciseId.question(new Slug(guide.slug()));
        var view = new SystemView(
                guide,
                systems.current(guide.slug()).map(LiveView::of),
                systems.inUse().map(LiveSystem::guide),
                Readings.of(systems.current(guide.slug())
                        .map(live -> guide.on(URI.create(live.address()).getPort()))
                        .orElse(guide)),
                visit.practice()
                        .exercises()
                        .find(question)
                        .map(each -> Exercises.address(each.id()))
                        .orElse(""),
                failure);
        house.show(context, "system/system", guide.name(), Chrome.Section.PRACTICE, view);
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

    private static Refusal failed(RunningSystem.StartFailed e) {
        return new Refusal(500, "A server didn't start", e.getMessage() + " Try again.");
    }

    private void stop(Context context) {
        if (systems.current(guide(context).slug()).isPresent()) {
            systems.stop();
        }
        back(context);
    }

    private void load(Context context) {
        int rate = Forms.whole(context, "rate");
        if (rate < 0 || rate > LiveView.RATE_MAX) {
            throw new Refusal(422, "Too much load", "Choose 0 to " + LiveView.RATE_MAX + " requests a second.");
        }
        running(context).rate(rate);
        back(context);
    }

    private void turn(Context context) throws IOException {
        LiveSystem system = running(context);
        String number = context.pathParam("number");
        var faults = system.guide().faults();
        if (!number.matches("\\d") || Integer.parseInt(number) >= faults.size()) {
            throw new Refusal(404, "No such switch", "This system has no switch " + number + ".");
        }
        try {
            system.turn(faults.get(Integer.parseInt(number)), Forms.whole(context, "on") == 1);
        } catch (RunningSystem.StartFailed e) {
            throw failed(e);
        }
        back(context);
    }

    private void experiment(Context context) throws IOException {
        LiveSystem system = running(context);
        String number = context.pathParam("number");
        var all = system.guide().experiments();
        if (!number.matches("\\d")
                || Integer.parseInt(number) >= all.size()
                || all.get(Integer.parseInt(number)).setup().isEmpty()) {
            throw new Refusal(404, "No such experiment", "The page can't run experiment " + number + ".");
        }
        try {
            system.tryExperiment(Integer.parseInt(number));
        } catch (RunningSystem.StartFailed e) {
            throw failed(e);
        }
        back(context);
    }

    private void repair(Context context) throws IOException {
        try {
            running(context).repair();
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
        return house.templates()
                .text("system/live", Map.of("live", LiveView.of(system)))
                .lines()
                .map(line -> "data: " + line + "\n")
                .collect(Collectors.joining("", "event: live\n", "\n"));
    }

    private LiveSystem running(Context context) {
        SystemGuide guide = guide(context);
        return systems.current(guide.slug())
                .orElseThrow(
                        () -> new Refusal(409, "Not running", "The " + guide.name() + " has stopped. Start it first."));
    }

    private static SystemGuide guide(Context context) {
        return SystemGuide.find(context.pathParam("slug"))
                .orElseThrow(
                        () -> new Refusal(404, "No such system", "The Systems page lists everything you can run."));
    }

    private static void back(Context context) {
        context.redirect("/systems/" + context.pathParam("slug"), HttpStatus.SEE_OTHER);
    }
}
