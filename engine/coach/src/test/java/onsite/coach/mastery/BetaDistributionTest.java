package onsite.coach.mastery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class BetaDistributionTest {
    @Test
    void isUniformWithOneOfEach() {
        var uniform = new BetaDistribution(1, 1);

        assertThat(uniform.mean()).isEqualTo(0.5);
        assertThat(uniform.variance()).isCloseTo(1 / 12.0, within(1e-12));
    }

    @Test
    void narrowsWithWhatIsSeen() {
        BetaDistribution seen = new BetaDistribution(1, 1).and(1, 8).and(0, 2);

        assertThat(seen).isEqualTo(new BetaDistribution(9, 3));
        assertThat(seen.variance()).isLessThan(new BetaDistribution(1, 1).variance());
        assertThatThrownBy(() -> new BetaDistribution(0, 1)).hasMessage("Beta(0.0, 1.0)");
    }
}
