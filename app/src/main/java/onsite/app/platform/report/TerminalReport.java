package onsite.app.platform.report;

import java.util.List;
import onsite.app.platform.text.TerminalColors;
import onsite.app.platform.text.TextLayout;

/// Renders a [Report] for the terminal.
public final class TerminalReport {
    private static final int LABEL = 48;
    private static final int CELL = 14;

    /// The columns that fit on a line. Each further one gets a line of its own.
    private static final int COLUMNS_MAX = 3;

    private TerminalReport() {}

    /// The first line has the verdict. An explanation doesn't change it.
    ///
    /// @param title such as `Like counter, stage 1 of 3`
    public static List<String> lines(Report report, String title, GradedSubmission graded, TerminalColors paint) {
        var out = new TerminalWriter(graded.submission(), paint);
        String verdict = switch (report.verdict()) {
            case ACCEPTED -> paint.good("✓ " + report.label());
            case JUDGE_ERROR -> paint.warning("? " + report.label());
            default -> paint.bad("✗ " + report.label());
        };
        out.line(verdict + "   " + title);
        String finding = report.badge().label();
        boolean saysMore = !finding.isEmpty() && !finding.equals(report.label());
        out.paragraph((saysMore ? finding.replaceFirst("\\.?$", ". ") : "") + report.summary(), paint::strong);
        out.messages(report.messages(), Integer.MAX_VALUE);
        report.blocks().forEach(block -> print(block, out));
        out.footer(graded.judgement());
        return out.lines();
    }

    private static void print(ReportBlock block, TerminalWriter out) {
        switch (block) {
            case ReportBlock.Paragraph paragraph -> out.paragraph(paragraph.text());
            case ReportBlock.Note note -> out.paragraph(note.text(), out.paint()::faint);
            case ReportBlock.Output output -> {
                out.paragraph("Printed");
                out.verbatim(output.text());
            }
            case ReportBlock.Items list -> {
                out.paragraph(list.title());
                list.items().forEach(item -> out.wrap("    ", item, line -> line));
            }
            case ReportBlock.Table table -> table(table, out);
            case ReportBlock.Remarks review -> {
                out.paragraph(review.title());
                review.remarks().forEach(out::remark);
            }
            case ReportBlock.Diff diff -> {
                out.paragraph(diff.file() + ", " + diff.change());
                out.diff(diff.diff());
            }
            case ReportBlock.Figure figure -> figure.print(out);
        }
    }

    private static void table(ReportBlock.Table table, TerminalWriter out) {
        out.paragraph(table.title());
        out.line(out.paint().faint(columns(table.header())));
        for (List<String> row : table.rows()) {
            out.line(columns(row));
            for (int i = COLUMNS_MAX; i < row.size(); i++) {
                out.line(out.paint().faint(columns(List.of("  " + table.header().get(i), "", row.get(i)))));
            }
        }
        out.paragraph(table.note(), out.paint()::faint);
    }

    private static String columns(List<String> cells) {
        var line = new StringBuilder("  " + TextLayout.padded(TextLayout.cut(cells.getFirst(), LABEL), LABEL));
        cells.stream()
                .limit(COLUMNS_MAX)
                .skip(1)
                .forEach(cell -> line.append(TextLayout.right(TextLayout.cut(cell, LABEL), CELL)));
        return line.toString();
    }
}
