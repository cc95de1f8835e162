package onsite.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RandomHistoriesTest {
    private static final SearchBudget BUDGET = SearchBudget.states(1_000_000);

    @ParameterizedTest
    @EnumSource
    void everyHistoryOfARealObjectIsLinearizable(Plain plain) {
        for (int seed = 0; seed < 50; seed++) {
            History history = RandomHistories.of(plain, new Random(seed), 3, 30, 0.03);
            assertThat(Linearizability.check(history, plain.model, BUDGET))
                    .as("seed %d: %s", seed, history)
                    .isEqualTo(new LinearizabilityResult.Linearizable());
        }
    }

    /// Many of these histories can't be explained, and the search has to find out which ones.
    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void findsWhatTryingEveryOrderFinds(Plain plain) {
        int violations = 0;
        for (int seed = 0; seed < 500; seed++) {
            var random = new Random(seed);
            History history = RandomHistories.of(plain, random, 3, 3 + seed % 5, 0.1);
            History changed = RandomHistories.changed(history, random);
            boolean linearizable = BruteForce.linearizable(plain, changed);
            LinearizabilityResult result = Linearizability.check(changed, plain.model, BUDGET);
            assertThat(result instanceof LinearizabilityResult.Linearizable)
                    .as("seed %d: %s is %s", seed, changed, result)
                    .isEqualTo(linearizable);
            assertThat(result).isNotInstanceOf(LinearizabilityResult.Undecided.class);
            violations += linearizable ? 0 : 1;
        }
        assertThat(violations).isBetween(10, 490);
    }
}
