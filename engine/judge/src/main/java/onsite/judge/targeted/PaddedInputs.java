package onsite.judge.targeted;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.exercise.Parameter;
import onsite.exercise.Type;

/// Puts a small input at the start or the end of a long, dull one. A program that skips part of its input, or gives up
/// after some steps, then misses the answer.
public final class PaddedInputs {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /// Padding stays well below the largest tests, so that it's never the reason for a timeout.
    private static final int LENGTH_PART = 3;

    /// The padding of a short input is this much longer than twice the small input.
    private static final int SHORT_MARGIN = 8;

    public enum Filler {
        /// The start of a scale test.
        SCALE_TEST,
        /// One element of the small input, again and again.
        REPEATED,
        /// Distinct numbers that continue a sorted input.
        RISING
    }

    /// How to pad a small input to any length.
    ///
    /// @param places the positions of the arguments to pad
    /// @param scaleTest a large input of the problem
    /// @param pick selects the element to repeat
    public record Recipe(
            JsonNode small, boolean isAtEnd, Filler filler, List<Integer> places, JsonNode scaleTest, int pick) {

        /// The least length at which the small input lies in one third of the whole.
        public int shortLength() {
            return 3 * length(small.get(places.getFirst())) + SHORT_MARGIN;
        }

        public int lengthMax() {
            return length(scaleTest.get(places.getFirst())) / LENGTH_PART;
        }

        public JsonNode padded(int length) {
            return build(length, true);
        }

        /// The same input with filler in place of the small one. If that changes the answer, the small one matters.
        public JsonNode fillerOnly(int length) {
            return build(length, false);
        }

        private JsonNode build(int length, boolean includesSmall) {
            int own = length(small.get(places.getFirst()));
            ArrayNode input = NODES.arrayNode();
            for (int i = 0; i < small.size(); i++) {
                JsonNode argument = small.get(i);
                if (!places.contains(i)) {
                    input.add(argument);
                    continue;
                }
                int count = includesSmall ? length - own : length;
                var elements = new ArrayList<>(
                        IntStream.range(0, count).mapToObj(fill(i, count)).toList());
                if (includesSmall) {
                    elements.addAll(isAtEnd ? count : 0, elements(argument));
                }
                input.add(
                        argument.isTextual()
                                ? NODES.textNode(
                                        elements.stream().map(JsonNode::asText).collect(Collectors.joining()))
                                : NODES.arrayNode().addAll(elements));
            }
            return input;
        }

        private IntFunction<JsonNode> fill(int place, int count) {
            JsonNode argument = small.get(place);
            return switch (filler) {
                case SCALE_TEST -> i -> element(scaleTest.get(place), i);
                case REPEATED -> _ -> element(argument, pick % length(argument));
                case RISING -> {
                    var range =
                            argument.valueStream().mapToLong(JsonNode::asLong).summaryStatistics();
                    long first = isAtEnd ? range.getMin() - 2L * count : range.getMax() + 2;
                    yield i -> NODES.numberNode(first + 2L * i);
                }
            };
        }
    }

    private final List<Parameter> parameters;

    /// For each scale family, a large input and the arguments that grow.
    private final List<Family> families = new ArrayList<>();

    private record Family(JsonNode large, List<Integer> growing) {}

    public PaddedInputs(List<Parameter> parameters) {
        this.parameters = parameters;
    }

    /// Learns from two sizes of a scale family which arguments can be long, and how long.
    public void see(JsonNode smaller, JsonNode larger) {
        List<Integer> growing = IntStream.range(0, parameters.size())
                .filter(i -> isSequence(parameters.get(i).type()) && length(larger.get(i)) > length(smaller.get(i)))
                .boxed()
                .toList();
        if (!growing.isEmpty()) {
            families.add(new Family(larger, growing));
        }
    }

    private static boolean isSequence(Type type) {
        return type instanceof Type.ArrayOf
                || type instanceof Type.ListOf
                || type == Type.Scalar.STRING
                || type == Type.Linked.LIST_NODE;
    }

    /// Up to `count` recipes, for both ends and all fillers.
    public List<Recipe> from(List<JsonNode> sources, int count) {
        var random = new Random(count);
        var recipes = new ArrayList<Recipe>();
        for (int i = 0; i < count && !sources.isEmpty() && !families.isEmpty(); i++) {
            recipe(sources.get(random.nextInt(sources.size())), random).ifPresent(recipes::add);
        }
        return recipes;
    }

    private Optional<Recipe> recipe(JsonNode small, Random random) {
        Family family = families.get(random.nextInt(families.size()));
        int one = family.growing().get(random.nextInt(family.growing().size()));
        // Arguments that are equally long in both inputs belong together, like names and their times.
        List<Integer> places = family.growing().stream()
                .filter(i ->
                        length(family.large().get(i)) == length(family.large().get(one))
                                && length(small.get(i)) == length(small.get(one)))
                .toList();
        Filler filler = Filler.values()[random.nextInt(Filler.values().length)];
        boolean fits = places.stream()
                .map(small::get)
                .allMatch(argument -> length(argument) > 0 && (filler != Filler.RISING || canRise(argument)));
        var recipe = new Recipe(small, random.nextBoolean(), filler, places, family.large(), random.nextInt(1 << 10));
        return Optional.of(recipe).filter(each -> fits && each.shortLength() <= each.lengthMax());
    }

    /// Whether it's a list of numbers that can be continued without an overflow.
    private static boolean canRise(JsonNode sequence) {
        return sequence.isArray()
                && sequence.valueStream()
                        .allMatch(value -> value.isInt() && Math.abs(value.longValue()) < Integer.MAX_VALUE / 2);
    }

    /// 0 for a number, and for a list with a cycle.
    private static int length(JsonNode value) {
        if (value.isTextual()) {
            return value.asText().length();
        }
        return value.isArray() ? value.size() : 0;
    }

    private static JsonNode element(JsonNode sequence, int index) {
        return sequence.isTextual()
                ? NODES.textNode(String.valueOf(sequence.asText().charAt(index)))
                : sequence.get(index);
    }

    private static List<JsonNode> elements(JsonNode sequence) {
        return IntStream.range(0, length(sequence))
                .mapToObj(i -> element(sequence, i))
                .toList();
    }
}
