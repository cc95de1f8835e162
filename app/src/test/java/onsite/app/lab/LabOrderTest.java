package onsite.app.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import onsite.app.TestContent;
import onsite.labs.Lab;
import onsite.labs.LabCatalog;
import org.junit.jupiter.api.Test;

class LabOrderTest {
    private static final List<Lab> LABS = LabOrder.of(LabCatalog.read(TestContent.ALL));

    /// Otherwise, it would count toward the first area's theme without a word.
    @Test
    void everyLabIsNamedInAnArea() {
        assertThat(LABS)
                .isNotEmpty()
                .allSatisfy(lab -> assertThat(LabOrder.chapter(lab.slug()).labs())
                        .contains(lab.slug().text()));
    }

    @Test
    void everyAreaHasAThemeOfTheDomainRound() throws IOException {
        String themes = Files.readString(TestContent.ALL.resolve("interview/questions/domain.yaml"));

        assertThat(LabOrder.CHAPTERS)
                .allSatisfy(chapter -> assertThat(themes).contains("{id: " + chapter.theme() + ","));
    }

    @Test
    void afterALabComeTheLaterOnesAndThenTheEarlierOnes() {
        assertThat(LabOrder.after(LABS.get(1), LABS.subList(0, 4)).map(Lab::slug))
                .containsExactly(
                        LABS.get(2).slug(), LABS.get(3).slug(), LABS.getFirst().slug());
    }
}
