package onsite.app.exercises.sql;

import java.util.List;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.report.TerminalWriter;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.sql.Exhibit;

/// The tables and plans of a verdict.
public record ExhibitsFigure(List<Exhibit> exhibits) implements ReportBlock.Figure {
    @Override
    public String template() {
        return "exercises/sql/evidence";
    }

    @Override
    public void print(TerminalWriter out) {
        for (Exhibit exhibit : exhibits) {
            if (exhibit.kind() == Exhibit.Kind.NOTE) {
                out.paragraph(exhibit.text());
            } else if (exhibit.kind() != Exhibit.Kind.SCRIPT) {
                out.paragraph(exhibit.title(), out.paint()::faint);
                exhibit.plain().lines().forEach(line -> out.line("    " + DisplaySanitizer.of(line)));
            }
        }
    }
}
