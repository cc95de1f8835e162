package onsite.app.exercises.labs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import onsite.app.platform.text.Json;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TextLayout;
import onsite.labs.maelstrom.RunReport;
import onsite.labs.maelstrom.RunSettings;
import onsite.labs.maelstrom.RunVerdict;

/// Formats the result of `lab run` as text or JSON.
record MaelstromReport(RunSettings settings, RunReport report) {
    private static final int LINES_SHOWN = 12;

    /// Evidence is JSON, which reads worse when it's wrapped.
    private static final int LINE_WIDTH = 400;

    ObjectNode json() {
        var mapper = Json.MAPPER;
        RunVerdict conclusion = report.conclusion();
        ObjectNode json = mapper.createObjectNode();
        json.put("result", MaelstromOptions.name(conclusion.validity()));
        json.put("workload", MaelstromOptions.name(settings.workload()));
        json.put("reason", conclusion.sentence());
        json.set("evidence", mapper.valueToTree(conclusion.evidence()));
        json.set(
                "requests",
                mapper.<ObjectNode>valueToTree(report.requests())
                        .put("total", report.requests().total()));
        json.set(
                "network",
                mapper.<ObjectNode>valueToTree(report.traffic())
                        .put("messagesPerRequest", report.messagesPerRequest()));
        report.latency().ifPresent(it -> json.set("latencyMillis", mapper.valueToTree(it)));
        report.propagation().ifPresent(it -> json.set("propagationMillis", mapper.valueToTree(it)));
        json.set("stderr", mapper.valueToTree(report.logs()));
        return json;
    }

    void print(Terminal terminal) {
        PrintStream out = terminal.out();
        RunVerdict conclusion = report.conclusion();
        out.println(
                switch (conclusion.validity()) {
                    case VALID -> terminal.paint().good("Valid");
                    case INVALID -> terminal.paint().bad("Invalid");
                    case UNKNOWN -> terminal.paint().warning("Unknown");
                });
        TextLayout.wrapped(conclusion.sentence(), Terminal.WIDTH).forEach(out::println);
        if (!conclusion.evidence().isEmpty()) {
            out.println();
            printEnd(out, conclusion.evidence(), LINES_SHOWN);
        }
        report.logs().forEach((node, log) -> {
            out.println();
            out.println(node + "'s standard error ends with:");
            printEnd(out, log.lines().toList(), settings.allLogs() ? Integer.MAX_VALUE : 2 * LINES_SHOWN);
        });
        if (report.requests().total() > 0) {
            out.println();
            printNumbers(out);
        }
    }

    private static void printEnd(PrintStream out, List<String> lines, int count) {
        if (lines.size() > count) {
            out.println("  … (--json has the earlier lines)");
        }
        lines.subList(Math.max(0, lines.size() - count), lines.size())
                .forEach(line -> out.println("  " + TextLayout.cut(line, LINE_WIDTH)));
    }

    private void printNumbers(PrintStream out) {
        RunReport.Outcomes requests = report.requests();
        RunReport.Traffic traffic = report.traffic();
        out.printf(
                Locale.ROOT,
                "Requests     %,d: %,d succeeded, %,d failed, %,d with an unknown outcome%n",
                requests.total(),
                requests.ok(),
                requests.failed(),
                requests.indefinite());
        out.printf(
                Locale.ROOT,
                "Messages     %,d between servers, %.1f per request%n",
                traffic.messages(),
                report.messagesPerRequest());
        if (settings.links().partitionInterval().isPresent()) {
            out.printf(Locale.ROOT, "Partitions   %,d; messages lost: %,d%n", traffic.partitions(), traffic.dropped());
        }
        report.latency().ifPresent(it -> out.println("Latency      " + words(it)));
        report.propagation().ifPresent(it -> out.println("Propagation  " + words(it)));
    }

    private static String words(RunReport.Latencies millis) {
        return String.format(
                Locale.ROOT,
                "median %,.1f ms, p95 %,.1f ms, max %,.1f ms",
                millis.median(),
                millis.p95(),
                millis.max());
    }
}
