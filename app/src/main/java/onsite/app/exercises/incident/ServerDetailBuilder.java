package onsite.app.exercises.incident;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import onsite.app.platform.html.Tab;
import onsite.exercise.text.HumanFormat;
import onsite.incident.drill.ShopService;
import onsite.incident.live.Gauge;
import onsite.incident.live.HeapHistogram;
import onsite.incident.live.ShopTelemetry;
import onsite.incident.live.ThreadDump;
import onsite.incident.shift.OnCallShift;

/// Builds the detail view of a server or the database: gauges, settings, thread dumps and heap histograms.
record ServerDetailBuilder(OnCallShift shift, ShopTelemetry telemetry) {
    static final String THREADS = "threads:";
    static final String HEAP = "heap:";

    List<SignalDetail> server(String name) {
        List<SignalDetail> parts = new ArrayList<>();
        for (Gauge gauge : telemetry.gauges()) {
            if (gauge.server().equals(name)) {
                String limit = gauge.limit().map(it -> " of " + Math.round(it)).orElse("");
                String latest = Math.round(IncidentCharts.latest(gauge)) + limit;
                String caption = latest + " at " + shift.clock(shift.now()) + ", up to " + Math.round(gauge.highest());
                parts.add(new SignalDetail(
                        gauge.label(),
                        gauge.evidence(),
                        SignalDetailBuilder.curve(shift, caption, IncidentCharts.gauge(gauge, shift.now()))));
            }
        }
        if (!parts.isEmpty()) {
            parts.add(parts.removeLast().with(EquivalentToolCommands.gauges(name)));
        }
        if (name.equals(ConsolePanelBuilder.DATABASE)) {
            SignalDetailBuilder.table(telemetry::jobs).forEach(parts::add);
        }
        if (name.equals(ConsolePanelBuilder.DATABASE) || name.startsWith(ShopService.MAILER.id())) {
            SignalDetailBuilder.table(telemetry::queue).forEach(parts::add);
        }
        telemetry.servers().stream()
                .filter(server -> server.name().equals(name))
                .forEach(server -> {
                    String settings = server.settings().entrySet().stream()
                            .map(each -> each.getKey().id() + " " + each.getValue())
                            .collect(Collectors.joining(", "));
                    parts.add(new SignalDetail("Settings: " + settings, server.evidence(), new SignalDetail.Nothing()));
                    parts.add(new SignalDetail(
                            "",
                            new SignalDetail.Tools(
                                    "inside-" + name,
                                    List.of(
                                            new Tab("Take a thread dump", THREADS + name),
                                            new Tab("Take a heap histogram", HEAP + name)))));
                });
        return parts;
    }

    static List<SignalDetail> threads(ThreadDump dump) {
        List<List<String>> rows = dump.groups().stream()
                .map(group -> List.of(
                        String.valueOf(group.threads()),
                        group.state().toLowerCase(Locale.ROOT).replace('_', ' '),
                        String.join(" ← ", group.frames())))
                .toList();
        var groups = new SignalDetail(
                        "What the threads of " + dump.server() + " are doing",
                        dump.evidence(),
                        new SignalDetail.Rows(List.of("Threads", "State", "Where"), rows))
                .with(EquivalentToolCommands.jcmd("Thread.print"));
        return dump.deadlock().isEmpty()
                ? List.of(groups)
                : List.of(groups, new SignalDetail("The JVM adds", new SignalDetail.Text(dump.deadlock())));
    }

    static SignalDetail heap(HeapHistogram heap) {
        List<List<String>> rows = heap.rows().stream()
                .map(row -> List.of(
                        row.type(),
                        String.format(Locale.US, "%,d", row.objects()),
                        HumanFormat.bytes(row.bytes()),
                        row.moreObjects()
                                .map(more -> String.format(Locale.US, "%+,d", more))
                                .orElse("")))
                .toList();
        return new SignalDetail(
                        "The heap of " + heap.server() + ". Take another histogram later to see what grows.",
                        heap.evidence(),
                        new SignalDetail.Rows(List.of("Class", "Objects", "Size", "Since last time"), rows))
                .with(EquivalentToolCommands.jcmd("GC.class_histogram"));
    }
}
