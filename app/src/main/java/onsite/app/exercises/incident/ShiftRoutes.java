package onsite.app.exercises.incident;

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
import onsite.app.exercises.incident.IncidentAttemptLog.Attempt;
import onsite.app.platform.answers.DebriefParts;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.RoundPanel;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.Drill;
import onsite.incident.drill.OperatorAction;
import onsite.incident.shift.OnCallShift;
import onsite.incident.shift.ShiftEvaluation;
import onsite.incident.shift.ShiftEvent;

/// Routes for a shift in the browser: the console, then the diagnosis, then the debrief.
record ShiftRoutes(Function<Context, DrillService> services) implements Routes {

    private static final int POSTMORTEM_CHARACTERS_MAX = 4_000;
    private static final Pattern READS =
            Pattern.compile("(?is)(select|explain|pragma|with\\b(?!.*\\b(insert|update|delete|replace)\\b))\\b.*");

    @Override
    public void addTo(RoutesConfig routes) {
        during(routes, "acknowledge", (onCall, _) -> onCall.acknowledge());
        during(routes, "do", ShiftRoutes::act);
        during(routes, "pin", (onCall, context) -> onCall.pin(key(context)));
        during(routes, "unpin", (onCall, context) -> onCall.unpin(key(context)));
        during(routes, "tell", ShiftRoutes::tell);
        during(routes, "note", (onCall, context) -> onCall.note(FormParams.field(context, "text")));
        during(routes, "over", (onCall, _) -> onCall.declareOver());
        during(routes, "end", (onCall, _) -> onCall.running().end(ShiftEvent.Ending.STOPPED, ""));
        routes.get(
                DrillPages.ATTEMPT + "/open",
                context -> look(
                        context, details -> details.open(Objects.requireNonNullElse(context.queryParam("key"), ""))));
        routes.post(
                DrillPages.ATTEMPT + "/open",
                context -> look(context, details -> details.open(FormParams.field(context, "key"))));
        routes.post(
                DrillPages.ATTEMPT + "/search",
                context -> look(
                        context,
                        details -> details.search(FormParams.text(context, "text", OnCallActions.CHARACTERS_MAX))));
        routes.post(
                DrillPages.ATTEMPT + "/sql",
                context -> look(
                        context,
                        details -> details.sql(OnCallActions.parse("run " + FormParams.field(context, "text")))));
        routes.post(DrillPages.ATTEMPT + "/cause", this::cause);
        routes.post(DrillPages.ATTEMPT + "/postmortem", this::postmortem);
    }

    /// Empty unless the URL refers to the running shift.
    static Optional<OnCallActions> onCall(DrillService drills, Context context) {
        return drills.onCall()
                .filter(onCall -> onCall.running().attempt().id().text().equals(context.pathParam("id")));
    }

    /// Registers a shift action. Once the shift is over, it only redirects to the attempt's page.
    private void during(RoutesConfig routes, String name, BiConsumer<OnCallActions, Context> action) {
        routes.post(DrillPages.ATTEMPT + "/" + name, context -> {
            DrillService drills = services.apply(context);
            Optional<OnCallActions> onCall = onCall(drills, context);
            onCall.ifPresent(it -> action.accept(it, context));
            Attempt attempt = onCall.map(it -> it.running().attempt())
                    .orElseGet(() -> drills.attempt(drills.drill(context.pathParam("slug")), context.pathParam("id")));
            context.redirect(attempt.address(), HttpStatus.SEE_OTHER);
        });
    }

    private static String key(Context context) {
        return Objects.requireNonNullElse(context.formParam("key"), "");
    }

    private static OperatorAction action(Context context) {
        return OnCallActions.parse(FormParams.field(context, "words") + " " + FormParams.field(context, "amount"));
    }

    static boolean onlyReads(OperatorAction action) {
        return action.verb() == ActionType.RUN && READS.matcher(action.target()).matches();
    }

    private static void act(OnCallActions onCall, Context context) {
        OperatorAction action = action(context);
        if (onlyReads(action)) {
            throw OnCallActions.refusal("That statement only reads. Run it in the SQL tab to see its rows.");
        }
        var _ = onCall.act(action);
    }

    private static void tell(OnCallActions onCall, Context context) {
        List<String> about = context.formParams("about");
        if (about.isEmpty()) {
            throw OnCallActions.refusal("Choose what's affected, or “Nothing”.");
        }
        onCall.tell(FormParams.field(context, "text"), about, FormParams.field(context, "next"));
    }

    private void look(Context context, Function<SignalDetailBuilder, List<SignalDetail>> look) {
        DrillService drills = services.apply(context);
        OnCallActions onCall = onCall(drills, context)
                .orElseThrow(() -> Refusals.conflict("The shop has stopped", "This shop isn't running anymore."));
        List<SignalDetail> parts = OnCallActions.asked(() -> look.apply(new SignalDetailBuilder(onCall)));
        parts.forEach(part ->
                part.evidence().ifPresent(evidence -> onCall.running().shown().put(evidence.key(), evidence)));
        onCall.noteLook(parts);
        var view = new SignalDetail.View(
                onCall.running().attempt().address(),
                onCall.running().shop().folder().toString(),
                parts);
        drills.app().show(context, "exercises/incident/opened", onCall.drill().name(), Section.PRACTICE, view);
    }

