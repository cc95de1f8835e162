package onsite.app.study.lists;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.problemlists.ExerciseSearch;
import onsite.app.platform.problemlists.ExerciseSearch.Found;
import onsite.app.platform.problemlists.ExerciseSearch.Rank;
import onsite.app.platform.problemlists.ProblemList;
import onsite.app.platform.problemlists.ProblemQuery;
import onsite.app.platform.problemlists.ProblemQuery.State;
import onsite.app.platform.problemlists.SearchExcerpt;
import onsite.app.platform.registry.LazyContent;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.platform.registry.PracticeArea;
import onsite.app.platform.registry.ReferencePage;
import onsite.app.platform.store.SingleEntryCache;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Paging;
import onsite.app.platform.web.Routes;
import onsite.app.study.lists.SemanticSearch.Similar;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.ExerciseTeaser;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;

/// Routes for searching all exercises, companies, and the lists themselves.
public final class SearchPages implements Routes {
    private static final String PATH = "/search";

    /// The pseudo exercise type under which pages are indexed. Their `link` is their URL.
    private static final String PAGE = "page";

    private static final String SIMILAR = "Similar in meaning";
    private static final String NOTES = "Your notes";

    private final AppContext app;
    private final SemanticSearch semanticSearch;
    private final SingleEntryCache<SpellingCorrector> spelling = new SingleEntryCache<>();
    private final LazyContent<List<ExerciseInfo>> pages = new LazyContent<>(this::pages);

    public SearchPages(AppContext app) {
        this.app = app;
        semanticSearch = new SemanticSearch(app.models());
    }

    private List<ExerciseInfo> pages(LoadedContent content) {
        return Stream.of(
                        ReferencePage.read(content.root()).stream().map(SearchPages::page),
                        LessonCatalog.of(content).byChapter().values().stream()
                                .flatMap(List::stream)
                                .map(SearchPages::page),
                        app.interview().companies().values().stream().map(SearchPages::page),
                        app.interview().companies().values().stream()
                                .filter(company -> company.reported().isPresent())
                                .map(SearchPages::reportsPage),
                        ProblemList.wellKnown(content).stream().map(SearchPages::page))
                .flatMap(each -> each)
                .toList();
    }

