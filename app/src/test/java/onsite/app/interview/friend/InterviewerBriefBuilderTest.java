package onsite.app.interview.friend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import onsite.systemdesign.DesignInterviewCatalog;
import org.junit.jupiter.api.Test;

class InterviewerBriefBuilderTest {
    @Test
    void everySystemDesignHasAScriptWithoutPlaceholders() {
        var designs =
                DesignInterviewCatalog.read(Path.of("../content")).interviews().values();

        assertThat(designs.stream().map(InterviewerBriefBuilder::of))
                .isNotEmpty()
                .allSatisfy(brief -> {
                    assertThat(brief.secrets().clarifications()).isNotEmpty();
                    assertThat(brief.secrets().followUps()).isNotEmpty();
                    assertThat(brief.secrets().signals().getFirst()).containsPattern("about \\d");
                    assertThat(brief.asks() + brief.secrets().clarifications()).doesNotContainPattern("\\{[a-z-]+}");
                    assertThat(brief.secrets().followUps().toString()).doesNotContainPattern("\\{[a-z-]+}");
                    assertThat(SharedRoundViewBuilder.picture(brief.reference()))
                            .isPresent();
                });
    }
}
