package onsite.incident.live;

import java.util.List;
import java.util.Optional;
import onsite.incident.drill.Evidence;

/// A metric that a server reports every second.
///
/// @param server such as `orders-1`, or `database`
/// @param name as in the log files, such as `db.client.connection.used`
/// @param label for display, with the unit
/// @param values NaN for a second without a report
/// @param limit the latest limit, if the metric has one
public record Gauge(String server, String name, String label, List<Double> values, Optional<Double> limit) {
    /// @param limit the name of the gauge that bounds it; may be empty
    record Known(String name, String label, String limit) {}

    static final List<Known> KNOWN = List.of(
            new Known("http.server.active_requests", "Busy threads", "http.server.threads"),
            new Known("http.server.queued_requests", "Requests waiting for a thread", ""),
            new Known("db.client.connection.used", "Connections in use", "db.client.connection.max"),
            new Known("db.client.connection.pending_requests", "Threads waiting for a connection", ""),
            new Known("jvm.memory.used", "Heap, MB", "jvm.memory.limit"),
            new Known("process.cpu.percent", "CPU, % of a core", ""),
            new Known("db.busy.percent", "Database load, %", "db.busy.limit"),
            new Known("db.transaction.oldest", "Oldest transaction of a job, seconds", ""),
            new Known("queue.length", "Confirmations in the queue", ""));

    public Gauge {
        values = List.copyOf(values);
    }

    public double highest() {
        return values.stream()
                .filter(each -> !each.isNaN())
                .max(Double::compare)
                .orElse(0.0);
    }

    public Evidence evidence() {
        return new Evidence(
                Evidence.Kind.GAUGE,
                server,
                name,
                "%s on %s: up to %d".formatted(label, server, Math.round(highest())),
                List.of(new Evidence.Fact(name, highest())));
    }
}