    private static String address(String text) {
        return FormParams.address(PATH, Map.of("q", text));
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, app.withUser(this::search));
    }

    private void search(UserContext user, Context context) {
        String typed = Objects.requireNonNullElse(context.queryParam("q"), "").strip();
        var exercises = SearchableExercises.of(user.exercises());
        List<PracticeArea> shown = PracticeArea.shown(user.exercises());
        List<ExerciseInfo> allPages = pagesOf(user, shown);
        Map<String, String> areas = new LinkedHashMap<>();
        shown.forEach(area -> area.kinds().forEach(kind -> areas.put(kind, area.name())));
        boolean hasWords = typed.codePoints().anyMatch(Character::isLetterOrDigit);
        List<Found> exact = hasWords ? exercises.find(app.search(), allPages, typed) : List.of();
        var standings = ExerciseProgress.of(user, Optional.empty(), Optional.empty());
        List<ExerciseListItem> notes = inNotes(user, typed, standings);
        String meant = hasWords && notes.isEmpty() ? meant(exercises, allPages, typed, exact) : typed;
        List<Found> matches = meant.equals(typed) ? exact : exercises.find(app.search(), allPages, meant);
        Similar similar = hasWords ? semanticSearch.beside(matches, exercises.corpus(), typed) : Similar.NONE;

        var groups = new SearchView.Groups(Paging.of(context), address(typed));
        groups.add(NOTES, notes, note -> note);
        grouped(matches, areas).forEach((name, all) -> groups.add(name, all, found -> item(found, standings, areas)));
        groups.add(
                SIMILAR,
                similar.exercises(),
                each -> standings.item(each, Optional.empty()).in(SIMILAR));
        var view = new SearchView(typed, meant, groups.toList(), similar.partial());
        app.show(context, "study/lists/search", view.title(), Section.PRACTICE, view);
    }

    private List<ExerciseInfo> pagesOf(UserContext user, List<PracticeArea> areas) {
        List<ExerciseInfo> all = new ArrayList<>(pages.of(app.content()));
        ProblemList.personal(user.journal()).forEach(list -> all.add(page(list)));
        for (PracticeArea area : areas) {
            all.add(page(area.name(), area.listing().aliases(), "Lists", area.address(), "The whole list", ""));
            area.listing().links().forEach(link -> all.add(page(link.name(), area.name(), link.address(), "", "")));
        }
        return all;
    }

    /// The results by heading, starting with that of the best one.
    ///
    /// @param areas the heading of each exercise type, in tab order
    private static Map<String, List<Found>> grouped(List<Found> matches, Map<String, String> areas) {
        Map<String, Integer> tabs = new HashMap<>();
        areas.keySet().forEach(kind -> tabs.put(kind, tabs.size()));
        List<Found> ranked = new ArrayList<>(matches);
        ranked.sort(Comparator.comparing(SearchPages::tier)
                .thenComparingInt(
                        found -> tabs.getOrDefault(found.exercise().id().kind(), -1)));
        Map<String, List<Found>> groups = new LinkedHashMap<>();
        for (Found found : ranked) {
            ExerciseInfo exercise = found.exercise();
            String heading = areas.getOrDefault(exercise.id().kind(), exercise.group());
            groups.computeIfAbsent(heading, _ -> new ArrayList<>()).add(found);
        }
        return groups;
    }

    private static List<ExerciseListItem> inNotes(UserContext user, String typed, ExerciseProgress standings) {
        List<ExerciseListItem> items = new ArrayList<>();
        user.notebook().visibleNotes().forEach((id, note) -> {
            ExerciseInfo exercise = user.exercises().find(id).orElseThrow();
            ExerciseSearch.findIn(note, typed)
                    .ifPresent(excerpt -> items.add(standings
                            .item(exercise, Optional.empty())
                            .quoting(excerpt)
                            .in(NOTES)));
        });
        return items;
    }

    /// A result's ranking tier; within a tier, results follow the tab order. A card's name is a whole question, so
    /// a match in it counts less.
    private static Rank tier(Found found) {
        Rank rank = found.match().rank();
        if (found.exercise().id().is(ExerciseId.CARD) && rank != Rank.IN_TEXT) {
            return Rank.IN_FACTS;
        }
        return rank == Rank.BEGINS ? Rank.IN_NAMES : rank;
    }

    /// Corrects clear typos if the query finds nothing. Other words only change if that spells an exercise's whole
    /// name, and the query matches no more than statement text.
    private String meant(SearchableExercises exercises, List<ExerciseInfo> allPages, String typed, List<Found> exact) {
        Optional<Rank> found = best(exact);
        if (found.filter(rank -> rank != Rank.IN_TEXT || !typed.contains(" ")).isPresent()) {
            return typed;
        }
        SpellingCorrector words = exercises.corrector(allPages, spelling);
        return words.guesses(typed).stream()
                .flatMap(guess ->
                        best(exercises.find(app.search(), allPages, guess))
                                .map(rank -> Map.entry(guess, rank))
                                .stream())
                .filter(guess -> isWholeName(guess.getKey(), guess.getValue())
                        || (found.isEmpty() && words.onlyFixesTypos(typed, guess.getKey())))
                .min(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(typed);
    }

    private static boolean isWholeName(String guess, Rank rank) {
        return rank == Rank.NAMED && guess.contains(" ");
    }

    private static Optional<Rank> best(List<Found> matches) {
        return matches.stream().findFirst().map(found -> found.match().rank());
    }

    private static ExerciseListItem item(Found found, ExerciseProgress standings, Map<String, String> areas) {
        ExerciseInfo exercise = found.exercise();
        if (!exercise.id().is(PAGE)) {
            return standings
                    .item(exercise, Optional.empty())
                    .found(found.match(), areas.getOrDefault(exercise.id().kind(), ""));
        }
        SearchExcerpt where = found.match().where();
        return new ExerciseListItem(
                exercise.link().orElseThrow(),
                found.match().name(),
                where.isEmpty() ? SearchExcerpt.plain(exercise.question()) : where,
                exercise.group(),
                Optional.empty(),
                State.NEW,
                "",
                false,
                Optional.empty());
    }

    private static ExerciseInfo page(Company company) {
        return page(
                company.name(),
                company.aliases(),
                "Companies",
                "/mocks#" + company.slug(),
                "Its rounds, and what its interviewers look for",
                Stream.concat(
                                company.focus().stream().map(trait -> trait.name() + ": " + trait.meaning()),
                                company.style().stream())
                        .collect(Collectors.joining(" ")));
    }

    private static ExerciseInfo reportsPage(Company company) {
        String address = FormParams.address(
                ProblemQuery.PATH, Map.of("company", company.slug().text()));
        return page(
                "Problems reported at " + company.name(),
                company.aliases(),
                "Lists",
                address,
                "The coding questions that candidates report most",
                "");
    }

    private static ExerciseInfo page(ReferencePage handout) {
        return page(handout.title(), "Handouts", handout.address(), handout.about(), plain(handout));
    }

    /// The text of a worked design would give its interview away.
    private static ExerciseInfo page(Lesson lesson) {
        return lesson.id().is(Lesson.WORKED)
                ? page("Worked design: " + lesson.title(), "Lessons", lesson.address(), lesson.about(), "")
                : page("Lesson: " + lesson.title(), "Lessons", lesson.address(), lesson.about(), plain(lesson.prose()));
    }

    private static String plain(ReferencePage page) {
        return page.text().replaceAll("\\[(.*?)]\\(.*?\\)", "$1").replaceAll("[|#*]|---", "");
    }

    private static ExerciseInfo page(ProblemList list) {
        return page(list.name(), "Lists", list.address(), "The coding problems on this list", "");
    }

    private static ExerciseInfo page(String name, String kind, String address, String about, String text) {
        return page(name, List.of(), kind, address, about, text);
    }

    private static ExerciseInfo page(
            String name, List<String> aliases, String kind, String address, String about, String text) {
        String slug =
                address.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
        return new ExerciseInfo(
                        new ExerciseId(PAGE, new Slug(slug)),
                        name,
                        aliases,
                        Difficulty.EASY,
                        kind,
                        List.of(),
                        List.of(),
                        Duration.ofMinutes(1),
                        Optional.of(address),
                        text)
                .with(new ExerciseTeaser(about, ""));
    }
}
