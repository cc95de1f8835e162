package onsite.app.study.guide;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.platform.problemlists.ProblemQuery;
import onsite.app.platform.problemlists.SubmissionProgress;
import onsite.catalog.ProblemCatalog;
import onsite.catalog.guide.RecommendedProblemCounts;
import onsite.catalog.guide.Roadmap;
import onsite.exercise.Category;
import onsite.exercise.Difficulty;
import onsite.exercise.Problem;

/// Progress bars by category and by difficulty: problems solved, available, and recommended by the guide.
///
/// @param total of all categories
/// @param targeted whether the guide has targets
public record SolvedProblemBars(List<Row> categories, Row total, List<Share> difficulties, boolean targeted) {

    /// @param target 0 if the guide has none
    /// @param solvedWidth like `thereWidth`, a percentage of the larger of `there` and `target`
    public record Row(
            String label, String address, int solved, int there, int target, String solvedWidth, String thereWidth) {}

    /// @param solvedShare share of all solved problems, such as `40%`; empty if none is solved
    /// @param asked the guide's target share, such as `30%`; empty if it has none
    public record Share(
            Difficulty difficulty,
            String address,
            int solved,
            String solvedShare,
            int there,
            String thereShare,
            String asked) {}

    public SolvedProblemBars {
        categories = List.copyOf(categories);
        difficulties = List.copyOf(difficulties);
    }

    public static SolvedProblemBars of(ProblemCatalog catalog, SubmissionProgress progress) {
        Map<Category, Integer> asked = catalog.guide()
                .roadmap()
                .map(Roadmap::targets)
                .map(RecommendedProblemCounts::problems)
                .orElse(Map.of());
        List<Row> rows = Stream.of(Category.values())
                .map(c -> category(c, asked.getOrDefault(c, 0), catalog, progress))
                .toList();
        Row total = row(
                "All",
                ProblemQuery.PATH,
                rows.stream().mapToInt(Row::solved).sum(),
                rows.stream().mapToInt(Row::there).sum(),
                rows.stream().mapToInt(Row::target).sum());
        Map<Difficulty, Integer> percent = catalog.guide()
                .roadmap()
                .map(Roadmap::targets)
                .map(RecommendedProblemCounts::percent)
                .orElse(Map.of());
        List<Share> shares = Stream.of(Difficulty.values())
                .map(d -> difficulty(d, percent.getOrDefault(d, 0), catalog, progress))
                .toList();
        return new SolvedProblemBars(rows, total, shares, total.target > 0);
    }

    private static Row category(Category category, int target, ProblemCatalog catalog, SubmissionProgress progress) {
        List<Problem> problems = catalog.problems().values().stream()
                .filter(p -> p.category() == category)
                .toList();
        return row(
                category.label(),
                ProblemQuery.PATH + "?category=" + category.id(),
                progress.solved(problems.stream().map(Problem::slug).toList()),
                problems.size(),
                target);
    }

    private static Row row(String label, String address, int solved, int there, int target) {
        int longest = Math.max(1, Math.max(there, target));
        return new Row(label, address, solved, there, target, width(solved, longest), width(there, longest));
    }

    private static String width(int part, int whole) {
        return String.format(Locale.ROOT, "%.1f", 100.0 * part / whole);
    }

    private static Share difficulty(
            Difficulty difficulty, int percent, ProblemCatalog catalog, SubmissionProgress progress) {
        List<Problem> problems = catalog.problems().values().stream()
                .filter(p -> p.difficulty() == difficulty)
                .toList();
        int solved = progress.solved(problems.stream().map(Problem::slug).toList());
        return new Share(
                difficulty,
                ProblemQuery.PATH + "?difficulty=" + difficulty.id(),
                solved,
                share(solved, progress.solved(catalog.problems().keySet())),
                problems.size(),
                share(problems.size(), catalog.problems().size()),
                percent == 0 ? "" : percent + "%");
    }

    private static String share(int part, int whole) {
        return whole == 0 ? "" : Math.round(100.0 * part / whole) + "%";
    }
}
