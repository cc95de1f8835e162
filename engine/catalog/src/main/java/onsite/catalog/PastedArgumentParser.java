package onsite.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.catalog.InputScanner.Raw;
import onsite.catalog.text.ErrorText;
import onsite.exercise.Parameter;
import onsite.exercise.Signature;
import onsite.exercise.Type;
import onsite.exercise.text.HumanFormat;

/// Parses a function's inputs as candidates write or paste them. Arguments may be unnamed, or use another site's names.
/// Surplus arguments start the next input.
final class PastedArgumentParser {
    private final Signature.Function function;
    private final List<Parameter> parameters;
    private final JsonNode sample;

    /// @param sample an input of the same problem, which error messages show
    PastedArgumentParser(Signature.Function function, JsonNode sample) {
        this.function = function;
        this.parameters = function.method().parameters();
        this.sample = sample;
    }

    private record Argument(String name, Raw value) {}

    List<JsonNode> inputs(String text) {
        List<Argument> arguments = arguments(text);
        int size = parameters.size();
        if (size == 0 && arguments.isEmpty()) {
            return List.of(JsonNodeFactory.instance.arrayNode());
        }
        if (size == 0 || arguments.isEmpty() || arguments.size() % size != 0) {
            throw new InputNotationException(FunctionArgumentNotation.lastLine(text), expectedArguments());
        }
        return IntStream.range(0, arguments.size() / size)
                .mapToObj(i -> input(arguments.subList(i * size, (i + 1) * size)))
                .toList();
    }

    private List<Argument> arguments(String text) {
        var arguments = new ArrayList<Argument>();
        var cursor = new InputScanner(text);
        cursor.skipBlank();
        while (!cursor.atEnd()) {
            String name = cursor.label().orElse("");
            cursor.skipBlank();
            Raw value = value(cursor, name.isEmpty() ? "an argument" : name);
            if (isCycle(value) && !arguments.isEmpty()) {
                Argument list = arguments.removeLast();
                arguments.add(new Argument(list.name(), withCycle(list.value(), value)));
            } else if (!name.equals(FunctionArgumentNotation.ANSWER)) {
                arguments.add(new Argument(ours(name), value));
            }
            cursor.skipSeparator();
        }
        return arguments;
    }

    /// `max_len` is `maxLen`, and `K` is `k`.
    private String ours(String name) {
        List<String> alike = parameters.stream()
                .map(Parameter::name)
                .filter(name.replace("_", "")::equalsIgnoreCase)
                .toList();
        return alike.size() == 1 ? alike.getFirst() : name;
    }

    private Raw value(InputScanner cursor, String owner) {
        try {
            return cursor.value(owner, false);
        } catch (InputNotationException e) {
            throw new InputNotationException(e.line(), e.sentence() + ": " + expectedArguments());
        }
    }

    /// Other sites write a list with a cycle as `head = [3,2,0], pos = 1`.
    private boolean isCycle(Raw value) {
        return parameters.size() == 1
                && parameters.getFirst().type() == Type.Linked.LIST_NODE
                && value.text().matches("-?\\d+");
    }

    private static Raw withCycle(Raw list, Raw position) {
        return position.text().startsWith("-")
                ? list
                : new Raw("{\"values\":" + list.text() + ",\"cycle\":" + position.text() + "}", list.line());
    }

    /// Matches arguments to parameters by name, then fills the remaining parameters by position.
    private JsonNode input(List<Argument> arguments) {
        Map<String, Argument> named = new HashMap<>();
        var others = new ArrayDeque<Argument>();
        for (Argument each : arguments) {
            boolean known = parameters.stream().anyMatch(p -> p.name().equals(each.name()));
            if (!known || named.putIfAbsent(each.name(), each) != null) {
                others.add(each);
            }
        }
        ArrayNode input = JsonNodeFactory.instance.arrayNode();
        for (Parameter parameter : parameters) {
            Argument argument = named.get(parameter.name());
            input.add(value(parameter, argument == null ? others.remove().value() : argument.value()));
        }
        return input;
    }

    private JsonNode value(Parameter parameter, Raw raw) {
        return LimitedJsonParser.read(raw.text())
                .map(value -> value.isArray() && isNestedList(parameter) ? TextNode.valueOf(value.toString()) : value)
                .map(value -> PastedValueConverter.ours(
                        parameter.type(), value, function.method().letters()))
                .filter(value ->
                        JsonSignatureValidator.mismatch(parameter.type(), value).isEmpty())
                .orElseThrow(() -> new InputNotationException(
                        raw.line(),
                        "expected %s for %s, as in %s, but found %s"
                                .formatted(
                                        parameter.type(),
                                        parameter.name(),
                                        shown(parameter),
                                        ErrorText.shortened(raw.text()))));
    }

    /// Tests hold a nested list as a string, but people write it without the quotes.
    private boolean isNestedList(Parameter parameter) {
        String example = sample.path(function.position(parameter.name())).asText();
        return example.matches("\\[[\\[\\],-]*+\\d[\\[\\],\\d-]*+");
    }

    private String expectedArguments() {
        return parameters.isEmpty()
                ? "expected nothing, because " + function.method().name() + " has no parameters"
                : "expected "
                        + HumanFormat.list(
                                parameters.stream().map(Parameter::name).toList())
                        + ", as in "
                        + parameters.stream().map(this::shown).collect(Collectors.joining(", "));
    }

    private String shown(Parameter parameter) {
        int position = function.position(parameter.name());
        return parameter.name() + " = "
                + ErrorText.shortened(JsonSignatureValidator.canonical(parameter.type(), sample.get(position)));
    }
}
