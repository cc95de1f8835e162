package onsite.app.exercises.objectdesign;

import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.report.TerminalWriter;
import onsite.exercise.text.HumanFormat;

/// Compares the lines that a requirement changed in the candidate's code, a good design and a tangled one.
public record CodeChurnFigure(CodeChurnMetric yours, int good, int tangled) implements ReportBlock.Figure {
    public String title() {
        return "This requirement changed " + HumanFormat.count(yours.lines(), "line") + " of your old code";
    }

    @Override
    public String template() {
        return "exercises/objectdesign/rework";
    }

    @Override
    public void print(TerminalWriter out) {
        out.paragraph("%s, %d in a good design, and %d in a tangled one.".formatted(title(), good, tangled));
    }
}
