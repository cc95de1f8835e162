package onsite.app.lists;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.practice.Area;
import onsite.app.practice.CardQueue;
import onsite.app.practice.Exercises;
import onsite.app.practice.KnownList;
import onsite.app.practice.Listing;
import onsite.app.practice.NextSteps;
import onsite.app.practice.OwnDeck;
import onsite.app.practice.ProblemList;
import onsite.app.practice.ProblemQuery;
import onsite.app.practice.RandomProblem;
import onsite.app.practice.SystemShelf;
import onsite.app.web.Chrome;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.exercise.ExerciseId;
import org.jspecify.annotations.Nullable;

/// Routes for the Practice home page, and the list of each exercise type.
public final class ListPages implements Routes {
    private static final String MINUTES_COOKIE = "onsite.minutes";
    private static final int YEAR_SECONDS = 365 * 24 * 60 * 60;

    private final House house;
    private final List<KnownList> lists;
    private final Supplier<Optional<String>> running;

    /// @param running the slug of the system that is running
    public ListPages(House house, Supplier<Optional<String>> running) {
        this.house = house;
        this.lists = KnownList.of(house.content());
        this.running = running;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(Area.HOME, this::home);
        routes.get(Area.HOME + "/{kind}", context -> list(context, context.pathParam("kind")));
        routes.get(Listing.CODING.address(), context -> list(context, ExerciseId.PROBLEM));
        routes.get(Listing.SYSTEMS.address(), context -> list(context, SystemShelf.KIND));
        routes.get(Listing.INCIDENTS.address(), context -> list(context, Exercises.DRILL));
        routes.get(Listing.QUESTIONS.address(), context -> list(context, ExerciseId.QUESTION));
        routes.get(ProblemQuery.RANDOM, this::random);
    }

    private void home(Context context) {
        Visit visit = house.visit(context);
        NextSteps steps = visit.next();
        Optional<Integer> chosen = minutes(context.queryParam("minutes"));
        chosen.ifPresent(minutes -> context.cookie(MINUTES_COOKIE, minutes.toString(), YEAR_SECONDS));
        int minutes = chosen.or(() -> minutes(context.cookie(MINUTES_COOKIE))).orElseGet(steps::usualMinutes);
        var standings = Standings.of(visit, Optional.empty(), running.get(), house.now());
        CardQueue cards = CardQueue.of(
                standings.remembered(),
                OwnDeck.with(house.decks(), visit.journal()),
                visit.practice().exercises(),
                house.now(),
                visit.practice().zone());
        List<PracticeView.Tile> tiles = Area.shown(visit.practice().exercises()).stream()
                .map(area -> PracticeView.Tile.of(area, standings, cards))
                .toList();
        var view = new PracticeView(minutes, steps.within(minutes), tiles);
        house.show(context, "lists/practice", "Practice", Chrome.Section.PRACTICE, view);
    }

    private static Optional<Integer> minutes(@Nullable String text) {
        return NextSteps.MINUTES.stream()
                .filter(each -> each.toString().equals(text))
                .findFirst();
    }

    private void list(Context context, String kind) {
        Visit visit = house.visit(context);
        Area area = Area.all(visit.practice().exercises()).stream()
                .filter(each -> each.kinds().contains(kind))
                .findFirst()
                .orElseThrow(() -> new Refusal(
                        404, "Nothing to practice here", "The Practice page lists every kind of exercise."));
        if (!area.address().equals(context.path().replaceFirst("/$", ""))) {
            context.redirect(area.address(), HttpStatus.SEE_OTHER);
            return;
        }
        Optional<ProblemQuery> query = Optional.of(query(context)).filter(_ -> kind.equals(ExerciseId.PROBLEM));
        if (query.filter(ProblemQuery::onlySearches).isPresent()) {
            context.redirect(SearchPages.address(query.orElseThrow().text()), HttpStatus.SEE_OTHER);
            return;
        }
        ListView view = ListView.of(
                area,
                Standings.of(visit, query.flatMap(ProblemQuery::language), running.get(), house.now()),
                visit.next().among(area.kinds()),
                query.map(asked -> problems(visit, asked)),
                query.isPresent() ? house.catalog().packageDiagnostics().size() : 0);
        house.show(context, "lists/list", view.title(), Chrome.Section.PRACTICE, view);
    }

    private static ProblemQuery query(Context context) {
        return ProblemQuery.parse(name -> Optional.ofNullable(context.queryParam(name)));
    }

    private ProblemList problems(Visit visit, ProblemQuery query) {
        return ProblemList.of(
                query,
                house.catalog(),
                house.interview().companies().values(),
                lists,
                visit.practice().exercises(),
                house.search(),
                visit.journal().history().standings());
    }

    private void random(Context context) {
        ProblemQuery query = query(context);
        String language =
                query.language().map(chosen -> "?language=" + chosen.id()).orElse("");
        // The target is random, so the browser mustn't cache the redirect.
        context.header("Cache-Control", "no-store")
                .redirect(
                        RandomProblem.of(problems(house.visit(context), query).rows(), house.random())
                                .map(row -> ProblemQuery.PATH + "/" + row.slug() + language)
                                .orElse(query.address()),
                        HttpStatus.SEE_OTHER);
    }
}
