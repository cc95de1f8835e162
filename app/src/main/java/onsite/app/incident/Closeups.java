package onsite.app.incident;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.text.Words;
import onsite.app.web.Plot;
import onsite.app.web.Refusal;
import onsite.incident.drill.Action;
import onsite.incident.drill.Switch;
import onsite.incident.live.ListedChange;
import onsite.incident.live.LiveShop;
import onsite.incident.live.LogGroup;
import onsite.incident.live.Route;
import onsite.incident.live.ShopException;
import onsite.incident.live.Sights;
import onsite.incident.live.Table;
import onsite.incident.live.Trace;
import onsite.incident.shift.Phrases;
import onsite.incident.shift.Shift;

/// Builds the detail views for opening a row of [Panels], searching the logs, or running SQL.
final class Closeups {

    private static final int CLIENTS_MAX = 5;
    private static final int LINES_MAX = 30;

    private final OnCall call;
    private final LiveShop shop;
    private final Sights sights;
    private final Shift shift;

    Closeups(OnCall call) {
        this.call = call;
        shop = call.running().shop();
        sights = shop.sights();
        shift = call.shift();
    }

    List<Closeup> open(String key) {
        String name = key.substring(key.indexOf(':') + 1);
        if (key.equals(Panels.CLIENTS)) {
            return clients();
        } else if (key.equals(Panels.SWITCHES)) {
            return List.of(switches());
        } else if (key.startsWith(Panels.SERVER)) {
            return new ServerCloseups(shift, sights).server(name);
        } else if (key.startsWith(ServerCloseups.THREADS)) {
            return ServerCloseups.threads(sights.threads(name));
        } else if (key.startsWith(ServerCloseups.HEAP)) {
            return List.of(ServerCloseups.heap(sights.heap(name)));
        }
        return sights.logs().stream()
                .filter(it -> it.evidence().key().equals(key))
                .findFirst()
                .map(this::log)
                .or(() -> sights.routes().stream()
                        .filter(it -> it.evidence().key().equals(key))
                        .findFirst()
                        .map(this::route))
                .or(() -> sights.changes().stream()
                        .filter(it -> it.evidence().key().equals(key))
                        .findFirst()
                        .map(Closeups::change))
                .orElseThrow(() -> new Refusal(404, "No such signal", "The shop has no such signal."));
    }

    static Closeup.Curve curve(Shift shift, String reading, StripChart chart) {
        return new Closeup.Curve(reading, chart.marked(shift.now(), Charts.actions(shift, false)));
    }

    private List<Closeup> log(LogGroup group) {
        String servers = group.servers().entrySet().stream()
                .map(each -> each.getValue() + " on " + each.getKey())
                .collect(Collectors.joining(", "));
        int first = first(group);
        var message = new Closeup(
                        "This message, since " + shift.clock(first) + ": " + servers,
                        group.evidence(),
                        new Closeup.Nothing())
                .with(Recipe.log(group));
        return Stream.concat(Stream.of(message), trace("One of these requests", group.traceId()))
                .toList();
    }

    private List<Closeup> route(Route route) {
        int highest = route.millis().stream().max(Integer::compare).orElse(0);
        IntToDoubleFunction millis = Charts.values(route.millis(), 0);
        StripChart chart = StripChart.line(
                shift.now(), 100, at -> millis.applyAsDouble(at) > 0 ? millis.applyAsDouble(at) : Double.NaN);
        List<List<String>> shares = route.servers().stream()
                .map(it -> List.of(it.server(), String.valueOf(it.requests()), String.valueOf(it.failures())))
                .toList();
        return Stream.concat(
                        Stream.of(
                                new Closeup(
                                        "These requests",
                                        route.evidence(),
                                        curve(shift, "Median time: up to " + millis(highest), chart)),
                                new Closeup(
                                                "In the last 30 seconds",
                                                new Closeup.Rows(List.of("Server", "Requests", "Failed"), shares))
                                        .with(Recipe.route(route))),
                        trace("The slowest request", route.slowestTraceId()))
                .toList();
    }

