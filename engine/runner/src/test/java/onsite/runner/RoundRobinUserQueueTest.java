package onsite.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RoundRobinUserQueueTest {
    private final RoundRobinUserQueue<String> queue = new RoundRobinUserQueue<>();

    private List<String> all() {
        var all = new ArrayList<String>();
        for (var next = queue.next(); next.isPresent(); next = queue.next()) {
            all.add(next.get());
        }
        return all;
    }

    @Test
    void onePersonIsServedInOrder() {
        List.of("a", "b", "c").forEach(work -> queue.add("Ana", work));

        assertThat(all()).containsExactly("a", "b", "c");
        assertThat(queue.next()).isEmpty();
    }

    @Test
    void peopleTakeTurns() {
        List.of("a1", "a2", "a3").forEach(work -> queue.add("Ana", work));
        List.of("b1", "b2").forEach(work -> queue.add("Ben", work));
        queue.add("Cleo", "c1");

        assertThat(all()).containsExactly("a1", "b1", "c1", "a2", "b2", "a3");
    }

    @Test
    void aHundredProgramsDelayNobodyElsesFirst() {
        IntStream.range(0, 100).forEach(i -> queue.add("Ana", "a" + i));
        assertThat(queue.next()).contains("a0");
        queue.add("Ben", "b");

        assertThat(queue.ahead("b")).isZero();
        assertThat(queue.ahead("a1")).isEqualTo(1);
        assertThat(queue.next()).contains("b");
        assertThat(queue.next()).contains("a1");
    }

    @Test
    void whoGaveUpIsForgotten() {
        queue.add("Ana", "a");
        queue.add("Ben", "b");

        assertThat(queue.remove("a")).isTrue();
        assertThat(queue.remove("a")).isFalse();
        assertThat(queue.next()).isEqualTo(Optional.of("b"));
        assertThat(queue.size()).isZero();
    }
}
