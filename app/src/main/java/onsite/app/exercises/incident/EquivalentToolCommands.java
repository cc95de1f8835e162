package onsite.app.exercises.incident;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import onsite.incident.live.LogLinePatternGroup;
import onsite.incident.live.RequestTrace;
import onsite.incident.live.RouteMetrics;

/// How to get the same signal from a terminal, and from standard observability tools.
///
/// @param command to run in the shop's folder; may be empty
public record EquivalentToolCommands(String command, List<Way> atWork) {

    /// Drill content is untrusted, so only these characters are allowed into a shell command.
    private static final Pattern HARMLESS = Pattern.compile("[A-Za-z][A-Za-z _,./-]*");

    public record Way(String sentence, String query) {}

    private static String safe(String text) {
        return text.replaceAll("[^\\w ./{}-]", "");
    }

    /// Greps for the longest constant part of the log message.
    static EquivalentToolCommands log(LogLinePatternGroup group) {
        String part = HARMLESS.matcher(group.message())
                .results()
                .map(found -> found.group().strip())
                .max(Comparator.comparingInt(String::length))
                .orElse("level");
        return new EquivalentToolCommands(
                "grep -hF '" + part + "' *.jsonl | jq .",
                List.of(new Way(
                        "Grafana Loki counts log lines with LogQL:",
                        "sum(count_over_time({service_name=\"%s\"} |= \"%s\" [1m]))"
                                .formatted(safe(group.service()), part))));
    }

    static EquivalentToolCommands trace(RequestTrace trace) {
        String service = safe(trace.spans().getLast().server().replaceFirst("-\\d$", ""));
        return new EquivalentToolCommands(
                "grep -h '" + safe(trace.id()) + "' *.jsonl | jq .",
                List.of(
                        new Way(
                                "OpenTelemetry passes the trace's ID from service to service in a header:",
                                "traceparent"),
                        new Way(
                                "Grafana Tempo draws the same waterfall, and finds traces with TraceQL:",
                                "{ resource.service.name = \""
                                        + service
                                        + "\" && (status = error || duration > 1s) }")));
    }

    static EquivalentToolCommands route(RouteMetrics route) {
        String name = safe(route.name());
        String labels = "http_route=\"" + name.substring(name.indexOf(' ') + 1) + "\"";
        String command = "jq -c 'select(.span == \""
                + name
                + "\" and .\"client.address\") | [.time, .ms, .\"http.response.status_code\"]' "
                + (route.service().equals("payments") ? "payments-1" : "balancer")
                + ".jsonl";
        List<Way> atWork = List.of(
                new Way("OpenTelemetry records requests in a histogram:", "http.server.request.duration"),
                new Way(
                        "Failures per second in Prometheus:",
                        "sum(rate(http_server_request_duration_seconds_count{"
                                + labels
                                + ", http_response_status_code=~\"5..\"}[1m]))"),
                new Way(
                        "The 99th percentile, for a time series panel in Grafana:",
                        "histogram_quantile(0.99, sum by (le) (rate(http_server_request_duration_seconds_bucket{"
                                + labels
                                + "}[1m])))"));
        return new EquivalentToolCommands(command, atWork);
    }

    static EquivalentToolCommands clients() {
        return new EquivalentToolCommands(
                "jq -r '.\"client.address\" // empty' balancer.jsonl | sort | uniq -c | sort -rn | head",
                List.of(new Way(
                        "Addresses make bad labels in Prometheus, because each one would be a new time series. Count them in the logs, such as with Grafana Loki:",
                        "topk(5, sum by (client_address) (count_over_time({service_name=\"catalog\"} | json [1m])))")));
    }

    static EquivalentToolCommands gauges(String server) {
        return new EquivalentToolCommands(
                "jq -c 'select(.gauges) | [.time, .gauges]' '" + safe(server) + ".jsonl'",
                List.of(
                        new Way(
                                "OpenTelemetry reports a pool's connections by state. In Prometheus, those in use are:",
                                "db_client_connection_count{db_client_connection_state=\"used\"}"),
                        new Way(
                                "The heap of each server:",
                                "sum by (instance) (jvm_memory_used_bytes{jvm_memory_type=\"heap\"})")));
    }

    /// Only describes the command: the shop's servers are sandboxed, so `jcmd` can't attach to them.
    static EquivalentToolCommands jcmd(String command) {
        return new EquivalentToolCommands(
                "", List.of(new Way("On a server, the JDK prints this with:", "jcmd PID " + command)));
    }
}
