package onsite.app.incident;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import onsite.app.text.Words;
import onsite.app.web.Tab;
import onsite.incident.drill.Service;
import onsite.incident.live.Gauge;
import onsite.incident.live.HeapHistogram;
import onsite.incident.live.Sights;
import onsite.incident.live.ThreadDump;
import onsite.incident.shift.Shift;

/// Builds the detail view of a server or the database: gauges, settings, thread dumps and heap histograms.
record ServerCloseups(Shift shift, Sights sights) {
    static final String THREADS = "threads:";
    static final String HEAP = "heap:";

    List<Closeup> server(String name) {
        List<Closeup> parts = new ArrayList<>();
        for (Gauge gauge : sights.gauges()) {
            if (gauge.server().equals(name)) {
                parts.add(new Closeup(
                        gauge.label(),
                        gauge.evidence(),
                        Closeups.curve(
                                shift,
                                Math.round(Charts.latest(gauge))
                                        + gauge.limit()
                                                .map(it -> " of " + Math.round(it))
                                                .orElse("")
                                        + " at "
                                        + shift.clock(shift.now())
                                        + ", up to "
                                        + Math.round(gauge.highest()),
                                Charts.gauge(gauge, shift.now()))));
            }
        }
        if (!parts.isEmpty()) {
            parts.add(parts.removeLast().with(Recipe.gauges(name)));
        }
        if (name.equals(Panels.DATABASE)) {
            Closeups.table(sights::jobs).forEach(parts::add);
        }
        if (name.equals(Panels.DATABASE) || name.startsWith(Service.MAILER.word())) {
            Closeups.table(sights::queue).forEach(parts::add);
        }
        sights.servers().stream().filter(server -> server.name().equals(name)).forEach(server -> {
            String settings = server.settings().entrySet().stream()
                    .map(each -> each.getKey().word() + " " + each.getValue())
                    .collect(Collectors.joining(", "));
            parts.add(new Closeup("Settings: " + settings, server.evidence(), new Closeup.Nothing()));
            parts.add(new Closeup(
                    "",
                    new Closeup.Tools(
                            "inside-" + name,
                            List.of(
                                    new Tab("Take a thread dump", THREADS + name),
                                    new Tab("Take a heap histogram", HEAP + name)))));
        });
        return parts;
    }

    static List<Closeup> threads(ThreadDump dump) {
        List<List<String>> rows = dump.groups().stream()
                .map(group -> List.of(
                        String.valueOf(group.threads()),
                        group.state().toLowerCase(Locale.ROOT).replace('_', ' '),
                        String.join(" ← ", group.frames())))
                .toList();
        var groups = new Closeup(
                        "What the threads of " + dump.server() + " are doing",
                        dump.evidence(),
                        new Closeup.Rows(List.of("Threads", "State", "Where"), rows))
                .with(Recipe.jcmd("Thread.print"));
        return dump.deadlock().isEmpty()
                ? List.of(groups)
                : List.of(groups, new Closeup("The JVM adds", new Closeup.Text(dump.deadlock())));
    }

    static Closeup heap(HeapHistogram heap) {
        List<List<String>> rows = heap.rows().stream()
                .map(row -> List.of(
                        row.type(),
                        String.format(Locale.US, "%,d", row.objects()),
                        Words.bytes(row.bytes()),
                        row.moreObjects()
                                .map(more -> String.format(Locale.US, "%+,d", more))
                                .orElse("")))
                .toList();
        return new Closeup(
                        "The heap of " + heap.server() + ". Take another histogram later to see what grows.",
                        heap.evidence(),
                        new Closeup.Rows(List.of("Class", "Objects", "Size", "Since last time"), rows))
                .with(Recipe.jcmd("GC.class_histogram"));
    }
}
