package onsite.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GoKataTest {
    @Test
    void translatesPrograms() {
        assertThat(GoKata.translated("var queue = new BoundedQueue<String>(1)"))
                .isEqualTo("queue := NewBoundedQueue(1)");
        assertThat(GoKata.translated("repeat(9, i -> queue.put(\"A\"))"))
                .isEqualTo("repeat(9, func(i int) { queue.Put(\"A\") })");
        assertThat(GoKata.translated("lock.lockRead()")).isEqualTo("lock.LockRead()");
        assertThat(GoKata.translated("steps.first(() -> print(\"first\"))"))
                .isEqualTo("steps.First(func() { print(\"first\") })");
        assertThat(GoKata.translated("table.dine(0, () -> { print(\"a\"); print(\"b\"); })"))
                .isEqualTo("table.Dine(0, func() { print(\"a\"); print(\"b\") })");
        assertThat(GoKata.translated("var time = new AtomicLong(); var b = new TokenBucket(1, () -> time.get())"))
                .isEqualTo("time := new(atomic.Int64); b := NewTokenBucket(1, time.Load)");
    }
}
