package onsite.app.platform.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.catalog.JsonSignatureValidator;
import onsite.exercise.Example;
import onsite.exercise.Parameter;
import onsite.exercise.Picture;
import onsite.exercise.Problem;
import onsite.exercise.Signature;

/// Builds the JSON from which `pictures.js` draws an input and its answers. Each method returns an empty
/// string if there's nothing to draw, so that the page doesn't load that script.
public final class ExamplePictures {
    /// Longer values are never small enough to draw. The script has a limit for each shape, too.
    private static final int CHARACTERS_MAX = 2_000;

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    private ExamplePictures() {}

    public static String ofExample(Problem problem, Example example) {
        return json(problem, example.input(), Map.of("Answer", example.answer()));
    }

    public static String ofInput(Problem problem, String input) {
        return json(problem, input, Map.of());
    }

    public static String ofResult(Problem problem, String input, Optional<String> expected, Optional<String> actual) {
        Map<String, String> answers = new LinkedHashMap<>();
        expected.ifPresent(value -> answers.put("Expected", value));
        actual.ifPresent(value -> answers.put("Yours", value));
        return json(problem, input, answers);
    }

    /// @param answers by caption
    private static String json(Problem problem, String input, Map<String, String> answers) {
        if (problem.pictures().isEmpty()) {
            return "";
        }
        // A stored input may be truncated, or belong to an earlier signature.
        Optional<JsonNode> valid = parse(input)
                .filter(it -> JsonSignatureValidator.inputMismatch(problem.signature(), it)
                        .isEmpty());
        if (valid.isEmpty()) {
            return "";
        }
        ObjectNode arguments = arguments(problem.signature(), valid.get());
        ArrayNode figures = JSON.createArrayNode();
        for (Picture picture : problem.pictures()) {
            if (picture.of().equals(Picture.ANSWER)) {
                answers.forEach((caption, text) -> parse(text)
                        .filter(value -> JsonSignatureValidator.answerMismatch(problem.signature(), valid.get(), value)
                                .isEmpty())
                        .ifPresent(value -> figures.add(figure(caption, picture, value))));
            } else {
                figures.add(figure(picture.of(), picture, arguments.path(picture.of())));
            }
        }
        return figures.isEmpty()
                ? ""
                : JSON.valueToTree(Map.of("input", arguments, "figures", figures))
                        .toString();
    }

    private static JsonNode figure(String name, Picture picture, JsonNode value) {
        return JSON.valueToTree(
                Map.of("name", name, "shape", picture.shape().id(), "options", picture.options(), "value", value));
    }

    private static ObjectNode arguments(Signature signature, JsonNode input) {
        return switch (signature) {
            case Signature.Function function -> named(function.method().parameters(), input);
            // The constructor's arguments come before the calls.
            case Signature.ClassOf type -> named(type.constructor(), input.path(0));
        };
    }

    private static ObjectNode named(List<Parameter> parameters, JsonNode values) {
        ObjectNode named = JSON.createObjectNode();
        for (int i = 0; i < parameters.size(); i++) {
            named.set(parameters.get(i).name(), values.path(i));
        }
        return named;
    }

    private static Optional<JsonNode> parse(String text) {
        try {
            return text.isBlank() || text.length() > CHARACTERS_MAX
                    ? Optional.empty()
                    : Optional.of(JSON.readTree(text));
        } catch (JsonProcessingException _) {
            return Optional.empty();
        }
    }
}
