package onsite.systems.blocks.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupCommitTest {
    @Test
    void callersReturnOnceTheirValueIsStored() throws Exception {
        var stored = Collections.synchronizedSet(new HashSet<Integer>());
        var group = new GroupCommit<Integer>(stored::addAll);
        try (var callers = Executors.newVirtualThreadPerTaskExecutor()) {
            var found = IntStream.range(0, 1_000)
                    .mapToObj(i -> callers.submit(() -> {
                        group.store(i);
                        return stored.contains(i);
                    }))
                    .toList();
            for (var each : found) {
                assertThat(each.get()).isTrue();
            }
        }
    }

    @Test
    void valuesGatherWhileABatchIsWritten() throws Exception {
        var batches = Collections.synchronizedList(new ArrayList<List<Integer>>());
        var begun = new CountDownLatch(1);
        var allWait = new CountDownLatch(1);
        var group = new GroupCommit<Integer>(batch -> {
            batches.add(batch);
            begun.countDown();
            await(allWait);
        });
        Thread first = Thread.ofVirtual().start(() -> group.store(0));
        begun.await();
        var others = IntStream.rangeClosed(1, 10)
                .mapToObj(i -> Thread.ofPlatform().start(() -> group.store(i)))
                .toList();
        while (others.stream().anyMatch(each -> each.getState() != Thread.State.WAITING)) {
            Thread.onSpinWait();
        }
        allWait.countDown();
        first.join();
        for (Thread other : others) {
            other.join();
        }
        assertThat(batches).hasSize(2);
        assertThat(batches.getLast()).hasSize(10);
    }

    @Test
    void callersHearAboutFailures() {
        var group = new GroupCommit<Integer>(_ -> {
            throw new IllegalStateException("disk full");
        });
        assertThatThrownBy(() -> group.store(1)).hasMessageContaining("disk full");
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
