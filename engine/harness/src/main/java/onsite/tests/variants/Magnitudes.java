package onsite.tests.variants;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import onsite.tests.Calls;
import onsite.tests.Input;
import onsite.tests.ListValue;
import onsite.tests.Rand;
import onsite.tests.TreeValue;
import org.jspecify.annotations.Nullable;

/// Scales an input's numbers up to the limits of the constraints. Small numbers hide overflows, undersized tables, and
/// sentinel values that real data can reach.
///
/// Some of the numbers are multiplied by a common factor, such as all weights, or coins and amount together, so a
/// solvable input stays solvable.
public final class Magnitudes {
    private static final int COLUMNS_MAX = 4;
    private static final int DOUBLINGS = 31;
    private static final int STEPS = 5;

    /// Numbers that can't reach this either set the amount of work or fit any type.
    private static final long SHIFT_MIN = 1L << 24;

    private Magnitudes() {}

    /// Multiplies a random subset of the numbers by nearly the largest valid factor. With `amounts`, uses at most
    /// an eighth of that factor, because large amounts are slow.
    ///
    /// @param amounts whether to also scale scalar parameters, which may set the amount of work
    /// @param written serializes the input as JSON; empty if it violates a constraint
    public static Optional<String> raised(
            Input input, boolean amounts, Rand random, Function<Input, Optional<String>> written) {
        Set<String> some = some(places(input, amounts), random);
        if (some.isEmpty()) {
            return Optional.empty();
        }
        long factor = 1;
        Optional<String> raised = Optional.empty();
        for (int i = 0; i < DOUBLINGS; i++) {
            Optional<String> twice = multiplied(input, some, 2 * factor, written);
            if (twice.isEmpty() || twice.equals(raised)) {
                break;
            }
            raised = twice;
            factor *= 2;
        }
        long step = factor / 2;
        for (int i = 0; i < STEPS && step > 0 && raised.isPresent(); i++, step /= 2) {
            Optional<String> more = multiplied(input, some, factor + step, written);
            if (more.isPresent()) {
                raised = more;
                factor += step;
            }
        }
        int bits = Long.SIZE - Long.numberOfLeadingZeros(factor);
        return amounts
                ? multiplied(input, some, factor >> random.between(Math.min(3, bits - 1), bits - 1), written)
                : raised;
    }

    /// Shifts a random subset of the numbers as far up or down as is valid. Adjacent values then differ by less
    /// than `float` or `double` precision, and some hit the exact bounds of the constraints.
    public static Optional<String> crowded(Input input, Rand random, Function<Input, Optional<String>> written) {
        Set<String> all = places(input, false);
        Set<String> some = random.chance(0.5) ? all : some(all, random);
        long sign = random.chance(0.7) ? 1 : -1;
        if (some.isEmpty() || shifted(input, some, sign * SHIFT_MIN, written).isEmpty()) {
            return Optional.empty();
        }
        long shift = 0;
        for (long step = 1L << (Long.SIZE - 2); step > 0; step /= 2) {
            if (shifted(input, some, sign * (shift + step), written).isPresent()) {
                shift += step;
            }
        }
        return shifted(input, some, sign * shift, written);
    }

    private static Set<String> some(Set<String> places, Rand random) {
        var some = new HashSet<String>();
        for (String place : places) {
            if (random.chance(0.5)) {
                some.add(place);
            }
        }
        return some;
    }

    private static Optional<String> shifted(
            Input input, Set<String> some, long shift, Function<Input, Optional<String>> written) {
        return applied(input, some, number -> Math.addExact(number, shift), written);
    }

    /// The groups of numbers that can be scaled independently: a parameter, or one of its columns.
    private static Set<String> places(Input input, boolean amounts) {
        var places = new LinkedHashSet<String>();
        changed(input, place -> {
            places.add(place);
            return UnaryOperator.identity();
        });
        for (int i = 0; i < input.arguments().size(); i++) {
            if (!amounts && input.arguments().get(i) instanceof Number) {
                places.remove(i + "");
            }
        }
        return places;
    }

    private static Optional<String> multiplied(
            Input input, Set<String> some, long factor, Function<Input, Optional<String>> written) {
        return applied(input, some, number -> Math.multiplyExact(number, factor), written);
    }

    private static Optional<String> applied(
            Input input, Set<String> some, UnaryOperator<Long> change, Function<Input, Optional<String>> written) {
        try {
            return written.apply(changed(input, place -> some.contains(place) ? change : UnaryOperator.identity()));
        } catch (RuntimeException e) {
            return Optional.empty(); // too large for its type
        }
    }

    private static Input changed(Input input, Function<String, UnaryOperator<Long>> change) {
        var arguments = new ArrayList<Object>();
        for (Object argument : input.arguments()) {
            arguments.add(changed(argument, arguments.size() + "", change));
        }
        return new Input(arguments);
    }

    private static Object changed(Object value, String place, Function<String, UnaryOperator<Long>> change) {
        return switch (value) {
            case Integer number -> Math.toIntExact(change.apply(place).apply((long) number));
            case Long number -> change.apply(place).apply(number);
            case int[] numbers -> changed(numbers, change.apply(place));
            case long[] numbers -> {
                UnaryOperator<Long> by = change.apply(place);
                yield Arrays.stream(numbers).map(by::apply).toArray();
            }
            case int[][] rows ->
                Arrays.stream(rows).map(row -> row(row, place, change)).toArray(int[][]::new);
            case ListValue(int[] values, int cycle) -> new ListValue(changed(values, change.apply(place)), cycle);
            case TreeValue tree -> {
                UnaryOperator<Long> by = change.apply(place);
                yield new TreeValue(tree.levels().stream()
                        .<@Nullable Integer>map(
                                node -> node == null ? null : (Integer) Math.toIntExact(by.apply((long) node)))
                        .toList());
            }
            case Calls calls ->
                new Calls(
                        arguments(calls.constructor(), place, change),
                        calls.calls().stream()
                                .map(call -> new Calls.Call(
                                        call.method(), arguments(call.arguments(), call.method(), change)))
                                .toList());
            case Object other -> other;
        };
    }

    private static List<Object> arguments(
            List<Object> arguments, String place, Function<String, UnaryOperator<Long>> change) {
        var changed = new ArrayList<Object>();
        for (Object argument : arguments) {
            changed.add(changed(argument, place + " " + changed.size(), change));
        }
        return changed;
    }

    private static int[] row(int[] row, String place, Function<String, UnaryOperator<Long>> change) {
        if (row.length > COLUMNS_MAX) {
            return changed(row, change.apply(place));
        }
        int[] changed = new int[row.length];
        Arrays.setAll(
                changed, i -> Math.toIntExact(change.apply(place + " " + i).apply((long) row[i])));
        return changed;
    }

    private static int[] changed(int[] numbers, UnaryOperator<Long> by) {
        return Arrays.stream(numbers)
                .map(number -> Math.toIntExact(by.apply((long) number)))
                .toArray();
    }
}
