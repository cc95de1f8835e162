package onsite.app.study.lists;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.cards.CardCounts;
import onsite.app.platform.cards.CustomCardDeck;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.practice.DueCardQueue;
import onsite.app.platform.practice.ListProgress;
import onsite.app.platform.practice.RankedRecommendations;
import onsite.app.platform.problemlists.FilteredProblemList;
import onsite.app.platform.problemlists.ListedProblem;
import onsite.app.platform.problemlists.MissingProblem;
import onsite.app.platform.problemlists.ProblemList;
import onsite.app.platform.problemlists.ProblemQuery;
import onsite.app.platform.problemlists.RandomProblemPicker;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PracticeArea;
import onsite.app.platform.registry.PracticeMenu;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.registry.RunnableSystemListing;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Paging;
import onsite.app.platform.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import org.jspecify.annotations.Nullable;

/// Routes for the Practice home page, and the list of each exercise type.
public final class ListPages implements Routes {
    private static final String MINUTES_COOKIE = "onsite.minutes";
    private static final int YEAR_SECONDS = 365 * 24 * 60 * 60;

    private final AppContext app;
    private final List<ProblemList> lists;
    private final Supplier<Optional<String>> running;

    /// @param running the slug of the system that is running
    public ListPages(AppContext app, Supplier<Optional<String>> running) {
        this.app = app;
        this.lists = ProblemList.wellKnown(app.content());
        this.running = running;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PracticeArea.HOME, app.overview(this::home));
        routes.get(
                PracticeArea.HOME + "/{kind}",
                app.overview((user, context) -> list(user, context, context.pathParam("kind"))));
        routes.get(
                PracticeMenuPlacement.CODING.address(),
                app.overview((user, context) -> list(user, context, ExerciseId.PROBLEM)));
        routes.get(
                PracticeMenuPlacement.SYSTEMS.address(),
                app.overview((user, context) -> list(user, context, RunnableSystemListing.KIND)));
        routes.get(
                PracticeMenuPlacement.INCIDENTS.address(),
                app.overview((user, context) -> list(user, context, ExerciseRegistry.DRILL)));
        routes.get(
                PracticeMenuPlacement.QUESTIONS.address(),
                app.overview((user, context) -> list(user, context, ExerciseId.QUESTION)));
        routes.get(ProblemQuery.RANDOM, this::random);
    }

    private void home(UserContext user, Context context) {
        RankedRecommendations steps = user.next();
        Optional<Integer> chosen = minutes(context.queryParam("minutes"));
        chosen.ifPresent(minutes -> context.cookie(MINUTES_COOKIE, minutes.toString(), YEAR_SECONDS));
        Optional<Integer> minutes = chosen.or(() -> rememberedMinutes(context, steps));
        var standings = ExerciseProgress.of(user, Optional.empty(), running.get());
        DueCardQueue cards = DueCardQueue.of(
                standings.remembered(), CustomCardDeck.with(app.decks(), user.journal()), user.practice(), app.now());
        CardCounts counts = cardCounts(user, standings);
        Function<List<PracticeArea>, List<PracticeHomeView.Tile>> tiles = areas -> areas.stream()
                .map(area -> PracticeHomeView.Tile.of(area, standings, cards, counts))
                .toList();
        PracticeMenu menu = PracticeMenu.of(user.exercises(), user.interviews().rounds());
        var view = new PracticeHomeView(
                minutes, minutes.flatMap(steps::within), tiles.apply(menu.shown()), tiles.apply(menu.folded()));
        app.show(context, "study/lists/practice", "Practice", Section.PRACTICE, view);
    }

    /// The last choice, unless it would only repeat the step on Today.
    private static Optional<Integer> rememberedMinutes(Context context, RankedRecommendations steps) {
        return minutes(context.cookie(MINUTES_COOKIE))
                .filter(minutes -> !steps.within(minutes).equals(steps.now()));
    }

    private static Optional<Integer> minutes(@Nullable String text) {
        return RankedRecommendations.MINUTES.stream()
                .filter(each -> each.toString().equals(text))
                .findFirst();
    }

    private void list(UserContext user, Context context, String kind) {
        PracticeArea area = PracticeArea.all(user.exercises()).stream()
                .filter(each -> each.kinds().contains(kind))
                .filter(each -> each.address().equals(context.path().replaceFirst("/$", "")))
                .findFirst()
                .orElseThrow(() -> Refusals.notFound(
                        "Nothing to practice here", "The Practice page lists every kind of exercise."));
        Optional<ProblemQuery> query = kind.equals(ExerciseId.PROBLEM) ? Optional.of(query(context)) : Optional.empty();
        // A plan that follows a company's list links to it by its id.
        Optional<ProblemList> ofCompany = query.flatMap(ProblemQuery::list)
                .filter(Slug::isSlug)
                .flatMap(id -> user.interviews().company(new Slug(id)))
                .flatMap(user.practice()::list);
        if (ofCompany.isPresent()) {
            context.redirect(ofCompany.get().address(), HttpStatus.SEE_OTHER);
            return;
        }
        var progress = ExerciseProgress.of(user, query.flatMap(ProblemQuery::language), running.get());

        Map<String, Integer> seenCards =
                area.isCards() ? cardCounts(user, progress).seenByDeck() : Map.of();
        List<PracticeArea.Chapter> chapters =
                user.exercises().cached("chapters of " + area.name(), _ -> area.chapters());
        Optional<Recommendation> next = user.next().among(area.kinds());
        Optional<LearningPathView> path = query.filter(asked -> !asked.filtered())
                .flatMap(_ -> LearningPathView.of(
                        user,
                        user.lessons(),
                        progress,
                        next,
                        Objects.requireNonNullElse(context.queryParam("path"), "")));
        Optional<FilteredProblemList> problems = query.map(asked -> problems(user, asked, progress));
        Optional<ProblemList> shown = problems.flatMap(FilteredProblemList::shown);
        ListView byChapter = new ListViewBuilder(area, progress, seenCards, Paging.of(context))
                .build(
                        shown.filter(ProblemList::isOrdered).isPresent() ? List.of() : chapters,
                        next,
                        problems,
                        query.isPresent() ? app.catalog().packageDiagnostics().size() : 0,
                        path);
        ListView view = shown.map(
                        list -> withRows(byChapter, ListProgress.of(list, user.practice()), progress, user, context))
                .orElse(byChapter);
        app.show(context, "study/lists/list", view.title(), Section.PRACTICE, view);
    }

    /// Adds the rows that the chapters don't have.
    private ListView withRows(
            ListView view, ListProgress list, ExerciseProgress progress, UserContext user, Context context) {
        FilteredProblemList problems = view.problems().orElseThrow();
        boolean isOrdered = list.list().isOrdered();
        Set<String> slugs =
                problems.rows().stream().map(FilteredProblemList.Row::slug).collect(Collectors.toSet());
        Predicate<ListedProblem> admits = row -> switch (row) {
            case ListedProblem.Ours(Slug slug) -> isOrdered && slugs.contains(slug.text());
            case MissingProblem missing -> problems.admits(missing, list.isSolved(missing));
        };
        OrderedListView rows = new OrderedListView.Builder(list, progress, user.exercises(), admits)
                .build(problems.query().address(), Paging.of(context));
        return view.with(
                rows,
                isOrdered ? rows.count() : view.count(),
                problems.own().map(own -> ListReading.of(own.id(), user.journal(), app.content())));
    }

    private CardCounts cardCounts(UserContext user, ExerciseProgress progress) {
        return user.practice().cardCounts(progress.remembered(), CustomCardDeck.with(app.decks(), user.journal()));
    }

    private static ProblemQuery query(Context context) {
        return ProblemQuery.parse(name -> FormParams.query(context, name));
    }

    private FilteredProblemList problems(UserContext user, ProblemQuery query, ExerciseProgress progress) {
        // An application without a date has a list, too.
        Stream<Company> asked =
                query
                        .company()
                        .filter(Slug::isSlug)
                        .flatMap(slug -> user.interviews().company(new Slug(slug)))
                        .stream();
        return FilteredProblemList.of(
                query,
                app.catalog().with(user.problems().pasted().all()),
                Stream.concat(user.interviews().companies().stream(), asked)
                        .distinct()
                        .toList(),
                user.practice()::list,
                Stream.concat(lists.stream(), ProblemList.personal(user.journal()).stream())
                        .toList(),
                user.exercises(),
                progress.submitted());
    }

    private void random(Context context) {
        ProblemQuery query = query(context);
        UserContext user = app.user(context);
        var progress = ExerciseProgress.of(user, query.language(), Optional.empty());
        String language =
                query.language().map(chosen -> "?language=" + chosen.id()).orElse("");
        // The target is random, so the browser mustn't cache the redirect.
        context.header("Cache-Control", "no-store")
                .redirect(
                        RandomProblemPicker.of(problems(user, query, progress).rows(), app.random())
                                .map(row -> ProblemQuery.PATH + "/" + row.slug() + language)
                                .orElse(query.address()),
                        HttpStatus.SEE_OTHER);
    }
}
