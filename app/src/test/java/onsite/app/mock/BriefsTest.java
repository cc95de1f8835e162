package onsite.app.mock;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import onsite.design.DesignInterviews;
import org.junit.jupiter.api.Test;

class BriefsTest {
    @Test
    void everySystemDesignHasAScriptWithoutPlaceholders() {
        var designs = DesignInterviews.read(Path.of("../content")).interviews().values();

        assertThat(designs.stream().map(Briefs::of)).isNotEmpty().allSatisfy(brief -> {
            assertThat(brief.secrets().clarifications()).isNotEmpty();
            assertThat(brief.secrets().followUps()).isNotEmpty();
            assertThat(brief.secrets().signals().getFirst()).containsPattern("about \\d");
            assertThat(brief.asks() + brief.secrets().clarifications()).doesNotContainPattern("\\{[a-z-]+}");
            assertThat(brief.secrets().followUps().toString()).doesNotContainPattern("\\{[a-z-]+}");
            assertThat(SharedViews.picture(brief.reference())).isPresent();
        });
    }
}
