package onsite.app.platform.report;

import java.util.List;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Verdict;

/// A result as the candidate reads it: the verdict, then the evidence, most useful first.
///
/// @param label the verdict in words. A terminal prints it at once, so an explanation must not change it
/// @param badge the verdict on the page. It may say more than the label, such as `Lost update`
/// @param summary a sentence beside the verdict; may be empty
/// @param messages from the compiler
public record Report(
        Verdict verdict,
        String label,
        VerdictBadge badge,
        String summary,
        List<CompilerMessage> messages,
        List<ReportBlock> blocks) {

    /// Drops empty blocks, so that callers needn't check for them.
    public Report {
        messages = List.copyOf(messages);
        blocks = blocks.stream().filter(block -> !block.isEmpty()).toList();
    }

    /// A report with the judgement's own verdict and label.
    public static Report of(Judgement judgement, VerdictBadge badge, String summary, List<ReportBlock> blocks) {
        List<CompilerMessage> messages =
                judgement.verdict() == Verdict.COMPILE_ERROR ? judgement.diagnostics() : List.of();
        return new Report(judgement.verdict(), judgement.label(), badge, summary, messages, blocks);
    }

    /// The default report: the failed tests, or else the failure. It reveals no inputs or expected answers.
    public static Report of(Judgement judgement) {
        List<String> failed = judgement.cases().stream()
                .filter(test -> test.verdict() != Verdict.ACCEPTED)
                .map(test -> "✗ " + test.name() + " " + test.message())
                .toList();
        ReportBlock evidence = failed.isEmpty() ? failure(judgement) : new ReportBlock.Items("Failed tests", failed);
        return of(judgement, VerdictBadge.of(judgement), VerdictSummary.passed(judgement, "test"), List.of(evidence));
    }

    /// The failure's message, unless it only repeats the compiler's.
    public static ReportBlock failure(Judgement judgement) {
        boolean repeats = judgement.verdict() == Verdict.COMPILE_ERROR
                && !judgement.diagnostics().isEmpty();
        return new ReportBlock.Paragraph(
                repeats ? "" : judgement.failure().map(Failure::message).orElse(""));
    }
}
