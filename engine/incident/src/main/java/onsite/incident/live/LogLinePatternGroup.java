package onsite.incident.live;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import onsite.incident.drill.Evidence;

/// One service's log lines that differ only in their numbers.
///
/// @param level `INFO`, `WARN` or `ERROR`
/// @param message the latest one's, with its exception message
/// @param code where it was thrown, such as `Orders.java:38`; may be empty
/// @param servers line counts by server
/// @param traceId of one of these requests; may be empty
public record LogLinePatternGroup(
        String service,
        String level,
        String message,
        String code,
        Map<String, Integer> servers,
        List<Integer> perSecond,
        String traceId) {
    public LogLinePatternGroup {
        servers = Collections.unmodifiableMap(new TreeMap<>(servers));
        perSecond = List.copyOf(perSecond);
    }

    static String pattern(String message) {
        return message.replaceAll("\\d+", "#");
    }

    public int count() {
        return perSecond.stream().mapToInt(Integer::intValue).sum();
    }

    public Evidence evidence() {
        return new Evidence(
                Evidence.Kind.LOG, service, pattern(message), message, List.of(new Evidence.Fact(message, count())));
    }
}
