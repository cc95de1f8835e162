package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Random;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import org.junit.jupiter.api.io.TempDir;

class SubmissionHistoryTest {
    @OnBothDatabases
    void theLastRunLeavesTheEarlierOnesInTheDatabase(Databases database, @TempDir Path folder) {
        var submission = Submission.of(new Slug("two-sum"), Language.JAVA, "x".repeat(50_000));
        var random = new Random(1);
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (Store store = database.open(folder, "runs")) {
            store.inTransaction(GroupScope.EVERYTHING, () -> {
                for (int i = 0; i < 100; i++) {
                    SubmissionId id = SubmissionId.next(Instant.EPOCH, random);
                    store.submissions().accept(PersonId.LOCAL, id, submission, new TestScope.All(), Instant.EPOCH);
                }
            });
            SubmissionHistory history = store.journal().history();
            assertThat(history.lastRun(submission.exercise())).isPresent(); // loads the classes

            long before = threads.getCurrentThreadAllocatedBytes();
            assertThat(history.lastRun(submission.exercise())).isPresent();

            assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(50 * 50_000);
        }
    }
}
