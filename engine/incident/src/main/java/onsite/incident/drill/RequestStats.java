package onsite.incident.drill;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Latencies and failure counts for a set of requests. A declined card counts as a successful response.
///
/// @param millis the latency of each successful request
/// @param failures failure counts, by the error that the customer saw
public record RequestStats(List<Integer> millis, Map<String, Integer> failures) {
    public static final RequestStats NONE = new RequestStats(List.of(), Map.of());

    /// Slower responses count as bad. Customers give up after five seconds.
    public static final int SLOW_MILLIS = 2_000;

    public RequestStats {
        millis = List.copyOf(millis);
        failures = Map.copyOf(failures);
    }

    public static RequestStats sum(List<RequestStats> tallies) {
        var millis = new ArrayList<Integer>();
        var failures = new HashMap<String, Integer>();
        for (RequestStats each : tallies) {
            millis.addAll(each.millis);
            each.failures.forEach((reason, count) -> failures.merge(reason, count, Integer::sum));
        }
        return new RequestStats(millis, failures);
    }

    public int all() {
        return millis.size() + failed();
    }

    public int failed() {
        return failures.values().stream().mapToInt(Integer::intValue).sum();
    }

    public int slow() {
        return (int) millis.stream().filter(each -> each > SLOW_MILLIS).count();
    }

    /// Failed or slow.
    public int bad() {
        return failed() + slow();
    }

    /// 0 if there were no requests.
    public int badPercent() {
        return all() == 0 ? 0 : Math.round(100f * bad() / all());
    }

    /// Returns a nearest-rank latency percentile of the successful requests; 0 if there are none.
    public int percentileMillis(int percent) {
        List<Integer> sorted = millis.stream().sorted().toList();
        return sorted.isEmpty() ? 0 : sorted.get(Math.max(0, Math.ceilDiv(sorted.size() * percent, 100) - 1));
    }
}
