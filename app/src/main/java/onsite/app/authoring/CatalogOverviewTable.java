package onsite.app.authoring;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.practice.CuratedProblemList;
import onsite.catalog.Catalog;
import onsite.catalog.ExampleSubmission;
import onsite.catalog.guide.GuideCoverage;
import onsite.catalog.guide.Roadmap;
import onsite.exercise.Category;
import onsite.exercise.Difficulty;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Slug;

/// A Markdown overview of the catalog, for authors: problem counts by category and difficulty, coverage of the guide's
/// algorithms, and coverage of well-known lists.
public final class CatalogOverviewTable {
    private static final String HEAD = """
            # The catalog

            Made from `content/problems`, `content/guide-coverage.yaml` and `content/lists.yaml`.

            """;

    private final Catalog catalog;
    private final List<CuratedProblemList> lists;

    public CatalogOverviewTable(Catalog catalog, List<CuratedProblemList> lists) {
        this.catalog = catalog;
        this.lists = lists;
    }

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
        for (CuratedProblemList list : lists) {
            text.append("| ")
                    .append(list.name())
                    .append(" | ")
                    .append(list.problems().size());
            text.append(" | ").append(count(list::has)).append(" |\n");
        }
        text.append("\n| LeetCode | problem |");
        lists.forEach(list -> text.append(' ').append(list.name()).append(" |"));
        text.append("\n|--:|---|").append("---|".repeat(lists.size())).append('\n');
        lists.stream()
                .flatMap(list -> list.problems().stream())
                .distinct()
                .sorted()
                .forEach(number -> {
                    text.append("| ").append(number).append(" | ").append(named(number));
                    for (CuratedProblemList list : lists) {
                        text.append(list.problems().contains(number) ? " | ✓" : " |");
                    }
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
        text.append("\n## Accepted solutions\n\n`content check` judges them all.\n\n| problem |");
        for (Language language : Language.values()) {
            text.append(' ').append(language.label()).append(" |");
        }
        text.append("\n|---|").append("---|".repeat(Language.values().length)).append('\n');
        catalog.problems().values().stream()
                .sorted(Comparator.comparing(problem -> problem.slug().toString()))
                .forEach(problem -> solutions(text, problem));
    }

    private static void solutions(StringBuilder text, Problem problem) {
        List<ExampleSubmission> accepted = ExampleSubmission.list(problem.directory()).stream()
                .filter(ExampleSubmission::solvesEverything)
                .toList();
        text.append("| `").append(problem.slug()).append("` |");
        for (Language language : Language.values()) {
            text.append(' ')
                    .append(accepted.stream()
                            .filter(submission -> submission.language() == language)
                            .map(submission -> String.valueOf(submission.file().getFileName()))
                            .sorted()
                            .collect(Collectors.joining(", ")))
                    .append(" |");
        }
        text.append('\n');
    }

    private void counts(StringBuilder text) {
        text.append("## Problems\n\n| category |");
        for (Difficulty difficulty : Difficulty.values()) {
            text.append(' ').append(difficulty.id()).append(" |");
        }
        text.append(" all | the guide asks for |\n|---|");
        text.append("--:|".repeat(Difficulty.values().length + 2)).append('\n');
        for (Category category : Category.values()) {
            row(text, category.label(), p -> p.category() == category, target(List.of(category)));
        }
        row(text, "all", p -> true, target(List.of(Category.values())));
        long all = catalog.problems().size();
        text.append("| in percent |");
        for (Difficulty difficulty : Difficulty.values()) {
            text.append(' ')
                    .append(percent(count(p -> p.difficulty() == difficulty), all))
                    .append(" |");
        }
        text.append(" 100 % | ")
                .append(catalog.guide()
                        .roadmap()
                        .map(Roadmap::targets)
                        .map(targets -> targets.percent().entrySet().stream()
                                .map(e -> e.getKey().id() + " " + e.getValue())
                                .collect(Collectors.joining(", ", "", " %")))
                        .orElse(""))
                .append(" |\n");
    }

    private static String percent(long part, long all) {
        return all == 0 ? "" : Math.round(100.0 * part / all) + " %";
    }

    private void row(StringBuilder text, String label, Predicate<Problem> chosen, int target) {
        text.append("| ").append(label).append(" |");
        for (Difficulty difficulty : Difficulty.values()) {
            text.append(' ')
                    .append(count(chosen.and(p -> p.difficulty() == difficulty)))
                    .append(" |");
        }
        text.append(' ').append(count(chosen)).append(" | ");
        text.append(target == 0 ? "" : target).append(" |\n");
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
        for (String chapter : coverage.sections().stream()
                .map(GuideCoverage.Section::chapter)
                .distinct()
                .toList()) {
            text.append("\n### ").append(chapter).append('\n');
            text.append("\n| part | algorithm, pattern or example | problems |\n|---|---|---|\n");
            coverage.sections().stream()
                    .filter(section -> section.chapter().equals(chapter))
                    .flatMap(CatalogOverviewTable::rows)
                    .forEach(row -> text.append("| ")
                            .append(row.part)
                            .append(" | ")
                            .append(row.item.name())
                            .append(" | ")
                            .append(problems(row.item))
                            .append(" |\n"));
        }
    }

    private record Row(String part, GuideCoverage.Item item) {}

    private static Stream<Row> rows(GuideCoverage.Section section) {
        return section.items().stream().map(item -> new Row(section.name(), item));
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
