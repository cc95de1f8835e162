package onsite.migrations.records;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.exercise.Verdict;
import onsite.migrations.json.Json;
import onsite.migrations.json.Shape;

/// Moves a judgement's evidence out of the fields that each type of exercise borrowed for it.
public final class Judgements {
    /// The kinds of exercises whose judgements change.
    public static final List<String> KINDS = List.of("levels", "integration", "sql", "kata", "lab", "object");

    private static final Pattern STAGE_PREFIX = Pattern.compile("(?:level|Part) (\\d{1,9}),");

    private static final Set<String> PRINCIPLES = Set.of(
            "Keep state in objects",
            "Give data a type",
            "Put code next to its data",
            "Encapsulation",
            "Keep it simple",
            "Pass in time and randomness",
            "Count money in whole numbers",
            "Liskov substitution",
            "Open–closed principle",
            "Single responsibility",
            "Don't repeat yourself",
            "Interface segregation",
            "Dependency inversion");

    private Judgements() {}

    public static void convert(String kind, ObjectNode judgement) {
        if (judgement.has("evidence")) {
            return;
        }
        switch (kind) {
            case "levels" -> addStages(judgement);
            case "integration" -> integration(judgement);
            case "sql" -> sql(judgement);
            case "kata" -> kata(judgement);
            case "lab" -> lab(judgement);
            default -> objectDesign(judgement);
        }
    }

    private static ObjectNode evidence(ObjectNode judgement, String type) {
        return judgement.putObject("evidence").put("type", type);
    }

    /// Removes a field whose text is JSON, and returns that.
    private static JsonNode take(JsonNode parent, String field) {
        JsonNode json = Json.parse(parent.path(field).asText());
        ((ObjectNode) parent).putNull(field);
        return json;
    }

    /// Up to format 226, only a test's name had its stage, as in `level 2, random 7`.
    private static void addStages(ObjectNode judgement) {
        for (JsonNode test : judgement.path("cases")) {
            Matcher prefix = STAGE_PREFIX.matcher(test.path("name").asText());
            if (!test.hasNonNull("stage") && prefix.lookingAt()) {
                ((ObjectNode) test).put("stage", Integer.parseInt(prefix.group(1)));
            }
        }
    }

    /// A transcript was in the last case's input, and the shortest one in the counterexample's.
    private static void integration(ObjectNode judgement) {
        addStages(judgement);
        JsonNode last = judgement.path("cases").path(judgement.path("cases").size() - 1);
        if (!last.hasNonNull("input")) {
            return;
        }
        ObjectNode evidence = evidence(judgement, "IntegrationEvidence").set("played", transcript(take(last, "input")));
        if (judgement.at("/failure/smallest") instanceof ObjectNode smallest) {
            evidence.set("shortest", transcript(take(smallest, "input")));
            smallest.put("input", "");
        }
    }

    private static JsonNode transcript(JsonNode old) {
        return Shape.of(old)
                .texts("rule", "printed")
                .integers(0, "exchanges")
                .list(
                        "rows",
                        row -> Shape.of(row)
                                .integers(0, "number", "millis")
                                .flags("incoming", "proof")
                                .texts("request", "response", "note", "details")
                                .json())
                .json();
    }

    /// The exhibits were in the only case's answer.
    private static void sql(ObjectNode judgement) {
        JsonNode only = judgement.at("/cases/0");
        if (only.hasNonNull("actual")) {
            JsonNode exhibits = Shape.only(JsonNode::isArray).apply(take(only, "actual"));
            evidence(judgement, "SqlEvidence")
                    .set(
                            "exhibits",
                            Json.array(exhibits.valueStream()
                                    .map(exhibit -> Shape.of(exhibit)
                                            .texts("kind", "title", "text")
                                            .lists("columns", "rows", "marks")
                                            .json())));
        }
    }

    /// The interleaving was in the failure's input.
    private static void kata(ObjectNode judgement) {
        if (judgement.path("failure").hasNonNull("input")) {
            evidence(judgement, "Interleaving")
                    .setAll(Shape.of(take(judgement.path("failure"), "input"))
                            .texts("about")
                            .list(
                                    "threads",
                                    thread -> Shape.of(thread)
                                            .texts("name")
                                            .lists("calls")
                                            .json())
                            .list(
                                    "steps",
                                    step -> Shape.of(step)
                                            .texts("thread", "code", "what", "variable", "value")
                                            .integers(0, "line")
                                            .json())
                            .list(
                                    "stuck",
                                    stuck -> Shape.of(stuck)
                                            .texts("thread", "code", "lock", "holder")
                                            .integers(0, "line")
                                            .json())
                            .optional(
                                    "account",
                                    account -> Shape.of(account)
                                            .texts("happened", "should", "promise", "setup")
                                            .lists("afterwards")
                                            .optional("headline", Shape.only(JsonNode::isTextual))
                                            .json())
                            .json());
        }
    }

