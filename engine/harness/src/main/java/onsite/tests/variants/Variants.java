package onsite.tests.variants;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import onsite.exercise.Parameter;
import onsite.exercise.Signature;
import onsite.exercise.Type;
import onsite.tests.Calls;
import onsite.tests.Input;
import onsite.tests.ListValue;
import onsite.tests.TreeValue;

/// Selects the variants for a signature. A parameter's name, such as `edges`, `intervals` or `grid`, determines how an
/// `int[][]` or a `string[]` is interpreted.
public final class Variants {
    private static final Set<String> EDGES =
            Set.of("edges", "links", "dependencies", "prerequisites", "calls", "flights");
    private static final Set<String> INTERVALS = Set.of("intervals", "windows");
    private static final Set<String> GRIDS = Set.of("grid", "mesh", "board", "seats");

    private Variants() {}

    public static List<Variant<Input>> of(Signature signature) {
        return switch (signature) {
            case Signature.ClassOf type ->
                CallOrders.all().stream()
                        .map(variant -> at(0, variant, Calls.class::cast, Function.identity()))
                        .toList();
            case Signature.Function function -> ofArguments(function.method().parameters());
        };
    }

    /// Whether each row of the argument is an edge: two nodes, and perhaps a weight.
    public static boolean isEdgeList(Parameter parameter) {
        return EDGES.contains(parameter.name()) && parameter.type().toString().equals("int[][]");
    }

    /// Deeply nested forms of each string argument. They only fit strings that are full of
    /// brackets.
    public static List<Variant<Input>> nested(Signature signature) {
        var variants = new ArrayList<Variant<Input>>();
        if (signature instanceof Signature.Function function) {
            List<Parameter> parameters = function.method().parameters();
            for (int i = 0; i < parameters.size(); i++) {
                if (parameters.get(i).type() == Type.Scalar.STRING) {
                    variants.addAll(all(i, Nestings.all(), String.class::cast, Function.identity()));
                }
            }
        }
        return variants;
    }

    /// Interleaves the variants of all arguments. For two arguments of the same type, a variant that changes both
    /// comes first.
    private static List<Variant<Input>> ofArguments(List<Parameter> parameters) {
        var ofEach = new ArrayList<List<Variant<Input>>>();
        for (int i = 0; i < parameters.size(); i++) {
            ofEach.add(ofArgument(i, parameters.get(i)));
        }
        var variants = new ArrayList<Variant<Input>>();
        int most = ofEach.stream().mapToInt(List::size).max().orElse(0);
        for (int k = 0; k < most; k++) {
            for (int i = 0; i < ofEach.size(); i++) {
                if (k < ofEach.get(i).size()) {
                    Variant<Input> alone = ofEach.get(i).get(k);
                    for (int j = i + 1; j < ofEach.size(); j++) {
                        if (parameters.get(i).type().equals(parameters.get(j).type())
                                && k < ofEach.get(j).size()) {
                            Variant<Input> other = ofEach.get(j).get(k);
                            variants.add(new Variant<>(
                                    alone.name() + " in both",
                                    input -> other.change().apply(alone.change().apply(input))));
                        }
                    }
                    variants.add(alone);
                }
            }
        }
        return variants;
    }

    private static List<Variant<Input>> ofArgument(int i, Parameter parameter) {
        String name = parameter.name();
        return switch (parameter.type().toString()) {
            case "int[]" -> all(i, Sequences.all(), Variants::numbers, Variants::ints);
            case "long[]" -> all(i, Sequences.all(), long[].class::cast, Function.identity());
            case "ListNode" ->
                all(
                        i,
                        Sequences.all(),
                        value -> numbers(((ListValue) value).values()),
                        values -> new ListValue(ints(values), -1));
            case "string" -> all(i, Texts.all(), String.class::cast, Function.identity());
            case "string[]" ->
                GRIDS.contains(name)
                        ? all(i, Grids.all(), Variants::cells, Variants::rows)
                        : all(i, Words.all(), String[].class::cast, Function.identity());
            case "TreeNode" -> all(i, Trees.all(), TreeValue.class::cast, Function.identity());
            case "int[][]" -> ofRows(i, name);
            default -> List.of();
        };
    }

    private static List<Variant<Input>> ofRows(int i, String name) {
        if (EDGES.contains(name)) {
            return all(i, Edges.all(), int[][].class::cast, Function.identity());
        }
        if (INTERVALS.contains(name)) {
            return all(i, Intervals.all(), int[][].class::cast, Function.identity());
        }
        return all(
                i,
                Grids.all(),
                value -> Arrays.stream((int[][]) value).map(Variants::numbers).toArray(long[][]::new),
                rows -> Arrays.stream(rows).map(Variants::ints).toArray(int[][]::new));
    }

    private static <T> List<Variant<Input>> all(
            int i, List<Variant<T>> variants, Function<Object, T> read, Function<T, ?> write) {
        return variants.stream().map(variant -> at(i, variant, read, write)).toList();
    }

    /// Lifts a variant of one argument to a variant of the whole input.
    private static <T> Variant<Input> at(int i, Variant<T> variant, Function<Object, T> read, Function<T, ?> write) {
        return new Variant<>(variant.name(), input -> {
            var arguments = new ArrayList<>(input.arguments());
            T changed = variant.change().apply(read.apply(arguments.get(i)));
            arguments.set(i, write.apply(changed));
            return new Input(arguments);
        });
    }

    private static long[] numbers(Object ints) {
        return Arrays.stream((int[]) ints).asLongStream().toArray();
    }

    private static int[] ints(long[] numbers) {
        return Arrays.stream(numbers).mapToInt(Math::toIntExact).toArray();
    }

    private static long[][] cells(Object rows) {
        return Arrays.stream((String[]) rows)
                .map(row -> row.chars().asLongStream().toArray())
                .toArray(long[][]::new);
    }

    private static String[] rows(long[][] cells) {
        return Arrays.stream(cells)
                .map(row -> new String(ints(row), 0, row.length))
                .toArray(String[]::new);
    }
}
