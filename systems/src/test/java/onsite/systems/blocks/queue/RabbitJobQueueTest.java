package onsite.systems.blocks.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import onsite.systems.blocks.database.Database;
import onsite.systems.blocks.queue.JobQueue.State;
import onsite.systems.run.BackingService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Talks to a real RabbitMQ.
@Tag("slow")
class RabbitJobQueueTest {
    private final String name = "test-" + UUID.randomUUID();

    @TempDir
    private Path folder;

    private Database database;

    @BeforeEach
    void open() {
        Assumptions.assumeTrue(BackingService.RABBITMQ.isUp(), "./onsite system engines start");
        database = Database.sqlite(folder.resolve("data.db"));
    }

    @AfterEach
    void close() {
        if (database != null) {
            database.close();
        }
    }

    private JobQueue worker() {
        return new RabbitJobQueue(database, Clock.systemUTC(), BackingService.RABBITMQ.address(), name);
    }

    /// RabbitMQ delivers what a broken connection gives back a moment later.
    private static JobQueue.Job await(JobQueue worker) {
        Optional<JobQueue.Job> job = worker.take();
        while (job.isEmpty()) {
            Thread.onSpinWait();
            job = worker.take();
        }
        return job.get();
    }

    @Test
    void theJobOfADeadWorkerGoesToAnotherAtOnce() {
        try (var second = worker()) {
            JobQueue.Job begun;
            try (var first = worker()) {
                first.add("batch", List.of("job"));
                begun = await(first);
                assertThat(begun.attempt()).isEqualTo(1);
                assertThat(second.take()).as("somebody works on it").isEmpty();
            }
            var again = await(second);
            assertThat(again.attempt()).isEqualTo(2);
            assertThat(second.renew(begun)).as("the first attempt").isFalse();
            assertThat(second.finish(again, State.DONE)).isTrue();
            assertThat(second.jobs("batch")).extracting(JobQueue.Job::state).containsExactly(State.DONE);
        }
    }

    @Test
    void addingAJobTwiceRunsItOnce() {
        try (var worker = worker()) {
            worker.add("batch", List.of("job"));
            worker.add("batch", List.of("job"));
            worker.finish(await(worker), State.DONE);
            assertThat(worker.take()).isEmpty();
            assertThat(worker.take()).isEmpty();
        }
    }

    @Test
    void aJobThatKeepsFailingIsGivenUp() {
        try (var worker = worker()) {
            worker.add("batch", List.of("poison"));
            while (worker.jobs("batch").getFirst().state() == State.OPEN) {
                worker.take();
            }
            assertThat(worker.jobs("batch").getFirst()).isEqualTo(new JobQueue.Job("batch", "poison", State.FAILED, 3));
        }
    }
}
