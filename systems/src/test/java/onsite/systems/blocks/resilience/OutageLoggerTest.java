package onsite.systems.blocks.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class OutageLoggerTest {
    @Test
    void aThousandFailuresAreTwoLines() {
        var lines = new ArrayList<String>();
        var outage = new OutageLogger("Redis", lines::add);
        outage.succeeded();
        for (int i = 0; i < 1_000; i++) {
            outage.failed(new IllegalStateException(new IOException("Refused " + i + "\nDetails")));
        }
        outage.succeeded();
        outage.succeeded();
        assertThat(lines).containsExactly("Redis is failing: Refused 0", "Redis works again.");
    }
}
