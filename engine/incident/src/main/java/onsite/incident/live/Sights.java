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

/// Everything that people can see of a running shop. Most of it has an `evidence()`, and
/// [#evidence] finds that again by its key. Thread-safe.
///
/// Methods that ask the shop itself throw a [ShopException] if it refuses. The others keep working
/// after it has closed.
public final class Sights {
    private static final int LOOKS_MAX = 200;
    private static final int SPANS_MAX = 200;
    private static final String QUEUE =
            "SELECT id, body, unixepoch() - created AS seconds_waiting, attempts FROM outbox WHERE state = 'waiting' ORDER BY id LIMIT 10";

    private final Supervisor supervisor;
    private final Results results;
    private final Observations observations;
    private final LogFiles files;
    private final Fleet fleet;
    private final Supplier<List<ListedChange>> changes;
    private final Map<String, String> histograms = new ConcurrentHashMap<>();
    private final LinkedHashMap<String, Evidence> looks = new LinkedHashMap<>();

    Sights(
            Supervisor supervisor,
            Results results,
            Observations observations,
            LogFiles files,
            Fleet fleet,
            Supplier<List<ListedChange>> changes) {
        this.supervisor = supervisor;
        this.results = results;
        this.observations = observations;
        this.files = files;
        this.fleet = fleet;
        this.changes = changes;
    }

    /// Errors first, and then the most frequent.
    public List<LogGroup> logs() {
        return observations.logs(results.window());
    }

    /// The latest JSON lines of all servers that contain this text in any case, the oldest first.
    public List<String> search(String text, int most) {
        Pattern pattern = Pattern.compile(text, Pattern.LITERAL | Pattern.CASE_INSENSITIVE);
        return files.find(pattern.asPredicate(), most);
    }

    public List<Route> routes() {
        return observations.routes(results.window());
    }

    /// The busiest first.
    public List<Client> clients() {
        return observations.clients(results.window());
    }

    /// Reads the log files, so don't call it for every row of a page.
    public Optional<Trace> trace(String id) {
        String field = "\"trace_id\":\"" + id + "\"";
        List<Line> lines = files.find(line -> line.contains(field), SPANS_MAX).stream()
                .flatMap(line -> Line.parse(line).stream())
                .toList();
        return lines.stream().anyMatch(Line::isSpan) ? Optional.of(Trace.of(id, lines)) : Optional.empty();
    }

    /// Of every server, and of the database.
    public List<Gauge> gauges() {
        return observations.gauges(results.window());
    }

    public List<Server> servers() {
        return fleet.servers();
    }

    /// The newest first, without what the candidate did.
    public List<ListedChange> changes() {
        return changes.get();
    }

    public ThreadDump threads(String server) {
        String name = fleet.names(server).getFirst();
        var dump = ThreadDump.parse(
                name, supervisor.ask("diagnose", name, "threadPrint").asText());
        remember(dump.evidence());
        return dump;
    }

    /// Compares it with the last one of this server.
    public HeapHistogram heap(String server) {
        String name = fleet.names(server).getFirst();
        String text = supervisor.ask("diagnose", name, "gcClassHistogram").asText();
        var histogram = HeapHistogram.parse(name, text, Optional.ofNullable(histograms.put(name, text)));
        remember(histogram.evidence());
        return histogram;
    }

    /// Runs a statement that can only read. To write, use the action `run`.
    public Table query(String sql) {
        boolean isPlan = sql.strip().toLowerCase(Locale.ROOT).startsWith("explain query plan");
        return table(isPlan ? Evidence.Kind.PLAN : Evidence.Kind.SQL, sql, supervisor.ask("query", sql));
    }

    /// How the database would run a statement now, one step in each row. It may have `?` in it.
    public Table plan(String sql) {
        return table(Evidence.Kind.PLAN, sql, supervisor.ask("plan", sql));
    }

    /// The first ten confirmations that haven't been sent.
    public Table queue() {
        return table(Evidence.Kind.QUEUE, "", supervisor.ask("query", QUEUE));
    }

    /// What runs in the database apart from the servers' queries.
    public Table jobs() {
        return table(Evidence.Kind.JOBS, "", supervisor.ask("jobs"));
    }

    private Table table(Evidence.Kind kind, String sql, JsonNode result) {
        Table table = Operator.table(kind, sql, result);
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

    /// What has this [Evidence#key]. A dump or a table is the last one that somebody looked at.
    public Optional<Evidence> evidence(String key) {
        String trace = Evidence.Kind.TRACE.word() + "::";
        if (key.startsWith(trace)) {
            return trace(key.substring(trace.length())).map(Trace::evidence);
        }
        return Stream.of(Evidence.Kind.values())
                .filter(kind -> key.startsWith(kind.word() + ":"))
                .flatMap(kind -> visible(kind).stream())
                .filter(each -> each.key().equals(key))
                .findFirst();
    }

    /// What there is to see without asking the shop: of traces the latest, and of dumps and tables
    /// those that somebody has looked at.
    public List<Evidence> visible(Evidence.Kind kind) {
        long now = results.window().to();
        return switch (kind) {
            case LOG -> logs().stream().map(LogGroup::evidence).toList();
            case TRACE ->
                observations.traces(new Observations.Window(now - 2, now)).stream()
                        .map(Trace::evidence)
                        .toList();
            case REQUESTS -> routes().stream().map(Route::evidence).toList();
            case CLIENT -> clients().stream().map(Client::evidence).toList();
            case GAUGE -> gauges().stream().map(Gauge::evidence).toList();
            case SETTINGS -> servers().stream().map(Server::evidence).toList();
            case CHANGE -> changes().stream().map(ListedChange::evidence).toList();
            case PLAN, THREADS, HEAP, QUEUE, JOBS, SQL ->
                looks().stream().filter(each -> each.kind() == kind).toList();
        };
    }
}
