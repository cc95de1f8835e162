package onsite.judge.tiny;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/// The values, lengths and patterns observed for one parameter in a package's own tests.
///
/// Upper bounds come only from the random tests, which the author chose to be quick even if the answer grows
/// exponentially.
final class ParameterDomain {
    /// A parameter with at most this many distinct numbers holds codes, such as wall and gate.
    private static final int CODES_MAX = 4;

    private static final int DEPTHS = 4;

    private record Alphabet(EnumerableSequenceKind style, int count) {}

    private final Map<Alphabet, long[]> alphabets = new HashMap<>();
    private final TreeSet<Long> numbers = new TreeSet<>();
    private final Map<Character, Integer> letterCounts = new TreeMap<>();
    private final IntSummaryStatistics[] lengths = new IntSummaryStatistics[DEPTHS];
    private final int[] randomLengthMax = new int[DEPTHS];
    private long randomNumberMax = Long.MIN_VALUE;
    private boolean cycles;
    private boolean sorted = true;
    private boolean rectangular = true;
    private boolean square = true;

    ParameterDomain() {
        for (int depth = 0; depth < DEPTHS; depth++) {
            lengths[depth] = new IntSummaryStatistics();
        }
    }

    void see(JsonNode argument, boolean isRandom) {
        see(argument, 0, isRandom);
        for (int i = 0; argument.isArray() && i < argument.size(); i++) {
            rectangular &= length(argument.get(i)) == length(argument.get(0));
            square &= length(argument.get(i)) == argument.size();
        }
    }

    private void see(JsonNode value, int depth, boolean isRandom) {
        if (value.isIntegralNumber()) {
            numbers.add(value.longValue());
            if (isRandom) {
                randomNumberMax = Math.max(randomNumberMax, value.longValue());
            }
        } else if (value.isObject()) {
            cycles = true;
            see(value.path("values"), depth, isRandom);
        } else if ((value.isArray() || value.isTextual()) && depth < DEPTHS) {
            lengths[depth].accept(length(value));
            if (isRandom) {
                randomLengthMax[depth] = Math.max(randomLengthMax[depth], length(value));
            }
            value.asText()
                    .chars()
                    .filter(ParameterDomain::isPlain)
                    .forEach(letter -> letterCounts.merge((char) letter, 1, Integer::sum));
            for (int i = 0; i < value.size(); i++) {
                sorted &= i == 0 || value.get(i - 1).asLong() <= value.get(i).asLong();
                see(value.get(i), depth + 1, isRandom);
            }
        }
    }

    /// Whether a character is written the same way by every JSON writer.
    static boolean isPlain(int letter) {
        return letter >= ' ' && letter <= '~';
    }

    /// The number of elements or characters.
    static int length(JsonNode value) {
        return value.isTextual() ? value.textValue().length() : value.size();
    }

    /// @param depth 0 for the argument, 1 for its elements, and so on
    int shortest(int depth) {
        return lengths[depth].getCount() == 0 ? 0 : lengths[depth].getMin();
    }

    int longest(int depth) {
        return Math.max(shortest(depth), randomLengthMax[depth]);
    }

    /// Whether every list of numbers is sorted.
    boolean isSorted() {
        return sorted;
    }

    /// Whether some linked list has a cycle.
    boolean hasCycles() {
        return cycles;
    }

    boolean isRectangular() {
        return rectangular;
    }

    boolean isSquare() {
        return square;
    }

    /// A small amount, count or index: up to `most`, and negative only if some are.
    long amount(int most, GeneratorChoiceSource choices) {
        long low = numbers.isEmpty() ? 0 : Math.max(numbers.first(), -1 - most / 2);
        long high = Math.min(Math.max(most, low + 1), randomNumberMax);
        return high <= low ? low : low + choices.below((int) (high - low + 1));
    }

    /// The label of a graph's first node: 0 or 1.
    int firstNode() {
        return numbers.contains(0L) || numbers.isEmpty() ? 0 : 1;
    }

    /// Up to `count` values for the elements of a sequence, in ascending order.
    long[] numbers(EnumerableSequenceKind style, int count) {
        if (numbers.isEmpty()) {
            return new long[] {0};
        }
        if (numbers.size() <= CODES_MAX) {
            return numbers.stream().mapToLong(Long::longValue).toArray();
        }
        long low = numbers.first();
        long high = numbers.last();
        if (style == EnumerableSequenceKind.EXTREMES) {
            return new long[] {low, low < 0 && high > 1 ? 0 : low + 1, high - 1, high};
        }
        long wanted =
                style == EnumerableSequenceKind.TWO ? 0 : style == EnumerableSequenceKind.POSITIVE ? 1 : -count / 2;
        long first = Math.clamp(wanted, low, high);
        return LongStream.range(0, count)
                .map(i -> first + i)
                .filter(number -> number >= first && number <= high)
                .toArray();
    }

    /// The alphabet for a string, once all tests are seen. Callers must not modify it.
    ///
    /// @param all the domain of all parameters together, so that two strings share their characters
    long[] letters(EnumerableSequenceKind style, int count, ParameterDomain all) {
        return alphabets.computeIfAbsent(new Alphabet(style, count), _ -> chooseLetters(style, count, all));
    }

    private long[] chooseLetters(EnumerableSequenceKind style, int count, ParameterDomain all) {
        var letters = new ArrayList<>(letterCounts.keySet());
        if (letters.isEmpty()) {
            return new long[] {'a'};
        }
        List<Character> chosen = switch (style) {
            case TWO, THREE, POSITIVE -> {
                letters.sort(Comparator.comparingInt(letter -> -all.letterCounts.getOrDefault(letter, 0)));
                yield letters.subList(0, Math.min(count, letters.size()));
            }
            case EXTREMES -> ofEachClass(letters, true);
            case WIDE -> ofEachClass(letters, false);
            case RAMP, RISING, GAPS, PERMUTATION -> letters;
        };
        return chosen.stream().mapToLong(letter -> letter).toArray();
    }

    /// Every symbol and, of digits, capitals and lowercase letters, the first and either the last
    /// or the second.
    private static List<Character> ofEachClass(List<Character> letters, boolean last) {
        var classes = new TreeMap<Integer, List<Character>>();
        for (char letter : letters) {
            int key = Character.isLetterOrDigit(letter) ? Character.getType(letter) : letter;
            classes.computeIfAbsent(key, _ -> new ArrayList<>()).add(letter);
        }
        var chosen = new TreeSet<Character>();
        for (List<Character> alike : classes.values()) {
            chosen.add(alike.getFirst());
            chosen.add(last ? alike.getLast() : alike.get(Math.min(1, alike.size() - 1)));
        }
        return List.copyOf(chosen);
    }
}
