package onsite.tests.variants;

import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.tests.Calls;
import onsite.tests.Input;
import onsite.tests.ListValue;
import onsite.tests.TreeValue;

/// A rough fingerprint of an input's shape. Two inputs with the same profile are slow for the same solutions.
public final class Profile {
    private static final int PARTS = 4;

    private Profile() {}

    public static String of(Input input) {
        return input.arguments().stream().map(Profile::of).collect(Collectors.joining("; "));
    }

    private static String of(Object argument) {
        return switch (argument) {
            case int[] values -> ofNumbers(Arrays.stream(values).asLongStream().toArray());
            case long[] values -> ofNumbers(values);
            case ListValue(int[] values, int cycle) ->
                ofNumbers(Arrays.stream(values).asLongStream().toArray());
            case String text -> ofNumbers(text.chars().asLongStream().toArray());
            case int[][] rows -> ofRows(rows);
            case TreeValue tree -> ofTree(tree);
            case Calls calls -> ofCalls(calls);
            case String[] words -> Arrays.hashCode(words) + "";
            default -> "";
        };
    }

    /// For each quarter, whether values mostly rise, fall or stay equal, comparing elements two apart. Also notes
    /// if there are few distinct values.
    private static String ofNumbers(long[] values) {
        long different = Arrays.stream(values).distinct().limit(20).count();
        return IntStream.range(0, PARTS).mapToObj(part -> trend(values, part)).collect(Collectors.joining())
                + (different < 20 ? " few" : "");
    }

    private static String trend(long[] values, int part) {
        int from = (int) ((long) values.length * part / PARTS);
        int to = (int) ((long) values.length * (part + 1) / PARTS) - 2;
        int rising = 0;
        int falling = 0;
        for (int i = from; i < to; i++) {
            rising += values[i + 2] > values[i] ? 1 : 0;
            falling += values[i + 2] < values[i] ? 1 : 0;
        }
        int steps = Math.max(1, to - from);
        if (rising > 0.9 * steps) {
            return "/";
        }
        if (falling > 0.9 * steps) {
            return "\\";
        }
        return rising + falling < 0.1 * steps ? "=" : "~";
    }

    private static String ofRows(int[][] rows) {
        return IntStream.range(0, Math.min(3, rows.length == 0 ? 0 : rows[0].length))
                .mapToObj(column -> ofNumbers(Arrays.stream(rows)
                        .mapToLong(row -> column < row.length ? row[column] : 0)
                        .toArray()))
                .collect(Collectors.joining(" "));
    }

    /// The share and side of missing children. In a chain, every other slot is empty.
    private static String ofTree(TreeValue tree) {
        int missing = 0;
        int left = 0;
        for (int i = 1; i < tree.levels().size(); i++) {
            if (tree.levels().get(i) == null) {
                missing++;
                left += i % 2;
            }
        }
        int size = Math.max(1, tree.size());
        return 4 * missing / size + " " + 4 * left / Math.max(1, missing);
    }

    /// A hash of a sample of the called methods, plus the trend of the arguments.
    private static String ofCalls(Calls calls) {
        int step = calls.calls().size() / 1_000 + 1;
        long[] numbers = calls.calls().stream()
                .flatMap(call -> call.arguments().stream())
                .filter(Integer.class::isInstance)
                .mapToLong(number -> (Integer) number)
                .toArray();
        return IntStream.range(0, calls.calls().size() / step)
                        .mapToObj(i -> calls.calls().get(i * step).method())
                        .collect(Collectors.joining())
                        .hashCode()
                + ofNumbers(numbers);
    }

    /// The number of distinct values.
    public static long richness(Input input) {
        return input.arguments().stream()
                .mapToLong(argument -> switch (argument) {
                    case int[] values -> Arrays.stream(values).distinct().count();
                    case ListValue(int[] values, int cycle) ->
                        Arrays.stream(values).distinct().count();
                    case String text -> text.chars().distinct().count();
                    case int[][] rows ->
                        Arrays.stream(rows)
                                .flatMapToInt(Arrays::stream)
                                .distinct()
                                .count();
                    case String[] words ->
                        Arrays.stream(words)
                                .flatMapToInt(String::chars)
                                .distinct()
                                .count();
                    default -> 0;
                })
                .sum();
    }
}
