package onsite.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.Language;

/// The arguments of `bench/run`, such as `against=../old rows=api,floor languages=go 6`.
///
/// @param other a checkout that has been built
record BenchOptions(
        Optional<Path> other, Set<PerformanceTarget> bars, List<Language> languages, List<String> problems) {

    /// One problem of each kind in turn, so that a shorter run has the same mix: array, string,
    /// grid, linked list, tree, class. Of each kind, these four have the slugs with the lowest
    /// SHA-256, which has nothing to do with speed.
    private static final List<String> PROBLEMS = List.of(
            "window-maximum",
            "task-scheduler",
            "valid-sudoku",
            "convert-binary-number-in-a-linked-list-to-integer",
            "valid-search-tree",
            "kth-largest-element-in-a-stream",
            "plus-one",
            "string-to-integer-atoi",
            "spiral-matrix",
            "middle-of-list",
            "convert-sorted-array-to-binary-search-tree",
            "trie",
            "missing-number",
            "exam-seating",
            "set-matrix-zeroes",
            "reorder-list",
            "diameter-of-binary-tree",
            "design-twitter",
            "max-window-sum",
            "word-ladder",
            "max-area-of-island",
            "swap-pairs",
            "serialize-and-deserialize-binary-tree",
            "min-stack");

    static final int KINDS = 6;

    /// @throws IllegalArgumentException with a message that names the bad argument
    static BenchOptions of(Path root, List<String> words) {
        Optional<Path> other = Optional.empty();
        List<PerformanceTarget> bars = List.of();
        List<Language> languages = Language.PROGRAMMING;
        int count = PROBLEMS.size();
        List<String> named = new ArrayList<>();
        for (String word : words) {
            String value = word.substring(word.indexOf('=') + 1);
            if (word.startsWith("against=")) {
                other = Optional.of(built(root.resolve(value).normalize()));
            } else if (word.startsWith("rows=")) {
                bars = some(PerformanceTarget.class, value);
            } else if (word.startsWith("languages=")) {
                languages = some(Language.class, value);
            } else if (word.matches("[1-9][0-9]{0,5}")) {
                count = Math.min(Integer.parseInt(word), PROBLEMS.size());
            } else if (Files.exists(root.resolve("content/problems/" + word + "/problem.yaml"))) {
                named.add(word);
            } else {
                throw new IllegalArgumentException("'"
                        + word
                        + "' isn't against=, rows=, languages=, a number of problems, or"
                        + " a problem's slug.");
            }
        }
        if (bars.isEmpty()) {
            bars = named.isEmpty()
                    ? List.of(PerformanceTarget.values())
                    : List.of(PerformanceTarget.BROWSER, PerformanceTarget.FIRST, PerformanceTarget.UNOPENED);
        }
        List<String> problems = named.isEmpty() ? PROBLEMS.subList(0, count) : List.copyOf(named);
        return new BenchOptions(other, Set.copyOf(bars), languages, problems);
    }

    private static Path built(Path checkout) {
        if (!Files.isDirectory(checkout.resolve("app/target/onsite/lib"))) {
            throw new IllegalArgumentException(checkout + " isn't a built checkout. Run ./onsite --help in it first.");
        }
        return checkout;
    }

    private static <E extends Enum<E> & KebabCaseEnum> List<E> some(Class<E> type, String text) {
        List<E> all = List.of(type.getEnumConstants());
        List<String> known = all.stream().map(each -> each.id()).toList();
        List<String> ids = List.of(text.split(",", -1));
        if (!known.containsAll(ids)) {
            throw new IllegalArgumentException(
                    "'" + text + "' must be one or more of " + String.join(",", known) + ".");
        }
        return all.stream().filter(each -> ids.contains(each.id())).toList();
    }

    /// Whether the run fills the whole table.
    boolean isComplete() {
        return other.isPresent()
                && bars.size() == PerformanceTarget.values().length
                && languages.size() == Language.PROGRAMMING.size()
                && problems.equals(PROBLEMS);
    }
}
