package onsite.rubrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FollowUpWordingTest {

    @Test
    void aFollowUpAboutACallAsksForEverythingThatItListensFor() {
        assertThat(AnswerType.DESIGN_API.rubric().criteria())
                .filteredOn(each -> each.asks().contains("what goes in and what comes back"))
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each.probe()).contains("goes in", "comes back"));
    }

    @Test
    void aDesignThatHeldIsAskedWhatItAvoids() {
        assertThat(AnswerType.DESIGN_DIVE.rubric().criteria().getFirst().probe())
                .contains("If your design already handles this");
    }
}
