package onsite.app.platform.submissions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import onsite.app.platform.store.PersonId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SideTaskQueueTest {
    private final SideTaskQueue queue = new SideTaskQueue("test", 1, 3, 31);
    private final CountDownLatch mayEnd = new CountDownLatch(1);
    private final List<String> ran = new CopyOnWriteArrayList<>();
    private final List<Future<String>> calls = new ArrayList<>();

    /// Returns once the caller waits for its result.
    private void call(int person, String name) {
        var call = new FutureTask<>(() -> queue.runShared(new PersonId(person), name, () -> {
            mayEnd.await();
            ran.add(name);
            return name;
        }));
        Thread caller = Thread.ofPlatform().daemon().start(call);
        while (!call.isDone() && !(LockSupport.getBlocker(caller) instanceof FutureTask<?>)) {
            Thread.onSpinWait();
        }
        calls.add(call);
    }

    private List<String> results() throws Exception {
        mayEnd.countDown();
        List<String> results = new ArrayList<>();
        for (Future<String> call : calls) {
            results.add(call.get());
        }
        return results;
    }

    @Test
    void somebodyWithManyTasksDelaysOnlyThemselves() throws Exception {
        call(1, "Ada 1");
        call(1, "Ada 2");
        call(1, "Ada 3");
        assertThatThrownBy(() -> queue.run(new PersonId(1), () -> "Ada 4")).hasMessageContaining("your earlier runs");
        call(2, "Ben");

        assertThat(results()).hasSize(4);
        assertThat(ran).containsExactly("Ada 1", "Ben", "Ada 2", "Ada 3");
        assertThat(queue.run(new PersonId(1), () -> "Ada 4")).isEqualTo("Ada 4");
    }

    @Test
    void aClassSharesOneRunUpToTheLimitOnRequestThreads() throws Exception {
        for (int person = 1; person <= 31; person++) {
            call(person, "example");
        }
        assertThatThrownBy(() -> queue.run(new PersonId(32), () -> "late")).hasMessageContaining("31 runs");

        assertThat(results()).hasSize(31).containsOnly("example");
        assertThat(ran).hasSize(1);
    }

    @Test
    void optionalWorkIsSkippedOnceALineHasFormed() throws Exception {
        assertThat(queue.runUnlessCrowded(new PersonId(4), () -> "hint")).contains("hint");
        for (int person = 1; person <= 3; person++) {
            call(person, "recording " + person);
        }

        assertThat(queue.runUnlessCrowded(new PersonId(4), () -> "hint")).isEmpty();
        assertThat(results()).hasSize(3);
    }

    @Test
    void aTaskThatFailedRunsAgain() throws Exception {
        Callable<String> failing = () -> {
            throw new IOException("full");
        };
        assertThatThrownBy(() -> queue.runShared(PersonId.LOCAL, "key", failing))
                .hasRootCauseMessage("full");

        assertThat(queue.runShared(PersonId.LOCAL, "key", () -> "fine")).isEqualTo("fine");
    }
}
