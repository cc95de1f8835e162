package onsite.app.study.historyimport;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.problemlists.ContentYamlFile;
import onsite.app.platform.problemlists.CuratedProblemList;
import onsite.app.platform.problemlists.FilteredProblemList;
import onsite.app.study.historyimport.NearestTitles.Closeness;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.Slug;
import onsite.exercise.Type;

/// Our problems that have a LeetCode number, by the names that other sites use for them.
final class ProblemIndex {
    /// What other sites call our topics, or parts of them.
    private static final String OTHER_TOPICS = "hashing, hash table, hash, dp, 1d dp, 2d dp, 1d dynamic programming,"
            + " 2d dynamic programming, bfs, dfs, bst, binary, binary tree, bit manipulation, priority queue,"
            + " advanced graphs, fast, slow pointers";

    private final Map<Integer, Entry> byNumber = new TreeMap<>();
    private final Map<String, Entry> byTitle = new HashMap<>();
    private final Map<String, Entry> byNeetCodeSlug = new HashMap<>();
    private final Map<List<String>, Entry> byWords = new HashMap<>();
    private final Map<Slug, Entry> bySlug = new HashMap<>();
    private final Map<String, Problem> byOwnName = new HashMap<>();
    private final Map<String, Problem> byOwnSlug = new HashMap<>();
    private final Set<String> topics = new HashSet<>();
    private final Set<String> listNames = new HashSet<>();
    private final NearestTitles nearestTitles;

    /// @param titles LeetCode's, other well-known ones, and ours
    /// @param splitTitles in the same order
    /// @param entryPoints the [ProblemName#key] of each function or class that a solution may declare
    /// @param adapterArities how many parameters the functions have that its adapters call
    record Entry(
            int number,
            Problem problem,
            List<String> titles,
            List<TitleWords> splitTitles,
            Set<String> entryPoints,
            List<Integer> adapterArities) {
        boolean resembles(ProblemName name) {
            return splitTitles.stream().anyMatch(name.split()::abbreviates);
        }

        boolean isSolvedBy(Set<String> identifiers) {
            return entryPoints.stream().anyMatch(identifiers::contains);
        }

        boolean takesNodes() {
            return problem.signature() instanceof Signature.Function function
                    && function.method().parameters().stream()
                            .anyMatch(parameter -> parameter.type() instanceof Type.Linked);
        }

        /// False for code about arrays, if the problem is about a linked list or a tree.
        boolean hasItsNodesIn(String code) {
            return !takesNodes() || Stream.of("Node", "next", "left").anyMatch(code::contains);
        }

        String label() {
            return number + ". " + titles.getFirst();
        }
    }

    /// A line of `content/neetcode.yaml`.
    public record NeetCodeSlug(String slug, int number) {}

    ProblemIndex(LoadedContent content) {
        for (Problem problem : content.catalog().problems().values()) {
            FilteredProblemList.leetCodeNumber(problem.aliases())
                    .ifPresent(number -> add(Integer.parseInt(number), problem));
            byOwnSlug.put(problem.slug().text(), problem);
            byOwnName.put(ProblemName.key(problem.name()), problem);
            problem.topics().forEach(topic -> topics.add(topicKey(topic)));
        }
        Stream.of(OTHER_TOPICS.split(",")).forEach(topic -> topics.add(topicKey(topic)));
        CuratedProblemList.of(content).forEach(list -> listNames.add(ProblemName.key(list.name())));
        nearestTitles = new NearestTitles(content.catalog().problems().values());
        List<NeetCodeSlug> slugs = ContentYamlFile.read(
                        content.root(),
                        "neetcode.yaml",
                        (binder, text) -> binder.range("number", 1, 9_999).readList(text, NeetCodeSlug.class))
                .orElse(List.of());
        slugs.forEach(each -> numbered(each.number()).ifPresent(entry -> byNeetCodeSlug.put(each.slug(), entry)));
    }

    /// If a title comes before the number in `aliases`, it's LeetCode's, and our name may mean something else
    /// elsewhere: our Combination Sum is their Combination Sum II.
    private void add(int number, Problem problem) {
        List<String> titles = new ArrayList<>(problem.aliases());
        titles.removeIf(
                alias -> Character.isLowerCase(alias.charAt(0)) || alias.matches("\\d\\S* [a-z]+")); // search words
        boolean isRenamed = !titles.getFirst().startsWith("LeetCode ");
        titles.removeIf(alias -> alias.startsWith("LeetCode "));
        titles.add(isRenamed ? titles.size() : 0, problem.name());
        List<String> adapters = adapters(problem);
        List<Integer> arities = adapters.stream()
                .filter(name -> name.matches("\\w+\\.\\d\\.java"))
                .map(name -> Integer.valueOf(name.replaceAll("^\\w+\\.|\\.java$", "")))
                .toList();
        List<TitleWords> split = titles.stream().map(TitleWords::of).toList();
        var entry = new Entry(number, problem, titles, split, entryPoints(problem, adapters), arities);
        byNumber.put(number, entry);
        bySlug.put(problem.slug(), entry);
        byTitle.put(split.getFirst().key(), entry);
        byWords.put(split.getFirst().words(), entry);
        titles.subList(0, isRenamed ? titles.size() - 1 : titles.size()).stream()
                .filter(alias -> isTitle(alias) || entry.entryPoints().contains(ProblemName.key(alias)))
                .forEach(alias -> byTitle.putIfAbsent(ProblemName.key(alias), entry));
    }

