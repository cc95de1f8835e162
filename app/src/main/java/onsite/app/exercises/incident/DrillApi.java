package onsite.app.exercises.incident;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.exercises.incident.IncidentAttemptLog.Attempt;
import onsite.app.platform.text.Json;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.JsonResponses;
import onsite.app.platform.web.Routes;
import onsite.catalog.text.ErrorText;
import onsite.incident.drill.DiffLine;
import onsite.incident.drill.Drill;
import onsite.incident.drill.Evidence;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.UserJourney;
import onsite.incident.live.ChangeLogRow;
import onsite.incident.live.RequestTrace;
import onsite.incident.live.ShopTelemetry;
import onsite.incident.shift.GradedDiagnosis;
import onsite.incident.shift.OnCallShift;
import onsite.incident.shift.ShiftEvaluation;
import onsite.incident.shift.ShiftEvent;

/// The JSON API for a drill, which `onsite drill` uses. See `docs/api.md`.
record DrillApi(Function<Context, DrillService> services) implements Routes {

    static final String PATH = "/api/v1/drill";

    static final String FOR_AN_INTERVIEWER = "choose Mock → Incident to have an interviewer.";

    private static final int RECENT = 10;

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post(PATH, this::start);
        routes.get(PATH, context -> JsonResponses.send(context, status(onCall(context))));
        routes.get(PATH + "/changes", this::changes);
        routes.post(PATH + "/do", this::act);
        routes.post(PATH + "/pin", this::pin);
        routes.post(PATH + "/tell", this::tell);
        routes.post(PATH + "/stop", this::stop);
    }

    private static JsonNode body(Context context) {
        try {
            return Json.MAPPER.readTree(context.bodyAsBytes());
        } catch (IOException _) {
            throw Refusals.malformed("Not JSON", "Send a JSON object.");
        }
    }

    private static RefusalException none() {
        return Refusals.conflict(
                "No drill is running", "No drill is running. Start one with ./onsite drill start NAME.");
    }

    private OnCallActions onCall(Context context) {
        OnCallActions onCall = services.apply(context).onCall().orElseThrow(DrillApi::none);
        onCall.running().keepAlive(RunningShopSession.TERMINAL_IDLE_TIMEOUT);
        return onCall;
    }

    private void start(Context context) throws InterruptedException {
        DrillService drills = services.apply(context);
        JsonNode body = body(context);
        Drill drill = drills.drill(body.path("drill").asText());
        if (body.path("talk").asBoolean()) {
            throw OnCallActions.refusal("A drill always runs a real shop: leave out “talk”, or " + FOR_AN_INTERVIEWER);
        }
        OnCallActions onCall = drills.start(drill, seed(body.path("seed")), Optional.empty());
        onCall.running().keepAlive(RunningShopSession.TERMINAL_IDLE_TIMEOUT);
        onCall.running().awaitStart();
        if (!onCall.shift().isReady()) {
            String why = onCall.shift()
                    .last(ShiftEvent.End.class)
                    .flatMap(ShiftEvent.End::text)
                    .orElse("");
            throw Refusals.unavailable("The shop didn't start", (why + " Try again.").strip());
        }
        JsonResponses.send(
                context, status(onCall).put("handover", drill.handover().strip()));
    }

    private static OptionalInt seed(JsonNode seed) {
        if (seed.isMissingNode() || seed.isNull()) {
            return OptionalInt.empty();
        } else if (!seed.isInt() || seed.asInt() < 0 || seed.asInt() > DrillService.SEED_MAX) {
            throw OnCallActions.refusal("A seed is a whole number from 0 to " + DrillService.SEED_MAX + ".");
        }
        return OptionalInt.of(seed.asInt());
    }

    private void changes(Context context) {
        ObjectNode json = JsonResponses.object();
        ArrayNode all = json.putArray("changes");
        for (ChangeLogRow change : onCall(context).running().shop().telemetry().changes()) {
            all.addObject()
                    .put("id", change.id())
                    .put("when", change.when())
                    .put("by", change.by())
                    .put("what", change.what())
                    .put("file", change.file())
                    .put("diff", DiffLine.text(change.diff()))
                    .put("sql", change.sql());
        }
        JsonResponses.send(context, json);
    }

    private static ObjectNode status(OnCallActions onCall) {
        OnCallShift shift = onCall.shift();
        ObjectNode json = JsonResponses.object()
                .put("drill", onCall.drill().slug().text())
                .put("address", onCall.running().attempt().address())
                .put("seed", shift.seed().orElse(0))
                .put("logs", shift.isReady() ? onCall.running().shop().folder().toString() : null)
                .put("now", shift.clock(shift.now()))
                .put("page", shift.paged().map(shift::clock).orElse(null))
                .put(
                        "pager",
                        shift.last(ShiftEvent.Page.class)
                                .map(ShiftEvent.Page::text)
                                .orElse(null))
                .put("failed", shift.impact().suffered(0, shift.now()))
                .put("customers", shift.impact().summary() + ".");
        ObjectNode failing = json.putObject("failing");
        for (UserJourney journey : shift.troubled(shift.now())) {
            failing.put(
                    journey.id(),
                    shift.impact()
                                    .of(journey, shift.now() - RECENT, shift.now())
                                    .percent()
                            / 100.0);
        }
        ArrayNode did = json.putArray("did");
        shift.completedActions()
                .forEach(done -> did.addObject()
                        .put("at", shift.clock(done.began()))
                        .put("action", done.action().words()));
        ArrayNode pins = json.putArray("pins");
        shift.pins().forEach(pin -> pins.add(pin.text()));
        return json;
    }

    private void act(Context context) {
        OnCallActions onCall = onCall(context);
        OperatorAction action = OnCallActions.parse(body(context).path("action").asText());
        if (ShiftRoutes.onlyReads(action)) {
            answer(context, onCall.query(action.target()).text());
            return;
        }
        OnCallActions.Outcome result = onCall.act(action).join();
        if (result.refused()) {
            throw OnCallActions.refusal(result.text());
        }
        answer(context, result.text());
    }

    private static void answer(Context context, String result) {
        JsonResponses.send(context, JsonResponses.object().put("result", result));
    }

    /// Pins the evidence whose title contains the given text.
    private void pin(Context context) {
        OnCallActions onCall = onCall(context);
        String text = body(context).path("text").asText().strip().toLowerCase(Locale.ROOT);
        ShopTelemetry telemetry = onCall.running().shop().telemetry();
        List<Evidence> found = Stream.of(Evidence.Kind.values())
                .filter(kind -> kind != Evidence.Kind.TRACE)
                .flatMap(kind -> telemetry.visible(kind).stream())
                .filter(each -> each.title().toLowerCase(Locale.ROOT).contains(text))
                .toList();
        if (text.matches("[0-9a-f]{16,32}")) {
            found = telemetry.trace(text).map(RequestTrace::evidence).stream().toList();
        }
        if (found.size() != 1) {
            throw OnCallActions.refusal(
                    found.isEmpty()
                            ? "No log message, change, metric, query or trace ID matches " + ErrorText.quoted(text)
                                    + "."
                            : found.size()
                                    + " things match. Be more specific: "
                                    + found.stream()
                                            .limit(RECENT)
                                            .map(Evidence::title)
                                            .collect(Collectors.joining("; ")));
        }
        onCall.pin(found.getFirst().key());
        answer(context, "Pinned “" + found.getFirst().title() + "”.");
    }

    private void tell(Context context) {
        JsonNode body = body(context);
        onCall(context)
                .tell(
                        body.path("text").asText(),
                        body.path("about").valueStream().map(JsonNode::asText).toList(),
                        body.path("next").asText(""));
        answer(context, "Told customers.");
    }

    /// Stops the drill. The debrief gives the answer away, so it's only returned after the diagnosis.
    private void stop(Context context) {
        DrillService drills = services.apply(context);
        JsonNode body = body(context);
        Attempt latest = drills.attempts().latest().stream()
                .filter(it -> drills.drill(it).isPresent())
                .findFirst()
                .orElseThrow(DrillApi::none);
        Drill drill = drills.drill(latest).orElseThrow();
        drills.onCall().ifPresent(onCall -> onCall.running().end(ShiftEvent.Ending.STOPPED, ""));
        Attempt attempt = drills.attempt(drill, latest.id().text());
        List<GradedDiagnosis.Question> questions =
                GradedDiagnosis.questions(new OnCallShift(drill, attempt.events()).drill());
        if (questions.stream().anyMatch(question -> body.hasNonNull(question.field()))) {
            attempt = drills.conclude(drill, attempt, field -> body.path(field).asText("unknown"));
        }
        var shift = new OnCallShift(drill, attempt.events());
        ObjectNode json =
                JsonResponses.object().put("drill", drill.slug().text()).put("address", attempt.address());
        if (ShiftRoutes.awaitsCause(shift)) {
            ObjectNode choices = json.putObject("choices");
            for (GradedDiagnosis.Question question : questions) {
                ObjectNode each = choices.putObject(question.field());
                question.choices().forEach(choice -> each.put(choice.id(), choice.label()));
            }
        } else {
            debrief(
                    new ShiftDebrief(new ShiftEvaluation(shift), attempt.address(), Optional.empty(), Optional.empty()),
                    json);
        }
        JsonResponses.send(context, json);
    }

    private static void debrief(ShiftDebrief view, ObjectNode json) {
        ShiftEvaluation evaluation = view.evaluation();
        OnCallShift shift = view.shift();
        json.put("headline", evaluation.headline())
                .put("customers", evaluation.lead())
                .put("failed", shift.impact().suffered(0, shift.now()))
                .put("rating", evaluation.counts() ? evaluation.rating().level().id() : null)
                .put("reason", view.rating())
                .put(
                        "cause",
                        shift.paged().map(_ -> view.drill().cause().says()).orElse(null));
        ArrayNode steps = json.putArray("steps");
        view.steps()
                .forEach(step -> steps.addObject()
                        .put("at", shift.clock(step.second()))
                        .put("what", step.what())
                        .put("note", step.note()));
    }
}
