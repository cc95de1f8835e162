package onsite.app.study.lists;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.html.Page;
import onsite.app.platform.problemlists.FilteredProblemList;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PracticeArea;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.Paging;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;

/// Builds the [ListView] of one area, with rows only for the requested page.
///
/// @param seenCards by deck name
record ListViewBuilder(PracticeArea area, ExerciseProgress standings, Map<String, Integer> seenCards, Paging paging) {
    /// An imported deck can have thousands of cards, so it has its own paged list.
    private static final int OWN_CARDS_MAX = 10;

    private static final int DECKS_A_PAGE = 30;

    private record Counted(String name, List<ExerciseInfo> exercises, ListTally tally) {}

    /// @param all the area's [PracticeArea#chapters]
    ListView build(
            List<PracticeArea.Chapter> all,
            Optional<Recommendation> next,
            Optional<FilteredProblemList> problems,
            int mistakes,
            Optional<LearningPathView> path) {
        Optional<FilteredProblemList> filter =
                problems.filter(list -> list.query().filtered());
        Optional<Recommendation> panel = filter.isEmpty() ? next : Optional.empty();
        List<Counted> counted = filter.map(list -> filtered(all, list)).orElse(all).stream()
                .map(this::count)
                .toList();
        ListTally total = counted.stream().map(Counted::tally).reduce(ListTally.EMPTY, ListTally::and);
        // All drills share one picture, so tiles would only repeat it.
        boolean pictures = area.size() <= ListView.PICTURES_MAX && !area.kinds().contains(ExerciseRegistry.DRILL);
        List<Counted> shown = counted.stream()
                .filter(each -> !listed(each, panel, pictures).isEmpty())
                .toList();
        Page<Counted> page = area.isCards()
                ? paging.sized(DECKS_A_PAGE).page(shown, area.address() + "#results")
                : Page.whole(shown);
        return new ListView(
                area,
                panel,
                total.done() == 0,
                pictures,
                total.numbers() + " " + total.unit(),
                page.map(each -> chapter(each, panel, pictures, filter.isPresent())),
                problems,
                mistakes,
                path,
                Optional.empty(),
                Optional.empty());
    }

    private List<PracticeArea.Chapter> filtered(List<PracticeArea.Chapter> all, FilteredProblemList list) {
        Set<String> slugs =
                list.rows().stream().map(FilteredProblemList.Row::slug).collect(Collectors.toSet());
        Predicate<ExerciseInfo> fits = each -> each.id().is(ExerciseId.PROBLEM)
                && slugs.contains(each.id().slug().text());
        return all.stream()
                .map(chapter -> new PracticeArea.Chapter(
                        chapter.name(),
                        chapter.exercises().stream().filter(fits).toList()))
                .toList();
    }

    private Counted count(PracticeArea.Chapter chapter) {
        List<ExerciseInfo> exercises = chapter.exercises();
        ListTally tally = area.isCards()
                ? ListTally.ofCards(exercises.size(), seenCards.getOrDefault(chapter.name(), 0))
                : standings.tally(exercises);
        return new Counted(chapter.name(), exercises, tally);
    }

    /// A long list expands only the chapter of the next step, unless that step is a batch of cards. A short list
    /// expands all unfinished chapters, and a filtered one expands all.
    private ListView.Chapter chapter(
            Counted chapter, Optional<Recommendation> panel, boolean pictures, boolean filtered) {
        String id = ListView.anchor(chapter.name());
        ListTally tally = chapter.tally();
        List<ExerciseInfo> listed = listed(chapter, panel, pictures);
        OptionalInt next = IntStream.range(0, listed.size())
                .filter(i -> isNext(listed.get(i), panel))
                .findFirst();
        boolean grows = !area.isCards() && ExerciseRegistry.isOwn(listed.getFirst());
        Page<ExerciseInfo> page =
                grows ? paging.page(listed, area.address() + "#" + id, next.orElse(0)) : Page.whole(listed);
        boolean open = filtered || page.requested() || (pictures ? tally.done() < tally.size() : next.isPresent());
        Optional<String> rest = area.isCards() && listed.size() < tally.size()
                ? Optional.of(FormParams.address("/cards", Map.of("deck", chapter.name())) + "#yours")
                : Optional.empty();
        Page<ExerciseListItem> items =
                page.map(each -> standings.item(each, isNext(each, panel) ? panel : Optional.empty()));
        return new ListView.Chapter(id, chapter.name(), tally.numbers(), tally.unit(), open, items, rest);
    }

    private static List<ExerciseInfo> listed(Counted chapter, Optional<Recommendation> panel, boolean pictures) {
        List<ExerciseInfo> listed = withFewOwnCards(chapter.exercises());
        return pictures ? listed.stream().filter(each -> !isNext(each, panel)).toList() : listed;
    }

    private static boolean isNext(ExerciseInfo exercise, Optional<Recommendation> panel) {
        return panel.isPresent() && panel.get().is(exercise.id()) && !exercise.isBrief();
    }

    /// If an imported deck has the name of a built-in one, its cards come first.
    private static List<ExerciseInfo> withFewOwnCards(List<ExerciseInfo> exercises) {
        if (exercises.size() <= OWN_CARDS_MAX || !ExerciseRegistry.isOwnCard(exercises.get(OWN_CARDS_MAX))) {
            return exercises;
        }
        List<ExerciseInfo> builtIn = exercises.reversed().stream()
                .takeWhile(each -> !ExerciseRegistry.isOwnCard(each))
                .toList()
                .reversed();
        return Stream.concat(exercises.subList(0, OWN_CARDS_MAX).stream(), builtIn.stream())
                .toList();
    }
}
