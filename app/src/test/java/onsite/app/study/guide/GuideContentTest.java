package onsite.app.study.guide;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import onsite.app.TestContent;
import onsite.app.admin.authoring.CatalogOverviewTable;
import onsite.app.platform.problemlists.CuratedProblemList;
import onsite.app.platform.problemlists.FilteredProblemList;
import onsite.app.platform.registry.TopicNames;
import onsite.catalog.ProblemCatalog;
import onsite.catalog.guide.Roadmap;
import onsite.exercise.Category;
import org.junit.jupiter.api.Test;

/// What our own content says about its problems as a whole.
class GuideContentTest {
    private static final ProblemCatalog CATALOG = TestContent.all().catalog();

    @Test
    void nothingIsWrongInIt() {
        assertThat(CATALOG.diagnostics()).isEmpty();
        assertThat(CATALOG.guide().roadmap()).isPresent();
        assertThat(CATALOG.guide().companies()).isNotEmpty();
        assertThat(CATALOG.guide().coverage()).isPresent();
    }

    /// "Yes" would be wrong for half of the ways to ask, and a phrasing that's indented too far
    /// becomes part of the one above.
    @Test
    void anAnswerFitsEveryPhrasingOfItsQuestion() {
        assertThat(CATALOG.problems().values())
                .flatMap(problem -> problem.interview().clarifications())
                .allSatisfy(asked -> {
                    assertThat(asked.answer()).doesNotContainPattern("^(Yes|No)[.,]");
                    assertThat(asked.phrasings()).noneMatch(each -> each.contains("? - "));
                });
    }

    @Test
    void everyProblemHasAPlaceOnTheRoadmap() {
        assertThat(CATALOG.problems().keySet())
                .allSatisfy(slug -> assertThat(
                                CATALOG.guide().roadmap().orElseThrow().topics())
                        .as("a topic of content/roadmap.yaml has to select %s", slug)
                        .anyMatch(topic -> topic.problems().contains(slug)));
    }

    @Test
    void everyTopicSaysHowMuchItMatters() {
        assertThat(CATALOG.guide().roadmap().orElseThrow().topics())
                .allMatch(topic -> topic.priority().isPresent() && topic.asked().isPresent());
    }

    @Test
    void noTopicIsNamedLikeAChapterWithOtherProblems() {
        assertThat(CATALOG.guide().roadmap().orElseThrow().topics())
                .extracting(Roadmap.Topic::name)
                .doesNotContainAnyElementsOf(
                        Stream.of(Category.values()).map(Category::label).toList());
    }

    @Test
    void hashTablesHaveOneName() throws Exception {
        assertThat(List.of(
                        Category.HASH_TABLES.label(),
                        CATALOG.guide()
                                .roadmap()
                                .orElseThrow()
                                .topic("hashing")
                                .orElseThrow()
                                .name(),
                        Files.readAllLines(TestContent.ALL.resolve("lessons/hashing.md"))
                                .getFirst(),
                        TopicNames.of("hash-map"),
                        TopicNames.of("hash-set")))
                .allSatisfy(name -> assertThat(name).containsIgnoringCase("hash table"));
    }

    @Test
    void wellKnownListsNameExactlyTheProblemsThatTheCatalogLacks() {
        for (CuratedProblemList list : CuratedProblemList.read(TestContent.ALL)) {
            List<Integer> there = CATALOG.problems().values().stream()
                    .filter(list::has)
                    .map(problem -> FilteredProblemList.leetCodeNumber(problem.aliases()))
                    .map(number -> Integer.valueOf(number.orElseThrow()))
                    .toList();
            List<Integer> missing = list.missing().stream()
                    .map(each -> Integer.valueOf(each.substring(0, each.indexOf(' '))))
                    .toList();
            assertThat(Stream.concat(there.stream(), missing.stream()))
                    .as(list.name())
                    .containsExactlyInAnyOrderElementsOf(list.problems());
        }
    }

    @Test
    void tableForAuthorsNamesEveryProblem() {
        String table = new CatalogOverviewTable(CATALOG, CuratedProblemList.read(TestContent.ALL)).markdown();

        assertThat(CATALOG.problems().keySet())
                .allSatisfy(slug -> assertThat(table).contains("| `" + slug + "` |"));
    }
}
