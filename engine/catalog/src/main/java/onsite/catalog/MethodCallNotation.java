package onsite.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.catalog.InputScanner.Raw;
import onsite.catalog.text.ErrorText;
import onsite.exercise.Parameter;
import onsite.exercise.Signature;
import onsite.exercise.Signature.Method;
import onsite.exercise.Type;

/// Inputs of a class: its constructor and then its methods, one call per line. In an example, each
/// call that returns something is followed by `= result`.
record MethodCallNotation(Signature.ClassOf type) {
    private record Call(String name, List<Raw> arguments, Optional<Raw> result, int line) {}

    /// Parses inputs as candidates write or paste them. Each begins with a constructor call.
    List<JsonNode> inputs(String text) {
        if (isIterator() && !text.contains("(") && !text.contains("\"")) {
            return iterations(text);
        }
        List<Call> calls = text.strip().startsWith("[") ? listed(text) : calls(text);
        var inputs = new ArrayList<JsonNode>();
        int begin = 0;
        for (int i = 1; i <= calls.size(); i++) {
            if (i == calls.size() || calls.get(i).name().equals(type.name())) {
                inputs.add(input(calls.subList(begin, i)));
                begin = i;
            }
        }
        return inputs;
    }

    /// Whether the class does nothing but iterate over the numbers of its arguments.
    private boolean isIterator() {
        return type.methods().stream()
                        .map(Method::toString)
                        .sorted()
                        .toList()
                        .equals(List.of("hasNext() -> boolean", "next() -> int"))
                && !type.constructor().isEmpty()
                && type.constructor().stream().allMatch(each -> each.type().equals(new Type.ListOf(Type.Scalar.INT)));
    }

    /// Other sites give only an iterator's arguments, and iterate to the end.
    private List<JsonNode> iterations(String text) {
        var constructor = new Signature.Function(
                new Method(type.name(), type.constructor(), Type.Scalar.INT), new Signature.Answer.Returned());
        ArrayNode sample = JsonNodeFactory.instance.arrayNode();
        type.constructor().forEach(_ -> sample.addArray().add(1).add(2));
        var inputs = new ArrayList<JsonNode>();
        for (JsonNode arguments : new PastedArgumentParser(constructor, sample).inputs(text)) {
            ArrayNode input = JsonNodeFactory.instance.arrayNode().add(arguments);
            int numbers = arguments.valueStream().mapToInt(JsonNode::size).sum();
            for (int i = 0; i < numbers; i++) {
                input.addArray().add("hasNext");
                input.addArray().add("next");
            }
            input.addArray().add("hasNext");
            inputs.add(input);
        }
        return inputs;
    }

    /// Other sites list the names of all calls, and then their arguments: `["LRUCache","get"]` and
    /// `[[2],[1]]`.
    private List<Call> listed(String text) {
        var calls = new ArrayList<Call>();
        var cursor = new InputScanner(text);
        cursor.skipBlank();
        while (!cursor.atEnd()) {
            int line = cursor.line();
            JsonNode names = list(cursor);
            JsonNode arguments = list(cursor);
            if (names.size() != arguments.size()) {
                throw new InputNotationException(line, expectedCalls());
            }
            for (int i = 0; i < names.size(); i++) {
                List<Raw> values = arguments
                        .get(i)
                        .valueStream()
                        .map(v -> new Raw(v.toString(), line))
                        .toList();
                calls.add(new Call(ours(names.get(i).asText()), values, Optional.empty(), line));
            }
        }
        return calls;
    }

    private JsonNode list(InputScanner cursor) {
        int line = cursor.line();
        JsonNode list = (cursor.atEnd()
                        ? Optional.<JsonNode>empty()
                        : LimitedJsonParser.read(
                                cursor.value("the list of calls", false).text()))
                .filter(JsonNode::isArray)
                .orElseThrow(() -> new InputNotationException(line, expectedCalls()));
        cursor.skipSeparator();
        return list;
    }

    private String expectedCalls() {
        Method method = type.methods().getFirst();
        return "expected one call per line, as in %s and %s"
                .formatted(form(type.name(), type.constructor()), form(method.name(), method.parameters()));
    }

    /// Maps a `knownAs` alias of the class or of a method, or a method's name with other capitals, to our name for it.
    private String ours(String name) {
        if (name.equals(type.name()) || type.method(name).isPresent()) {
            return name;
        }
        return type.knownAs().filter(name::equals).isPresent()
                ? type.name()
                : type.methods().stream()
                        .filter(method -> method.name().equalsIgnoreCase(name.replace("_", ""))
                                || method.knownAs().filter(name::equals).isPresent())
                        .map(Method::name)
                        .findFirst()
                        .orElse(name);
    }

    FunctionArgumentNotation.Solved solved(String text) {
        List<Call> calls = calls(text);
        JsonNode input = input(calls);
        ArrayNode results = JsonNodeFactory.instance.arrayNode();
        for (Call call : calls) {
            Optional<Method> method = type.method(call.name());
            Type result = method.map(Method::result).orElse(Type.Nothing.VOID);
            if (result == Type.Nothing.VOID) {
                requireNoResult(call);
            }
            if (method.isPresent()) {
                results.add(result(call, result));
            }
        }
        return new FunctionArgumentNotation.Solved(input, results);
    }

