package onsite.app.platform.problemlists;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.app.platform.problemlists.ProblemQuery.State;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.TopicNames;
import onsite.catalog.ProblemCatalog;
import onsite.catalog.guide.Roadmap;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.ReportedProblems;
import onsite.exercise.interview.RoundType;
import onsite.exercise.text.HumanFormat;

/// The problems that match a [ProblemQuery], and the filter controls.
///
/// @param filters those with at least one option
/// @param road the selected roadmap topic
/// @param company the selected company
/// @param list the selected list
/// @param shown the list whose progress and order the page shows: the company's, or else the selected one
/// @param own the candidate's list that's selected, or attached to the selected company
public record FilteredProblemList(
        ProblemQuery query,
        List<Row> rows,
        List<Filter> filters,
        Optional<Roadmap.Topic> road,
        Optional<Company> company,
        Optional<ProblemList> list,
        Optional<ProblemList> shown,
        Optional<ProblemList> own) {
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
    /// @param lists the options of the list filter
    public static FilteredProblemList of(
            ProblemQuery query,
            ProblemCatalog catalog,
            Collection<Company> companies,
            Function<Company, Optional<ProblemList>> listOfCompany,
            List<ProblemList> lists,
            ExerciseRegistry exercises,
            SubmissionProgress progress) {
        Optional<Company> company = companies.stream()
                .filter(each -> query.company().equals(Optional.of(each.slug().text())))
                .findFirst();
        Optional<Roadmap.Topic> road =
                query.roadmap().flatMap(id -> catalog.guide().roadmap().flatMap(map -> map.topic(id)));
        Optional<ProblemList> list = lists.stream()
                .filter(each -> query.list().equals(Optional.of(each.id())))
                .findFirst();
        List<Row> rows = exercises
                .all(ExerciseId.PROBLEM)
                .flatMap(exercise -> catalog.problem(exercise.id()).stream())
                .filter(problem -> fits(query, problem, progress))
                .filter(problem -> company.map(c -> isAsked(c, problem)).orElse(true))
                .filter(problem ->
                        list.map(l -> l.problems().contains(problem.slug())).orElse(true))
                .filter(problem ->
                        road.map(t -> t.problems().contains(problem.slug())).orElse(true))
                .map(problem -> new Row(problem.slug().text(), progress.state(problem.slug())))
                .toList();
        Optional<ProblemList> shown = company.flatMap(listOfCompany).or(() -> list);
        Optional<ProblemList> own = lists.stream()
                .filter(each -> each.kind() == ProblemList.Kind.PERSONAL)
                .filter(each -> company.isEmpty()
                        ? list.equals(Optional.of(each))
                        : company.get().reported().filter(each::isBehind).isPresent())
                .findFirst();
        return new FilteredProblemList(
                query, rows, filters(query, catalog, companies, lists), road, company, list, shown, own);
    }

    /// Where the selected company's reports are from; empty for the candidate's own list.
    public Optional<String> source() {
        return company.flatMap(Company::reported)
                .filter(reported -> !reported.isOwn())
                .map(ReportedProblems::source);
    }

    /// Whether the filters let a problem through that Onsite lacks. Its topics are never known.
    public boolean admits(MissingProblem problem, boolean isSolved) {
        boolean needsMore = query.topic().isPresent()
                || query.category().isPresent()
                || road.isPresent()
                || (company.isPresent() && list.isPresent());
        return !needsMore
                && (query.difficulty().isEmpty() || query.difficulty().equals(problem.difficulty()))
                && query.state()
                        .map(state -> state == (isSolved ? State.SOLVED : State.NEW))
                        .orElse(true);
    }

    /// The page's heading, if a topic, a company or a list is selected.
    public Optional<String> title() {
        return road.map(Roadmap.Topic::name)
                .or(() -> company.map(ProblemList::nameOf))
                .or(() -> list.map(ProblemList::name));
    }

    /// Whether a filter is set that the heading doesn't name.
    public boolean isNarrowed() {
        return filters.stream().filter(filter -> !filter.chosen().isEmpty()).count()
                > (company.isPresent() || list.isPresent() ? 1 : 0);
    }

    /// A sentence or two above the problems; may be empty.
    public String advice() {
        return road.map(Roadmap.Topic::sentence)
                .or(() -> company.map(FilteredProblemList::advice))
                .orElse("");
    }

    private static String advice(Company company) {
        if (company.reported().isEmpty()) {
            return "Onsite has no reports for " + company.name() + "."
                    + (company.typical().problems().isEmpty() ? "" : " These problems are our own picks.");
        }
        if (company.reported().get().isOwn()) {
            return "";
        }
        boolean asksProblems = company.rounds().stream().anyMatch(round -> round.type() == RoundType.CODING);
        return "Candidates reported these problems at %s, as of %s."
                        .formatted(company.name(), company.reported().get().month())
                + (asksProblems ? "" : " Its interviews mostly use practical tasks instead.");
    }

    private static boolean isAsked(Company company, Problem problem) {
        return company.reported().isPresent()
                ? company.hasReported(problem.id())
                : company.typical().names(problem.id());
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
            ProblemQuery query, ProblemCatalog catalog, Collection<Company> companies, List<ProblemList> lists) {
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
                        filter("topic", query.topic(), topics, each -> new Choice(each, TopicNames.of(each))),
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
