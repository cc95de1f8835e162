package onsite.migrations.records;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.RoundType;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Intent;
import onsite.interviewer.Move;
import onsite.migrations.json.Database;
import onsite.migrations.json.Json;
import onsite.migrations.json.Shape;

/// Converts the events of mock rounds and loops, whose fields were read leniently. A method throws
/// `IllegalArgumentException` if an event lacks an id or a type that it needs.
public final class MockEvents {
    private static final Function<JsonNode, JsonNode> SESSION =
            Shape.only(id -> id.asText().matches("[0-9a-z]{26}"));
    private static final Function<JsonNode, JsonNode> SUBMISSION =
            Shape.only(id -> id.asText().matches("[0-9a-z]{16,40}"));
    private static final Function<JsonNode, JsonNode> INTEGER = Shape.only(JsonNode::isInt);

    private static final Function<JsonNode, JsonNode> GRADE = Shape.oneOf(Grade.class);

    private MockEvents() {}

    /// The name of an event's record.
    public static String name(String kind) {
        return switch (kind) {
            case "round" -> "RoundPlan";
            case "loop" -> "InterviewLoopPlan";
            case "item" -> "Moved";
            default -> HumanFormat.capitalize(kind);
        };
    }

    public static ObjectNode body(String kind, JsonNode old) {
        Shape event = Shape.of(old);
        return switch (kind) {
            case "round" -> plan(old);
            case "loop" -> loop(old);

            case "begun" ->
                event.integers(-1, "number")
                        .required("session", SESSION)
                        .flags("again")
                        .json();
            case "paused", "resumed" -> event.optional("item", INTEGER).json();
            case "ended" ->
                event.optional("item", INTEGER)
                        .json()
                        .put("retraceable", old.path("rules").isInt());
            case "predicted" ->
                event.optional("item", INTEGER)
                        .optional("guess", GRADE)
                        .required("grades", MockEvents::grades)
                        .json();
            case "graded" ->
                event.required("grades", MockEvents::grades)
                        .texts("by")
                        .optional("remark", MockEvents::text)
                        .json();
            case "extra" -> event.required("problem", MockEvents::item).json();
            case "retried" ->
                event.required("of", SESSION).integers(0, "before").json();
            default -> ofItem(kind, event.integers(-1, "item"), old).json();
        };
    }

    private static Shape ofItem(String kind, Shape event, JsonNode old) {
        Function<JsonNode, JsonNode> reply = it -> reply(it, old);
        return switch (kind) {
            case "item" -> event;
            case "stage" -> event.integers(-1, "stage");
            case "asked" ->
                event.texts("text")
                        .optional("question", INTEGER)
                        .optional("maybe", MockEvents::integers)
                        .optional("intent", Shape.oneOf(Intent.class))
                        .optional("reply", reply);
            case "said" -> event.texts("text").optional("reply", reply);
            case "hint" -> event.optional("hint", INTEGER).flags("given");
            case "approach" ->
                event.texts("text", "time", "space", "timeAsSaid", "spaceAsSaid")
                        .optional("reply", reply);
            case "withdrawn" -> event.integers(-1, "message");
            case "confirmed" -> event.integers(-1, "upTo");
            case "dismissed" -> event.integers(-1, "message", "index");
            case "test" -> event.texts("input", "expected", "trace");
            case "complexity" -> event.texts("time", "space", "timeAsSaid", "spaceAsSaid");
            case "run", "submitted" -> event.optional("submission", SUBMISSION);
            case "notes" -> event.texts("text");
            case "opened" -> event.texts("address");
            case "scored" -> event.integers(0, "points").texts("headline").optional("vote", GRADE);
            default -> throw new IllegalArgumentException(kind);
        };
    }

