package onsite.app.exercises.incident;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import onsite.app.exercises.incident.IncidentAttemptLog.Attempt;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.FormattedTime;
import onsite.app.platform.lifecycle.RetiredPages;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.LazyContent;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.KebabCaseEnum;
import onsite.incident.capacity.CapacityExercise;
import onsite.incident.drill.Drill;
import onsite.incident.drill.DrillCatalog;
import onsite.incident.shift.OnCallShift;
import onsite.incident.shift.ShiftEvent;

/// Registers all drill routes: the start page, shifts, and the API.
public final class DrillPages implements Routes {

    static final String PATH = "/" + ExerciseRegistry.DRILL + "/{slug}";
    static final String ATTEMPT = PATH + "/{id}";

    private static final int PAST = 8;

    /// @param address of this page, which may name a mock round
    /// @param running the URL of the user's shop, if one is running
    /// @param own whether that shop belongs to this exercise
    /// @param position in the line for a shop, from 1
    public record DrillStartView(
            ExerciseInfo exercise,
            String address,
            Optional<String> running,
            boolean own,
            Optional<Integer> position,
            List<Past> past,
            List<RetiredPages.Link> retired) {

        /// Whether it's a capacity exercise in which the candidate runs their own load tests.
        public boolean measures() {
            return KebabCaseEnum.of(CapacityExercise.class, exercise.id().slug().text())
                    .flatMap(CapacityExercise::knob)
                    .isPresent();
        }
    }

    public record Past(String address, String name, FormattedTime at) {}

    private final AppContext app;
    private final RunningShopRegistry shops;
    private final LazyContent<DrillCatalog> catalog = new LazyContent<>(content -> DrillCatalog.read(content.root()));
    private final ShiftRoutes shifts = new ShiftRoutes(this::drills);

    public DrillPages(AppContext app, RunningShopRegistry shops) {
        this.app = app;
        this.shops = shops;
    }

    private DrillService drills(Context context) {
        return new DrillService(
                app, app.user(context), shops, catalog.of(app.content()).drills());
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::start);
        routes.post(PATH, RepeatedForms.once(this::begin));
        routes.get(ATTEMPT, this::show);
        shifts.addTo(routes);
        new DrillApi(this::drills).addTo(routes);
    }

    private void start(Context context) {
        DrillService drills = drills(context);
        Drill drill = drills.drill(context.pathParam("slug"));
        ExerciseInfo exercise =
                drills.user().exercises().find(DrillType.id(drill)).orElseThrow();
        String address = DrillRound.entrance(exercise.id(), sender(drills, context));
        var view = start(app, drills.user(), shops, exercise, address, attempt -> name(drill, attempt));
        app.show(context, "exercises/incident/start", drill.name(), Section.PRACTICE, view);
    }

    /// @param name labels an attempt in the list
    static DrillStartView start(
            AppContext app,
            UserContext user,
            RunningShopRegistry shops,
            ExerciseInfo exercise,
            String address,
            Function<Attempt, String> name) {
        Optional<Attempt> running = shops.of(user.person()).map(RunningShopSession::attempt);
        List<Past> past = new IncidentAttemptLog(user.journal(), app.clock())
                .latest().stream()
                        .filter(attempt ->
                                attempt.exercise().equals(exercise.id().text()))
                        .filter(attempt ->
                                shops.of(user.person(), attempt).isEmpty() && attempt.has(ShiftEvent.Ready.class))
                        .limit(PAST)
                        .map(attempt -> new Past(attempt.address(), name.apply(attempt), app.formatted(attempt.at())))
                        .toList();
        return new DrillStartView(
                exercise,
                address,
                running.map(Attempt::address),
                running.filter(it -> it.exercise().equals(exercise.id().text())).isPresent(),
                shops.line().position(user.person(), exercise.id()),
                past,
                new RetiredPages(app)
                        .past(user, exercise.id().kind()).stream()
                                .filter(link ->
                                        link.address().startsWith(ExerciseRegistry.address(exercise.id()) + "/"))
                                .toList());
    }

    private static String name(Drill drill, Attempt attempt) {
        return ShiftRoutes.awaitsCause(new OnCallShift(drill, attempt.events())) ? "Name the cause" : "The debrief";
    }

    /// A mock round passes its id in the `round` query parameter.
    private static Optional<DrillRound> sender(DrillService drills, Context context) {
        return FormParams.query(context, "round").flatMap(drills::round);
    }

    private void begin(Context context) {
        DrillService drills = drills(context);
        Drill drill = drills.drill(context.pathParam("slug"));
        ExerciseId exercise = DrillType.id(drill);
        Optional<DrillRound> round = sender(drills, context);
        String back = round.map(DrillRound::address).orElse(ExerciseRegistry.address(exercise));
        if (round.filter(it -> !it.waitsFor(exercise)).isPresent()) {
            context.redirect(back, HttpStatus.SEE_OTHER);
            return;
        }
        new ShopStartForm(shops.line(), drills.user().person(), exercise)
                .handle(context, () -> shop(drills, drill, round), () -> start(context), back);
    }

    /// Starts the shop, unless it's already running. A round can't take over a shop that was started for practice.
    private static RunningShopSession shop(DrillService drills, Drill drill, Optional<DrillRound> round) {
        Optional<RunningShopSession> running = drills.onCall()
                .filter(onCall -> onCall.drill().slug().equals(drill.slug()))
                .map(OnCallActions::running)
                .filter(shop -> round.isEmpty()
                        || round.get().id().text().equals(shop.attempt().round()));
        return running.orElseGet(() -> {
            round.ifPresent(DrillRound::pauseUntilTheShopIsUp);
            return drills.start(drill, OptionalInt.empty(), round).running();
        });
    }

    private void show(Context context) {
        if (new RetiredPages(app).show(context)) {
            return;
        }
        DrillService drills = drills(context);
        Drill drill = drills.drill(context.pathParam("slug"));
        Optional<OnCallActions> onCall = ShiftRoutes.onCall(drills, context);
        if (onCall.isPresent()) {
            shifts.console(context, drills, onCall.get());
            return;
        }
        shifts.afterward(context, drills, drill, drills.attempt(drill, context.pathParam("id")));
    }
}
