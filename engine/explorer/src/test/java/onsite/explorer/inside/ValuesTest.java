package onsite.explorer.inside;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ValuesTest {
    @Test
    void lambdasInACollectionHaveNoAddress() {
        Runnable first = () -> {};
        Runnable second = () -> {};

        assertThat(Values.shown(List.of(first, second))).isEqualTo("[a lambda, a lambda]");
    }
}
