package onsite.incident.live;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import onsite.incident.drill.RequestStats;

/// Aggregates the servers' telemetry: logs by message, requests by route and client, gauges, and the latest traces.
/// Keyed by epoch second, because a shift's start is known only later. Thread-safe.
final class TelemetryAggregator {
    private static final int RECENT_SECONDS = 30;
    private static final int GROUPS_MAX = 300;
    private static final int TRACES_MAX = 300;
    private static final int SPANS_MAX = 200;
    private static final int RECENT_MAX = 10_000;
    private static final List<String> LEVELS = List.of("INFO", "WARN", "ERROR");

    /// A range of epoch seconds.
    ///
    /// @param to exclusive
    record Window(long from, long to) {
        <T> List<T> series(Function<Long, T> value) {
            return LongStream.range(from, to).boxed().map(value).toList();
        }
    }

    private static final class Logged {
        final Map<String, Map<Long, Integer>> counts = new HashMap<>();
        TelemetryLine latest;

        Logged(TelemetryLine first) {
            latest = first;
        }
    }

    private record RouteName(String service, String name) {}

    private record Request(
            RouteName route, String server, String client, String trace, long second, int status, int millis) {
        boolean failed() {
            return status >= 500 || status == 401;
        }
    }

    private static final class Requests {
        final Map<Long, List<Integer>> millis = new HashMap<>();
        final Map<Long, Integer> failures = new HashMap<>();
    }

    private final Map<String, Logged> logs = new HashMap<>();
    private final Map<RouteName, Requests> routes = new HashMap<>();
    private final Deque<Request> recent = new ArrayDeque<>();
    private final Map<String, Map<String, NavigableMap<Long, Double>>> gauges = new TreeMap<>();
    private final LinkedHashMap<String, List<TelemetryLine>> traces = new LinkedHashMap<>();

    synchronized void add(TelemetryLine line) {
        if (line.isSpan()) {
            addSpan(line);
        } else if (line.json().has("gauges")) {
            addGauges(line);
        } else {
            String key = line.text("service.name") + line.text("level") + LogLinePatternGroup.pattern(message(line));
            if (logs.size() < GROUPS_MAX || logs.containsKey(key)) {
                Logged logged = logs.computeIfAbsent(key, _ -> new Logged(line));
                logged.latest = line;
                logged.counts
                        .computeIfAbsent(line.server(), _ -> new HashMap<>())
                        .merge(line.epochSecond(), 1, Integer::sum);
            }
        }
    }

    private static String message(TelemetryLine line) {
        String cause = line.text("exception.message");
        return cause.isEmpty() ? line.text("message") : line.text("message") + ": " + cause;
    }

    private void addGauges(TelemetryLine line) {
        for (Gauge.Known known : Gauge.KNOWN) {
            for (String name : List.of(known.name(), known.limit())) {
                JsonNode value = line.json().path("gauges").path(name);
                if (value.isNumber()) {
                    gauges.computeIfAbsent(line.server(), _ -> new HashMap<>())
                            .computeIfAbsent(name, _ -> new TreeMap<>())
                            .put(line.epochSecond(), value.asDouble());
                }
            }
        }
    }

    private void addSpan(TelemetryLine line) {
        List<TelemetryLine> trace = traces.computeIfAbsent(line.text("trace_id"), _ -> new ArrayList<>());
        if (trace.size() < SPANS_MAX) {
            trace.add(line);
        }
        if (traces.size() > TRACES_MAX) {
            traces.pollFirstEntry();
        }
        String client = line.text("client.address");
        if (client.isEmpty()) {
            return;
        }
        String server = line.json().has("upstream") ? line.text("upstream") : line.server();
        var route = new RouteName(server.replaceFirst("-\\d$", ""), line.text("span"));
        if (routes.size() < GROUPS_MAX || routes.containsKey(route)) {
            var request =
                    new Request(route, server, client, line.text("trace_id"), line.epochSecond(), line.status(), (int)
                            Math.round(line.millis()));
            Requests requests = routes.computeIfAbsent(route, _ -> new Requests());
            requests.millis
                    .computeIfAbsent(request.second(), _ -> new ArrayList<>())
                    .add(request.millis());
            requests.failures.merge(request.second(), request.failed() ? 1 : 0, Integer::sum);
            recent.add(request);
            while (recent.size() > RECENT_MAX || recent.getFirst().second() < request.second() - RECENT_SECONDS) {
                recent.removeFirst();
            }
        }
    }

