package onsite.systems.blocks.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import onsite.systems.blocks.database.Database;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobQueueTest {
    /// Moves when we say so.
    private static final class Watch extends Clock {
        private Instant now = Instant.EPOCH.plusSeconds(1);

        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }

    @TempDir
    private Path folder;

    private final Watch watch = new Watch();
    private Database database;
    private JobQueue queue;

    @BeforeEach
    void open() {
        database = Database.sqlite(folder.resolve("data.db"));
        queue = new JobQueue(database, watch);
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void aJobGoesToOneWorkerOnly() throws Exception {
        queue.add("batch", IntStream.range(0, 20).mapToObj(i -> "job" + i).toList());
        try (var workers = Executors.newVirtualThreadPerTaskExecutor()) {
            var taken = IntStream.range(0, 8)
                    .mapToObj(_ -> workers.submit(() -> IntStream.range(0, 20)
                            .mapToObj(_ -> queue.take())
                            .flatMap(Optional::stream)
                            .map(JobQueue.Job::name)
                            .toList()))
                    .toList();
            var names = new ArrayList<String>();
            for (var worker : taken) {
                names.addAll(worker.get());
            }
            assertThat(names).hasSize(20).doesNotHaveDuplicates();
        }
    }

    @Test
    void theJobOfADeadWorkerIsFreeAgainAndTheDeadCannotFinishIt() {
        queue.add("batch", List.of("job"));
        var first = queue.take().orElseThrow();
        assertThat(queue.take()).isEmpty();

        pass(Duration.ofSeconds(8));
        assertThat(queue.renew(first)).isTrue();
        pass(Duration.ofSeconds(8));
        assertThat(queue.take()).as("renewed").isEmpty();

        pass(Duration.ofSeconds(8));
        var second = queue.take().orElseThrow();
        assertThat(queue.renew(first)).isFalse();
        assertThat(queue.finish(first, JobQueue.State.FAILED)).isFalse();
        assertThat(queue.finish(second, JobQueue.State.DONE)).isTrue();

        queue.add("batch", List.of("job"));
        assertThat(queue.take()).as("added again").isEmpty();
        assertThat(queue.jobs("batch")).extracting(JobQueue.Job::state).containsExactly(JobQueue.State.DONE);
    }

    @Test
    void aJobThatKillsItsWorkersFailsInTheEnd() {
        queue.add("batch", List.of("poison"));
        while (queue.take().isPresent()) {
            pass(Duration.ofMinutes(1));
        }
        assertThat(queue.jobs("batch")).extracting(JobQueue.Job::state).containsExactly(JobQueue.State.FAILED);
    }

    private void pass(Duration time) {
        watch.now = watch.now.plus(time);
    }
}
