package onsite.runner.recording;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.Limits;
import onsite.exercise.text.HumanFormat;
import onsite.runner.run.ExceptionMessages;
import onsite.runner.run.RunLog;
import onsite.runner.wire.Json;

/// Turns a harness's snapshots into a recording, within its bounds. A submission can forge snapshots, but that only
/// changes what its own author sees.
public final class RecordingBuilder {
    public static final int STEPS_MAX = 2_000;
    private static final int DEPTH_MAX = 100;
    private static final int CHARACTERS_MAX = 1_000_000;

    /// Bounds the time, too: each snapshot has every object, even if few have changed.
    private static final int SNAPSHOT_CHARACTERS_MAX = 6_000_000;

    private static final int PRINTED_CHARACTERS_MAX = 200;

    private final long lines;
    private final ArrayNode steps = Json.MAPPER.createArrayNode();

    /// For each step, how many snapshots had arrived with it. The run's output is split at each snapshot, so this
    /// tells which step printed what.
    private final List<Integer> arrivals = new ArrayList<>();

    private final Map<String, JsonNode> heap = new HashMap<>();
    private List<JsonNode> frames = List.of();
    private int snapshots;
    private long snapshotCharacters;
    private long characters;

    /// Why the recording ends early, in the words of its format.
    private Optional<String> cut = Optional.empty();

    /// @param lines of the candidate's code. Later lines are an adapter's, and aren't shown
    public RecordingBuilder(long lines) {
        this.lines = lines;
    }

    /// @return false once a bound is reached
    public boolean add(String snapshot) {
        snapshots++;
        snapshotCharacters += snapshot.length();
        if (snapshots > STEPS_MAX) {
            cut = Optional.of("steps");
        } else if (snapshotCharacters > SNAPSHOT_CHARACTERS_MAX || characters > CHARACTERS_MAX) {
            cut = Optional.of("size");
        } else {
            try {
                add(Json.MAPPER.readTree(snapshot));
            } catch (JsonProcessingException _) {
                cut = Optional.of("crash");
            }
        }
        return cut.isEmpty();
    }

    private void add(JsonNode snapshot) {
        List<JsonNode> stack = snapshot.path("frames").valueStream().toList();
        if (snapshot.has("full")) { // the harness has reached its own limit
            cut = Optional.of("steps");
        } else if (stack.size() > DEPTH_MAX) {
            cut = Optional.of("depth");
        } else if (!stack.isEmpty() && isShown(stack.getLast())) {
            addChanges(snapshot, stack);
        }
    }

    /// Adds a step with only the frames and objects that differ from the previous one.
    private void addChanges(JsonNode snapshot, List<JsonNode> stack) {
        List<JsonNode> before = frames;
        frames = stack.stream().filter(this::isShown).toList();
        ObjectNode step = addStep(snapshot.path("event").asText().equals("return") ? "return" : "line");
        snapshot.optional("value").ifPresent(value -> step.set("value", value));
        for (int i = 0; i < frames.size(); i++) {
            if (i >= before.size() || !frames.get(i).equals(before.get(i))) {
                step.withObjectProperty("frames").set(String.valueOf(i), frames.get(i));
            }
        }
        snapshot.path("heap").forEachEntry((id, object) -> {
            JsonNode previous = heap.put(id, object);
            if (!object.equals(previous)) {
                step.withObjectProperty("heap").set(id, object);
            }
        });
        characters += step.toString().length();
    }

    private boolean isShown(JsonNode frame) {
        return frame.path("line").asInt() <= lines;
    }

    private ObjectNode addStep(String event) {
        arrivals.add(snapshots);
        ObjectNode step = steps.addObject()
                .put("event", event)
                .put("line", frames.getLast().path("line").asInt())
                .put("depth", frames.size());
        step.putObject("frames");
        step.putObject("heap");
        return step;
    }

    /// @param log of the run that sent the snapshots
    public ObjectNode build(RunLog log, Limits limits) {
        ObjectNode recording = Json.MAPPER.createObjectNode().put("version", 1);
        Optional<RunLog.Outcome> outcome = log.outcomes().stream().findFirst();
        if (outcome.orElse(null) instanceof RunLog.Answered answered) {
            recording.put("answer", HumanFormat.truncate(answered.json(), CHARACTERS_MAX / 100));
        } else if (outcome.orElse(null) instanceof RunLog.Threw threw && !frames.isEmpty()) {
            snapshots++; // the throw gets the output after the last snapshot
            addStep("throw").putObject("value").put("text", ExceptionMessages.sentence(threw, limits));
        }
        addPrintedOutput(log);
        recording.put("cut", outcome.isPresent() ? null : cut.orElse(reasonForNoOutcome(log)));
        return recording.set("steps", steps);
    }

    private void addPrintedOutput(RunLog log) {
        int snapshot = 0;
        for (int i = 0; i < steps.size(); i++) {
            var printed = new StringBuilder();
            while (snapshot < arrivals.get(i)) {
                printed.append(log.printedDuring(snapshot++));
            }
            if (!printed.isEmpty()) {
                var step = (ObjectNode) steps.get(i);
                step.put("printed", HumanFormat.truncate(printed.toString(), PRINTED_CHARACTERS_MAX));
            }
        }
    }

    /// A program that exits without an answer counts as crashed.
    private static String reasonForNoOutcome(RunLog log) {
        return switch (log.ending()) {
            case CPU, WALL -> "time";
            case OUTPUT, ANSWERS, MEMORY -> "size";
            case COMPLETE, FAILED, DIED -> "crash";
        };
    }
}
