package onsite.app.incident;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.practice.Exercises;
import onsite.app.practice.LazyContent;
import onsite.app.web.Chrome;
import onsite.app.web.Forms;
import onsite.app.web.Moment;
import onsite.app.web.Routes;
import onsite.exercise.Exercise;
import onsite.exercise.Identified;
import onsite.incident.capacity.Study;
import onsite.incident.drill.Drill;
import onsite.incident.drill.Drills;
import onsite.incident.shift.Entry;
import onsite.incident.shift.Shift;

/// Registers all drill routes: the start page, shifts, conversations, and the API.
public final class DrillPages implements Routes {

    static final String PATH = "/" + Exercises.DRILL + "/{slug}";
    static final String ATTEMPT = PATH + "/{id}";

    private static final int PAST = 8;

    /// @param running the URL of the user's shop, if one is running
    /// @param own whether that shop belongs to this exercise
    public record StartView(Exercise exercise, Optional<String> running, boolean own, List<Past> past) {

        /// Whether it's a capacity exercise in which the candidate runs their own load tests.
        public boolean measures() {
            return Identified.of(Study.class, exercise.id().slug().text())
                    .flatMap(Study::knob)
                    .isPresent();
        }
    }

    public record Past(String address, String name, Moment at) {}

    private final House house;
    private final RunningShops shops;
    private final LazyContent<Drills> drills = new LazyContent<>(content -> Drills.read(content.root()));
    private final ShiftRoutes shifts = new ShiftRoutes(this::desk);
    private final TalkRoutes talks = new TalkRoutes(this::desk);

    public DrillPages(House house, RunningShops shops) {
        this.house = house;
        this.shops = shops;
    }

    private Desk desk(Context context) {
        return new Desk(
                house, house.visit(context), shops, drills.of(house.content()).drills());
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::start);
        routes.post(PATH, this::begin);
        routes.get(ATTEMPT, this::show);
        shifts.addTo(routes);
        talks.addTo(routes);
        new DrillApi(this::desk).addTo(routes);
    }

    private void start(Context context) {
        Desk desk = desk(context);
        Drill drill = desk.drill(context.pathParam("slug"));
        Exercise exercise =
                desk.visit().practice().exercises().find(DrillType.id(drill)).orElseThrow();
        house.show(
                context,
                "incident/start",
                drill.name(),
                Chrome.Section.PRACTICE,
                start(house, desk.visit(), shops, exercise, attempt -> name(drill, attempt)));
    }

    /// @param name labels an attempt in the list
    static StartView start(
            House house, Visit visit, RunningShops shops, Exercise exercise, Function<Logbook.Attempt, String> name) {
        Optional<Logbook.Attempt> running = shops.of(visit.person()).map(RunningShop::attempt);
        List<Past> past = new Logbook(visit.journal(), house.clock())
                .latest().stream()
                        .filter(attempt ->
                                attempt.exercise().equals(exercise.id().text()))
                        .filter(attempt -> shops.of(visit.person(), attempt).isEmpty()
                                && (attempt.isTalk() || attempt.has(Entry.Type.READY)))
                        .limit(PAST)
                        .map(attempt -> new Past(
                                attempt.address(),
                                name.apply(attempt),
                                Moment.of(attempt.at(), house.now(), house.zone())))
                        .toList();
        return new StartView(
                exercise,
                running.map(Logbook.Attempt::address),
                running.filter(it -> it.exercise().equals(exercise.id().text())).isPresent(),
                past);
    }

    private static String name(Drill drill, Logbook.Attempt attempt) {
        if (attempt.isTalk()) {
            return attempt.has(Entry.Type.END) ? "A conversation" : "Continue the conversation";
        }
        return ShiftRoutes.awaitsCause(new Shift(drill, attempt.entries())) ? "Name the cause" : "The debrief";
    }

    /// Starts a drill. A mock round passes its id in the `round` query parameter, and gets the conversation variant.
    private void begin(Context context) {
        Desk desk = desk(context);
        Drill drill = desk.drill(context.pathParam("slug"));
        String round = Objects.requireNonNullElse(context.queryParam("round"), "");
        Logbook.Attempt attempt =
                round.isEmpty() && Forms.field(context, "talk").isEmpty()
                        ? desk.onCall()
                                .filter(call -> call.drill().slug().equals(drill.slug()))
                                .orElseGet(() -> desk.start(drill))
                                .running()
                                .attempt()
                        : desk.talk(drill, round);
        context.redirect(attempt.address(), HttpStatus.SEE_OTHER);
    }

    private void show(Context context) {
        Desk desk = desk(context);
        Drill drill = desk.drill(context.pathParam("slug"));
        Optional<OnCall> call = ShiftRoutes.onCall(desk, context);
        if (call.isPresent()) {
            shifts.console(context, desk, call.get());
            return;
        }
        Logbook.Attempt attempt = desk.attempt(drill, context.pathParam("id"));
        if (attempt.isTalk()) {
            desk.house().understanding().prepare();
            talks.show(context, desk, drill, attempt);
        } else {
            shifts.afterward(context, desk, drill, attempt);
        }
    }
}
