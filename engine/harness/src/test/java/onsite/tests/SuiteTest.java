package onsite.tests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SuiteTest {

    @Test
    void aScaleFamilyMakesEverySizeOnDemandAndEachTimeTheSame() {
        var suite = new Suite();
        suite.scale("numbers", new int[] {2, 4, 8, 16}, (random, n) -> Input.of((Object) random.ints(n, 0, 1_000_000)));

        assertThat(numbers(suite.scaled("numbers", 8))).hasSize(8).isEqualTo(numbers(suite.scaled("numbers", 8)));
        assertThat(numbers(suite.tests().getLast())).isEqualTo(numbers(suite.scaled("numbers", 16)));
    }

    private static int[] numbers(Suite.TestInput test) {
        List<Object> arguments = test.input().get().arguments();
        return (int[]) arguments.getFirst();
    }
}
