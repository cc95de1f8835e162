package onsite.app.platform.problemlists;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import onsite.app.TestContent;
import onsite.app.exercises.coding.CodingProblemsFeature;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.store.SubmissionHistory.Standing;
import onsite.catalog.ProblemCatalog;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.interview.Company;
import org.junit.jupiter.api.Test;

class RandomProblemPickerTest {
    private static final ProblemCatalog CATALOG = TestContent.all().catalog();

    private static final Collection<Company> COMPANIES =
            TestContent.all().interview().companies().values();

    private static List<FilteredProblemList.Row> rows(Map<String, String> asked, String... solved) {
        List<Standing> standings = List.of(solved).stream()
                .map(slug -> new Standing(ExerciseId.of(slug), Language.JAVA, 1, true, Instant.EPOCH))
                .toList();
        ProblemQuery query = ProblemQuery.parse(name -> Optional.ofNullable(asked.get(name)));
        return FilteredProblemList.of(
                        query,
                        CATALOG,
                        COMPANIES,
                        _ -> Optional.empty(),
                        ProblemList.wellKnown(TestContent.all()),
                        new ExerciseRegistry(List.of(CodingProblemsFeature.exercisesOfType(CATALOG))),
                        SubmissionProgress.in(query.language(), standings))
                .rows();
    }

    private static Set<String> drawn(List<FilteredProblemList.Row> rows) {
        var random = new Random(1);
        Set<String> drawn = new TreeSet<>();
        for (int i = 0; i < 200; i++) {
            RandomProblemPicker.of(rows, random).ifPresent(row -> drawn.add(row.slug()));
        }
        return drawn;
    }

    @Test
    void everyUnsolvedProblemOfTheFilterIsDrawn() {
        Map<String, String> asked = Map.of("roadmap", "intervals");
        List<FilteredProblemList.Row> rows = rows(asked, "merge-intervals");
        assertThat(rows).extracting(FilteredProblemList.Row::slug).contains("merge-intervals");
        assertThat(drawn(rows)).isNotEmpty().doesNotContain("merge-intervals").hasSize(rows.size() - 1);
    }

    @Test
    void solvedOnesAreDrawnWhenNothingElseIsLeft() {
        List<FilteredProblemList.Row> rows = rows(Map.of("state", "solved"), "two-sum", "three-sum");
        assertThat(drawn(rows)).containsExactly("three-sum", "two-sum");
    }

    @Test
    void nothingIsDrawnFromNothing() {
        assertThat(RandomProblemPicker.of(rows(Map.of("state", "solved")), new Random(1)))
                .isEmpty();
    }

    @Test
    void companyAndRoadmapChooseTheirProblems() {
        assertThat(rows(Map.of("company", "meta")))
                .extracting(FilteredProblemList.Row::slug)
                .contains("two-sum", "valid-word-abbreviation")
                .doesNotContain("redundant-connection");
        assertThat(rows(Map.of("roadmap", "hashing")))
                .extracting(FilteredProblemList.Row::slug)
                .contains("two-sum")
                .doesNotContain("redundant-connection");
        assertThat(rows(Map.of("roadmap", "hashing", "company", "meta")))
                .hasSizeLessThan(rows(Map.of("company", "meta")).size());
    }

    @Test
    void aWellKnownListIsAFilter() {
        List<FilteredProblemList.Row> rows = rows(Map.of("list", "blind-75"));
        assertThat(rows)
                .hasSize(75)
                .extracting(FilteredProblemList.Row::slug)
                .contains("two-sum")
                .doesNotContain("lru-cache");
    }

    @Test
    void whatNobodyKnowsIsLeftOut() {
        assertThat(rows(Map.of("company", "nobody", "roadmap", "nothing", "list", "none")))
                .hasSameSizeAs(rows(Map.of()));
    }
}
