package onsite.app.study.guide;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.app.TestContent;
import onsite.catalog.ProblemCatalog;
import onsite.exercise.Slug;
import org.junit.jupiter.api.Test;

class ApproachComparisonTableTest {
    private static final ProblemCatalog CATALOG = TestContent.all().catalog();

    @Test
    void everyEditorialComparesItsApproaches() {
        assertThat(CATALOG.problems().values())
                .isNotEmpty()
                .allSatisfy(problem -> assertThat(ApproachComparisonTable.of(problem))
                        .as(
                                "%s: an editorial has a table approach | time | extra space | when to use it",
                                problem.slug())
                        .hasValueSatisfying(
                                table -> assertThat(table.approaches()).isGreaterThan(1)));
    }

    @Test
    void tableIsTakenAsItStands() {
        ApproachComparisonTable table = ApproachComparisonTable.of(
                        CATALOG.problem(new Slug("two-sum")).orElseThrow())
                .orElseThrow();
        assertThat(table.approaches()).isEqualTo(3);
        assertThat(table.html().text())
                .startsWith("<table>")
                .contains("<th>when to use it</th>", "<td>all pairs</td>")
                .doesNotContain("hash join");
    }
}
