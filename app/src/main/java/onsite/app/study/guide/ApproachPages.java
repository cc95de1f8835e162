package onsite.app.study.guide;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.problemlists.ProblemQuery;
import onsite.app.platform.problemlists.SubmissionProgress;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.registry.ReferencePage;
import onsite.app.platform.registry.TopicNames;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Routes;
import onsite.exercise.Category;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.exercise.text.HumanFormat;

/// Routes for "When to use which", which collects the editorials' approach tables, and for the [ReferencePage]s. Tables
/// of unsolved problems are collapsed, because they give away the solution.
public final class ApproachPages implements Routes {
    private static final String PATH = "/approaches";

    private final AppContext app;

    /// An editorial is parsed when its table is first shown.
    private final Map<Slug, Optional<ApproachComparisonTable>> tables = new ConcurrentHashMap<>();

    public ApproachPages(AppContext app) {
        this.app = app;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::index);
        routes.get(PATH + "/category/{category}", app.withUser(this::category));
        routes.get(PATH + "/topic/{topic}", app.withUser(this::topic));
        routes.get(ReferencePage.PATH + "/{id}", this::handout);
    }

    private List<ReferencePage> handouts() {
        return ReferencePage.read(app.content().root());
    }

    private void handout(Context context) {
        ReferencePage handout = handouts().stream()
                .filter(each -> each.id().equals(context.pathParam("id")))
                .findFirst()
                .orElseThrow(
                        () -> Refusals.notFound("No such page", "The page 'When to use which' lists all handouts."));
        app.show(context, "study/guide/handout", handout.title(), Section.PRACTICE, handout);
    }

    private void index(Context context) {
        List<ApproachesView.Row> rows = new ArrayList<>();
        for (Category category : PracticeMenuPlacement.CATEGORIES) {
            List<Problem> problems = with(p -> p.category() == category);
            if (!problems.isEmpty()) {
                rows.add(new ApproachesView.Row(
                        category.label(),
                        PATH + "/category/" + category.id(),
                        problems.size(),
                        problems.stream()
                                .flatMap(p -> table(p).stream())
                                .mapToInt(ApproachComparisonTable::approaches)
                                .sum()));
            }
        }
        List<ApproachesView.Topic> topics = with(p -> true).stream()
                .flatMap(problem -> problem.topics().stream())
                .distinct()
                .sorted()
                .map(topic -> new ApproachesView.Topic(TopicNames.of(topic), PATH + "/topic/" + topic))
                .toList();
        var index = new ApproachesView.Index(rows, topics, handouts());
        app.show(context, "study/guide/approaches", "When to use which", Section.PRACTICE, index);
    }

    private void category(UserContext user, Context context) {
        Category category = Category.of(context.pathParam("category"))
                .orElseThrow(
                        () -> missing("category", Stream.of(Category.values()).map(Category::id)));
        show(
                user,
                context,
                category.label(),
                ProblemQuery.PATH + "?category=" + category.id(),
                p -> p.category() == category);
    }

    private void topic(UserContext user, Context context) {
        String topic = context.pathParam("topic");
        if (with(p -> p.topics().contains(topic)).isEmpty()) {
            throw missing("topic", Stream.empty());
        }
        show(
                user,
                context,
                HumanFormat.capitalize(TopicNames.of(topic)),
                ProblemQuery.PATH + "?topic=" + topic,
                p -> p.topics().contains(topic));
    }

    private static RefusalException missing(String what, Stream<String> words) {
        String list = words.collect(Collectors.joining(", "));
        return Refusals.notFound(
                "No such " + what,
                list.isEmpty()
                        ? "No problem has this topic. The page 'When to use which' lists all topics."
                        : "Choose one of " + list + ".");
    }

    private void show(UserContext user, Context context, String about, String listed, Predicate<Problem> chosen) {
        Opened opened = opened(user);
        List<ApproachesView.Entry> entries = with(chosen).stream()
                .sorted(Comparator.comparing(Problem::difficulty).thenComparing(Problem::name))
                .flatMap(problem -> table(problem).stream().map(table -> entry(problem, table, opened)))
                .toList();
        var view = new ApproachesView(about, listed, entries);
        app.show(context, "study/guide/approaches-of", "When to use which: " + about, Section.PRACTICE, view);
    }

    private static ApproachesView.Entry entry(Problem problem, ApproachComparisonTable table, Opened opened) {
        return new ApproachesView.Entry(
                problem.slug().text(),
                problem.name(),
                problem.difficulty(),
                opened.progress.state(problem.slug()),
                opened.has(problem),
                HumanFormat.count(table.approaches(), "approach", "approaches"),
                table.html());
    }

    /// Problems that have a table.
    private List<Problem> with(Predicate<Problem> chosen) {
        return app.catalog().problems().values().stream()
                .filter(chosen)
                .filter(problem -> table(problem).isPresent())
                .toList();
    }

    private Optional<ApproachComparisonTable> table(Problem problem) {
        return tables.computeIfAbsent(problem.slug(), slug -> ApproachComparisonTable.of(problem));
    }

    private Opened opened(UserContext user) {
        return new Opened(user.progress(), new HintLog(user.journal()).openedEditorials());
    }

    /// The problems that a table can't spoil: solved, or with the editorial already opened.
    private record Opened(SubmissionProgress progress, Set<Slug> editorials) {
        boolean has(Problem problem) {
            return progress.solved(problem.slug()) || editorials.contains(problem.slug());
        }
    }
}
