package onsite.app.platform.problemlists;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.FeatureRegistry;
import onsite.app.TestContent;
import onsite.app.platform.context.Feature;
import onsite.app.platform.problemlists.ExerciseSearch.Found;
import onsite.app.platform.problemlists.ExerciseSearch.Match;
import onsite.app.platform.problemlists.ExerciseSearch.Query;
import onsite.app.platform.problemlists.ExerciseSearch.Rank;
import onsite.app.platform.store.Store;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

class ExerciseSearchTest {
    private static List<ExerciseInfo> all = List.of();

    private final ExerciseSearch search = new ExerciseSearch();

    @BeforeAll
    static void readTheContent(@TempDir Path home) {
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            LoadedContent content = TestContent.all();
            all = Feature.exercises(FeatureRegistry.ALL, content, store.journal())
                    .all()
                    .toList();
        }
    }

    private List<String> found(String text) {
        return search.find(all.stream(), text).stream()
                .map(found -> found.exercise().id().shortText())
                .toList();
    }

    private Optional<Match> match(String slug, String text) {
        return all.stream()
                .filter(exercise -> exercise.id().equals(ExerciseId.of(slug)))
                .findFirst()
                .flatMap(exercise -> search.match(exercise, Query.of(text)));
    }

    @ParameterizedTest
    @CsvSource({
        "second highest salary, sql:second-largest-payment",
        "176, sql:second-largest-payment",
        "185, sql:top-three-per-category",
        "rising temperature, sql:better-than-yesterday",
        "1188, kata:bounded-queue",
        "1226, kata:dining-philosophers"
    })
    void aWellKnownTitleOrNumberFindsTheSimilarExercise(String query, String exercise) {
        assertThat(found(query)).first().isEqualTo(exercise);
        assertThat(text(match(exercise, query).orElseThrow().where())).startsWith("Similar to LeetCode");
    }

    @ParameterizedTest
    @CsvSource({"print foobar alternately, kata:ping-pong", "building h2o, kata:building-water", "1195, kata:fizz-buzz"
    })
    void aKataThatTakesTheKnownSignatureIsNotCalledSimilar(String query, String kata) {
        assertThat(found(query)).first().isEqualTo(kata);
        assertThat(text(match(kata, query).orElseThrow().where())).doesNotContain("Similar");
    }

    private static String text(SearchExcerpt excerpt) {
        return excerpt.pieces().stream().map(SearchExcerpt.Piece::text).collect(Collectors.joining());
    }

    private static List<String> marked(SearchExcerpt excerpt) {
        return excerpt.pieces().stream()
                .filter(SearchExcerpt.Piece::found)
                .map(SearchExcerpt.Piece::text)
                .toList();
    }

    @Tag("long")
    @ParameterizedTest
    @CsvFileSource(resources = "known-names.tsv", delimiter = '\t')
    void everyProblemIsFoundByTheNameAndNumberThatPeopleKnow(String slug, String number, String name) {
        assertThat(found(name)).startsWith(slug);
        if (number != null) {
            assertThat(found("leetcode " + number)).startsWith(slug);
            assertThat(found(number)).contains(slug);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "number of islands, grid-islands",
        "leetcode 200, grid-islands",
        "LeetCode200, grid-islands",
        "house robber, non-adjacent-jobs",
        "rate limiter, question:rate-limiter",
        "3 sum, three-sum",
        "deadlock, question:deadlock-conditions",
    })
    void whatPeopleTypeComesFirst(String typed, String first) {
        assertThat(found(typed)).startsWith(first);
    }

    @Test
    void aNumberIsTheWholeNumber() {
        assertThat(found("leetcode 20")).contains("valid-brackets").doesNotContain("grid-islands");
    }

    @Test
    void shortWordsExcludeNothingAndDecideTheOrder() {
        assertThat(found("the sum of a subarray xy")).contains("subarray-sum");
        assertThat(found("top k").subList(0, 2)).contains("top-k-frequent");
        assertThat(found("dijkstra").subList(0, 4))
                .contains("delivery-costs", "shortest-route", "network-delay", "network-delay-time");
        assertThat(found("dp")).contains("coin-change").doesNotContain("two-sum");
    }

    @Test
    void namesComeBeforeTopicsAndTopicsBeforeTexts() {
        assertThat(Stream.of("two sum", "pair sum", "two su", "SUM two", "hash", "constraints"))
                .map(typed -> match("two-sum", typed).orElseThrow().rank())
                .containsExactly(Rank.values());
    }

    @Test
    void theAliasOrThePlaceInTheTextIsShown() {
        Match islands = match("grid-islands", "flood fill").orElseThrow();
        assertThat(text(islands.where())).isEqualTo("flood fill");

        Match inText = match("two-sum", "indices two").orElseThrow();
        assertThat(marked(inText.where())).containsExactly("indices");
        assertThat(marked(inText.name())).containsExactly("Two");
    }

    @Test
    void aPlaceFarInATextIsCutAtWords() {
        Match match = match("two-sum", "constraints").orElseThrow();
        assertThat(text(match.where())).startsWith("… ").contains("Constraints");
        assertThat(text(match.where()).length()).isLessThan(160);
    }

    @Test
    void everyLongWordMustBeginAWordSomewhere() {
        assertThat(match("two-sum", "indices zebra")).isEmpty();
        assertThat(match("two-sum", "ndices")).isEmpty();
    }

    @Test
    void examplesAreNotSearched() {
        assertThat(match("two-sum", "11,15")).isEmpty();
    }

    @Test
    void nothingTypedFitsEverything() {
        assertThat(search.find(all.stream(), "  ")).extracting(Found::exercise).containsExactlyElementsOf(all);
    }

    @Test
    void theIndexFindsWhatAScanFinds() {
        SearchIndex index = SearchIndex.EMPTY.rebuiltFor(all);
        for (String text : List.of(
                "two sum",
                "twosum",
                "3 sum",
                "leetcode 20",
                "a",
                "of the",
                "linearizability",
                "n²",
                "½",
                "heap top",
                "zzz")) {
            assertThat(index.find(text).stream()
                            .sorted(Comparator.comparing(ExerciseSearch.Found::match))
                            .map(each -> each.exercise().id().shortText())
                            .toList())
                    .as(text)
                    .isEqualTo(found(text));
        }
    }

    @Test
    void aNoteIsQuotedWithoutItsMarkup() {
        String note = "## Idea\n\nUse a **heap** of `k`, see [this](https://example.com/trick).";
        assertThat(ExerciseSearch.findIn(note, "heap").map(ExerciseSearchTest::text))
                .contains("Idea Use a heap of k, see this.");
        assertThat(ExerciseSearch.findIn(note, "trick")).isPresent();
    }
}
