package onsite.judge.tiny;

import static onsite.judge.tiny.TinyValueBuilder.NODES;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import onsite.exercise.Parameter;
import onsite.exercise.Signature;
import onsite.exercise.Type;
import onsite.tests.variants.Variants;

/// Generates a signature's inputs of one size and style: the arguments of a function, or the calls of a class.
final class InputEnumerator {
    private static final int NODES_MAX = 6;
    private static final int WORD_LENGTH_MAX = 3;

    /// Beyond this size, call sequences grow by two calls per size.
    private static final int SHORT_CALLS_MAX = 4;

    /// The placeholder method name for the parameters of a function or a constructor.
    private static final String NO_METHOD = "";

    private record Place(String method, String parameter) {}

    private final Signature signature;
    private final Map<Place, ParameterDomain> domains = new HashMap<>();
    private final ParameterDomain all = new ParameterDomain();

    /// Parameters that aren't always as long as the list or string before them.
    private final Set<String> ownLengths = new HashSet<>();

    /// Method parameters that sometimes decrease from one call to the next. The others are treated as timestamps.
    private final Set<Place> falling = new HashSet<>();

    InputEnumerator(Signature signature) {
        this.signature = signature;
    }

    /// Learns from one of the package's own tests.
    void see(JsonNode input, boolean isRandom) {
        switch (signature) {
            case Signature.Function function -> see(function.method().parameters(), input, isRandom);
            case Signature.ClassOf type -> {
                see(type.constructor(), input.get(0), isRandom);
                var before = new HashMap<Place, Long>();
                for (int i = 1; i < input.size(); i++) {
                    JsonNode call = input.get(i);
                    Signature.Method method = type.method(call.get(0).asText()).orElseThrow();
                    for (int k = 0; k < method.parameters().size(); k++) {
                        var place = new Place(
                                method.name(), method.parameters().get(k).name());
                        JsonNode argument = call.get(k + 1);
                        domain(place).see(argument, isRandom);
                        all.see(argument, isRandom);
                        Long last = before.put(place, argument.asLong());
                        if (!argument.isNumber() || (last != null && argument.asLong() < last)) {
                            falling.add(place);
                        }
                    }
                }
            }
        }
    }

    private void see(List<Parameter> parameters, JsonNode arguments, boolean isRandom) {
        int before = -1;
        for (int i = 0; i < parameters.size(); i++) {
            Parameter parameter = parameters.get(i);
            domain(new Place(NO_METHOD, parameter.name())).see(arguments.get(i), isRandom);
            all.see(arguments.get(i), isRandom);
            if (hasLength(parameter)) {
                if (ParameterDomain.length(arguments.get(i)) != before) {
                    ownLengths.add(parameter.name());
                }
                before = ParameterDomain.length(arguments.get(i));
            }
        }
    }

    private ParameterDomain domain(Place place) {
        return domains.computeIfAbsent(place, _ -> new ParameterDomain());
    }

    private static boolean hasLength(Parameter parameter) {
        return TinyValueBuilder.depth(parameter.type()) > 0;
    }

    /// False if a parameter has floating-point values, which correct solutions may round differently.
    boolean isPossible() {
        Stream<Parameter> parameters = switch (signature) {
            case Signature.Function function -> function.method().parameters().stream();
            case Signature.ClassOf type ->
                Stream.concat(
                        type.constructor().stream(),
                        type.methods().stream().flatMap(method -> method.parameters().stream()));
        };
        return parameters.allMatch(parameter -> TinyValueBuilder.supports(parameter.type()));
    }

    JsonNode input(int size, EnumerableSequenceKind style, GeneratorChoiceSource choices) {
        return switch (signature) {
            case Signature.Function function -> {
                List<Parameter> parameters = function.method().parameters();
                int most = parameters.stream().anyMatch(InputEnumerator::hasLength)
                        ? amountMax(size, style)
                        : 1 << (size / Math.max(1, parameters.size()));
                yield arguments(parameters, size, most, style, choices);
            }
            case Signature.ClassOf type -> calls(type, size, style, choices);
        };
    }

    /// The bound on scalar arguments: enough for a count or an index, and in some styles for a sum.
    private static int amountMax(int size, EnumerableSequenceKind style) {
        return style == EnumerableSequenceKind.WIDE
                        || style == EnumerableSequenceKind.GAPS
                        || style == EnumerableSequenceKind.POSITIVE
                ? 3 * size + 2
                : size;
    }

    /// The first list or string has the given size, and the others are at most as large.
    private ArrayNode arguments(
            List<Parameter> parameters,
            int size,
            int amountMax,
            EnumerableSequenceKind style,
            GeneratorChoiceSource choices) {
        boolean isGraph = parameters.stream().anyMatch(Variants::isEdgeList);
        int nodes = isGraph ? choices.between(1 + size / 3, Math.min(size + 2, NODES_MAX)) : 0;
        ArrayNode arguments = NODES.arrayNode();
        int length = -1;
        for (Parameter parameter : parameters) {
            ParameterDomain domain = domain(new Place(NO_METHOD, parameter.name()));
            var values = new TinyValueBuilder(domain, all, style, choices);
            if (Variants.isEdgeList(parameter)) {
                length = size;
                arguments.add(values.edges(size, nodes));
            } else if (hasLength(parameter)) {
                if (length < 0) {
                    length = Math.min(size, domain.longest(0));
                } else if (ownLengths.contains(parameter.name())) {
                    length = choices.between(domain.shortest(0), Math.min(size + 1, domain.longest(0)));
                }
                arguments.add(values.of(parameter.type(), length));
            } else if (parameter.type() == Type.Scalar.BOOLEAN) {
                arguments.add(values.of(parameter.type(), size));
            } else if (isGraph && arguments.isEmpty()) {
                arguments.add(nodes);
            } else {
                int most = isGraph ? nodes : amountMax;
                arguments.add(TinyValueBuilder.number(domain.amount(most, choices)));
            }
        }
        return arguments;
    }

    /// Generates a call sequence that ends with a query, because the effect of later calls couldn't be observed.
    private JsonNode calls(
            Signature.ClassOf type, int size, EnumerableSequenceKind style, GeneratorChoiceSource choices) {
        ArrayNode input = NODES.arrayNode();
        int small = 1 + size / 3;
        input.add(arguments(type.constructor(), small, small, style, choices));
        List<Signature.Method> queries = type.methods().stream()
                .filter(each -> each.result() != Type.Nothing.VOID)
                .toList();
        long clock = 0;
        for (int left = size + Math.max(0, size - SHORT_CALLS_MAX); left > 0; left--) {
            List<Signature.Method> methods = left == 1 && !queries.isEmpty() ? queries : type.methods();
            Signature.Method method = methods.get(choices.below(methods.size()));
            ArrayNode call = input.addArray().add(method.name());
            for (Parameter parameter : method.parameters()) {
                var place = new Place(method.name(), parameter.name());
                ParameterDomain domain = domain(place);
                var values = new TinyValueBuilder(domain, all, style, choices);
                if (!falling.contains(place) && TinyValueBuilder.isNumber(parameter.type())) {
                    clock += choices.between(style == EnumerableSequenceKind.TWO ? 0 : 1, 2);
                    call.add(TinyValueBuilder.number(clock));
                } else if (hasLength(parameter)) {
                    int longest = Math.min(domain.longest(0), Math.min(small, WORD_LENGTH_MAX));
                    call.add(values.of(parameter.type(), choices.between(domain.shortest(0), longest)));
                } else {
                    call.add(values.of(parameter.type(), small));
                }
            }
        }
        return input;
    }
}
