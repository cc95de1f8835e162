package onsite.app.admin.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class JsonLinesTest {
    private static String line(@Nullable Throwable thrown) {
        var event = new LoggingEvent(
                "",
                new LoggerContext().getLogger("onsite.app.Server"),
                Level.WARN,
                "can't read \"{}\"",
                thrown,
                new Object[] {"ü"});
        event.setThreadName("main");
        event.setInstant(Instant.parse("2026-11-03T10:15:30.1234Z"));
        return new JsonLogLayout().doLayout(event);
    }

    @Test
    void fieldsHaveTheNamesThatLogCollectorsKnow() {
        assertThat(line(null)).matches("""
                        \\{"@timestamp":"2026-11-0\\dT\\d\\d:\\d\\d:30\\.1234(Z|[+-]\\d\\d:\\d\\d)",\
                        "@version":"1","message":"can't read \\\\"ü\\\\"",\
                        "logger_name":"onsite.app.Server","thread_name":"main",\
                        "level":"WARN","level_value":30000\\}
                        """);
    }

    @Test
    void anExceptionIsInTheSameLineWithItsCause() throws Exception {
        String line = line(new IllegalStateException("full", new RuntimeException("disk")));

        assertThat(line).hasLineCount(1);
        assertThat(new ObjectMapper().readTree(line).get("stack_trace").textValue())
                .startsWith("java.lang.IllegalStateException: full\n\tat onsite.app.admin.monitoring.JsonLinesTest")
                .contains("\nCaused by: java.lang.RuntimeException: disk\n");
    }
}
