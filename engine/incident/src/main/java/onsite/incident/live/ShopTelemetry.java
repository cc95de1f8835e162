package onsite.incident.live;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.incident.drill.Evidence;

/// The observability API of a running shop: logs, metrics, traces, dumps and queries. Most results have an
/// `evidence()`, which [#evidence] finds again by its key. Thread-safe.
///
/// Methods that query the shop itself throw a [ShopException] if it refuses. The others keep working after it has
/// closed.
public final class ShopTelemetry {
    private static final int LOOKS_MAX = 200;
    private static final int SPANS_MAX = 200;
    private static final String QUEUE =
            "SELECT id, body, unixepoch() - created AS seconds_waiting, attempts FROM outbox WHERE state = 'waiting' ORDER BY id LIMIT 10";

    private final SupervisorClient supervisor;
    private final TrafficRecorder results;
    private final TelemetryAggregator observations;
    private final LogFiles files;
    private final ServerFleet fleet;
    private final Supplier<List<ChangeLogRow>> changes;
    private final Map<String, String> histograms = new ConcurrentHashMap<>();
    private final LinkedHashMap<String, Evidence> looks = new LinkedHashMap<>();

    ShopTelemetry(
            SupervisorClient supervisor,
            TrafficRecorder results,
            TelemetryAggregator observations,
            LogFiles files,
            ServerFleet fleet,
            Supplier<List<ChangeLogRow>> changes) {
        this.supervisor = supervisor;
        this.results = results;
        this.observations = observations;
        this.files = files;
        this.fleet = fleet;
        this.changes = changes;
    }

    /// Returns the log groups by severity, then by frequency.
    public List<LogLinePatternGroup> logs() {
        return observations.logs(results.window());
    }

    /// Searches all servers' logs, ignoring case, and returns the latest matching JSON lines, oldest first.
    public List<String> search(String text, int most) {
        Pattern pattern = Pattern.compile(text, Pattern.LITERAL | Pattern.CASE_INSENSITIVE);
        return files.find(pattern.asPredicate(), most);
    }

    public List<RouteMetrics> routes() {
        return observations.routes(results.window());
    }

    /// Returns the clients, busiest first.
    public List<ClientTraffic> clients() {
        return observations.clients(results.window());
    }

    /// Reads the log files, so don't call it for every row of a page.
    public Optional<RequestTrace> trace(String id) {
        String field = "\"trace_id\":\"" + id + "\"";
        List<TelemetryLine> lines = files.find(line -> line.contains(field), SPANS_MAX).stream()
                .flatMap(line -> TelemetryLine.parse(line).stream())
                .toList();
        return lines.stream().anyMatch(TelemetryLine::isSpan)
                ? Optional.of(RequestTrace.of(id, lines))
                : Optional.empty();
    }

    /// Returns the gauges of every server and of the database.
    public List<Gauge> gauges() {
        return observations.gauges(results.window());
    }

    public List<ServerStatus> servers() {
        return fleet.servers();
    }

    /// Returns the change log, newest first, without the candidate's own actions.
    public List<ChangeLogRow> changes() {
        return changes.get();
    }

    public ThreadDump threads(String server) {
        String name = fleet.names(server).getFirst();
        var dump = ThreadDump.parse(
                name, supervisor.ask("diagnose", name, "threadPrint").asText());
        remember(dump.evidence());
        return dump;
    }

    /// Takes a heap histogram, with deltas since this server's previous one.
    public HeapHistogram heap(String server) {
        String name = fleet.names(server).getFirst();
        String text = supervisor.ask("diagnose", name, "gcClassHistogram").asText();
        var histogram = HeapHistogram.parse(name, text, Optional.ofNullable(histograms.put(name, text)));
        remember(histogram.evidence());
        return histogram;
    }

    /// Runs a read-only statement. To write, use the action `run`.
    public QueryResult query(String sql) {
        boolean isPlan = sql.strip().toLowerCase(Locale.ROOT).startsWith("explain query plan");
        return table(isPlan ? Evidence.Kind.PLAN : Evidence.Kind.SQL, sql, supervisor.ask("query", sql));
    }

    /// Returns a statement's query plan, one step per row. The statement may contain `?` placeholders.
    public QueryResult plan(String sql) {
        return table(Evidence.Kind.PLAN, sql, supervisor.ask("plan", sql));
    }

    /// The first ten confirmations that haven't been sent.
    public QueryResult queue() {
        return table(Evidence.Kind.QUEUE, "", supervisor.ask("query", QUEUE));
    }

    /// Returns the database's background jobs.
    public QueryResult jobs() {
        return table(Evidence.Kind.JOBS, "", supervisor.ask("jobs"));
    }

    private QueryResult table(Evidence.Kind kind, String sql, JsonNode result) {
        QueryResult table = ActionExecutor.table(kind, sql, result);
        remember(table.evidence());
        return table;
    }

    private synchronized void remember(Evidence evidence) {
        looks.putLast(evidence.key(), evidence);
        if (looks.size() > LOOKS_MAX) {
            looks.pollFirstEntry();
        }
    }

    private synchronized List<Evidence> looks() {
        return List.copyOf(looks.values());
    }

    /// Finds evidence by its [Evidence#key]. For a dump or a query, returns the most recent result.
    public Optional<Evidence> evidence(String key) {
        String trace = Evidence.Kind.TRACE.id() + "::";
        if (key.startsWith(trace)) {
            return trace(key.substring(trace.length())).map(RequestTrace::evidence);
        }
        return Stream.of(Evidence.Kind.values())
                .filter(kind -> key.startsWith(kind.id() + ":"))
                .flatMap(kind -> visible(kind).stream())
                .filter(each -> each.key().equals(key))
                .findFirst();
    }

    /// Returns the evidence that's available without querying the shop: only recent traces, and only dumps and
    /// query results that somebody has requested.
    public List<Evidence> visible(Evidence.Kind kind) {
        long now = results.window().to();
        return switch (kind) {
            case LOG -> logs().stream().map(LogLinePatternGroup::evidence).toList();
            case TRACE ->
                observations.traces(new TelemetryAggregator.Window(now - 2, now)).stream()
                        .map(RequestTrace::evidence)
                        .toList();
            case REQUESTS -> routes().stream().map(RouteMetrics::evidence).toList();
            case CLIENT -> clients().stream().map(ClientTraffic::evidence).toList();
            case GAUGE -> gauges().stream().map(Gauge::evidence).toList();
            case SETTINGS -> servers().stream().map(ServerStatus::evidence).toList();
            case CHANGE -> changes().stream().map(ChangeLogRow::evidence).toList();
            case PLAN, THREADS, HEAP, QUEUE, JOBS, SQL ->
                looks().stream().filter(each -> each.kind() == kind).toList();
        };
    }
}
