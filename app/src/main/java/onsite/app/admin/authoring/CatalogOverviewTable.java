package onsite.app.admin.authoring;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.problemlists.CuratedProblemList;
import onsite.catalog.ExampleSubmission;
import onsite.catalog.ProblemCatalog;
import onsite.catalog.guide.GuideCoverage;
import onsite.catalog.guide.Roadmap;
import onsite.exercise.Category;
import onsite.exercise.Difficulty;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Slug;

/// A Markdown overview of the catalog, for authors: problem counts by category and difficulty, coverage of the guide's
/// algorithms, and coverage of well-known lists.
public record CatalogOverviewTable(ProblemCatalog catalog, List<CuratedProblemList> lists) {
    private static final String HEAD = """
            # The catalog

            Made from `content/problems`, `content/guide-coverage.yaml` and `content/lists.yaml`.

            """;

    /// Ends with a newline.
    public String markdown() {
        var text = new StringBuilder(HEAD);
        counts(text);
        catalog.guide().coverage().ifPresent(coverage -> coverage(text, coverage));
        lists(text);
        solutions(text);
        return text.toString();
    }

    private void lists(StringBuilder text) {
        text.append("\n## Well-known lists\n\n| list | problems | in the catalog |\n|---|--:|--:|\n");
        lists.forEach(list -> text.append(row(list.name(), list.problems().size(), count(list::has))));
        text.append("\n" + row("LeetCode", "problem", cells(lists.stream(), CuratedProblemList::name)));
        text.append("|--:|---|" + "---|".repeat(lists.size()) + "\n");
        lists.stream()
                .flatMap(list -> list.problems().stream())
                .distinct()
                .sorted()
                .forEach(number -> {
                    text.append("| " + number + " | " + named(number));
                    lists.forEach(list -> text.append(list.problems().contains(number) ? " | ✓" : " |"));
                    text.append(" |\n");
                });
    }

    /// The slug of the problem with this LeetCode number. If the catalog lacks it: its title, and a similar
    /// problem.
    private String named(int number) {
        String alias = "LeetCode " + number;
        Optional<String> there = first(problem -> problem.aliases().contains(alias));
        String name = lists.stream()
                .flatMap(list -> list.missing().stream())
                .filter(missing -> missing.startsWith(number + " "))
                .map(missing -> missing.substring(missing.indexOf(' ') + 1))
                .findFirst()
                .orElse("?");
        return there.orElseGet(() -> "not yet: "
                + name
                + first(problem -> problem.similarTo().contains(alias))
                        .map(close -> " (similar: " + close + ")")
                        .orElse(""));
    }

    private Optional<String> first(Predicate<Problem> wanted) {
        return catalog.problems().values().stream()
                .filter(wanted)
                .map(problem -> "`" + problem.slug() + "`")
                .findFirst();
    }

    private void solutions(StringBuilder text) {
        text.append("\n## Accepted solutions\n\n`content check` judges them all.\n\n");
        text.append(row("problem", cells(Language.CORE.stream(), Language::label)));
        text.append("|---|" + "---|".repeat(Language.CORE.size()) + "\n");
        catalog.problems().values().stream()
                .sorted(Comparator.comparing(problem -> problem.slug().toString()))
                .forEach(problem -> text.append(row("`" + problem.slug() + "`", solutions(problem))));
    }

    private static String solutions(Problem problem) {
        List<ExampleSubmission> accepted = ExampleSubmission.list(problem.directory()).stream()
                .filter(ExampleSubmission::solvesEverything)
                .toList();
        return cells(
                Language.CORE.stream(),
                language -> accepted.stream()
                        .filter(submission -> submission.language() == language)
                        .map(submission -> String.valueOf(submission.file().getFileName()))
                        .sorted()
                        .collect(Collectors.joining(", ")));
    }

    private void counts(StringBuilder text) {
        text.append("## Problems\n\n" + row("category", byDifficulty(Difficulty::id), "all", "the guide asks for"));
        text.append("|---|" + "--:|".repeat(Difficulty.values().length + 2) + "\n");
        for (Category category : Category.values()) {
            text.append(counts(category.label(), List.of(category)));
        }
        text.append(counts("all", List.of(Category.values())));
        long all = catalog.problems().size();
        String shares = byDifficulty(difficulty -> percent(count(p -> p.difficulty() == difficulty), all));
        String wanted = catalog.guide()
                .roadmap()
                .map(Roadmap::targets)
                .map(targets -> targets.percent().entrySet().stream()
                        .map(e -> e.getKey().id() + " " + e.getValue())
                        .collect(Collectors.joining(", ", "", " %")))
                .orElse("");
        text.append(row("in percent", shares, "100 %", wanted));
    }

    private static String percent(long part, long all) {
        return all == 0 ? "" : Math.round(100.0 * part / all) + " %";
    }

    private String counts(String label, List<Category> categories) {
        Predicate<Problem> chosen = problem -> categories.contains(problem.category());
        String counts = byDifficulty(difficulty -> count(chosen.and(p -> p.difficulty() == difficulty)));
        int target = target(categories);
        return row(label, counts, count(chosen), target == 0 ? "" : target);
    }

    private static String row(Object... cells) {
        return "| " + cells(Stream.of(cells), cell -> cell) + " |\n";
    }

    private static <T> String cells(Stream<T> columns, Function<T, Object> cell) {
        return columns.map(cell).map(Object::toString).collect(Collectors.joining(" | "));
    }

    private static String byDifficulty(Function<Difficulty, Object> cell) {
        return cells(Stream.of(Difficulty.values()), cell);
    }

    private long count(Predicate<Problem> chosen) {
        return catalog.problems().values().stream().filter(chosen).count();
    }

    private int target(Collection<Category> categories) {
        return catalog.guide()
                .roadmap()
                .map(Roadmap::targets)
                .map(targets -> categories.stream()
                        .mapToInt(c -> targets.problems().getOrDefault(c, 0))
                        .sum())
                .orElse(0);
    }

    private void coverage(StringBuilder text, GuideCoverage coverage) {
        text.append("\n## The guide's algorithms\n");
        coverage.sections().stream()
                .filter(section -> section.items().stream()
                        .anyMatch(item -> !item.problems().isEmpty()))
                .collect(Collectors.groupingBy(GuideCoverage.Section::chapter, LinkedHashMap::new, Collectors.toList()))
                .forEach((chapter, sections) -> {
                    text.append("\n### " + chapter
                            + "\n\n| part | algorithm, pattern or example | problems |\n|---|---|---|\n");
                    for (GuideCoverage.Section section : sections) {
                        section.items().stream()
                                .filter(item -> !item.problems().isEmpty())
                                .forEach(item -> text.append(row(section.name(), item.name(), problems(item))));
                    }
                });
    }

    private String problems(GuideCoverage.Item item) {
        return item.problems().stream().map(this::problem).collect(Collectors.joining(", "));
    }

    private String problem(Slug slug) {
        return catalog.problem(slug)
                .map(problem -> "`" + slug + "` (" + problem.difficulty().id() + ")")
                .orElse("`" + slug + "` (not yet)");
    }
}
