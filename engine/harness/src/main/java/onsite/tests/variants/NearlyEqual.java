package onsite.tests.variants;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntBinaryOperator;
import onsite.tests.Input;
import onsite.tests.ListValue;
import onsite.tests.TreeValue;
import org.jspecify.annotations.Nullable;

/// Variants of a whole input in which all values are equal but the very last. They're the worst case for a search that
/// stops at the first mismatch, or that visits every match. The last value defeats a special case for equal values.
///
/// The plain numbers of the input, such as a target or the width of a window, decide whether nothing or everything
/// matches. Each list has alternatives: use the first that's valid.
public final class NearlyEqual {
    private NearlyEqual() {}

    /// A target is out of reach, and a window is wide.
    public static List<Variant<Input>> withLargeNumbers() {
        var variants = new ArrayList<>(with(", with wide ranges", (_, length) -> length / 2));
        variants.addAll(with("", (number, _) -> number));
        return variants;
    }

    /// Zeros add up to the target in every way.
    public static List<Variant<Input>> withSmallNumbers() {
        var variants = new ArrayList<>(with(", with zeros", (_, _) -> 0));
        variants.addAll(with(", with ones", (_, _) -> 1));
        return variants;
    }

    /// @param numbers computes a plain number from its former value and the length of the longest sequence
    private static List<Variant<Input>> with(String name, IntBinaryOperator numbers) {
        return List.of(
                new Variant<>("nearly all values are equal" + name, input -> filled(input, 0, numbers)),
                new Variant<>("nearly all values are 1" + name, input -> filled(input, 1, numbers)));
    }

    private static Input filled(Input input, int common, IntBinaryOperator numbers) {
        List<Object> given = input.arguments();
        int length = given.stream().mapToInt(NearlyEqual::length).max().orElse(0);
        if (length < 2) {
            throw new Variant.Misfit("there is no sequence");
        }
        int last = given.size() - 1;
        while (length(given.get(last)) < 2) {
            last--;
        }
        String letters = given.stream()
                .filter(argument -> argument instanceof String && length(argument) >= 2)
                .map(text -> String.join("", Texts.letters((String) text)))
                .findFirst()
                .orElse("");
        var arguments = new ArrayList<Object>();
        for (Object argument : given) {
            int odd = arguments.size() == last ? 1 : 0;
            if (argument instanceof Integer number) {
                arguments.add(numbers.applyAsInt(number, length));
            } else if (length(argument) < 2) {
                arguments.add(argument);
            } else if (argument instanceof String text) {
                arguments.add(letters.substring(0, 1).repeat(text.length() - 1) + letters.charAt(odd));
            } else {
                arguments.add(filled(argument, common, common + odd));
            }
        }
        return new Input(arguments);
    }

    private static Object filled(Object sequence, int common, int last) {
        return switch (sequence) {
            case int[] values -> ints(values.length, common, last);
            case long[] values ->
                Arrays.stream(ints(values.length, common, last)).asLongStream().toArray();
            case ListValue(int[] values, int cycle) -> new ListValue(ints(values.length, common, last), cycle);
            case int[][] rows -> {
                int[][] filled = new int[rows.length][];
                Arrays.setAll(filled, i -> ints(rows[i].length, common, i == rows.length - 1 ? last : common));
                yield filled;
            }
            case TreeValue tree -> {
                var levels = new ArrayList<@Nullable Integer>(tree.levels());
                levels.replaceAll(value -> value == null ? null : (Integer) common);
                levels.set(levels.size() - 1, last);
                yield new TreeValue(levels);
            }
            default -> sequence;
        };
    }

    private static int[] ints(int length, int common, int last) {
        int[] values = new int[length];
        Arrays.setAll(values, i -> i == length - 1 ? last : common);
        return values;
    }

    /// 0 for anything that can't be filled.
    private static int length(Object argument) {
        return switch (argument) {
            case int[] values -> values.length;
            case long[] values -> values.length;
            case ListValue list -> list.values().length;
            case int[][] rows -> rows.length;
            case TreeValue tree -> tree.size();
            case String text -> text.length();
            default -> 0;
        };
    }
}
