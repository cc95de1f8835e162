package onsite.app.admin.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdleGarbageCollectorTest {
    private long collections;
    private int releases;
    private final IdleGarbageCollector collector = new IdleGarbageCollector(() -> collections, () -> {
        releases++;
        collections += 2;
    });

    private void work() {
        collections++;
        collector.poll();
    }

    private void rest() {
        collector.poll();
    }

    @Test
    void aBusyServerIsLeftAlone() {
        work();
        work();
        work();

        assertThat(releases).isZero();
    }

    @Test
    void eachRestReleasesMemoryOnce() {
        work();
        rest();
        rest();
        rest();
        assertThat(releases).isOne();

        work();
        assertThat(releases).isOne();
        rest();
        assertThat(releases).isEqualTo(2);
    }
}
