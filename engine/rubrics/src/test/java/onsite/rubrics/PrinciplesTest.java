package onsite.rubrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PrinciplesTest {
    @Test
    void aThemeThatAnAuthorAddedGetsAPrincipleFromItsLabel() {
        assertThat(Principles.of("frugality", "Frugality")).contains("less money");
        assertThat(Principles.of("grit", "True Grit")).contains("True Grit");
    }
}
