package onsite.incident.live;

import java.util.ArrayList;
import java.util.List;
import onsite.incident.drill.Evidence;

/// Request metrics for one route, such as `POST /orders`. Customer requests are counted at the load balancer, so they
/// include those that no server answered.
///
/// @param requests in each second
/// @param failures in each second: a status of 500 or more, or 401
/// @param millis the median of each second; 0 without requests
/// @param servers each server's share of the last 30 seconds
/// @param slowestTraceId of the last 30 seconds; may be empty
public record RouteMetrics(
        String service,
        String name,
        List<Integer> requests,
        List<Integer> failures,
        List<Integer> millis,
        List<Share> servers,
        String slowestTraceId) {
    private static final int WINDOW = 10;

    public RouteMetrics {
        requests = List.copyOf(requests);
        failures = List.copyOf(failures);
        millis = List.copyOf(millis);
        servers = List.copyOf(servers);
    }

    public record Share(String server, int requests, int failures) {}

    public Evidence evidence() {
        int peak = 0;
        for (int end = 1; end <= requests.size(); end++) {
            peak = Math.max(
                    peak,
                    requests.subList(Math.max(0, end - WINDOW), end).stream()
                            .mapToInt(Integer::intValue)
                            .sum());
        }
        var facts = new ArrayList<Evidence.Fact>();
        facts.add(new Evidence.Fact(
                name,
                (double) peak / WINDOW,
                millis.stream().max(Integer::compare).orElse(0)));
        servers.forEach(each ->
                facts.add(new Evidence.Fact(each.server() + " failed", 100.0 * each.failures() / each.requests())));
        return new Evidence(Evidence.Kind.REQUESTS, service, name, "The requests for " + name, facts);
    }
}
