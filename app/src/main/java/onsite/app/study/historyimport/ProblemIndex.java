package onsite.app.study.historyimport;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.practice.ContentYamlFile;
import onsite.app.platform.practice.FilteredProblemList;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.Type;

/// Our problems that have a LeetCode number, by the names that other sites use for them.
final class ProblemIndex {
    private final Map<Integer, Entry> byNumber = new TreeMap<>();
    private final Map<String, Entry> byTitle = new HashMap<>();
    private final Map<String, Entry> byNeetCodeSlug = new HashMap<>();

    /// @param titles LeetCode's, other well-known ones, and ours
    /// @param splitTitles in the same order
    /// @param entryPoints the [ProblemName#key] of each function or class that a solution may declare
    record Entry(
            int number, Problem problem, List<String> titles, List<TitleWords> splitTitles, Set<String> entryPoints) {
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
        }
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
        var entry = new Entry(
                number, problem, titles, titles.stream().map(TitleWords::of).toList(), entryPoints(problem));
        byNumber.put(number, entry);
        List<String> theirs = isRenamed ? titles.subList(0, titles.size() - 1) : titles;
        theirs.forEach(title -> byTitle.put(ProblemName.key(title), entry));
    }

    private static Set<String> entryPoints(Problem problem) {
        Stream<String> declared = switch (problem.signature()) {
            case Signature.Function function ->
                Stream.concat(Stream.of(function.method().name()), function.method().knownAs().stream());
            case Signature.ClassOf type -> Stream.concat(Stream.of(type.name()), type.knownAs().stream());
        };
        String[] adapters = Objects.requireNonNullElse(
                problem.directory().resolve("known").toFile().list(), new String[0]);
        Stream<String> adapted = Stream.of(adapters)
                .filter(name -> name.endsWith(".java"))
                .map(name -> name.substring(0, name.indexOf('.')));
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

    Optional<Entry> onNeetCode(String slug) {
        return Optional.ofNullable(byNeetCodeSlug.get(slug)).or(() -> titled(slug));
    }

    Stream<Entry> all() {
        return byNumber.values().stream();
    }
}
