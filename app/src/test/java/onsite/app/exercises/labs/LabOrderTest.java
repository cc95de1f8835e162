package onsite.app.exercises.labs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import onsite.app.TestContent;
import onsite.labs.Lab;
import onsite.labs.LabCatalog;
import onsite.labs.LabChapter;
import org.junit.jupiter.api.Test;

class LabOrderTest {
    private static final List<Lab> LABS = LabCatalog.read(TestContent.ALL).inOrder();

    /// Otherwise, it would count toward the first area's theme without a word.
    @Test
    void everyLabNamesItsChapterAndOrder() {
        assertThat(LABS)
                .isNotEmpty()
                .allSatisfy(lab -> assertThat(
                                LabType.folder(TestContent.ALL, lab.slug()).resolve("lab.yaml"))
                        .content()
                        .contains("\nchapter: ", "\norder: "));
    }

    @Test
    void everyAreaHasAThemeOfTheDomainRound() throws IOException {
        String themes = Files.readString(TestContent.ALL.resolve("interview/questions/domain.yaml"));

        assertThat(LabChapter.values())
                .allSatisfy(chapter -> assertThat(themes).contains("{id: " + chapter.theme() + ","));
    }

    @Test
    void afterALabComeTheLaterOnesAndThenTheEarlierOnes() {
        assertThat(NextLabRecommender.following(LABS.get(1), LABS.subList(0, 4)).map(Lab::slug))
                .containsExactly(
                        LABS.get(2).slug(), LABS.get(3).slug(), LABS.getFirst().slug());
    }
}
