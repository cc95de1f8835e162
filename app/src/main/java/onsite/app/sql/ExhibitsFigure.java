package onsite.app.sql;

import java.util.List;
import onsite.app.report.ReportBlock;
import onsite.app.report.TerminalWriter;
import onsite.app.text.DisplaySanitizer;
import onsite.sql.Exhibit;

/// The tables and plans of a verdict.
public record ExhibitsFigure(List<Exhibit> exhibits) implements ReportBlock.Figure {
    @Override
    public String template() {
        return "sql/evidence";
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
