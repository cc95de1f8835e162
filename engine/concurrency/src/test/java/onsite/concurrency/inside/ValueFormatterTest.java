package onsite.concurrency.inside;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ValueFormatterTest {
    @Test
    void lambdasInACollectionHaveNoAddress() {
        Runnable first = () -> {};
        Runnable second = () -> {};

        assertThat(ValueFormatter.shown(List.of(first, second))).isEqualTo("[a lambda, a lambda]");
    }
}
