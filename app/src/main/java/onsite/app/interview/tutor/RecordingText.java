package onsite.app.interview.tutor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.HashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.text.HumanFormat;

/// Writes the start of a debugger's recording for a model: each line that ran, and the variables that changed.
final class RecordingText {
    private static final int STEPS_MAX = 80;
    private static final int VALUE_CHARACTERS_MAX = 80;
    private static final int DEPTH_MAX = 2;

    private final Map<String, JsonNode> frames = new HashMap<>();
    private final Map<String, JsonNode> heap = new HashMap<>();
    private final Map<String, String> written = new HashMap<>();

    private RecordingText() {}

    /// Empty if the recording has no steps.
    static String of(JsonNode recording) {
        var replay = new RecordingText();
        var text = new StringJoiner("\n");
        JsonNode steps = recording.path("steps");
        steps.valueStream().limit(STEPS_MAX).forEachOrdered(step -> text.add(replay.next(step)));
        return steps.size() > STEPS_MAX ? text + "\n…" : text.toString();
    }

    private String next(JsonNode step) {
        step.path("frames").forEachEntry(frames::put);
        step.path("heap").forEachEntry(heap::put);
        JsonNode frame = frames.getOrDefault(String.valueOf(step.path("depth").asInt() - 1), MissingNode.getInstance());
        String event = step.path("event").asText();
        var text = new StringBuilder(event.equals("line") ? "before line " : event + " in line ")
                .append(step.path("line").asInt());
        if (step.has("value")) {
            text.append(": ").append(shortened(step.get("value")));
        }
        frame.path("vars").forEachEntry((name, json) -> {
            String value = shortened(json);
            if (!value.equals(written.put(name, value))) {
                text.append("; ").append(name).append(" = ").append(value);
            }
        });
        return text.toString();
    }

    private String shortened(JsonNode value) {
        return HumanFormat.truncate(describe(value, 0), VALUE_CHARACTERS_MAX);
    }

    private String describe(JsonNode value, int depth) {
        if (value.isArray()) {
            return describe(value.path(0), depth) + ": " + describe(value.path(1), depth);
        }
        if (!value.has("ref")) {
            return value.has("text") ? value.get("text").asText() : value.toString();
        }
        JsonNode object = heap.get(value.get("ref").asText());
        if (object == null || depth == DEPTH_MAX) {
            return "…";
        }
        Stream<String> items = object.path("items").valueStream().map(item -> describe(item, depth + 1));
        Stream<String> fields = object.path("fields")
                .propertyStream()
                .map(field -> field.getKey() + ": " + describe(field.getValue(), depth + 1));
        String parts = Stream.concat(items, fields).collect(Collectors.joining(", "));
        return object.path("kind").asText().equals("list") ? "[" + parts + "]" : "{" + parts + "}";
    }
}
