package onsite.app.exercises.labs;

import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.report.TerminalWriter;
import onsite.app.platform.text.TerminalColors;
import onsite.app.platform.text.TextLayout;
import onsite.labs.world.Replay;
import org.jspecify.annotations.Nullable;

/// A story in a lab's report: a diagram on the page, and a timeline in the terminal.
///
/// @param title the bug, if it failed
/// @param line of the candidate's code, or 0
/// @param caveat why it may not repeat; may be empty
public record LabReplayFigure(Replay replay, boolean failed, String title, int line, String caveat)
        implements ReportBlock.Figure {
    private static final int TIME = 11;

    @Override
    public String template() {
        return "exercises/labs/replay";
    }

    /// @param address of the page with the story
    /// @param unfold the query parameter with the first line of a fold that the reader has expanded
    public LabReplayView diagram(String address, @Nullable String unfold) {
        OptionalInt unfolded = unfold != null && unfold.matches("\\d{1,9}")
                ? OptionalInt.of(Integer.parseInt(unfold))
                : OptionalInt.empty();
        return LabReplayView.of(ReplayNarrative.of(replay, unfolded), address);
    }

    @Override
    public void print(TerminalWriter out) {
        TerminalColors paint = out.paint();
        ReplayNarrative story = ReplayNarrative.of(replay, OptionalInt.empty());
        out.paragraph(title, paint::strong);
        if (failed && !story.needs().isEmpty()) {
            out.wrap("  ", story.needs(), it -> it);
        }
        out.gap();
        for (ReplayNarrative.Row row : story.rows()) {
            boolean wrong = row.words().has(StyledText.Tone.WRONG);
            UnaryOperator<String> color = row.folded() ? paint::faint : it -> it;
            if (wrong || row.words().has(StyledText.Tone.FAULT)) {
                color = wrong ? paint::bad : paint::warning;
            }
            String margin = TextLayout.right(StyledText.millis(row.at()), TIME) + (wrong ? " ✗ " : "   ");
            out.wrap(margin, row.words().text(), color);
            row.notes().forEach(note -> out.wrap(" ".repeat(margin.length() + 2), note, paint::faint));
        }
        out.paragraph(caveat);
    }
}
