package onsite.tests.variants;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import onsite.tests.Input;
import onsite.tests.ListValue;
import onsite.tests.Rand;
import onsite.tests.TreeValue;
import org.jspecify.annotations.Nullable;

/// Generates unstructured random inputs with the types and value ranges of example inputs. Short sequences of few
/// distinct values expose nearly every bug.
///
/// Arguments that can't be generated, such as edges, are copied from an example.
public final class Arbitrary {
    private static final int LENGTH_MAX = 16;
    private static final String SEPARATORS = "#$|,;:~*_-/ ";
    private static final int[] KINDS = {2, 2, 2, 3, 5, 9, 30, 30, 300};

    private final List<Range> ranges = new ArrayList<>();

    /// The values observed for one argument.
    private static final class Range {
        private long low = Long.MAX_VALUE;
        private long high = Long.MIN_VALUE;
        private final TreeSet<Character> letters = new TreeSet<>();
        private final StringBuilder separators = new StringBuilder();
        private boolean even = true; // whether all words of a list have the same length

        void see(Object argument) {
            switch (argument) {
                case Integer number -> see(number.longValue());
                case Long number -> see(number.longValue());
                case int[] numbers -> Arrays.stream(numbers).forEach(this::see);
                case ListValue(int[] values, int cycle) -> Arrays.stream(values).forEach(this::see);
                case TreeValue tree -> {
                    for (Integer value : tree.levels()) {
                        if (value != null) {
                            see(value.longValue());
                        }
                    }
                }
                case String text -> text.chars().forEach(letter -> letters.add((char) letter));
                case String[] words -> {
                    for (String word : words) {
                        see((Object) word);
                        even &= word.length() == words[0].length();
                    }
                }
                default -> {}
            }
        }

        private void see(long number) {
            low = Math.min(low, number);
            high = Math.max(high, number);
        }
    }

    /// @param examples at least one
    /// @param valid whether an input satisfies all constraints
    public Arbitrary(List<Input> examples, Predicate<Input> valid) {
        for (Input example : examples) {
            for (int i = 0; i < example.arguments().size(); i++) {
                if (ranges.size() == i) {
                    ranges.add(new Range());
                }
                ranges.get(i).see(example.arguments().get(i));
            }
        }
        for (int i = 0; i < ranges.size(); i++) {
            if (examples.getFirst().arguments().get(i) instanceof String) {
                seeSeparators(i, examples.getFirst(), valid);
            }
        }
    }

    /// Finds valid characters that solutions tend to use as separators, assuming that they never occur.
    private void seeSeparators(int i, Input example, Predicate<Input> valid) {
        for (String separator : SEPARATORS.split("")) {
            var arguments = new ArrayList<>(example.arguments());
            arguments.set(i, arguments.get(i) + separator);
            if (valid.test(new Input(arguments))) {
                ranges.get(i).separators.append(separator);
            }
        }
    }

    /// @param example supplies the arguments that can't be generated
    public Input make(Input example, Rand random) {
        int length = random.between(random.between(1, LENGTH_MAX), LENGTH_MAX); // mostly long
        int kinds = random.pick(KINDS);
        boolean sorted = random.chance(0.2);
        boolean different = random.chance(0.2);
        boolean equallyLong = random.chance(0.5);
        String letters = "";
        String before = "";
        var arguments = new ArrayList<Object>();
        for (int i = 0; i < example.arguments().size(); i++) {
            Range range = ranges.get(i);
            length = equallyLong ? length : random.between(1, LENGTH_MAX);
            arguments.add(
                    switch (example.arguments().get(i)) {
                        case Integer number -> number(range, length, random);
                        case int[] numbers -> numbers(range, length, kinds, sorted, different, random);
                        case ListValue list ->
                            new ListValue(numbers(range, length, kinds, sorted, different, random), -1);
                        case TreeValue tree -> tree(range, length, kinds, random);
                        case String text -> {
                            if (before.isEmpty() || random.chance(0.3)) {
                                letters = letters(range, kinds, random);
                            }
                            String word = random.word(length, letters);
                            before = random.chance(0.3) ? partOf(before, word, random) : word;
                            yield before;
                        }
                        case String[] words -> words(range, length, kinds, random);
                        case Object other -> other;
                    });
        }
        return new Input(arguments);
    }

    /// A number that may be an amount or the length of something.
    private static Integer number(Range range, int length, Rand random) {
        long most = Math.min(range.high, range.low + (random.chance(0.5) ? length : 1_000));
        return (int) random.between(range.low, Math.max(range.low, most));
    }

    private static int[] numbers(Range range, int length, int kinds, boolean sorted, boolean different, Rand random) {
        long zero = range.low < 0 ? -kinds / 2 : range.low;
        int low = (int) Math.max(range.low, zero);
        int high = (int) Math.min(range.high, (long) low + kinds - 1);
        if (low > high) {
            throw new Variant.Misfit("no numbers were seen");
        }
        int[] numbers = different && high - low + 1 >= length
                ? random.distinctInts(length, low, high)
                : random.ints(length, low, high);
        if (sorted) {
            Arrays.sort(numbers);
        }
        return numbers;
    }

    private static TreeValue tree(Range range, int length, int kinds, Rand random) {
        int[] values = numbers(range, length, kinds, false, false, random);
        TreeValue shape = random.binaryTree(length, 0, 0);
        int[] next = {0};
        return new TreeValue(shape.levels().stream()
                .<@Nullable Integer>map(value -> value == null ? null : (Integer) values[next[0]++])
                .toList());
    }

    /// A random substring of `text`, or `other` if `text` is empty.
    private static String partOf(String text, String other, Rand random) {
        int from = random.between(0, text.length() / 2);
        return text.isEmpty() ? other : text.substring(from, random.between(from + 1, text.length()));
    }

    /// A random subset of the observed characters.
    private static String letters(Range range, int kinds, Rand random) {
        if (range.letters.isEmpty()) {
            throw new Variant.Misfit("no letters were seen");
        }
        Character[] letters = range.letters.toArray(Character[]::new);
        random.shuffle(letters);
        var some = new StringBuilder();
        for (int i = 0; i < Math.min(kinds, letters.length); i++) {
            some.append(letters[i]);
        }
        if (!range.separators.isEmpty() && random.chance(0.5)) {
            some.append(range.separators.charAt(random.between(0, range.separators.length() - 1)));
        }
        return some.toString();
    }

    private static String[] words(Range range, int length, int kinds, Rand random) {
        String letters = letters(range, kinds, random);
        int rows = range.even ? random.between(1, 6) : length;
        int shortest = range.even ? Math.min(6, length) : 1;
        int longest = range.even ? shortest : random.between(2, 5);
        return random.words(rows, shortest, longest, letters);
    }
}
