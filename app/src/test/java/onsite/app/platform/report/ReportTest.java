package onsite.app.platform.report;

import static org.assertj.core.api.Assertions.assertThat;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.platform.html.Html;
import onsite.app.platform.text.TerminalColors;
import onsite.codebase.diff.CodeDiff;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import org.junit.jupiter.api.Test;

class ReportTest {
    /// Would clear the terminal.
    private static final String ESCAPE = "\u001b[2J";

    private static final Submission CODE = Submission.of(new Slug("two-sum"), Language.PYTHON, "total = 0");
    private static final Judgement JUDGEMENT = Judgement.error(CODE, "", "");

    private record Sketch(String template) implements ReportBlock.Figure {
        @Override
        public void print(TerminalWriter out) {
            out.paragraph("a sketch");
        }
    }

    private static final List<ReportBlock> BLOCKS = List.of(
            new ReportBlock.Paragraph("a <paragraph>" + ESCAPE),
            new ReportBlock.Note("note", "a note" + ESCAPE),
            new ReportBlock.Output("some output" + ESCAPE),
            new ReportBlock.Items("A list", List.of("an item" + ESCAPE)),
            new ReportBlock.Table(
                    "A table",
                    List.of("Cost", "Yours", "Ours", "Theirs"),
                    List.of(List.of("Messages", "11" + ESCAPE, "22", "33")),
                    "small print"),
            new ReportBlock.Remarks(
                    "A review", List.of(new ReportBlock.Remark("solution.py", 1, "Naming", "Total of what?"))),
            new ReportBlock.Diff("solution.py", "changed today", CodeDiff.between("old line", "new line"), true),
            new Sketch("a sketch"));

    private static Report report(List<ReportBlock> blocks) {
        return Report.of(JUDGEMENT, VerdictBadge.of(JUDGEMENT), "", blocks);
    }

    @Test
    void bothRenderersShowEveryKindOfBlockInOrderAndWithoutControlCharacters() {
        assertThat(BLOCKS).hasSameSizeAs(ReportBlock.class.getPermittedSubclasses());
        var graded = new GradedSubmission(CODE, new TestScope.All(), JUDGEMENT, Optional.empty());
        String terminal = String.join("\n", TerminalReport.lines(report(BLOCKS), "", graded, TerminalColors.NONE));
        Function<ReportBlock.Figure, Html> figures = figure -> new Html(figure.template());
        var page = new StringOutput();
        TemplateEngine.createPrecompiled(ContentType.Html)
                .render("platform/report/blocks.jte", Map.of("blocks", BLOCKS, "figures", figures), page);

        for (String shown : List.of(terminal, new Html(page.toString()).plain())) {
            assertThat(shown)
                    .containsSubsequence("a <paragraph>", "a note", "some output", "A list", "an item", "A table")
                    .containsSubsequence("A table", "Messages", "11", "22", "33", "small print", "A review")
                    .containsSubsequence("Total of what?", "changed today", "old line", "new line", "a sketch")
                    .contains("Theirs", "Naming")
                    .doesNotContain(ESCAPE);
        }
    }

    @Test
    void emptyBlocksAreLeftOut() {
        assertThat(report(List.of(new ReportBlock.Paragraph(""), new ReportBlock.Items("A list", List.of())))
                        .blocks())
                .isEmpty();
    }
}
