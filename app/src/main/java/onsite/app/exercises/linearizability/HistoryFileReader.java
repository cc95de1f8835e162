package onsite.app.exercises.linearizability;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import onsite.app.platform.command.InputFile;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.SizeLimit;
import onsite.app.platform.text.TextFileDecoder;
import onsite.linearizability.History;
import onsite.linearizability.HistoryRecorder;
import onsite.linearizability.Operation;
import onsite.linearizability.SequentialModel;
import org.jspecify.annotations.Nullable;

/// Reads a history. docs/histories/README.md describes the format.
final class HistoryFileReader {
    private static final SizeLimit SIZE = new SizeLimit(100, "a history", "Record a shorter run.");
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final Path file;
    private final SequentialModel<?> model;
    private final HistoryRecorder recorder = new HistoryRecorder();
    private final Map<Integer, Operation> open = new HashMap<>();

    /// The line of each start and end.
    private final List<Integer> lines = new ArrayList<>();

    private long time = Long.MIN_VALUE;
    private int line;

    private HistoryFileReader(Path file, SequentialModel<?> model) {
        this.file = file;
        this.model = model;
    }

    /// @param lines the line in the file for each position in the history
    record Content(History history, List<Integer> lines) {}

    /// @throws BadInputException with the line of the first mistake
    static Content read(Path file, SequentialModel<?> model) {
        var reader = new HistoryFileReader(file, model);
        for (String text : text(file)) {
            reader.line++;
            if (!text.isBlank()) {
                reader.add(text);
            }
        }
        return new Content(reader.recorder.history(), reader.lines);
    }

    private static List<String> text(Path file) {
        try {
            var bytes = ByteBuffer.wrap(InputFile.read(file, SIZE));
            return TextFileDecoder.utf8(bytes).lines().toList();
        } catch (CharacterCodingException e) {
            throw new BadInputException(file + " isn't a text file in UTF-8.", e);
        }
    }

    private void add(String text) {
        JsonNode event = event(text);
        if (event.path("process").asText().equals("nemesis")) {
            return; // Jepsen writes down here which faults it caused.
        }
        if (!event.path("process").isInt()) {
            throw mistake("\"process\" must be the number of a client, such as 0");
        }
        checkTime(event.path("time"));
        int process = event.path("process").intValue();
        String type = event.path("type").asText();
        if (type.equals("invoke")) {
            invoke(process, event);
        } else {
            end(process, type, event);
        }
        lines.add(line);
    }

    private JsonNode event(String text) {
        try {
            JsonNode event = JSON.readTree(text);
            if (event.isObject()) {
                return event;
            }
        } catch (JsonProcessingException e) {
            throw new BadInputException(file + ":" + line + ": This line isn't valid JSON.", e);
        }
        throw mistake("Each line must be a JSON object, such as {\"process\":0,…}");
    }

    private void checkTime(JsonNode now) {
        if (now.isMissingNode() || now.isNull()) {
            return;
        }
        if (!now.isIntegralNumber()) {
            throw mistake("\"time\" must be a whole number of nanoseconds");
        }
        if (now.longValue() < time) {
            throw mistake("This happened before the line above it. Sort the lines by time");
        }
        time = now.longValue();
    }

    private void invoke(int process, JsonNode event) {
        String function = event.path("f").asText();
        if (function.isEmpty()) {
            throw mistake("\"f\" is missing: it names the operation, such as \"read\"");
        }
        Operation last = open.get(process);
        if (last != null) {
            throw mistake("Process %d can't start another operation before its %s from line %d has ended"
                    .formatted(process, last.function(), lines.get(last.call())));
        }
        Operation started = recorder.invoke(process, function, key(event), value(event.path("value")));
        model.mistake(started).ifPresent(this::refuse);
        open.put(process, started);
    }

    private void end(int process, String type, JsonNode event) {
        if (!List.of("ok", "fail", "info").contains(type)) {
            throw mistake("\"type\" must be invoke, ok, fail or info" + (type.isEmpty() ? "" : ", not " + type));
        }
        Operation started = open.remove(process);
        if (started == null) {
            throw mistake("Process " + process + " hasn't started an operation that could end here");
        }
        String function = event.path("f").asText(started.function());
        if (!function.equals(started.function())
                || (event.hasNonNull("key") && !key(event).equals(started.key()))) {
            throw mistake("Process %d started another operation in line %d: %s"
                    .formatted(process, lines.get(started.call()), started.function()));
        }
        switch (type) {
            case "ok" ->
                model.mistake(recorder.ok(process, value(event.path("value")))).ifPresent(this::refuse);
            case "fail" -> recorder.fail(process);
            default -> recorder.info(process);
        }
    }

    private static String key(JsonNode event) {
        JsonNode key = event.path("key");
        return key.isContainerNode() ? key.toString() : key.isNull() ? "" : key.asText();
    }

    private @Nullable Object value(JsonNode value) {
        try {
            return value.isMissingNode() ? null : JSON.treeToValue(value, Object.class);
        } catch (JsonProcessingException e) {
            throw new BadInputException(file + ":" + line + ": The value can't be read.", e);
        }
    }

    private void refuse(String sentence) {
        throw mistake(sentence);
    }

    private BadInputException mistake(String sentence) {
        return new BadInputException(file + ":" + line + ": " + sentence + ".");
    }
}