    private static void requireNoResult(Call call) {
        if (call.result().isPresent()) {
            throw new InputNotationException(
                    call.line(),
                    call.name()
                            + " returns nothing: remove = "
                            + ErrorText.shortened(call.result().get().text()));
        }
    }

    private static JsonNode result(Call call, Type type) {
        if (type == Type.Nothing.VOID) {
            return NullNode.getInstance();
        }
        Raw raw = call.result()
                .orElseThrow(() -> new InputNotationException(
                        call.line(),
                        call.name() + " has no result: write = " + ExampleValues.literal(type) + " after the call"));
        return NotationValueParser.read("the result of " + call.name(), type, raw);
    }

    private List<Call> calls(String text) {
        List<Call> calls = new ArrayList<>();
        var cursor = new InputScanner(text);
        cursor.skipBlank();
        while (!cursor.atEnd()) {
            calls.add(call(cursor));
            cursor.skipBlank();
        }
        if (calls.isEmpty()) {
            throw new InputNotationException(
                    1, "there is no call: begin with " + form(type.name(), type.constructor()));
        }
        return calls;
    }

    private Call call(InputScanner cursor) {
        int line = cursor.line();
        String rest = cursor.restOfLine();
        String name = cursor.word().orElse("");
        cursor.skipSpaces();
        if (name.isEmpty() || !cursor.take('(')) {
            throw new InputNotationException(line, expectedCalls() + ", but found " + ErrorText.shortened(rest));
        }
        List<Raw> arguments = arguments(cursor, name);
        cursor.skipSpaces();
        Optional<Raw> result = Optional.empty();
        if (cursor.take('=')) {
            cursor.skipSpaces();
            result = Optional.of(cursor.value("the result of " + name, false));
        }
        cursor.take(',');
        return new Call(ours(name), arguments, result, line);
    }

    private static List<Raw> arguments(InputScanner cursor, String name) {
        List<Raw> arguments = new ArrayList<>();
        cursor.skipBlank();
        while (!cursor.take(')')) {
            if (cursor.atEnd()) {
                throw new InputNotationException(cursor.line(), "the call of " + name + " has no closing parenthesis");
            }
            arguments.add(cursor.value("argument " + (arguments.size() + 1) + " of " + name, true));
            cursor.skipBlank();
            if (cursor.take(',')) {
                cursor.skipBlank();
            }
        }
        return arguments;
    }

    private JsonNode input(List<Call> calls) {
        ArrayNode input = JsonNodeFactory.instance.arrayNode();
        for (Call call : calls) {
            boolean first = input.isEmpty();
            ArrayNode written = input.addArray();
            List<Parameter> parameters;
            if (first) {
                requireConstructor(call);
                parameters = type.constructor();
            } else {
                parameters = method(call).parameters();
                written.add(call.name());
            }
            if (call.arguments().size() != parameters.size()) {
                throw new InputNotationException(
                        call.line(),
                        JsonSignatureValidator.wrongCount(
                                call.name(), parameters, call.arguments().size()));
            }
            for (int i = 0; i < parameters.size(); i++) {
                Parameter parameter = parameters.get(i);
                written.add(NotationValueParser.read(
                        parameter.name(), parameter.type(), call.arguments().get(i)));
            }
        }
        return input;
    }

    private void requireConstructor(Call call) {
        if (!call.name().equals(type.name())) {
            throw new InputNotationException(
                    call.line(),
                    "begin with %s, not with %s"
                            .formatted(form(type.name(), type.constructor()), ErrorText.quoted(call.name())));
        }
    }

    private Method method(Call call) {
        List<String> names = type.methods().stream().map(Method::name).toList();
        return type.method(call.name())
                .orElseThrow(() -> new InputNotationException(
                        call.line(),
                        type.name()
                                + " has no method "
                                + ErrorText.quoted(call.name())
                                + ": write "
                                + String.join(", ", names)
                                + ErrorText.suggestion(call.name(), names)));
    }

    private static String form(String name, List<Parameter> parameters) {
        return parameters.stream()
                .map(p -> ExampleValues.literal(p.type()))
                .collect(Collectors.joining(", ", name + "(", ")"));
    }

    /// @param input must match the signature
    String show(JsonNode input, Optional<JsonNode> results) {
        var text = new StringBuilder();
        appendCall(text, type.name(), type.constructor(), input.get(0), 0);
        for (int i = 1; i < input.size(); i++) {
            JsonNode call = input.get(i);
            Method method = type.method(call.get(0).textValue()).orElseThrow();
            text.append('\n');
            appendCall(text, method.name(), method.parameters(), call, 1);
            if (results.isPresent() && method.result() != Type.Nothing.VOID) {
                text.append(" = ");
                CanonicalJson.append(text, method.result(), results.get().get(i - 1));
            }
        }
        return text.toString();
    }

    private static void appendCall(
            StringBuilder text, String name, List<Parameter> parameters, JsonNode list, int skipped) {
        text.append(name).append('(');
        for (int i = 0; i < parameters.size(); i++) {
            text.append(i > 0 ? ", " : "");
            CanonicalJson.append(text, parameters.get(i).type(), list.get(i + skipped));
        }
        text.append(')');
    }
}