    void console(Context context, DrillService drills, OnCallActions onCall) {
        onCall.running().keepAlive(RunningShopSession.PAGE_IDLE_TIMEOUT);
        // The interviewer's panel refreshes itself, so the console's poll leaves it out.
        boolean isPoll = context.queryParam("poll") != null;
        ConsoleView view = ConsoleView.of(onCall, () -> isPoll ? Optional.empty() : panel(context, drills, onCall));
        String title = (view.isRinging() ? "Pager! " : "") + onCall.drill().name();
        drills.app().show(context, "exercises/incident/console", title, Section.PRACTICE, view);
    }

    private static Optional<RoundPanel> panel(Context context, DrillService drills, OnCallActions onCall) {
        Attempt attempt = onCall.running().attempt();
        Optional<DrillRound> round = drills.round(attempt.round());
        round.ifPresent(it -> it.follow(onCall.running())); // the shop may have come up just now
        return round.filter(it -> it.holds(attempt))
                .flatMap(_ -> drills.app().roundPanel(context, attempt.round(), DrillType.id(onCall.drill())));
    }

    static boolean awaitsCause(OnCallShift shift) {
        return shift.paged().isPresent() && shift.last(ShiftEvent.Cause.class).isEmpty();
    }

    void afterward(Context context, DrillService drills, Drill drill, Attempt attempt) {
        var shift = new OnCallShift(drill, attempt.events());
        AppContext app = drills.app();
        Optional<DrillRound> round = drills.round(attempt.round());
        if (!shift.isReady()) {
            ExerciseId exercise = DrillType.id(drill);
            var view = ShopFailedView.of(drill.name(), exercise, attempt, round.filter(it -> it.waitsFor(exercise)));
            app.show(context, "exercises/incident/failed", drill.name(), Section.PRACTICE, view);
        } else if (awaitsCause(shift)) {
            var view = new RootCauseView(shift, attempt.address(), ShiftDebrief.ending(shift));
            app.show(context, "exercises/incident/cause", drill.name(), Section.PRACTICE, view);
        } else {
            debrief(context, drills, attempt, new ShiftEvaluation(shift), round.filter(it -> it.holds(attempt)));
        }
    }

    private static void debrief(
            Context context,
            DrillService drills,
            Attempt attempt,
            ShiftEvaluation evaluation,
            Optional<DrillRound> round) {
        AppContext app = drills.app();
        UserContext user = drills.user();
        Drill drill = drills.drill(context.pathParam("slug"));
        // A shift that ended before the pager rang has no diagnosis to end its round.
        round.ifPresent(it -> it.finish(attempt, evaluation));
        Optional<DebriefParts> parts = round.flatMap(_ -> app.panels().debrief(app, user, attempt.round()));
        var shift = new ShiftDebrief(
                evaluation,
                attempt.address(),
                parts.map(DebriefParts::next).orElseGet(() -> user.next(DrillType.id(drill))),
                ShiftSubjects.of(app, user, drill, attempt).map(subject -> subject.view(user.journal())));
        var view = new ShiftDebrief.Page(shift, parts, round.flatMap(DrillRound::onward));
        String template = parts.isPresent() ? "exercises/incident/round-debrief" : "exercises/incident/debrief";
        app.show(
                context,
                template,
                "Debrief: " + drill.name(),
                round.isPresent() ? Section.MOCK : Section.PRACTICE,
                view);
    }

    private void cause(Context context) {
        DrillService drills = services.apply(context);
        Drill drill = drills.drill(context.pathParam("slug"));
        Attempt attempt = drills.attempt(drill, context.pathParam("id"));
        drills.conclude(drill, attempt, field -> FormParams.field(context, field));
        context.redirect(attempt.address(), HttpStatus.SEE_OTHER);
    }

    private void postmortem(Context context) {
        DrillService drills = services.apply(context);
        Attempt attempt = drills.attempt(drills.drill(context.pathParam("slug")), context.pathParam("id"));
        if (!attempt.has(ShiftEvent.Cause.class)) {
            throw Refusals.conflict("Not yet", "Name the cause before you write the postmortem.");
        }
        Map<String, String> fields =
                FormParams.typed(context, List.of("cause", "response", "changes"), POSTMORTEM_CHARACTERS_MAX);
        Function<String, Optional<String>> section = name -> Optional.ofNullable(fields.get(name));
        var postmortem = new ShiftEvent.Postmortem(
                attempt.lastSecond(), section.apply("cause"), section.apply("response"), section.apply("changes"));
        String seen = context.formParam("seen");
        String stored = ShiftDebrief.version(attempt.events().reversed().stream()
                .filter(ShiftEvent.Postmortem.class::isInstance)
                .map(ShiftEvent.Postmortem.class::cast)
                .findFirst());
        if (seen != null && !seen.equals(stored) && !stored.equals(ShiftDebrief.version(Optional.of(postmortem)))) {
            throw Refusals.conflict(
                    "Changed elsewhere",
                    "You changed this postmortem in another tab. Go back and reload the page to choose a version.");
        }
        drills.attempts().add(attempt, postmortem);
        drills.app().user(context).drafts().closeForm(context);
        context.redirect(attempt.address() + "#postmortem", HttpStatus.SEE_OTHER);
    }
}
