package onsite.app.exercises.incident;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.incident.live.ChangeLogRow;
import onsite.incident.live.Gauge;
import onsite.incident.live.LogLinePatternGroup;
import onsite.incident.live.RouteMetrics;
import onsite.incident.live.ServerStatus;
import onsite.incident.live.ShopTelemetry;
import onsite.incident.shift.DebriefPhrases;
import onsite.incident.shift.OnCallShift;

/// Builds the rows of the console's tabs. [SignalDetailBuilder] opens a row by its key.
public final class ConsolePanelBuilder {

    static final String CLIENTS = "clients";
    static final String SWITCHES = "switches";
    static final String SERVER = "server:";
    static final String DATABASE = "database";

    private static final int RECENT = 10;
    private static final int LOGS_MAX = 40;

    /// @param empty the placeholder text when there are no rows
    public record Panel(String id, String label, String empty, List<Row> rows) {}

    public record Row(String key, String title, String note, Optional<TimeSeriesChart> chart) {}

    private final ShopTelemetry telemetry;
    private final int now;
    private final int normal;
    private final List<TimeSeriesChart.Moment> actions;

    ConsolePanelBuilder(OnCallShift shift, ShopTelemetry telemetry) {
        this.telemetry = telemetry;
        now = shift.now();
        normal = shift.paged().isPresent() ? shift.drill().scenario().normalSeconds() : 0;
        actions = IncidentCharts.actions(shift, false);
    }

    List<Panel> all() {
        List<Gauge> gauges = telemetry.gauges();
        return List.of(
                new Panel(
                        "errors",
                        "Errors",
                        "Nothing has been logged yet.",
                        telemetry.logs().stream().limit(LOGS_MAX).map(this::log).toList()),
                new Panel(
                        "requests",
                        "Requests",
                        "",
                        Stream.concat(
                                        Stream.of(new Row(
                                                CLIENTS, "Clients", "who sends the requests", Optional.empty())),
                                        telemetry.routes().stream().map(this::route))
                                .toList()),
                new Panel(
                        "servers",
                        "Servers",
                        "",
                        Stream.concat(
                                        telemetry.servers().stream()
                                                .map(server -> server(server.name(), state(server), gauges)),
                                        Stream.of(server(DATABASE, "", gauges)))
                                .toList()),
                new Panel(
                        "changes",
                        "Changes",
                        "",
                        Stream.concat(
                                        telemetry.changes().stream().map(ConsolePanelBuilder::change),
                                        Stream.of(new Row(
                                                SWITCHES, "Feature switches", "what's on right now", Optional.empty())))
                                .toList()));
    }

    private Row row(String key, String title, String note, TimeSeriesChart chart) {
        return new Row(key, title, note, Optional.of(chart.marked(now, actions)));
    }

    private Row log(LogLinePatternGroup group) {
        String note = DebriefPhrases.count(group.count(), "time", "times")
                + ", "
                + group.level().toLowerCase(Locale.ROOT).replace("warn", "warning")
                + " in "
                + group.service()
                + (group.code().isEmpty() ? "" : ", " + group.code());
        var series = new TimeSeriesChart.Series(
                group.level().equals("ERROR") ? "lost" : "mild", IncidentCharts.values(group.perSecond(), 0));
        return row(group.evidence().key(), group.message(), note, TimeSeriesChart.areas(now, 3, series));
    }

    private Row route(RouteMetrics route) {
        int to = route.requests().size();
        String note = traffic(route, Math.max(0, to - RECENT), to, "none in the last " + RECENT + " seconds")
                + (normal == 0 ? "" : "; normally " + traffic(route, 0, Math.min(normal, to), "none"));
        return row(
                route.evidence().key(),
                route.service() + ": " + route.name(),
                note,
                TimeSeriesChart.areas(
                        now,
                        1,
                        new TimeSeriesChart.Series("ok", IncidentCharts.values(route.requests(), 0)),
                        new TimeSeriesChart.Series("lost", IncidentCharts.values(route.failures(), 0))));
    }

    /// Describes the requests of some seconds.
    private static String traffic(RouteMetrics route, int from, int to, String none) {
        int requests = values(route.requests(), from, to).sum();
        int failures = values(route.failures(), from, to).sum();
        int[] millis =
                values(route.millis(), from, to).filter(it -> it > 0).sorted().toArray();
        return requests == 0
                ? none
                : String.format(Locale.ROOT, "%.1f a second", (double) requests / (to - from))
                        + (millis.length == 0 ? "" : ", about " + SignalDetailBuilder.millis(millis[millis.length / 2]))
                        + (failures == 0 ? "" : ", " + Math.round(100f * failures / requests) + "% fail");
    }

    private static IntStream values(List<Integer> values, int from, int to) {
        return values.stream().limit(to).skip(from).mapToInt(Integer::intValue);
    }

    private String reading(Gauge gauge) {
        OptionalDouble usual = gauge.values().stream()
                .limit(normal)
                .mapToDouble(it -> it)
                .filter(Double::isFinite)
                .average();
        return IncidentCharts.reading(gauge) + (usual.isEmpty() ? "" : "; normally " + Math.round(usual.getAsDouble()));
    }

    private static String state(ServerStatus server) {
        return ", release "
                + server.release()
                + switch (server.state()) {
                    case SERVING -> "";
                    case TAKEN_OUT -> ", taken out";
                    case STARTING -> ", starting";
                    case DOWN -> ", down";
                };
    }

    /// Shows the gauge that came closest to its limit.
    private Row server(String name, String state, List<Gauge> all) {
        return all.stream()
                .filter(gauge -> gauge.server().equals(name))
                .max(Comparator.comparingDouble(gauge -> gauge.limit()
                        .map(limit -> gauge.highest() / Math.max(1, limit))
                        .orElse(0.0)))
                .map(gauge -> row(SERVER + name, name + state, reading(gauge), IncidentCharts.gauge(gauge, now)))
                .orElse(new Row(SERVER + name, name + state, "no metrics yet", Optional.empty()));
    }

    private static Row change(ChangeLogRow change) {
        return new Row(
                change.evidence().key(),
                change.evidence().title(),
                change.when() + ", by " + change.by(),
                Optional.empty());
    }
}
