package onsite.app.admin.monitoring;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;

/// Formats each log event as one line of JSON. Uses Logstash's field names, which log collectors recognize.
final class JsonLogLayout extends LayoutBase<ILoggingEvent> {
    @Override
    public String doLayout(ILoggingEvent event) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put(
                        "@timestamp",
                        DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                                event.getInstant().atZone(ZoneId.systemDefault())))
                .put("@version", "1")
                .put("message", event.getFormattedMessage())
                .put("logger_name", event.getLoggerName())
                .put("thread_name", event.getThreadName())
                .put("level", event.getLevel().toString())
                .put("level_value", event.getLevel().toInt());
        if (event.getThrowableProxy() != null) {
            json.put("stack_trace", ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
        return json + "\n";
    }
}
