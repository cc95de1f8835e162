package onsite.app.incident;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import onsite.app.context.AppContext;
import onsite.app.web.FormParams;
import onsite.app.web.HttpErrorException;
import onsite.app.web.PageLayout;
import onsite.app.web.Routes;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.Drill;
import onsite.incident.drill.OperatorAction;
import onsite.incident.shift.OnCallShift;
import onsite.incident.shift.ShiftEvaluation;
import onsite.incident.shift.ShiftEvent;

/// Routes for a shift in the browser: the console, then the diagnosis, then the debrief.
final class ShiftRoutes implements Routes {

    private static final int POSTMORTEM_CHARACTERS_MAX = 4_000;
    private static final Pattern READS =
            Pattern.compile("(?is)(select|explain|pragma|with\\b(?!.*\\b(insert|update|delete|replace)\\b))\\b.*");

    private final Function<Context, DrillService> desks;

    ShiftRoutes(Function<Context, DrillService> desks) {
        this.desks = desks;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        during(routes, "acknowledge", (call, _) -> call.acknowledge());
        during(routes, "do", ShiftRoutes::act);
        during(routes, "pin", (call, context) -> call.pin(Objects.requireNonNullElse(context.formParam("key"), "")));
        during(
                routes,
                "unpin",
                (call, context) -> call.unpin(Objects.requireNonNullElse(context.formParam("key"), "")));
        during(routes, "tell", ShiftRoutes::tell);
        during(routes, "note", (call, context) -> call.note(FormParams.field(context, "text")));
        during(routes, "over", (call, _) -> call.callOver());
        during(routes, "end", (call, _) -> call.running().end(ShiftEvent.Ending.STOPPED, ""));
        routes.get(
                DrillPages.ATTEMPT + "/open",
                context -> look(
                        context, closeups -> closeups.open(Objects.requireNonNullElse(context.queryParam("key"), ""))));
        routes.post(
                DrillPages.ATTEMPT + "/open",
                context -> look(context, closeups -> closeups.open(FormParams.field(context, "key"))));
        routes.post(
                DrillPages.ATTEMPT + "/search",
                context -> look(
                        context,
                        closeups -> closeups.search(FormParams.text(context, "text", OnCallActions.CHARACTERS_MAX))));
        routes.post(
                DrillPages.ATTEMPT + "/sql",
                context -> look(
                        context,
                        closeups -> closeups.sql(OnCallActions.parse("run " + FormParams.field(context, "text")))));
        routes.post(DrillPages.ATTEMPT + "/cause", this::cause);
        routes.post(DrillPages.ATTEMPT + "/postmortem", this::postmortem);
    }

    /// Empty unless the URL refers to the running shift.
    static Optional<OnCallActions> onCall(DrillService desk, Context context) {
        return desk.onCall().filter(call -> call.running().attempt().id().text().equals(context.pathParam("id")));
    }

    /// Registers a shift action. Once the shift is over, it only redirects to the attempt's page.
    private void during(RoutesConfig routes, String name, BiConsumer<OnCallActions, Context> action) {
        routes.post(DrillPages.ATTEMPT + "/" + name, context -> {
            DrillService desk = desks.apply(context);
            Optional<OnCallActions> call = onCall(desk, context);
            call.ifPresent(it -> action.accept(it, context));
            IncidentAttemptLog.Attempt attempt = call.map(it -> it.running().attempt())
                    .orElseGet(() -> desk.attempt(desk.drill(context.pathParam("slug")), context.pathParam("id")));
            context.redirect(attempt.address(), HttpStatus.SEE_OTHER);
        });
    }

    static OperatorAction action(Context context) {
        return OnCallActions.parse(FormParams.field(context, "words") + " " + FormParams.field(context, "amount"));
    }

    static boolean onlyReads(OperatorAction action) {
        return action.verb() == ActionType.RUN && READS.matcher(action.target()).matches();
    }

    private static void act(OnCallActions call, Context context) {
        OperatorAction action = action(context);
        if (onlyReads(action)) {
            throw OnCallActions.refusal("That statement only reads. Run it in the SQL tab to see its rows.");
        }
        var _ = call.act(action);
    }

