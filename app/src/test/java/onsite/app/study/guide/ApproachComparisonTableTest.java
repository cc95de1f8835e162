package onsite.app.study.guide;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.app.TestContent;
import onsite.catalog.ProblemCatalog;
import onsite.exercise.Slug;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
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
        Element body = Jsoup.parseBodyFragment(table.html().text()).body();
        assertThat(body.childNode(0).nodeName()).isEqualTo("table");
        assertThat(body.select("th").eachText()).contains("when to use it");
        assertThat(body.select("td").eachText()).contains("all pairs");
        assertThat(body.text()).doesNotContain("hash join");
    }
}
