package onsite.app.platform.submissions;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Random;
import onsite.app.platform.store.SubmissionId;
import org.junit.jupiter.api.Test;

class JudgingEventBroadcasterTest {
    @Test
    void progressThatComesInLeapsIsShownStepByStep() {
        var judging = new JudgingEventBroadcaster(
                SubmissionId.next(Instant.EPOCH, new Random(1)), Optional.empty(), () -> {}, _ -> true);
        var heard = new ArrayList<SubmissionEvent>();
        judging.listen(heard::add);

        judging.running(1_000);
        for (int done = 16; done < 1_000; done += 16) {
            judging.tested(done, 1_000);
        }

        assertThat(heard).filteredOn(SubmissionEvent.Running.class::isInstance).hasSize(16);
    }
}