    /// False for search words that begin with a capital, such as `LCA` and `Roman numerals`, which fit many problems.
    private static boolean isTitle(String alias) {
        return alias.matches(".* [^a-z ]\\S*");
    }

    /// The names of its Java adapters, such as `change.2.java`.
    private static List<String> adapters(Problem problem) {
        String[] files = Objects.requireNonNullElse(
                problem.directory().resolve("known").toFile().list(), new String[0]);
        return Stream.of(files).filter(name -> name.endsWith(".java")).toList();
    }

    private static Set<String> entryPoints(Problem problem, List<String> adapters) {
        Stream<String> declared = switch (problem.signature()) {
            case Signature.Function function ->
                Stream.concat(Stream.of(function.method().name()), function.method().knownAs().stream());
            case Signature.ClassOf type -> Stream.concat(Stream.of(type.name()), type.knownAs().stream());
        };
        Stream<String> adapted = adapters.stream().map(name -> name.substring(0, name.indexOf('.')));
        return Stream.concat(declared, adapted)
                .map(name -> name.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    Optional<Entry> numbered(int number) {
        return Optional.ofNullable(byNumber.get(number));
    }

    Optional<Entry> titled(String title) {
        return Optional.ofNullable(byTitle.get(ProblemName.key(title)));
    }

    /// Like [#titled], but also for `Basic Calculator 2` and `LCA of binary tree`. That's only safe in a list: in a
    /// file's name, a digit may count attempts.
    Optional<Entry> listed(String title) {
        return titled(title)
                .or(() -> Optional.ofNullable(byWords.get(TitleWords.of(title).words())));
    }

    /// By our own name, with or without a LeetCode number. A slug has to be exact, because its words may fit several
    /// problems.
    Optional<Problem> named(String title) {
        Optional<Problem> byName = Optional.ofNullable(byOwnName.get(ProblemName.key(title)));
        if (byName.isPresent() || isTopic(title)) {
            return byName;
        }
        return Optional.ofNullable(byOwnSlug.get(title));
    }

    /// The most similar first, with or without a LeetCode number.
    List<Problem> nearest(ProblemName name, Closeness closeness) {
        return nearestTitles.to(name.split(), closeness);
    }

    /// The work of all searches so far; see [NearestTitles#comparisons].
    long comparisons() {
        return nearestTitles.comparisons();
    }

    List<Entry> nearestNumbered(ProblemName name, Closeness closeness) {
        return nearest(name, closeness).stream()
                .flatMap(problem -> Stream.ofNullable(bySlug.get(problem.slug())))
                .toList();
    }

    /// Whether the text is one topic or several, such as `Arrays & Hashing`.
    boolean isTopic(String text) {
        return Stream.of(text.split("[&/+]| and ", -1)).allMatch(part -> topics.contains(topicKey(part)));
    }

    /// Equal for the singular and the plural.
    private static String topicKey(String topic) {
        return ProblemName.key(topic).replaceFirst("s$", "");
    }

    /// Whether the text names a well-known list, whose number isn't a problem's.
    boolean isListName(String text) {
        return listNames.contains(ProblemName.key(text));
    }

    /// Reads a correction: LeetCode's number, a title, or both as in [Entry#label].
    Optional<ProblemName> corrected(String typed) {
        ProblemName name = ProblemName.parse(typed);
        return listed(typed)
                .or(() -> named(typed).map(problem -> bySlug.get(problem.slug())))
                .map(entry -> ProblemName.of(entry.number(), entry.titles().getFirst()))
                .or(() -> name.number() > 0 ? Optional.of(name) : Optional.empty());
    }

    /// How to name one of our problems in a correction.
    String label(Problem problem) {
        return Optional.ofNullable(bySlug.get(problem.slug())).map(Entry::label).orElse(problem.name());
    }

    List<String> labels() {
        return all().map(Entry::label).toList();
    }

    Optional<Entry> onNeetCode(String slug) {
        return Optional.ofNullable(byNeetCodeSlug.get(slug)).or(() -> titled(slug));
    }

    Stream<Entry> all() {
        return byNumber.values().stream();
    }
}
