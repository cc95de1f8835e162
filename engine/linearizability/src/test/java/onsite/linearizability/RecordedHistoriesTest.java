package onsite.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// What threads really saw.
class RecordedHistoriesTest {
    private static final int THREADS = 4;
    private static final int CALLS = 100;
    private static final List<String> VALUES = List.of("a", "b", "c", "d");

    private final HistoryRecorder recorder = new HistoryRecorder();

    private interface Work {
        void run(int thread, int turn) throws Exception;
    }

    private interface Call {
        @Nullable
        Object run() throws Exception;
    }

    private void record(int thread, String function, @Nullable Object argument, Call call) throws Exception {
        recorder.invoke(thread, function, argument);
        recorder.ok(thread, call.run());
    }

    private LinearizabilityResult check(String model, int calls, Work work) throws Exception {
        var start = new CyclicBarrier(THREADS);
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                int thread = i;
                running.add(threads.submit(() -> {
                    start.await();
                    for (int turn = 0; turn < calls; turn++) {
                        work.run(thread, turn);
                    }
                    return null;
                }));
            }
            for (Future<?> each : running) {
                each.get();
            }
        }
        return Linearizability.check(
                recorder.history(),
                Objects.requireNonNull(SequentialModel.byName().get(model)),
                SearchBudget.states(1_000_000));
    }

    @Test
    void aConcurrentLinkedQueueIsLinearizable() throws Exception {
        var queue = new ConcurrentLinkedQueue<Integer>();
        LinearizabilityResult result = check("queue", CALLS, (thread, turn) -> {
            int value = turn * THREADS + thread;
            if (turn % 2 == 0) {
                record(thread, "offer", value, () -> queue.offer(value));
            } else {
                record(thread, "poll", null, queue::poll);
            }
        });
        assertThat(result).isEqualTo(new LinearizabilityResult.Linearizable());
    }

    @Test
    void anAtomicReferenceIsLinearizable() throws Exception {
        var reference = new AtomicReference<@Nullable String>();
        LinearizabilityResult result = check("cas-register", CALLS, (thread, turn) -> {
            String value = VALUES.get(turn % 4);
            String next = VALUES.get((turn + 1) % 4);
            switch ((turn + thread) % 3) {
                case 0 -> record(thread, "read", null, reference::get);
                case 1 -> record(thread, "cas", List.of(value, next), () -> reference.compareAndSet(value, next));
                default ->
                    record(thread, "write", value, () -> {
                        reference.set(value);
                        return null;
                    });
            }
        });
        assertThat(result).isEqualTo(new LinearizabilityResult.Linearizable());
    }

    @Test
    void aConcurrentSetIsLinearizable() throws Exception {
        Set<Integer> set = ConcurrentHashMap.newKeySet();
        LinearizabilityResult result = check("set", CALLS, (thread, turn) -> {
            int element = turn % 5;
            switch ((turn + thread) % 3) {
                case 0 -> record(thread, "add", element, () -> set.add(element));
                case 1 -> record(thread, "remove", element, () -> set.remove(element));
                default -> record(thread, "contains", element, () -> set.contains(element));
            }
        });
        assertThat(result).isEqualTo(new LinearizabilityResult.Linearizable());
    }

    @Test
    void anAtomicLongIsLinearizable() throws Exception {
        var counter = new AtomicLong();
        LinearizabilityResult result = check("counter", CALLS, (thread, turn) -> {
            if (turn % 2 == 0) {
                record(thread, "increment", null, counter::incrementAndGet);
            } else {
                record(thread, "read", null, counter::get);
            }
        });
        assertThat(result).isEqualTo(new LinearizabilityResult.Linearizable());
    }

    /// All threads read the number before one of them writes it, in every run.
    @Test
    void aCounterWithoutALockLosesIncrements() throws Exception {
        var number = new AtomicInteger();
        var allHaveRead = new CyclicBarrier(THREADS);
        LinearizabilityResult result = check(
                "counter",
                3,
                (thread, _) -> record(thread, "increment", null, () -> {
                    int read = number.get();
                    allHaveRead.await();
                    number.set(read + 1);
                    allHaveRead.await();
                    return read + 1;
                }));
        assertThat(result).isInstanceOf(LinearizabilityResult.Violation.class);
    }
}
