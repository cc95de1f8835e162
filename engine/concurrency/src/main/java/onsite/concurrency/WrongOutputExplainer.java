package onsite.concurrency;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.concurrency.KataResult.Step;

/// Explains wrong output: which thread prints the first wrong word, and which words were allowed there.
final class WrongOutputExplainer {
    /// The maximum number of preceding correct words to show.
    private static final int WORDS_MAX = 8;

    private static final String PRINTS = "prints ";

    private final Kata.Program program;
    private final List<String> printed;
    private final List<String> expected;
    private final List<Step> steps;
    private final Optional<Pattern> allowed;

    /// For each word, the index of its step; empty if the steps don't show them all.
    private final List<Integer> printing;

    /// The length of the correct prefix, in words.
    private final int right;

    /// @param expected the reference's output, which may be one of several correct ones
    WrongOutputExplainer(Kata.Program program, List<String> printed, List<String> expected, List<Step> steps) {
        this.program = program;
        this.printed = printed;
        this.expected = expected;
        this.steps = steps;
        this.allowed = program.prints().map(Pattern::compile);
        List<Integer> found = IntStream.range(0, steps.size())
                .filter(i -> steps.get(i).what().startsWith(PRINTS))
                .boxed()
                .toList();
        this.printing = found.size() == printed.size() ? found : List.of();
        int count = 0;
        while (count < printed.size() && canFollow(count, printed.get(count))) {
            count++;
        }
        this.right = count;
    }

    /// Whether a correct output can continue with this word after the first `count` printed words.
    @SuppressWarnings("JdkObsolete") // only hitEnd() says whether more input could match
    private boolean canFollow(int count, String word) {
        List<String> before = printed.subList(0, count);
        if (allowed.isPresent()) {
            String text = (count == 0 ? "" : String.join(" ", before) + " ") + word;
            Matcher longer = allowed.get().matcher(text + " ");
            return allowed.get().matcher(text).matches() || longer.matches() || longer.hitEnd();
        }
        List<List<String>> callbacks = callbacks();
        if (callbacks.isEmpty()) {
            return count < expected.size() && expected.get(count).equals(word);
        }
        return Collections.frequency(before, word) < Collections.frequency(expected, word)
                && (count % 2 == 0
                        ? callbacks.stream().anyMatch(pair -> pair.getFirst().equals(word))
                        : callbacks.contains(List.of(before.getLast(), word)));
    }

    /// Pairs of words for the start and end of a callback, if that's all that several threads
    /// print. The pairs may come in any order, but must not overlap.
    private List<List<String>> callbacks() {
        List<List<String>> pairs = IntStream.range(0, expected.size() / 2)
                .mapToObj(i -> expected.subList(2 * i, 2 * i + 2))
                .toList();
        boolean fits = program.threads().size() > 1
                && pairs.stream()
                        .allMatch(pair -> pair.getFirst().endsWith("starts")
                                && pair.getLast().endsWith("ends"));
        return fits ? pairs : List.of();
    }

    /// False if the output only ends too soon.
    boolean hasWrongWord() {
        return right < printed.size();
    }

    /// Describes the first wrong event and the expected one, for matching against [ViolatedGuaranteeFinder].
    String symptom() {
        List<String> next = next();
        return "wrong: "
                + (right == printed.size() ? "nothing" : event(printed.get(right)))
                + "; missing: "
                + (next.isEmpty() ? "nothing" : event(next.getFirst()))
                + (later() < 0 ? "; never comes" : "; comes later");
    }

    /// Returns the trace up to the wrong word, or up to the expected word if that's printed later.
    List<Step> steps() {
        int last = Math.max(right, later());
        return last < printing.size() ? steps.subList(0, printing.get(last) + 1) : steps;
    }

    String happened() {
        if (right == 0) {
            if (printed.isEmpty()) {
                return "The threads finish without printing anything.";
            }
            return prints(0, "The test") + (printed.size() == 1 ? "." : " first.");
        }
        String mistake = right == printed.size() ? "the output stops" : prints(right, "the test");
        return describeCorrectPrefix() + ". Then " + mistake + ".";
    }

    private String describeCorrectPrefix() {
        if (right == 1) {
            return prints(0, "The test");
        }
        int firstShown = Math.max(0, right - WORDS_MAX);
        String ellipsis = firstShown > 0 ? "… " : "";
        return "The output so far is \"" + ellipsis + String.join(", ", printed.subList(firstShown, right)) + "\"";
    }

    String should() {
        List<String> next = next();
        if (next.isEmpty()) {
            return "Nothing more should be printed.";
        }
        int later = later();
        // A word that occurs several times may belong to another event.
        boolean isLate = later >= 0 && next.size() == 1 && Collections.frequency(expected, next.getFirst()) == 1;
        boolean repeats = right > 0 && next.equals(List.of(printed.get(right - 1)));
        return "Expected at that point: "
                + (repeats ? "another " : "")
                + next.stream().map(this::explained).collect(Collectors.joining(" or "))
                + "."
                + (isLate ? " " + thread(later, "The test") + " prints that only later." : "")
                + (isLate ? onlyOrder() : "");
    }

    /// States the whole expected order, if it's short and the only correct one.
    private String onlyOrder() {
        return expected.size() > 2
                        && expected.size() <= WORDS_MAX
                        && program.prints().equals(Optional.of(String.join(" ", expected)))
                ? " The right order is " + String.join(", ", expected) + "."
                : "";
    }

    /// The words that could come next, starting with the reference's.
    private List<String> next() {
        return Stream.concat(expected.stream().skip(right).limit(1), expected.stream())
                .distinct()
                .filter(word -> canFollow(right, word))
                .toList();
    }

    /// Returns the index at which the expected word is eventually printed, or -1.
    private int later() {
        List<String> next = next();
        return IntStream.range(right + 1, printed.size())
                .filter(i -> next.contains(printed.get(i)))
                .findFirst()
                .orElse(-1);
    }

    private String prints(int index, String anybody) {
        return thread(index, anybody) + " " + PRINTS + explained(printed.get(index));
    }

    private String thread(int index, String anybody) {
        String name = index < printing.size() ? steps.get(printing.get(index)).thread() : anybody;
        return name.equals(Kata.Program.AFTERWARDS) ? anybody : name;
    }

    private String explained(String word) {
        Optional<String> meaning = program.words().meaning(word);
        return "\"" + word + "\"" + meaning.map(it -> " (" + it + ")").orElse("");
    }

    private String event(String word) {
        return program.words().meaning(word).orElse("the test prints \"" + word + "\"");
    }
}
