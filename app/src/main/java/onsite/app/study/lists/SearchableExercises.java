package onsite.app.study.lists;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.problemlists.ExerciseSearch;
import onsite.app.platform.problemlists.SearchIndex;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PracticeArea;
import onsite.app.platform.store.SingleEntryCache;
import onsite.exercise.ExerciseInfo;

/// One user's exercises, prepared for search. They're kept until the user adds, edits or removes one.
///
/// @param all in tab order
/// @param spelling keyed by the pages that are searched along with them
record SearchableExercises(
        List<ExerciseInfo> all,
        List<ExerciseInfo> builtIn,
        SearchIndex own,
        SemanticSearch.Corpus corpus,
        SingleEntryCache<SpellingCorrector> spelling) {
    static SearchableExercises of(ExerciseRegistry exercises) {
        return exercises.cached("search", previous -> read(exercises, previous));
    }

    private static SearchableExercises read(ExerciseRegistry exercises, Optional<SearchableExercises> previous) {
        List<ExerciseInfo> all = PracticeArea.shown(exercises).stream()
                .flatMap(area -> area.exercises().stream())
                .toList();
        List<ExerciseInfo> own = all.stream().filter(ExerciseRegistry::isOwn).toList();
        return new SearchableExercises(
                all,
                all.stream().filter(each -> !ExerciseRegistry.isOwn(each)).toList(),
                previous.map(SearchableExercises::own).orElse(SearchIndex.EMPTY).rebuiltFor(own),
                new SemanticSearch.Corpus(all, previous.map(SearchableExercises::corpus)),
                new SingleEntryCache<>());
    }

    /// The matching exercises and pages, best first.
    List<ExerciseSearch.Found> find(ExerciseSearch search, List<ExerciseInfo> pages, String text) {
        List<ExerciseSearch.Found> found = new ArrayList<>(own.find(text));
        found.addAll(search.find(Stream.concat(pages.stream(), builtIn.stream()), text));
        found.sort(Comparator.comparing(ExerciseSearch.Found::match));
        return found;
    }

    /// @param shared for all the users who have no exercises of their own
    SpellingCorrector corrector(List<ExerciseInfo> pages, SingleEntryCache<SpellingCorrector> shared) {
        SingleEntryCache<SpellingCorrector> cache = all.size() == builtIn.size() ? shared : spelling;
        return cache.get(
                pages,
                () -> new SpellingCorrector(
                        Stream.concat(pages.stream(), all.stream()).flatMap(SearchableExercises::texts)));
    }

    private static Stream<String> texts(ExerciseInfo exercise) {
        return Stream.of(
                        List.of(exercise.name(), exercise.group(), exercise.question(), exercise.text()),
                        exercise.aliases(),
                        exercise.topics())
                .flatMap(List::stream);
    }
}