    private static void tell(OnCallActions call, Context context) {
        List<String> about = context.formParams("about");
        if (about.isEmpty()) {
            throw OnCallActions.refusal("Choose what's affected, or “Nothing”.");
        }
        call.tell(FormParams.field(context, "text"), about, FormParams.field(context, "next"));
    }

    private void look(Context context, Function<SignalDetailBuilder, List<SignalDetail>> look) {
        DrillService desk = desks.apply(context);
        OnCallActions call = onCall(desk, context)
                .orElseThrow(
                        () -> new HttpErrorException(409, "The shop has stopped", "This shop isn't running anymore."));
        List<SignalDetail> parts = OnCallActions.asked(() -> look.apply(new SignalDetailBuilder(call)));
        parts.forEach(part ->
                part.evidence().ifPresent(evidence -> call.running().shown().put(evidence.key(), evidence)));
        desk.app()
                .show(
                        context,
                        "incident/opened",
                        call.drill().name(),
                        PageLayout.Section.PRACTICE,
                        new SignalDetail.View(
                                call.running().attempt().address(),
                                call.running().shop().folder().toString(),
                                parts));
    }

    void console(Context context, DrillService desk, OnCallActions call) {
        call.running().keepAlive(RunningShopSession.PAGE_IDLE_TIMEOUT);
        ConsoleView view = ConsoleView.of(call);
        String title = (view.isRinging() ? "Pager! " : "") + call.drill().name();
        desk.app().show(context, "incident/console", title, PageLayout.Section.PRACTICE, view);
    }

    static boolean awaitsCause(OnCallShift shift) {
        return shift.paged().isPresent() && shift.last(ShiftEvent.Type.CAUSE).isEmpty();
    }

    void afterward(Context context, DrillService desk, Drill drill, IncidentAttemptLog.Attempt attempt) {
        var shift = new OnCallShift(drill, attempt.entries());
        AppContext app = desk.app();
        if (!shift.isReady()) {
            app.show(
                    context,
                    "incident/failed",
                    drill.name(),
                    PageLayout.Section.PRACTICE,
                    ShopFailedView.of(
                            drill.name(),
                            DrillType.id(drill),
                            shift.last(ShiftEvent.Type.END).orElseThrow()));
        } else if (awaitsCause(shift)) {
            app.show(
                    context,
                    "incident/cause",
                    drill.name(),
                    PageLayout.Section.PRACTICE,
                    new RootCauseView(shift, attempt.address(), ShiftDebrief.ending(shift)));
        } else {
            var view = new ShiftDebrief(
                    new ShiftEvaluation(shift), attempt.address(), desk.user().next(DrillType.id(drill)));
            app.show(context, "incident/debrief", "Debrief: " + drill.name(), PageLayout.Section.PRACTICE, view);
        }
    }

    private void cause(Context context) {
        DrillService desk = desks.apply(context);
        Drill drill = desk.drill(context.pathParam("slug"));
        IncidentAttemptLog.Attempt attempt = desk.attempt(drill, context.pathParam("id"));
        if (!attempt.isTalk()) {
            desk.conclude(drill, attempt, field -> FormParams.field(context, field));
        }
        context.redirect(attempt.address(), HttpStatus.SEE_OTHER);
    }

    private void postmortem(Context context) {
        DrillService desk = desks.apply(context);
        IncidentAttemptLog.Attempt attempt =
                desk.attempt(desk.drill(context.pathParam("slug")), context.pathParam("id"));
        if (attempt.isTalk() || !attempt.has(ShiftEvent.Type.CAUSE)) {
            throw new HttpErrorException(409, "Not yet", "Name the cause before you write the postmortem.");
        }
        Map<String, String> fields =
                FormParams.typed(context, List.of("cause", "response", "changes"), POSTMORTEM_CHARACTERS_MAX);
        desk.logbook()
                .add(
                        attempt,
                        new ShiftEvent(
                                ShiftEvent.Type.POSTMORTEM,
                                attempt.entries().getLast().second(),
                                fields));
        context.redirect(attempt.address() + "#postmortem", HttpStatus.SEE_OTHER);
    }
}
