package onsite.app.study.lists;

import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import onsite.app.platform.html.Page;
import onsite.app.platform.practice.ListProgress;
import onsite.app.platform.problemlists.ListedProblem;
import onsite.app.platform.problemlists.MissingProblem;
import onsite.app.platform.problemlists.ProblemQuery;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.Paging;

/// One page of a list in its own order, with the problems that Onsite lacks in their places.
///
/// @param list its id, for a tick
/// @param address of the page with its filters, for a tick to return to
public record OrderedListView(String list, String address, Page<Section> sections, String count) {
    private static final int ROWS_A_PAGE = 100;
    private static final Pattern ADDRESS = Pattern.compile("/problems\\?[\\w=&%+.*-]+|/lists/[a-z0-9-]+");

    /// The [#address] that a form on such a page has sent; empty if it's anything else.
    static Optional<String> back(Context context) {
        return Optional.of(FormParams.field(context, "back")).filter(ADDRESS.asMatchPredicate());
    }

    /// @param name empty if the list has no tiers
    public record Section(String name, String tally, String unit, List<Row> rows) {
        public String id() {
            return ListView.anchor(name);
        }
    }

    public sealed interface Row {}

    public record Ours(ExerciseListItem item) implements Row {}

    /// @param canChange false if the candidate rated it on its own page, which a tick can't undo
    public record Missing(MissingProblem problem, boolean isSolved, boolean canChange) implements Row {}

    /// Builds the view for one request.
    ///
    /// @param admits whether a row passes the page's filters
    record Builder(
            ListProgress progress,
            ExerciseProgress standings,
            ExerciseRegistry exercises,
            Predicate<ListedProblem> admits) {
        private record Placed(String section, ListedProblem problem) {}

        /// @param paging its parameter `at` names a row whose page to show
        OrderedListView build(String address, Paging paging) {
            List<Placed> all = progress.list().sections().stream()
                    .flatMap(section ->
                            section.rows().stream().filter(admits).map(row -> new Placed(section.name(), row)))
                    .toList();
            int at = paging.query()
                    .apply("at")
                    .map(anchor -> all.stream()
                            .map(each -> each.problem().id().slug().text())
                            .toList()
                            .indexOf(anchor))
                    .orElse(0);
            Page<Placed> page = paging.sized(ROWS_A_PAGE).page(all, address, Math.max(at, 0));
            List<Section> sections = page.items().stream()
                    .map(Placed::section)
                    .distinct()
                    .map(name -> section(name, all, page.items()))
                    .toList();
            ListTally total = tally(all);
            boolean isWhole = total.size() == progress.list().size() && total.done() == progress.solved();
            return new OrderedListView(
                    progress.list().id(),
                    address,
                    new Page<>(sections, page.before(), page.total(), page.requested(), page.links()),
                    isWhole ? progress.count() : total.numbers() + " " + total.unit());
        }

        private Section section(String name, List<Placed> all, List<Placed> onPage) {
            ListTally tally = tally(
                    all.stream().filter(each -> each.section().equals(name)).toList());
            List<Row> rows = onPage.stream()
                    .filter(each -> each.section().equals(name))
                    .flatMap(each -> row(each.problem()).stream())
                    .toList();
            return new Section(name, tally.numbers(), tally.unit(), rows);
        }

        private ListTally tally(List<Placed> rows) {
            long solved =
                    rows.stream().map(Placed::problem).filter(this::isSolved).count();
            return new ListTally(rows.size(), (int) solved, 0, false);
        }

        /// The standings know the language filter.
        private boolean isSolved(ListedProblem row) {
            return row instanceof ListedProblem.Ours
                    ? standings.state(row.id()) == ProblemQuery.State.SOLVED
                    : progress.isSolved(row);
        }

        private Optional<Row> row(ListedProblem problem) {
            return switch (problem) {
                case ListedProblem.Ours ours ->
                    exercises.find(ours.id()).map(each -> new Ours(standings.item(each, Optional.empty())));
                case MissingProblem missing ->
                    Optional.of(new Missing(
                            missing,
                            progress.isSolved(missing),
                            progress.elsewhere().isTick(missing)));
            };
        }
    }
}
