package onsite.app.exercises.incident;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import onsite.app.exercises.incident.IncidentAttemptLog.Attempt;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.KebabCaseEnum;
import onsite.incident.capacity.CapacityAssessment;
import onsite.incident.capacity.CapacityExercise;
import onsite.incident.capacity.LoadTestResult;
import onsite.incident.live.LiveShop;
import onsite.incident.live.ShopException;
import onsite.incident.shift.ShiftEvent;

/// Routes for capacity exercises: load-test the shop, submit an answer, and see it checked.
public record CapacityPages(AppContext app, RunningShopRegistry shops) implements Routes {

    private static final String PATH = "/" + CapacityFeature.KIND + "/{slug}";
    private static final String ATTEMPT = PATH + "/{id}";

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, app.withUser(this::start));
        routes.post(PATH, RepeatedForms.once(app.withUser(this::begin)));
        routes.get(ATTEMPT, app.withUser(this::show));
        during(routes, "measure", (view, running, context) -> {
            CapacityExercise.Field knob = view.exercise()
                    .knob()
                    .orElseThrow(() -> OnCallActions.refusal("Predict first. Onsite measures afterward."));
            measure(
                    running,
                    List.of(view.exercise().trial(number(context, knob))),
                    () -> running.add(second -> new ShiftEvent.Done(second, Optional.empty())));
        });
        during(routes, "answer", this::answer);
        routes.post(ATTEMPT + "/end", context -> {
            UserContext user = app.user(context);
            Attempt attempt = attempt(user, context);
            shops.of(user.person(), attempt).ifPresent(running -> running.end(ShiftEvent.Ending.STOPPED, ""));
            context.redirect(attempt.address(), HttpStatus.SEE_OTHER);
        });
    }

    private interface Step {
        void take(CapacityView view, RunningShopSession running, Context context);
    }

    private void during(RoutesConfig routes, String name, Step step) {
        routes.post(ATTEMPT + "/" + name, context -> {
            UserContext user = app.user(context);
            Attempt attempt = attempt(user, context);
            shops.of(user.person(), attempt).ifPresent(running -> {
                synchronized (running) {
                    var view = new CapacityView(capacity(user, context), attempt.address(), running.events());
                    if (view.isBusy()) {
                        throw Refusals.conflict("One at a time", "Wait until this run is done.");
                    }
                    step.take(view, running, context);
                }
            });
            context.redirect(attempt.address(), HttpStatus.SEE_OTHER);
        });
    }

    private static CapacityExercise capacity(UserContext user, Context context) {
        ExerciseInfo exercise = user.exercises().named(CapacityFeature.KIND, context.pathParam("slug"));
        return KebabCaseEnum.of(CapacityExercise.class, exercise.id().slug().text())
                .orElseThrow();
    }

    private IncidentAttemptLog attempts(UserContext user) {
        return new IncidentAttemptLog(user.journal(), app.clock());
    }

    private Attempt attempt(UserContext user, Context context) {
        ExerciseId id = CapacityFeature.exercise(capacity(user, context)).id();
        return shops.settled(user.person(), attempts(user), () -> attempts(user).find(id, context.pathParam("id")));
    }

    private void start(UserContext user, Context context) {
        ExerciseInfo exercise = CapacityFeature.exercise(capacity(user, context));
        var view =
                DrillPages.start(app, user, shops, exercise, ExerciseRegistry.address(exercise.id()), _ -> "Your runs");
        app.show(context, "exercises/incident/start", exercise.name(), Section.PRACTICE, view);
    }

    private void begin(UserContext user, Context context) {
        CapacityExercise capacity = capacity(user, context);
        ExerciseId id = CapacityFeature.exercise(capacity).id();
        IncidentAttemptLog attempts = attempts(user);
        Supplier<RunningShopSession> running = () -> shops.of(user.person())
                .filter(shop -> shop.attempt().exercise().equals(id.text()))
                .orElseGet(() -> shops.start(
                        user.person(),
                        id,
                        attempts,
                        () -> attempts.begin(app.newId(), id, Optional.empty(), Optional.empty()),
                        (all, folder) -> all.start(capacity.scenario(), folder),
                        _ -> {}));
        new ShopStartForm(shops.line(), user.person(), id).handle(context, running, () -> start(user, context));
    }

    private void show(UserContext user, Context context) {
        CapacityExercise capacity = capacity(user, context);
        ExerciseId id = CapacityFeature.exercise(capacity).id();
        Attempt attempt = attempt(user, context);
        shops.of(user.person(), attempt).ifPresent(running -> running.keepAlive(RunningShopSession.PAGE_IDLE_TIMEOUT));
        var view = new CapacityView(capacity, attempt.address(), attempt.events());
        if (!attempt.has(ShiftEvent.End.class)) {
            app.show(context, "exercises/incident/capacity", capacity.title(), Section.PRACTICE, view);
        } else if (attempt.has(ShiftEvent.Ready.class)) {
            var result = new CapacityView.Result(view, ExerciseRegistry.address(id), user.next(id));
            app.show(context, "exercises/incident/measured", capacity.title(), Section.PRACTICE, result);
        } else {
            var failure = ShopFailedView.of(capacity.title(), id, attempt, Optional.empty());
            app.show(context, "exercises/incident/failed", capacity.title(), Section.PRACTICE, failure);
        }
    }

    private static int number(Context context, CapacityExercise.Field field) {
        String text = FormParams.field(context, field.name());
        if (!text.matches("\\d{1,4}")
                || Integer.parseInt(text) < field.least()
                || Integer.parseInt(text) > field.most()) {
            throw OnCallActions.refusal("For “%s”, type a whole number from %s to %s."
                    .formatted(field.label(), field.least(), field.most()));
        }
        return Integer.parseInt(text);
    }

    private void answer(CapacityView view, RunningShopSession running, Context context) {
        CapacityExercise capacity = view.exercise();
        List<Integer> answer =
                capacity.answers().stream().map(field -> number(context, field)).toList();
        IncidentAttemptLog attempts = attempts(app.user(context));
        String guess = answer.stream().map(String::valueOf).collect(Collectors.joining(" "));
        running.add(second -> new ShiftEvent.Guess(second, guess));
        measure(running, capacity.checks(answer), () -> {
            Attempt attempt = running.attempt();
            CapacityAssessment assessment =
                    new CapacityView(capacity, attempt.address(), attempt.events()).assessment();
            assessment
                    .level()
                    .ifPresent(level -> attempts.rate(
                            attempt,
                            CapacityFeature.exercise(capacity).id(),
                            level,
                            assessment.headline() + ".",
                            attempt.lastSecond()));
            running.end(ShiftEvent.Ending.HELD, "");
        });
    }

    /// Runs the load tests on a background thread, and returns immediately.
    private static void measure(RunningShopSession running, List<CapacityExercise.Setup> setups, Runnable then) {
        LiveShop shop = running.shop();
        running.add(second -> new ShiftEvent.Action(second, Optional.empty()));
        Thread.ofPlatform().daemon().name("measuring").start(() -> {
            try {
                for (CapacityExercise.Setup setup : setups) {
                    LoadTestResult result = LoadTestResult.take(shop, setup);
                    running.add(result::toEvent);
                }
                then.run();
            } catch (ShopException e) {
                running.end(ShiftEvent.Ending.BROKEN, e.sentence());
            } catch (InterruptedException _) {
                running.end(ShiftEvent.Ending.INTERRUPTED, "");
            }
        });
    }
}
