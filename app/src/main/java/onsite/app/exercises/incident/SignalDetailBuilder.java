package onsite.app.exercises.incident;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.html.PlotArea;
import onsite.app.platform.text.Refusals;
import onsite.exercise.text.HumanFormat;
import onsite.incident.drill.FeatureFlag;
import onsite.incident.drill.OperatorAction;
import onsite.incident.live.ChangeLogRow;
import onsite.incident.live.LiveShop;
import onsite.incident.live.LogLinePatternGroup;
import onsite.incident.live.QueryResult;
import onsite.incident.live.RequestTrace;
import onsite.incident.live.RouteMetrics;
import onsite.incident.live.ShopException;
import onsite.incident.live.ShopTelemetry;
import onsite.incident.shift.DebriefPhrases;
import onsite.incident.shift.OnCallShift;

/// Builds the detail views for opening a row of [ConsolePanelBuilder], searching the logs, or running SQL.
final class SignalDetailBuilder {

    private static final int CLIENTS_MAX = 5;
    private static final int LINES_MAX = 30;

    private final OnCallActions onCall;
    private final LiveShop shop;
    private final ShopTelemetry telemetry;
    private final OnCallShift shift;

    SignalDetailBuilder(OnCallActions onCall) {
        this.onCall = onCall;
        shop = onCall.running().shop();
        telemetry = shop.telemetry();
        shift = onCall.shift();
    }

    List<SignalDetail> open(String key) {
        String name = key.substring(key.indexOf(':') + 1);
        if (key.equals(ConsolePanelBuilder.CLIENTS)) {
            return clients();
        } else if (key.equals(ConsolePanelBuilder.SWITCHES)) {
            return List.of(switches());
        } else if (key.startsWith(ConsolePanelBuilder.SERVER)) {
            return new ServerDetailBuilder(shift, telemetry).server(name);
        } else if (key.startsWith(ServerDetailBuilder.THREADS)) {
            return ServerDetailBuilder.threads(telemetry.threads(name));
        } else if (key.startsWith(ServerDetailBuilder.HEAP)) {
            return List.of(ServerDetailBuilder.heap(telemetry.heap(name)));
        }
        return telemetry.logs().stream()
                .filter(it -> it.evidence().key().equals(key))
                .findFirst()
                .map(this::log)
                .or(() -> telemetry.routes().stream()
                        .filter(it -> it.evidence().key().equals(key))
                        .findFirst()
                        .map(this::route))
                .or(() -> telemetry.changes().stream()
                        .filter(it -> it.evidence().key().equals(key))
                        .findFirst()
                        .map(SignalDetailBuilder::change))
                .orElseThrow(() -> Refusals.notFound("No such signal", "The shop has no such signal."));
    }

    static SignalDetail.Curve curve(OnCallShift shift, String reading, TimeSeriesChart chart) {
        return new SignalDetail.Curve(reading, chart.marked(shift.now(), IncidentCharts.actions(shift, false)));
    }

    private List<SignalDetail> log(LogLinePatternGroup group) {
        String servers = group.servers().entrySet().stream()
                .map(each -> each.getValue() + " on " + each.getKey())
                .collect(Collectors.joining(", "));
        int first = first(group);
        var message = new SignalDetail(
                        "This message, since " + shift.clock(first) + ": " + servers,
                        group.evidence(),
                        new SignalDetail.Nothing())
                .with(EquivalentToolCommands.log(group));
        return Stream.concat(Stream.of(message), trace("One of these requests", group.traceId()))
                .toList();
    }

    private List<SignalDetail> route(RouteMetrics route) {
        int highest = route.millis().stream().max(Integer::compare).orElse(0);
        IntToDoubleFunction millis = IncidentCharts.values(route.millis(), 0);
        TimeSeriesChart chart = TimeSeriesChart.line(
                shift.now(), 100, at -> millis.applyAsDouble(at) > 0 ? millis.applyAsDouble(at) : Double.NaN);
        List<List<String>> shares = route.servers().stream()
                .map(it -> List.of(it.server(), String.valueOf(it.requests()), String.valueOf(it.failures())))
                .toList();
        return Stream.concat(
                        Stream.of(
                                new SignalDetail(
                                        "These requests",
                                        route.evidence(),
                                        curve(shift, "Median time: up to " + millis(highest), chart)),
                                new SignalDetail(
                                                "In the last 30 seconds",
                                                new SignalDetail.Rows(List.of("Server", "Requests", "Failed"), shares))
                                        .with(EquivalentToolCommands.route(route))),
                        trace("The slowest request", route.slowestTraceId()))
                .toList();
    }

