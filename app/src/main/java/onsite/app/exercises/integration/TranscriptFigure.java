package onsite.app.exercises.integration;

import java.time.Duration;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.report.TerminalWriter;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.exercise.text.HumanFormat;
import onsite.integration.scenario.Transcript;

/// The requests and responses of one run, with those that prove a failure marked.
public record TranscriptFigure(String title, Transcript transcript) implements ReportBlock.Figure {
    @Override
    public String template() {
        return "exercises/integration/transcript";
    }

    public static String time(Transcript.Row row) {
        return HumanFormat.clock(Duration.ofMillis(row.millis()));
    }

    public static String request(Transcript.Row row) {
        return DisplaySanitizer.of((row.incoming() ? "To you: " : "") + row.request());
    }

    /// Says how many rows are left out; empty if none is.
    public String omission() {
        int shown = transcript.rows().size();
        return shown == transcript.exchanges()
                ? ""
                : "Showing " + shown + " of " + transcript.exchanges() + " requests.";
    }

    @Override
    public void print(TerminalWriter out) {
        out.paragraph(title);
        for (Transcript.Row row : transcript.rows()) {
            String margin = "  %s %3d %5s  ".formatted(row.proof() ? "►" : " ", row.number(), time(row));
            String note = row.note().isEmpty() ? "" : " (" + row.note() + ")";
            out.wrap(margin, request(row), row.proof() ? out.paint()::strong : line -> line);
            out.wrap(" ".repeat(margin.length() + 2), DisplaySanitizer.of(row.response() + note), out.paint()::faint);
        }
        out.paragraph(omission(), out.paint()::faint);
    }
}