    /// The rounds that a friend conducts had no reader, and neither had those before format 226. A round of format 226
    /// didn't count without a grade.
    public static ObjectNode plan(JsonNode old) {
        boolean reader = old.path("rubrics").asBoolean();
        return Shape.of(old)
                .optional("loop", SESSION)
                .integers(1, "number")
                .required("type", MockEvents::type)
                .required("name", MockEvents::roundName)
                .integers(0, "minutes")
                .set(
                        "items",
                        Json.array(old.path("items")
                                .valueStream()
                                .flatMap(each -> Database.attempt(() -> item(each)).stream())))
                .optional(
                        "foreseen",
                        Shape.only(chance -> chance.isNumber() && chance.asDouble() >= 0 && chance.asDouble() <= 1))
                .flags("shared", "picked")
                .json()
                .put("reader", reader)
                .put("binding", reader && old.path("conversation").asBoolean());
    }

    private static JsonNode item(JsonNode old) {
        return exercise(old).flags("traced", "assessed").json();
    }

    /// The first versions stored only the slug of a problem or a question.
    private static Shape exercise(JsonNode old) {
        RoundType type = RoundType.of(type(old.path("type")).asText()).orElseThrow();
        String text = old.path("exercise").asText();
        ExerciseId id =
                text.contains(":") || type.takesProblems() ? ExerciseId.of(text) : ExerciseId.question(new Slug(text));
        return Shape.of(old)
                .required("type", MockEvents::type)
                .set("exercise", TextNode.valueOf(id.text()))
                .integers(0, "minutes");
    }

    private static JsonNode type(JsonNode old) {
        return Shape.oneOf(RoundType.class).apply(TextNode.valueOf(old.asText().replace("behavioural", "behavioral")));
    }

    private static JsonNode roundName(JsonNode old) {
        return TextNode.valueOf(old.asText().replace("Behavioural", "Behavioral"));
    }

    private static ObjectNode loop(JsonNode old) {
        return Shape.of(old)
                .texts("company", "name")
                .required("level", Shape.oneOf(Level.class))
                .integers(0, "seed")
                .list("rounds", MockEvents::loopRound)
                .json();
    }

    private static JsonNode loopRound(JsonNode old) {
        return Shape.of(old)
                .texts("phase")
                .required("type", MockEvents::type)
                .required("name", MockEvents::roundName)
                .integers(-1, "minutes", "questions")
                .integers(0, "talkMinutes")
                .flags("veto", "traced")
                .optional("onlyFor", MockEvents::text)
                .list("also", MockEvents::type)
                .lists("difficulties", "lookedFor", "gaps")
                .list("exercises", each -> exercise(each).texts("difficulty").json())
                .json();
    }

    private static JsonNode grades(JsonNode old) {
        Map<String, JsonNode> grades = new TreeMap<>();
        old.forEachEntry((criterion, grade) ->
                Database.attempt(() -> GRADE.apply(grade)).ifPresent(it -> grades.put(criterion, it)));
        return Json.object().setAll(grades);
    }

    private static JsonNode integers(JsonNode old) {
        return Json.write(old.valueStream().map(JsonNode::asInt).toList());
    }

    private static JsonNode reply(JsonNode old, JsonNode event) {
        return Shape.of(old)
                .required("facts", MockEvents::integers)
                .texts("model", "failure")
                .flags("correctable", "transcribed")
                .optional("spoken", spoken -> spoken(spoken, event))
                .optional("observed", notes -> Json.array(notes.valueStream().map(MockEvents::observation)))
                .json();
    }

    private static JsonNode spoken(JsonNode old, JsonNode event) {
        return Shape.of(old)
                .required("move", Shape.oneOf(Move.class))
                .required("topic", topic -> topic.isObject() ? topic : Json.write(Topics.ofRound(event, old)))
                .texts("answer", "words")
                .integers(0, "help")
                .flags("plan")
                .json();
    }

    private static JsonNode observation(JsonNode old) {
        return Shape.of(old)
                .texts("about", "value", "detail")
                .required("evidence", Shape.only(JsonNode::isObject))
                .json();
    }

    private static JsonNode text(JsonNode old) {
        return TextNode.valueOf(old.asText());
    }
}
