package onsite.app.platform.practice;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.practice.ProblemQuery.State;
import onsite.app.platform.store.SubmissionHistory.Standing;
import onsite.catalog.ProblemCatalog;
import onsite.catalog.guide.Roadmap;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.interview.Company;
import onsite.exercise.text.HumanFormat;

/// The problems that match a [ProblemQuery], and the filter controls.
///
/// @param filters those with at least one option
/// @param road the selected roadmap topic
/// @param company the selected company
public record FilteredProblemList(
        ProblemQuery query,
        List<Row> rows,
        List<Filter> filters,
        Optional<Roadmap.Topic> road,
        Optional<Company> company) {
    private static final String LEETCODE = "LeetCode ";

    /// @param state in the query's language
    public record Row(String slug, State state) {}

    /// @param name of its query parameter
    /// @param chosen the selected value; empty for any
    public record Filter(String name, String chosen, List<Choice> choices) {}

    public record Choice(String value, String label) {}

    public FilteredProblemList {
        rows = List.copyOf(rows);
        filters = List.copyOf(filters);
    }

    /// @param companies the options of the company filter
    /// @param lists the options of the list filter; searching for a list's name also selects it
    public static FilteredProblemList of(
            ProblemQuery query,
            ProblemCatalog catalog,
            Collection<Company> companies,
            List<CuratedProblemList> lists,
            ExerciseRegistry exercises,
            ExerciseSearch search,
            List<Standing> standings) {
        SubmissionProgress progress = SubmissionProgress.in(query.language(), standings);
        List<Company> coding = companies.stream()
                .filter(each -> !each.typical().topics().isEmpty())
                .toList();
        Optional<Company> company = coding.stream()
                .filter(each -> query.company().equals(Optional.of(each.slug().text())))
                .findFirst();
        Optional<Roadmap.Topic> road =
                query.roadmap().flatMap(id -> catalog.guide().roadmap().flatMap(map -> map.topic(id)));
        Optional<CuratedProblemList> searched = CuratedProblemList.named(lists, query.text());
        Optional<CuratedProblemList> list = searched.or(() -> lists.stream()
                .filter(each -> query.list().equals(Optional.of(each.id())))
                .findFirst());
        List<Row> rows =
                search.find(exercises.all(ExerciseId.PROBLEM), searched.isPresent() ? "" : query.text()).stream()
                        .flatMap(found -> catalog.problem(found.exercise().id()).stream())
                        .filter(problem -> fits(query, problem, progress))
                        .filter(problem ->
                                company.map(c -> isTypical(c, problem)).orElse(true))
                        .filter(problem -> list.map(l -> l.has(problem)).orElse(true))
                        .filter(problem -> road.map(t -> t.problems().contains(problem.slug()))
                                .orElse(true))
                        .map(problem -> new Row(problem.slug().text(), progress.state(problem.slug())))
                        .toList();
        return new FilteredProblemList(query, rows, filters(query, catalog, coding, lists), road, company);
    }

    /// Such as `To get ready for Meta, practice these topics: arrays, graphs.`; may be empty.
    public String advice() {
        return road.map(Roadmap.Topic::sentence)
                .or(() -> company.map(FilteredProblemList::advice))
                .orElse("");
    }

    private static String advice(Company company) {
        return company.typical().topics().stream()
                .sorted()
                .map(topic -> topic.replace('-', ' '))
                .collect(Collectors.joining(
                        ", ", "To get ready for " + company.name() + ", practice these topics: ", "."));
    }

    private static boolean isTypical(Company company, Problem problem) {
        return company.typical().problems().contains(problem.slug())
                || problem.topics().stream().anyMatch(company.typical().topics()::contains);
    }

    private static boolean fits(ProblemQuery query, Problem problem, SubmissionProgress progress) {
        return query.topic().map(problem.topics()::contains).orElse(true)
                && query.difficulty().map(d -> d == problem.difficulty()).orElse(true)
                && query.category().map(c -> c == problem.category()).orElse(true)
                && query.state().map(s -> s == progress.state(problem.slug())).orElse(true);
    }

    public static Optional<String> leetCodeNumber(Collection<String> aliases) {
        return aliases.stream()
                .filter(alias -> alias.startsWith(LEETCODE))
                .map(alias -> alias.substring(LEETCODE.length()))
                .findFirst();
    }

    private static List<Filter> filters(
            ProblemQuery query, ProblemCatalog catalog, List<Company> companies, List<CuratedProblemList> lists) {
        var topics = new TreeSet<String>();
        catalog.problems().values().forEach(problem -> topics.addAll(problem.topics()));
        query.topic().ifPresent(topics::add);
        return Stream.of(
                        filter(
                                "difficulty",
                                query.difficulty().map(Difficulty::id),
                                List.of(Difficulty.values()),
                                each -> new Choice(each.id(), HumanFormat.capitalize(each.id()))),
                        filter(
                                "state",
                                query.state().map(State::id),
                                List.of(State.values()),
                                each -> new Choice(each.id(), each.label())),
                        filter(
                                "company",
                                query.company(),
                                companies,
                                each -> new Choice(each.slug().text(), each.name())),
                        filter("list", query.list(), lists, each -> new Choice(each.id(), each.name())),
                        filter("topic", query.topic(), topics, each -> new Choice(each, each.replace('-', ' '))),
                        filter(
                                "language",
                                query.language().map(Language::id),
                                Language.PROGRAMMING,
                                each -> new Choice(each.id(), each.label())))
                .filter(filter -> !filter.choices().isEmpty())
                .toList();
    }

    private static <T> Filter filter(
            String name, Optional<String> chosen, Collection<T> all, Function<T, Choice> choice) {
        return new Filter(name, chosen.orElse(""), all.stream().map(choice).toList());
    }
}
