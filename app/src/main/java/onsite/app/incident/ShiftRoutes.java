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
import onsite.app.desk.House;
import onsite.app.web.Chrome;
import onsite.app.web.Forms;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.incident.drill.Action;
import onsite.incident.drill.Drill;
import onsite.incident.drill.Verb;
import onsite.incident.shift.Entry;
import onsite.incident.shift.Findings;
import onsite.incident.shift.Shift;

/// Routes for a shift in the browser: the console, then the diagnosis, then the debrief.
final class ShiftRoutes implements Routes {

    private static final int POSTMORTEM_CHARACTERS_MAX = 4_000;
    private static final Pattern READS =
            Pattern.compile("(?is)(select|explain|pragma|with\\b(?!.*\\b(insert|update|delete|replace)\\b))\\b.*");

    private final Function<Context, Desk> desks;

    ShiftRoutes(Function<Context, Desk> desks) {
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
        during(routes, "note", (call, context) -> call.note(Forms.field(context, "text")));
        during(routes, "over", (call, _) -> call.callOver());
        during(routes, "end", (call, _) -> call.running().end(Entry.Ending.STOPPED, ""));
        routes.get(
                DrillPages.ATTEMPT + "/open",
                context -> look(
                        context, closeups -> closeups.open(Objects.requireNonNullElse(context.queryParam("key"), ""))));
        routes.post(
                DrillPages.ATTEMPT + "/open",
                context -> look(context, closeups -> closeups.open(Forms.field(context, "key"))));
        routes.post(
                DrillPages.ATTEMPT + "/search",
                context ->
                        look(context, closeups -> closeups.search(Forms.text(context, "text", OnCall.CHARACTERS_MAX))));
        routes.post(
                DrillPages.ATTEMPT + "/sql",
                context ->
                        look(context, closeups -> closeups.sql(OnCall.parse("run " + Forms.field(context, "text")))));
        routes.post(DrillPages.ATTEMPT + "/cause", this::cause);
        routes.post(DrillPages.ATTEMPT + "/postmortem", this::postmortem);
    }

    /// Empty unless the URL refers to the running shift.
    static Optional<OnCall> onCall(Desk desk, Context context) {
        return desk.onCall().filter(call -> call.running().attempt().id().text().equals(context.pathParam("id")));
    }

    /// Registers a shift action. Once the shift is over, it only redirects to the attempt's page.
    private void during(RoutesConfig routes, String name, BiConsumer<OnCall, Context> action) {
        routes.post(DrillPages.ATTEMPT + "/" + name, context -> {
            Desk desk = desks.apply(context);
            Optional<OnCall> call = onCall(desk, context);
            call.ifPresent(it -> action.accept(it, context));
            Logbook.Attempt attempt = call.map(it -> it.running().attempt())
                    .orElseGet(() -> desk.attempt(desk.drill(context.pathParam("slug")), context.pathParam("id")));
            context.redirect(attempt.address(), HttpStatus.SEE_OTHER);
        });
    }

    static Action action(Context context) {
        return OnCall.parse(Forms.field(context, "words") + " " + Forms.field(context, "amount"));
    }

    static boolean onlyReads(Action action) {
        return action.verb() == Verb.RUN && READS.matcher(action.target()).matches();
    }

    private static void act(OnCall call, Context context) {
        Action action = action(context);
        if (onlyReads(action)) {
            throw OnCall.refusal("That statement only reads. Run it in the SQL tab to see its rows.");
        }
        var _ = call.act(action);
    }

    private static void tell(OnCall call, Context context) {
        List<String> about = context.formParams("about");
        if (about.isEmpty()) {
            throw OnCall.refusal("Choose what's affected, or “Nothing”.");
        }
        call.tell(Forms.field(context, "text"), about, Forms.field(context, "next"));
    }

    private void look(Context context, Function<Closeups, List<Closeup>> look) {
        Desk desk = desks.apply(context);
        OnCall call = onCall(desk, context)
                .orElseThrow(() -> new Refusal(409, "The shop has stopped", "This shop isn't running anymore."));
        List<Closeup> parts = OnCall.asked(() -> look.apply(new Closeups(call)));
        parts.forEach(part ->
                part.evidence().ifPresent(evidence -> call.running().shown().put(evidence.key(), evidence)));
        desk.house()
                .show(
                        context,
                        "incident/opened",
                        call.drill().name(),
                        Chrome.Section.PRACTICE,
                        new Closeup.View(
                                call.running().attempt().address(),
                                call.running().shop().folder().toString(),
                                parts));
    }

    void console(Context context, Desk desk, OnCall call) {
        call.running().keep(RunningShop.PAGE_PATIENCE);
        ConsoleView view = ConsoleView.of(call);
        String title = (view.isRinging() ? "Pager! " : "") + call.drill().name();
        desk.house().show(context, "incident/console", title, Chrome.Section.PRACTICE, view);
    }

    static boolean awaitsCause(Shift shift) {
        return shift.paged().isPresent() && shift.last(Entry.Type.CAUSE).isEmpty();
    }

    void afterward(Context context, Desk desk, Drill drill, Logbook.Attempt attempt) {
        var shift = new Shift(drill, attempt.entries());
        House house = desk.house();
        if (!shift.isReady()) {
            house.show(
                    context,
                    "incident/failed",
                    drill.name(),
                    Chrome.Section.PRACTICE,
                    FailedView.of(
                            drill.name(),
                            DrillType.id(drill),
                            shift.last(Entry.Type.END).orElseThrow()));
        } else if (awaitsCause(shift)) {
            house.show(
                    context,
                    "incident/cause",
                    drill.name(),
                    Chrome.Section.PRACTICE,
                    new CauseView(shift, attempt.address(), ShiftDebrief.ending(shift)));
        } else {
            var view = new ShiftDebrief(
                    new Findings(shift), attempt.address(), desk.visit().next(DrillType.id(drill)));
            house.show(context, "incident/debrief", "Debrief: " + drill.name(), Chrome.Section.PRACTICE, view);
        }
    }

    private void cause(Context context) {
        Desk desk = desks.apply(context);
        Drill drill = desk.drill(context.pathParam("slug"));
        Logbook.Attempt attempt = desk.attempt(drill, context.pathParam("id"));
        if (!attempt.isTalk()) {
            desk.conclude(drill, attempt, field -> Forms.field(context, field));
        }
        context.redirect(attempt.address(), HttpStatus.SEE_OTHER);
    }

    private void postmortem(Context context) {
        Desk desk = desks.apply(context);
        Logbook.Attempt attempt = desk.attempt(desk.drill(context.pathParam("slug")), context.pathParam("id"));
        if (attempt.isTalk() || !attempt.has(Entry.Type.CAUSE)) {
            throw new Refusal(409, "Not yet", "Name the cause before you write the postmortem.");
        }
        Map<String, String> fields =
                Forms.typed(context, List.of("cause", "response", "changes"), POSTMORTEM_CHARACTERS_MAX);
        desk.logbook()
                .add(
                        attempt,
                        new Entry(
                                Entry.Type.POSTMORTEM,
                                attempt.entries().getLast().second(),
                                fields));
        context.redirect(attempt.address() + "#postmortem", HttpStatus.SEE_OTHER);
    }
}
