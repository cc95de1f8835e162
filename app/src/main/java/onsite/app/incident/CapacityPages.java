package onsite.app.incident;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.practice.Exercises;
import onsite.app.store.SubmissionId;
import onsite.app.web.Chrome;
import onsite.app.web.Forms;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Identified;
import onsite.incident.capacity.Assessment;
import onsite.incident.capacity.Measurement;
import onsite.incident.capacity.Study;
import onsite.incident.live.LiveShop;
import onsite.incident.live.ShopException;
import onsite.incident.shift.Entry;

/// Routes for capacity exercises: load-test the shop, submit an answer, and see it checked.
public final class CapacityPages implements Routes {

    private static final String PATH = "/" + Capacities.KIND + "/{slug}";
    private static final String ATTEMPT = PATH + "/{id}";

    private final House house;
    private final RunningShops shops;

    public CapacityPages(House house, RunningShops shops) {
        this.house = house;
        this.shops = shops;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::start);
        routes.post(PATH, this::begin);
        routes.get(ATTEMPT, this::show);
        during(routes, "measure", (view, running, context) -> {
            Study.Field knob =
                    view.study().knob().orElseThrow(() -> OnCall.refusal("Predict first. Onsite measures afterward."));
            measure(
                    running,
                    List.of(view.study().trial(number(context, knob))),
                    () -> running.add(Entry.Type.DONE, Map.of()));
        });
        during(routes, "answer", this::answer);
        routes.post(ATTEMPT + "/end", context -> {
            Visit visit = house.visit(context);
            Logbook.Attempt attempt = attempt(visit, context);
            shops.of(visit.person(), attempt).ifPresent(running -> running.end(Entry.Ending.STOPPED, ""));
            context.redirect(attempt.address(), HttpStatus.SEE_OTHER);
        });
    }

    private interface Step {
        void take(CapacityView view, RunningShop running, Context context);
    }

    private void during(RoutesConfig routes, String name, Step step) {
        routes.post(ATTEMPT + "/" + name, context -> {
            Visit visit = house.visit(context);
            Logbook.Attempt attempt = attempt(visit, context);
            shops.of(visit.person(), attempt).ifPresent(running -> {
                synchronized (running) {
                    var view = new CapacityView(study(visit, context), attempt.address(), running.entries());
                    if (view.isBusy()) {
                        throw new Refusal(409, "One at a time", "Wait until this run is done.");
                    }
                    step.take(view, running, context);
                }
            });
            context.redirect(attempt.address(), HttpStatus.SEE_OTHER);
        });
    }

    private static Study study(Visit visit, Context context) {
        Exercise exercise = visit.practice().exercises().named(Capacities.KIND, context.pathParam("slug"));
        return Identified.of(Study.class, exercise.id().slug().text()).orElseThrow();
    }

    private Logbook logbook(Visit visit) {
        return new Logbook(visit.journal(), house.clock());
    }

    private Logbook.Attempt attempt(Visit visit, Context context) {
        ExerciseId id = Capacities.exercise(study(visit, context)).id();
        return shops.settled(
                visit.person(), logbook(visit), () -> logbook(visit).find(id, context.pathParam("id")));
    }

    private void start(Context context) {
        Visit visit = house.visit(context);
        Exercise exercise = Capacities.exercise(study(visit, context));
        house.show(
                context,
                "incident/start",
                exercise.name(),
                Chrome.Section.PRACTICE,
                DrillPages.start(house, visit, shops, exercise, _ -> "Your runs"));
    }

    private void begin(Context context) {
        Visit visit = house.visit(context);
        Study study = study(visit, context);
        ExerciseId id = Capacities.exercise(study).id();
        Logbook logbook = logbook(visit);
        RunningShop running = shops.of(visit.person())
                .filter(shop -> shop.attempt().exercise().equals(id.text()))
                .orElseGet(() -> shops.start(
                        visit.person(),
                        logbook,
                        () -> logbook.begin(SubmissionId.next(house.now(), house.random()), id, Map.of()),
                        (all, folder) -> all.start(study.scenario(), folder),
                        _ -> {}));
        context.redirect(running.attempt().address(), HttpStatus.SEE_OTHER);
    }

    private void show(Context context) {
        Visit visit = house.visit(context);
        Study study = study(visit, context);
        ExerciseId id = Capacities.exercise(study).id();
        Logbook.Attempt attempt = attempt(visit, context);
        shops.of(visit.person(), attempt).ifPresent(running -> running.keep(RunningShop.PAGE_PATIENCE));
        var view = new CapacityView(study, attempt.address(), attempt.entries());
        if (!attempt.has(Entry.Type.END)) {
            house.show(context, "incident/capacity", study.title(), Chrome.Section.PRACTICE, view);
        } else if (attempt.has(Entry.Type.READY)) {
            house.show(
                    context,
                    "incident/measured",
                    study.title(),
                    Chrome.Section.PRACTICE,
                    new CapacityView.Result(view, Exercises.address(id), visit.next(id)));
        } else {
            house.show(
                    context,
                    "incident/failed",
                    study.title(),
                    Chrome.Section.PRACTICE,
                    FailedView.of(study.title(), id, attempt.entries().getLast()));
        }
    }

    private static int number(Context context, Study.Field field) {
        String text = Forms.field(context, field.name());
        if (!text.matches("\\d{1,4}")
                || Integer.parseInt(text) < field.least()
                || Integer.parseInt(text) > field.most()) {
            throw OnCall.refusal("For “"
                    + field.label()
                    + "”, type a whole number from "
                    + field.least()
                    + " to "
                    + field.most()
                    + ".");
        }
        return Integer.parseInt(text);
    }

    private void answer(CapacityView view, RunningShop running, Context context) {
        Study study = view.study();
        List<Integer> answer =
                study.answers().stream().map(field -> number(context, field)).toList();
        Logbook logbook = logbook(house.visit(context));
        running.add(
                Entry.Type.GUESS,
                Map.of("guess", answer.stream().map(String::valueOf).collect(Collectors.joining(" "))));
        measure(running, study.checks(answer), () -> {
            Logbook.Attempt attempt = running.attempt();
            Assessment assessment = new CapacityView(study, attempt.address(), attempt.entries()).assessment();
            assessment
                    .level()
                    .ifPresent(level -> logbook.rate(
                            attempt,
                            Capacities.exercise(study).id(),
                            level,
                            assessment.headline() + ".",
                            attempt.entries().getLast().second()));
            running.end(Entry.Ending.HELD, "");
        });
    }

    /// Runs the load tests on a background thread, and returns immediately.
    private static void measure(RunningShop running, List<Study.Setup> setups, Runnable then) {
        LiveShop shop = running.shop();
        running.add(Entry.Type.ACTION, Map.of());
        Thread.ofPlatform().daemon().name("measuring").start(() -> {
            try {
                for (Study.Setup setup : setups) {
                    running.add(Entry.Type.RUN, Measurement.take(shop, setup).fields());
                }
                then.run();
            } catch (ShopException e) {
                running.end(Entry.Ending.BROKEN, e.sentence());
            } catch (InterruptedException _) {
                running.end(Entry.Ending.INTERRUPTED, "");
            }
        });
    }
}
