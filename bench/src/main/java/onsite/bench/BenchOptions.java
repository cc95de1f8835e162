package onsite.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.Language;

/// The arguments of `bench/run`, such as `against=../old rows=api,floor languages=go 6`.
///
/// @param other a checkout that has been built
/// @param peer a go-judge program
/// @param plainProblems those for [ThroughputBench]
record BenchOptions(
        Optional<Path> other,
        Optional<Path> peer,
        Set<PerformanceTarget> bars,
        List<Language> languages,
        List<String> problems,
        List<String> plainProblems) {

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

    /// The first eight of the first three kinds, whose arguments a small driver can read.
    private static final List<String> PLAIN_PROBLEMS = IntStream.range(0, PROBLEMS.size())
            .filter(i -> i % KINDS < 3)
            .limit(8)
            .mapToObj(PROBLEMS::get)
            .toList();

    /// @throws IllegalArgumentException with a message that names the bad argument
    static BenchOptions of(Path root, List<String> words) {
        Optional<Path> other = Optional.empty();
        Optional<Path> peer = Optional.empty();
        List<PerformanceTarget> bars = List.of();
        List<Language> languages = Language.PROGRAMMING;
        int count = PROBLEMS.size();
        List<String> named = new ArrayList<>();
        for (String word : words) {
            String value = word.substring(word.indexOf('=') + 1);
            if (word.startsWith("against=")) {
                other = Optional.of(built(root.resolve(value).normalize()));
            } else if (word.startsWith("peer=")) {
                peer = Optional.of(program(root.resolve(value).normalize()));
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
                        + "' isn't against=, peer=, rows=, languages=, a number of problems, or"
                        + " a problem's slug.");
            }
        }
        if (bars.isEmpty()) {
            bars = usualBars(peer.isPresent(), !named.isEmpty());
        }
        if (peer.isPresent() != bars.stream().anyMatch(PerformanceTarget::needsPeer)) {
            throw new IllegalArgumentException("peer=PATH and the rows peer or peer-rate only work together.");
        }
        List<String> problems = named.isEmpty() ? PROBLEMS.subList(0, count) : List.copyOf(named);
        List<String> plain =
                named.isEmpty() ? PLAIN_PROBLEMS.stream().limit(count).toList() : problems;
        return new BenchOptions(other, peer, Set.copyOf(bars), languages, problems, plain);
    }

    private static List<PerformanceTarget> usualBars(boolean hasPeer, boolean namesProblems) {
        var single = Set.of(PerformanceTarget.BROWSER, PerformanceTarget.FIRST, PerformanceTarget.UNOPENED);
        return Stream.of(PerformanceTarget.values())
                .filter(goal -> goal.needsPeer() ? hasPeer : !namesProblems || single.contains(goal))
                .toList();
    }

    private static Path program(Path file) {
        if (!Files.isRegularFile(file) || !Files.isExecutable(file)) {
            throw new IllegalArgumentException(file + " isn't a program. Give peer= the path of go-judge.");
        }
        return file;
    }

    static Path built(Path checkout) {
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

    /// Whether the run fills the table of everyday latencies.
    boolean fillsLatencyTable() {
        return measuresAll(goal -> !goal.isThroughput()) && problems.equals(PROBLEMS);
    }

    /// Whether the run fills the tables with go-judge.
    boolean fillsPeerTables() {
        return measuresAll(PerformanceTarget::isThroughput) && plainProblems.equals(PLAIN_PROBLEMS);
    }

    private boolean measuresAll(Predicate<PerformanceTarget> goals) {
        return other.isPresent()
                && Stream.of(PerformanceTarget.values()).filter(goals).allMatch(bars::contains)
                && languages.size() == Language.PROGRAMMING.size();
    }
}