    /// A trace's waterfall, and the query plan of its slowest query.
    private Stream<Closeup> trace(String title, String id) {
        return (id.isEmpty() ? Stream.<Trace>empty() : sights.trace(id).stream())
                .flatMap(trace -> Stream.concat(
                        Stream.of(new Closeup(title, trace.evidence(), waterfall(trace)).with(Recipe.trace(trace))),
                        trace.spans().stream()
                                .filter(span -> span.isQuery() && span.name().regionMatches(true, 0, "select", 0, 6))
                                .collect(Collectors.groupingBy(
                                        Trace.Span::name, Collectors.summingDouble(Trace.Span::millis)))
                                .entrySet()
                                .stream()
                                .max(Map.Entry.comparingByValue())
                                .stream()
                                .flatMap(slowest -> table(() -> sights.plan(slowest.getKey())))));
    }

    private static Closeup.Waterfall waterfall(Trace trace) {
        double whole = Math.max(1, trace.millis());
        return new Closeup.Waterfall(trace.spans().stream()
                .map(span -> new Closeup.Bar(
                        "   ".repeat(Math.min(span.depth(), 8)) + span.name(),
                        span.server() + ": " + span.name() + " " + span.attributes(),
                        span.error(),
                        Plot.fixed(Math.min(99.5, 100 * span.startMillis() / whole)) + "%",
                        Plot.fixed(Math.max(0.5, 100 * span.millis() / whole)) + "%",
                        millis(span.millis())))
                .toList());
    }

    static String millis(double millis) {
        return Words.micros(Math.round(millis * 1000));
    }

    /// Shows a database error too, because that's useful evidence.
    static Stream<Closeup> table(Supplier<Table> query) {
        try {
            return Stream.of(table(query.get()));
        } catch (ShopException e) {
            return Stream.of(new Closeup("The database says: " + e.sentence(), new Closeup.Nothing()));
        }
    }

    private static Closeup table(Table table) {
        return new Closeup(table.evidence().title(), table.evidence(), new Closeup.Rows(table.columns(), table.rows()));
    }

    private List<Closeup> clients() {
        List<Closeup> parts = new ArrayList<>();
        sights.clients().stream()
                .limit(CLIENTS_MAX)
                .forEach(client ->
                        parts.add(new Closeup(client.evidence().title(), client.evidence(), new Closeup.Nothing())));
        parts.add(new Closeup("These are the busiest clients of the last 30 seconds.", new Closeup.Nothing())
                .with(Recipe.clients()));
        return parts;
    }

    private Closeup switches() {
        List<List<String>> rows = Stream.of(Switch.values())
                .map(it -> List.of(it.word(), shop.isOn(it) ? "on" : "off", it.meaning()))
                .toList();
        return new Closeup("For the whole shop", new Closeup.Rows(List.of("Switch", "State", "When it's on"), rows));
    }

    private static List<Closeup> change(ListedChange change) {
        var main = change.diff().isEmpty()
                ? new Closeup(
                        change.sql().isEmpty() ? Words.capital(change.id()) : change.what(),
                        change.evidence(),
                        new Closeup.Nothing())
                : new Closeup(change.file(), change.evidence(), new Closeup.Diff(change.diff()));
        return change.sql().isEmpty()
                ? List.of(main)
                : List.of(main, new Closeup("It ran this SQL", new Closeup.Text(change.sql())));
    }

    List<Closeup> search(String text) {
        List<String> lines = sights.search(text, LINES_MAX);
        if (lines.isEmpty()) {
            return List.of(new Closeup("No line contains that.", new Closeup.Nothing()));
        }
        var found = new Closeup(
                "The latest " + Phrases.count(lines.size(), "line", "lines"),
                new Closeup.Text(String.join("\n\n", lines)));
        Optional<String> trace = Pattern.compile("\"trace_id\":\"(\\w+)\"")
                .matcher(lines.getLast())
                .results()
                .findFirst()
                .map(id -> id.group(1));
        return Stream.concat(Stream.of(found), trace("The request of the last line", trace.orElse("")))
                .toList();
    }

    /// A statement that writes is an action like any other.
    List<Closeup> sql(Action action) {
        if (ShiftRoutes.onlyReads(action)) {
            return List.of(table(call.query(action.target())));
        }
        return List.of(new Closeup(call.act(action).join().text(), new Closeup.Nothing()));
    }

    /// The second in which the log message first appeared.
    static int first(LogGroup group) {
        return (int) group.perSecond().stream().takeWhile(count -> count == 0).count();
    }
}