    /// A trace's waterfall, and the query plan of its slowest query.
    private Stream<SignalDetail> trace(String title, String id) {
        return (id.isEmpty() ? Stream.<RequestTrace>empty() : telemetry.trace(id).stream())
                .flatMap(trace -> Stream.concat(
                        Stream.of(new SignalDetail(title, trace.evidence(), waterfall(trace))
                                .with(EquivalentToolCommands.trace(trace))),
                        trace.spans().stream()
                                .filter(span -> span.isQuery() && span.name().regionMatches(true, 0, "select", 0, 6))
                                .collect(Collectors.groupingBy(
                                        RequestTrace.Span::name, Collectors.summingDouble(RequestTrace.Span::millis)))
                                .entrySet()
                                .stream()
                                .max(Map.Entry.comparingByValue())
                                .stream()
                                .flatMap(slowest -> table(() -> telemetry.plan(slowest.getKey())))));
    }

    private static SignalDetail.Waterfall waterfall(RequestTrace trace) {
        double whole = Math.max(1, trace.millis());
        return new SignalDetail.Waterfall(trace.spans().stream()
                .map(span -> new SignalDetail.Bar(
                        "   ".repeat(Math.min(span.depth(), 8)) + span.name(),
                        span.server() + ": " + span.name() + " " + span.attributes(),
                        span.error(),
                        PlotArea.fixed(Math.min(99.5, 100 * span.startMillis() / whole)) + "%",
                        PlotArea.fixed(Math.max(0.5, 100 * span.millis() / whole)) + "%",
                        millis(span.millis())))
                .toList());
    }

    static String millis(double millis) {
        return HumanFormat.micros(Math.round(millis * 1000));
    }

    /// Shows a database error too, because that's useful evidence.
    static Stream<SignalDetail> table(Supplier<QueryResult> query) {
        try {
            return Stream.of(table(query.get()));
        } catch (ShopException e) {
            return Stream.of(new SignalDetail("The database says: " + e.sentence(), new SignalDetail.Nothing()));
        }
    }

    private static SignalDetail table(QueryResult table) {
        return new SignalDetail(
                table.evidence().title(), table.evidence(), new SignalDetail.Rows(table.columns(), table.rows()));
    }

    private List<SignalDetail> clients() {
        List<SignalDetail> parts = new ArrayList<>();
        telemetry.clients().stream()
                .limit(CLIENTS_MAX)
                .forEach(client -> parts.add(
                        new SignalDetail(client.evidence().title(), client.evidence(), new SignalDetail.Nothing())));
        parts.add(new SignalDetail("These are the busiest clients of the last 30 seconds.", new SignalDetail.Nothing())
                .with(EquivalentToolCommands.clients()));
        return parts;
    }

    private SignalDetail switches() {
        List<List<String>> rows = Stream.of(FeatureFlag.values())
                .map(it -> List.of(it.id(), shop.isOn(it) ? "on" : "off", it.meaning()))
                .toList();
        return new SignalDetail(
                "For the whole shop", new SignalDetail.Rows(List.of("Switch", "State", "When it's on"), rows));
    }

    private static List<SignalDetail> change(ChangeLogRow change) {
        var main = change.diff().isEmpty()
                ? new SignalDetail(
                        change.sql().isEmpty() ? HumanFormat.capitalize(change.id()) : change.what(),
                        change.evidence(),
                        new SignalDetail.Nothing())
                : new SignalDetail(change.file(), change.evidence(), new SignalDetail.Diff(change.diff()));
        return change.sql().isEmpty()
                ? List.of(main)
                : List.of(main, new SignalDetail("It ran this SQL", new SignalDetail.Text(change.sql())));
    }

    List<SignalDetail> search(String text) {
        List<String> lines = telemetry.search(text, LINES_MAX);
        if (lines.isEmpty()) {
            return List.of(new SignalDetail("No line contains that.", new SignalDetail.Nothing()));
        }
        var found = new SignalDetail(
                "The latest " + DebriefPhrases.count(lines.size(), "line", "lines"),
                new SignalDetail.Text(String.join("\n\n", lines)));
        Optional<String> trace = Pattern.compile("\"trace_id\":\"(\\w+)\"")
                .matcher(lines.getLast())
                .results()
                .findFirst()
                .map(id -> id.group(1));
        return Stream.concat(Stream.of(found), trace("Trace for the last log line", trace.orElse("")))
                .toList();
    }

    /// A statement that writes is an action like any other.
    List<SignalDetail> sql(OperatorAction action) {
        if (ShiftRoutes.onlyReads(action)) {
            return List.of(table(onCall.query(action.target())));
        }
        return List.of(new SignalDetail(onCall.act(action).join().text(), new SignalDetail.Nothing()));
    }

    /// The second in which the log message first appeared.
    static int first(LogLinePatternGroup group) {
        return (int) group.perSecond().stream().takeWhile(count -> count == 0).count();
    }
}