    /// Returns the log groups by severity, then by frequency.
    synchronized List<LogLinePatternGroup> logs(Window window) {
        return logs.values().stream()
                .map(logged -> group(logged, window))
                .filter(group -> group.count() > 0)
                .sorted(Comparator.comparingInt((LogLinePatternGroup group) -> LEVELS.indexOf(group.level()))
                        .thenComparingInt(LogLinePatternGroup::count)
                        .reversed())
                .toList();
    }

    private static LogLinePatternGroup group(Logged logged, Window window) {
        var servers = new HashMap<String, Integer>();
        logged.counts.forEach((server, counts) -> counts.forEach((second, count) -> {
            if (second >= window.from() && second < window.to()) {
                servers.merge(server, count, Integer::sum);
            }
        }));
        TelemetryLine line = logged.latest;
        return new LogLinePatternGroup(
                line.text("service.name"),
                line.text("level"),
                message(line),
                line.text("code"),
                servers,
                window.series(second -> logged.counts.values().stream()
                        .mapToInt(counts -> counts.getOrDefault(second, 0))
                        .sum()),
                line.text("trace_id"));
    }

    synchronized List<RouteMetrics> routes(Window window) {
        return routes.entrySet().stream()
                .map(each -> route(each.getKey(), each.getValue(), window))
                .sorted(Comparator.comparing(RouteMetrics::service).thenComparing(RouteMetrics::name))
                .toList();
    }

    private RouteMetrics route(RouteName name, Requests requests, Window window) {
        List<Request> latest =
                recent(window).filter(each -> each.route().equals(name)).toList();
        var servers = new TreeMap<String, RouteMetrics.Share>();
        for (Request request : latest) {
            servers.merge(
                    request.server(),
                    new RouteMetrics.Share(request.server(), 1, request.failed() ? 1 : 0),
                    (a, b) -> new RouteMetrics.Share(a.server(), a.requests() + 1, a.failures() + b.failures()));
        }
        List<List<Integer>> millis = window.series(second -> requests.millis.getOrDefault(second, List.of()));
        return new RouteMetrics(
                name.service(),
                name.name(),
                millis.stream().map(List::size).toList(),
                window.series(second -> requests.failures.getOrDefault(second, 0)),
                millis.stream()
                        .map(each -> new RequestStats(each, Map.of()).percentileMillis(50))
                        .toList(),
                List.copyOf(servers.values()),
                slowest(latest));
    }

    /// Returns the slowest request's trace id. Among timeouts, picks the earliest, because more of its spans have
    /// finished.
    private static String slowest(List<Request> requests) {
        return requests.stream()
                .max(Comparator.comparingInt(each -> each.status() == 504 ? Integer.MAX_VALUE : each.millis()))
                .map(Request::trace)
                .orElse("");
    }

    private Stream<Request> recent(Window window) {
        return recent.stream().filter(each -> each.second() >= Math.max(window.from(), window.to() - RECENT_SECONDS));
    }

    /// Returns the clients, busiest first.
    synchronized List<ClientTraffic> clients(Window window) {
        List<Request> outside = recent(window)
                .filter(each -> !each.route().service().equals("payments"))
                .toList();
        return outside.stream().collect(Collectors.groupingBy(Request::client)).entrySet().stream()
                .map(each -> new ClientTraffic(
                        each.getKey(),
                        each.getValue().size(),
                        Math.round(100f * each.getValue().size() / outside.size()),
                        (int) each.getValue().stream()
                                .filter(request -> request.status() >= 400 && request.status() != 402)
                                .count()))
                .sorted(Comparator.comparingInt(ClientTraffic::requests)
                        .reversed()
                        .thenComparing(ClientTraffic::address))
                .toList();
    }

    synchronized List<Gauge> gauges(Window window) {
        var all = new ArrayList<Gauge>();
        gauges.forEach((server, named) -> {
            for (Gauge.Known known : Gauge.KNOWN) {
                NavigableMap<Long, Double> values = named.get(known.name());
                if (values != null) {
                    all.add(new Gauge(
                            server,
                            known.name(),
                            known.label(),
                            window.series(
                                    second -> values.getOrDefault(second, values.getOrDefault(second - 1, Double.NaN))),
                            Optional.ofNullable(named.get(known.limit()))
                                    .map(limits -> limits.lastEntry().getValue())));
                }
            }
        });
        return all;
    }

    /// Returns the traces with a span in this window.
    synchronized List<RequestTrace> traces(Window window) {
        return traces.entrySet().stream()
                .filter(each -> each.getValue().getLast().epochSecond() >= window.from())
                .map(each -> RequestTrace.of(each.getKey(), each.getValue()))
                .toList();
    }
}
