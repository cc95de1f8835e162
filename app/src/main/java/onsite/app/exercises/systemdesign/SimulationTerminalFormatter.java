package onsite.app.exercises.systemdesign;

import static onsite.app.exercises.systemdesign.SimulationUnitFormat.clock;
import static onsite.app.exercises.systemdesign.SimulationUnitFormat.rate;
import static onsite.app.exercises.systemdesign.SimulationUnitFormat.share;
import static onsite.app.exercises.systemdesign.SimulationUnitFormat.time;
import static onsite.systemdesign.MetricFormat.dollars;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TerminalColors;
import onsite.app.platform.text.TextLayout;
import onsite.simulation.advice.Bottleneck;
import onsite.simulation.advice.SuggestedFix;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Objective;
import onsite.simulation.design.RequestKind;
import onsite.simulation.design.ScheduledChange;
import onsite.simulation.run.PhaseReport;
import onsite.simulation.run.ResponseStats;
import onsite.simulation.run.SimulationResult;
import onsite.simulation.theory.QueueingNetworkAnalyzer;
import onsite.simulation.theory.QueueingPrediction;
import onsite.systemdesign.MetricFormat;

/// Formats a simulation's result for the terminal: the verdict, the bottleneck, and then the numbers.
final class SimulationTerminalFormatter {
    private static final int PHASES_SHOWN = 3;
    private static final int NAME_WIDTH = 20;
    private static final int COLUMN = 12;

    private final Architecture architecture;
    private final TerminalColors paint;
    private final List<PhaseReport> phases;
    private final Bottleneck bottleneck;
    private final List<String> lines = new ArrayList<>();

    private SimulationTerminalFormatter(SimulationResult run, TerminalColors paint) {
        this.paint = paint;
        architecture = run.architecture();
        phases = run.phases();
        bottleneck = Bottleneck.of(run);
    }

    static List<String> of(SimulationResult run, TerminalColors paint) {
        var text = new SimulationTerminalFormatter(run, paint);
        String verdict = SimulationResultSentences.verdict(run);
        text.lines.add(run.meetsObjectives() ? paint.good(verdict) : paint.bad(verdict));
        SimulationResultSentences.of(run, text.bottleneck).forEach(text::paragraph);
        text.requests();
        text.components();
        return text.lines;
    }

    private void paragraph(String text) {
        // Keeps numbers and their units together.
        TextLayout.wrapped(text.replaceAll("([0-9]) (ms|s|min)\\b", "$1\u00a0$2"), Terminal.WIDTH)
                .forEach(line -> lines.add(line.replace('\u00a0', ' ')));
    }

    private void requests() {
        List<PhaseReport> shown = phases.subList(0, Math.min(PHASES_SHOWN, phases.size()));
        lines.add("");
        var head = new StringBuilder(TextLayout.padded("", NAME_WIDTH)).append(column("objective"));
        shown.forEach(phase ->
                head.append(column(phases.size() == 1 ? "measured" : clock(phase.from()) + "–" + clock(phase.to()))));
        lines.add(paint.faint(head.toString()));
        for (RequestKind kind : architecture.requests()) {
            Objective objective = kind.objective();
            row(kind.name(), "", shown, kind, answers -> rate(answers.throughput()));
            row("  failed", share(objective.errors()), shown, kind, answers -> share(answers.errorRate()));
            row("  p50", limit(objective, 50), shown, kind, answers -> percentile(answers, 50));
            row("  p99", limit(objective, 99), shown, kind, answers -> percentile(answers, 99));
            if (objective.done() < Double.POSITIVE_INFINITY) {
                row("  all done", time(objective.done()), shown, kind, a -> time(a.done(99)));
            }
        }
        architecture
                .cost()
                .ifPresent(cost -> lines.add(TextLayout.padded("cost per month", NAME_WIDTH)
                        + column(
                                architecture.budget().map(MetricFormat::dollars).orElse(""))
                        + column(dollars(cost))));
        for (ScheduledChange each : architecture.events()) {
            lines.add(paint.faint(TextLayout.cut(clock(each.at()) + "  " + words(each), Terminal.WIDTH)));
        }
    }

    private static String limit(Objective objective, double percentile) {
        return Optional.ofNullable(objective.latency().get(percentile))
                .map(SimulationUnitFormat::time)
                .orElse("");
    }

    private static String percentile(ResponseStats answers, double percentile) {
        return answers.throughput() == 0
                ? "–"
                : time(answers.latency(percentile).value());
    }

    private void row(
            String name,
            String limit,
            List<PhaseReport> shown,
            RequestKind kind,
            Function<ResponseStats, String> value) {
        var row = new StringBuilder(TextLayout.padded(TextLayout.cut(name, NAME_WIDTH - 1), NAME_WIDTH));
        row.append(column(limit));
        shown.forEach(phase -> row.append(column(value.apply(phase.request(kind.name())))));
        lines.add(row.toString().stripTrailing());
    }

    private static String words(ScheduledChange change) {
        return switch (change) {
            case ScheduledChange.Setting setting -> setting.component() + "  " + setting.what();
            case ScheduledChange.Flush flush -> flush.component() + "  emptied";
            case ScheduledChange.Jobs jobs -> "%s  %,d more requests".formatted(jobs.component(), jobs.count());
            case ScheduledChange.Traffic traffic ->
                SimulationResultSentences.number(traffic.factor()) + " times the load";
        };
    }

    private void components() {
        PhaseReport phase = bottleneck.phase();
        Map<String, QueueingPrediction> theory = QueueingNetworkAnalyzer.of(architecture.at(phase.from()));
        lines.add("");
        lines.add(paint.faint(
                TextLayout.padded(phases.size() == 1 ? "" : SimulationResultSentences.during(phase), NAME_WIDTH)
                        + column("busy")
                        + column("requests")
                        + column("rejected")
                        + column("mean wait")
                        + column("in theory")));
        phase.components()
                .forEach((name, visits) ->
                        lines.add((TextLayout.padded(TextLayout.cut(name, NAME_WIDTH - 1), NAME_WIDTH)
                                        + column(share(visits.utilization()))
                                        + column(rate(visits.arrivalRate()))
                                        + column(share(visits.rejectedShare().value()))
                                        + column(time(visits.meanWait().value()))
                                        + column(Optional.ofNullable(theory.get(name))
                                                .map(QueueingPrediction::meanWait)
                                                .map(SimulationUnitFormat::time)
                                                .orElse("")))
                                .stripTrailing()));
    }

    private static String column(String text) {
        return TextLayout.right(text, COLUMN);
    }

    /// Formats the suggested fix.
    static List<String> of(Architecture old, Optional<SuggestedFix> found) {
        return SimulationResultSentences.advice(old, found).stream()
                .flatMap(line -> line.startsWith(" ")
                        ? Stream.of(TextLayout.cut(line, Terminal.WIDTH))
                        : TextLayout.wrapped(line, Terminal.WIDTH).stream())
                .toList();
    }
}
