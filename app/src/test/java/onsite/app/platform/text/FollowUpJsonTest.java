package onsite.app.platform.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import onsite.exercise.Judgement.FollowUp;
import org.junit.jupiter.api.Test;

class FollowUpJsonTest {
    @Test
    void followUpOfAnOlderVersionIsNoBruteForceAndIsWrittenUnchanged() {
        String json = "{\"question\":\"Faster?\",\"slow\":true,\"failure\":null}";

        FollowUp read = RecordJson.read(json, FollowUp.class);

        assertThat(read.bruteForce()).isFalse();
        assertThat(RecordJson.write(read)).isEqualTo(json);
    }

    @Test
    void bruteForceReadsBack() {
        var followUp = new FollowUp("Faster?", true, Optional.empty(), true);

        assertThat(RecordJson.read(RecordJson.write(followUp), FollowUp.class)).isEqualTo(followUp);
    }
}
