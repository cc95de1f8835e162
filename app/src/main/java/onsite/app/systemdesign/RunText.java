package onsite.app.systemdesign;

import static onsite.app.systemdesign.Amounts.clock;
import static onsite.app.systemdesign.Amounts.dollars;
import static onsite.app.systemdesign.Amounts.rate;
import static onsite.app.systemdesign.Amounts.share;
import static onsite.app.systemdesign.Amounts.time;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.app.terminal.Paint;
import onsite.app.terminal.Terminal;
import onsite.app.text.Text;
import onsite.simulation.advice.Bottleneck;
import onsite.simulation.advice.Remedy;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Change;
import onsite.simulation.design.Objective;
import onsite.simulation.design.RequestKind;
import onsite.simulation.run.Answers;
import onsite.simulation.run.Report;
import onsite.simulation.run.Run;
import onsite.simulation.theory.Expected;
import onsite.simulation.theory.Theory;

/// Formats a simulation's result for the terminal: the verdict, the bottleneck, and then the numbers.
final class RunText {
    private static final int PHASES_SHOWN = 3;
    private static final int NAME_WIDTH = 20;
    private static final int COLUMN = 12;

    private final Architecture architecture;
    private final Paint paint;
    private final List<Report> phases;
    private final Bottleneck bottleneck;
    private final List<String> lines = new ArrayList<>();

    private RunText(Run run, Paint paint) {
        this.paint = paint;
        architecture = run.architecture();
        phases = run.phases();
        bottleneck = Bottleneck.of(run);
    }

    static List<String> of(Run run, Paint paint) {
        var text = new RunText(run, paint);
        String verdict = RunFindings.verdict(run);
        text.lines.add(run.meetsObjectives() ? paint.good(verdict) : paint.bad(verdict));
        RunFindings.of(run, text.bottleneck).forEach(text::paragraph);
        text.requests();
        text.components();
        return text.lines;
    }

    private void paragraph(String text) {
        // Keeps numbers and their units together.
        Text.wrapped(text.replaceAll("([0-9]) (ms|s|min)\\b", "$1\u00a0$2"), Terminal.WIDTH)
                .forEach(line -> lines.add(line.replace('\u00a0', ' ')));
    }

    private void requests() {
        List<Report> shown = phases.subList(0, Math.min(PHASES_SHOWN, phases.size()));
        lines.add("");
        var head = new StringBuilder(Text.padded("", NAME_WIDTH)).append(column("objective"));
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
                .ifPresent(cost -> lines.add(Text.padded("cost per month", NAME_WIDTH)
                        + column(architecture.budget().map(Amounts::dollars).orElse(""))
                        + column(dollars(cost))));
        for (Change each : architecture.events()) {
            lines.add(paint.faint(Text.cut(clock(each.at()) + "  " + words(each), Terminal.WIDTH)));
        }
    }

    private static String limit(Objective objective, double percentile) {
        return Optional.ofNullable(objective.latency().get(percentile))
                .map(Amounts::time)
                .orElse("");
    }

    private static String percentile(Answers answers, double percentile) {
        return answers.throughput() == 0
                ? "–"
                : time(answers.latency(percentile).value());
    }

    private void row(String name, String limit, List<Report> shown, RequestKind kind, Function<Answers, String> value) {
        var row = new StringBuilder(Text.padded(Text.cut(name, NAME_WIDTH - 1), NAME_WIDTH));
        row.append(column(limit));
        shown.forEach(phase -> row.append(column(value.apply(phase.request(kind.name())))));
        lines.add(row.toString().stripTrailing());
    }

    private static String words(Change change) {
        return switch (change) {
            case Change.Setting setting -> setting.component() + "  " + setting.what();
            case Change.Flush flush -> flush.component() + "  emptied";
            case Change.Jobs jobs -> "%s  %,d more requests".formatted(jobs.component(), jobs.count());
            case Change.Traffic traffic -> RunFindings.number(traffic.factor()) + " times the load";
        };
    }

    private void components() {
        Report phase = bottleneck.phase();
        Map<String, Expected> theory = Theory.of(architecture.at(phase.from()));
        lines.add("");
        lines.add(paint.faint(Text.padded(phases.size() == 1 ? "" : RunFindings.during(phase), NAME_WIDTH)
                + column("busy")
                + column("requests")
                + column("rejected")
                + column("mean wait")
                + column("in theory")));
        phase.components()
                .forEach((name, visits) -> lines.add((Text.padded(Text.cut(name, NAME_WIDTH - 1), NAME_WIDTH)
                                + column(share(visits.utilization()))
                                + column(rate(visits.arrivalRate()))
                                + column(share(visits.rejectedShare().value()))
                                + column(time(visits.meanWait().value()))
                                + column(Optional.ofNullable(theory.get(name))
                                        .map(Expected::meanWait)
                                        .map(Amounts::time)
                                        .orElse("")))
                        .stripTrailing()));
    }

    private static String column(String text) {
        return Text.right(text, COLUMN);
    }

    /// Formats the suggested fix.
    static List<String> of(Architecture old, Optional<Remedy> found) {
        return RunFindings.advice(old, found).stream()
                .flatMap(line -> line.startsWith(" ")
                        ? Stream.of(Text.cut(line, Terminal.WIDTH))
                        : Text.wrapped(line, Terminal.WIDTH).stream())
                .toList();
    }
}