    /// A lab's cases weren't tests: `story` had the story and its replay, `undecided` a count, and the others each a
    /// measurement.
    private static void lab(ObjectNode judgement) {
        JsonNode cases = judgement.path("cases");
        Optional<JsonNode> story = cases.valueStream()
                .filter(each -> each.path("name").asText().equals("story"))
                .findFirst();
        if (judgement.path("verdict").asText().equals(Verdict.ACCEPTED.code())) {
            ObjectNode passed = evidence(judgement, "Passed")
                    .put("stories", judgement.at("/tests/total").asInt())
                    .put("undecided", 0);
            ArrayNode grades = passed.putArray("grades");
            for (JsonNode each : cases) {
                switch (each.path("name").asText()) {
                    case "story" -> passed.set("shown", shown(each));
                    case "undecided" -> passed.put("undecided", (int) measured(each, "actual"));
                    default -> grades.add(grade(each));
                }
            }
        } else if (story.isPresent()) {
            evidence(judgement, "Failed")
                    .put("passed", judgement.at("/tests/passed").asInt())
                    .put("total", judgement.at("/tests/total").asInt())
                    .put("line", judgement.at("/failure/line").asInt())
                    .put("repeats", story.get().path("message").asText().isEmpty())
                    .set("shown", shown(story.get()));
        } else {
            return;
        }
        judgement.putArray("cases");
    }

    private static double measured(JsonNode test, String field) {
        return Double.parseDouble(test.path(field).asText());
    }

    private static JsonNode grade(JsonNode test) {
        ObjectNode grade = Json.object()
                .put("label", test.path("name").asText())
                .put("unit", test.path("message").asText())
                .put("value", measured(test, "actual"));
        return test.hasNonNull("expected") ? grade.put("ours", measured(test, "expected")) : grade;
    }

    private static JsonNode shown(JsonNode test) {
        ObjectNode shown = Json.object();
        shown.set(
                "story",
                Shape.of(take(test, "input"))
                        .integers(0, "servers", "seed")
                        .list("requests", Judgements::request)
                        .list("faults", Judgements::fault)
                        .list("last", Judgements::request)
                        .json());
        return shown.set(
                "replay",
                Shape.of(take(test, "actual"))
                        .texts("wrong")
                        .integers(0, "end", "recordedUntil", "calmSince")
                        .lists("servers", "services")
                        .list(
                                "requests",
                                asked -> Shape.of(asked)
                                        .texts("address", "server", "method", "arguments", "outcome", "result")
                                        .integers(0, "client", "start", "end")
                                        .flags("last", "wrong", "offending")
                                        .json())
                        .list("faults", Judgements::fault)
                        .list(
                                "steps",
                                step -> Shape.of(step)
                                        .texts("server", "method", "arguments", "request", "printed")
                                        .integers(0, "at", "message")
                                        .any(Json.object(), "changed")
                                        .json())
                        .list(
                                "messages",
                                message -> Shape.of(message)
                                        .texts("from", "to", "method", "arguments")
                                        .integers(0, "step", "sent", "arrived")
                                        .flags("again")
                                        .json())
                        .list(
                                "events",
                                event -> Shape.of(event)
                                        .texts("kind", "server", "target", "text")
                                        .integers(0, "at", "stepsBefore", "messagesBefore")
                                        .json())
                        .json());
    }

    private static JsonNode request(JsonNode old) {
        return Shape.of(old)
                .integers(0, "at", "client")
                .texts("server", "method")
                .lists("arguments")
                .json();
    }

    private static JsonNode fault(JsonNode old) {
        return Shape.of(old)
                .texts("kind")
                .integers(0, "at", "until", "amount", "kept")
                .lists("servers")
                .json();
    }

    /// Review comments were compiler warnings: the principle, the advice on the next line, and then the quoted code.
    private static void objectDesign(ObjectNode judgement) {
        boolean compiles = !judgement.path("verdict").asText().equals(Verdict.COMPILE_ERROR.code());
        List<JsonNode> ofCompiler = new ArrayList<>();
        List<JsonNode> comments = new ArrayList<>();
        Optional<String> skipped = Optional.empty();
        for (JsonNode message : judgement.path("diagnostics")) {
            List<String> lines = List.of(message.path("message").asText().split("\n", 3));
            String advice = lines.get(Math.min(1, lines.size() - 1));
            boolean isWarning = !message.path("error").asBoolean();
            if (isWarning && lines.getFirst().equals("Not reviewed")) {
                skipped = Optional.of(advice);
            } else if (compiles || (isWarning && PRINCIPLES.contains(lines.getFirst()))) {
                comments.add(Shape.of(message)
                        .texts("file")
                        .integers(0, "line")
                        .json()
                        .put("principle", lines.getFirst())
                        .put("advice", advice)
                        .put("quote", lines.size() == 3 ? lines.getLast() : ""));
            } else {
                ofCompiler.add(message);
            }
        }
        if (!comments.isEmpty() || skipped.isPresent()) {
            judgement.set("diagnostics", Json.array(ofCompiler.stream()));
            ObjectNode evidence = evidence(judgement, "DesignEvidence").set("comments", Json.array(comments.stream()));
            skipped.ifPresent(why -> evidence.put("skipped", why));
        }
    }
}
