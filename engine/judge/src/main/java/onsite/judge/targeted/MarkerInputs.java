package onsite.judge.targeted;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import onsite.exercise.Parameter;
import onsite.exercise.Signature;
import onsite.exercise.Type;

/// Renames the values of small inputs to those that programs use as markers, such as `-1`, `1001` or `'#'` for
/// "unset". Equal values stay equal, so the input keeps what made it a good test.
///
/// A marker is used only if the problem's other tests show that it's legal.
public final class MarkerInputs {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private static final String CHARACTERS = " #$*,-.0?_|";

    private static final long[] ROUND_NUMBERS = {100, 1_000, 10_000, 100_000, 1_000_000, 1_000_000_000};

    /// Plain numbers may set the amount of work, so only one input in this many has them renamed.
    private static final int AMOUNTS_PART = 8;

    private final Signature signature;
    private final NavigableSet<Long> seenNumbers = new TreeSet<>();
    private final NavigableSet<Long> seenCharacters = new TreeSet<>();

    public MarkerInputs(Signature signature) {
        this.signature = signature;
    }

    /// Learns which values are legal from another test.
    public void see(JsonNode input) {
        var _ = renamed(input, _ -> true, true, adding(seenNumbers), adding(seenCharacters));
    }

    /// Up to `count` distinct inputs, none of which is a source.
    public List<JsonNode> from(List<JsonNode> sources, int count) {
        List<Long> numbers = legalNumbers();
        List<Long> characters = CHARACTERS
                .chars()
                .mapToObj(character -> (long) character)
                .filter(seenCharacters::contains)
                .toList();
        var random = new Random(count);
        var inputs = new LinkedHashSet<JsonNode>();
        for (int i = 0; i < count && !sources.isEmpty(); i++) {
            JsonNode source = sources.get(random.nextInt(sources.size()));
            int only = random.nextInt(Math.max(1, source.size()));
            IntPredicate places = random.nextInt(3) == 0 ? place -> place == only : _ -> true;
            boolean amounts = i % AMOUNTS_PART == 0;
            var ownNumbers = new TreeSet<Long>();
            var ownCharacters = new TreeSet<Long>();
            var _ = renamed(source, places, false, adding(ownNumbers), adding(ownCharacters));
            JsonNode input = renamed(
                    source,
                    places,
                    amounts,
                    renaming(ownNumbers, numbers, random),
                    renaming(ownCharacters, characters, random));
            if (!input.toString().equals(source.toString())) {
                inputs.add(input);
            }
        }
        return List.copyOf(inputs);
    }

    /// 0, -1, the limits of `int`, and round numbers with their neighbors, as far as they lie among the numbers seen.
    private List<Long> legalNumbers() {
        LongStream round = LongStream.of(ROUND_NUMBERS)
                .flatMap(number -> LongStream.of(number - 1, number, number + 1))
                .flatMap(number -> LongStream.of(number, -number));
        return LongStream.concat(round, LongStream.of(0, -1, Integer.MIN_VALUE, Integer.MAX_VALUE))
                .filter(number ->
                        !seenNumbers.isEmpty() && seenNumbers.first() <= number && number <= seenNumbers.last())
                .sorted()
                .boxed()
                .toList();
    }

    private static LongUnaryOperator adding(NavigableSet<Long> seen) {
        return value -> {
            seen.add(value);
            return value;
        };
    }

    /// Renames either all values, keeping their order, or only one, since the others may be syntax or node numbers.
    private static LongUnaryOperator renaming(NavigableSet<Long> values, List<Long> markers, Random random) {
        if (values.isEmpty() || markers.isEmpty()) {
            return LongUnaryOperator.identity();
        }
        var from = new ArrayList<>(values);
        var to = new ArrayList<>(markers);
        Collections.shuffle(to, random);
        Map<Long, Long> names = new HashMap<>();
        if (from.size() <= to.size() && random.nextBoolean()) {
            List<Long> chosen = to.stream().limit(from.size()).sorted().toList();
            for (int i = 0; i < from.size(); i++) {
                names.put(from.get(i), chosen.get(i));
            }
        } else {
            names.put(from.get(random.nextInt(from.size())), to.getFirst());
        }
        return value -> names.getOrDefault(value, value);
    }

    /// Leaves a class's constructor and method names alone.
    ///
    /// @param places selects among a function's arguments
    /// @param amounts whether to rename a function's plain numbers, too
    private JsonNode renamed(
            JsonNode input,
            IntPredicate places,
            boolean amounts,
            LongUnaryOperator numbers,
            LongUnaryOperator characters) {
        ArrayNode result = NODES.arrayNode();
        for (int i = 0; i < input.size(); i++) {
            JsonNode part = input.get(i);
            if (signature instanceof Signature.Function function) {
                boolean renames = places.test(i)
                        && holdsValues(function.method().parameters().get(i))
                        && (amounts || !part.isNumber());
                result.add(renames ? renamed(part, numbers, characters) : part);
            } else if (i == 0) {
                result.add(part);
            } else {
                ArrayNode call = result.addArray().add(part.get(0));
                part.valueStream().skip(1).forEach(argument -> call.add(renamed(argument, numbers, characters)));
            }
        }
        return result;
    }

    /// The numbers of the other node types include positions.
    private static boolean holdsValues(Parameter parameter) {
        return parameter.type() != Type.Linked.GRAPH_NODE && parameter.type() != Type.Linked.RANDOM_NODE;
    }

    private static JsonNode renamed(JsonNode value, LongUnaryOperator numbers, LongUnaryOperator characters) {
        if (value.isIntegralNumber()) {
            return NODES.numberNode(numbers.applyAsLong(value.longValue()));
        }
        if (value.isTextual()) {
            var text = new StringBuilder();
            value.asText().chars().forEach(character -> text.append((char) characters.applyAsLong(character)));
            return NODES.textNode(text.toString());
        }
        if (value.isArray()) {
            ArrayNode elements = NODES.arrayNode();
            value.forEach(element -> elements.add(renamed(element, numbers, characters)));
            return elements;
        }
        return value;
    }
}
