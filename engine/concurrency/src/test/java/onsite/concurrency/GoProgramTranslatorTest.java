package onsite.concurrency;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GoProgramTranslatorTest {
    @Test
    void translatesPrograms() {
        assertThat(GoProgramTranslator.translated("var queue = new BoundedQueue<String>(1)"))
                .isEqualTo("queue := NewBoundedQueue(1)");
        assertThat(GoProgramTranslator.translated("repeat(9, i -> queue.put(\"A\"))"))
                .isEqualTo("repeat(9, func(i int) { queue.Put(\"A\") })");
        assertThat(GoProgramTranslator.translated("lock.lockRead()")).isEqualTo("lock.LockRead()");
        assertThat(GoProgramTranslator.translated("steps.first(() -> print(\"first\"))"))
                .isEqualTo("steps.First(func() { print(\"first\") })");
        assertThat(GoProgramTranslator.translated("table.dine(0, () -> { print(\"a\"); print(\"b\"); })"))
                .isEqualTo("table.Dine(0, func() { print(\"a\"); print(\"b\") })");
        assertThat(GoProgramTranslator.translated(
                        "var time = new AtomicLong(); var b = new TokenBucket(1, () -> time.get())"))
                .isEqualTo("time := new(atomic.Int64); b := NewTokenBucket(1, time.Load)");
    }
}
