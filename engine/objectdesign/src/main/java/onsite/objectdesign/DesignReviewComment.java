package onsite.objectdesign;

import java.util.List;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Verdict;
import onsite.objectdesign.review.DesignFlaw;

/// A design review comment on a submission. A judgement stores it as a warning: the principle, then the advice on the
/// next line.
///
/// @param line from 1
public record DesignReviewComment(String file, int line, String principle, String advice) {

    static CompilerMessage warning(DesignFlaw finding) {
        return new CompilerMessage(
                finding.file(), finding.line(), 0, false, finding.principle().label() + "\n" + finding.advice());
    }

    /// Extracts a judgement's review comments. Code that doesn't compile has none.
    public static List<DesignReviewComment> of(Judgement judgement) {
        return judgement.verdict() == Verdict.COMPILE_ERROR
                ? List.of()
                : judgement.diagnostics().stream().map(DesignReviewComment::of).toList();
    }

    private static DesignReviewComment of(CompilerMessage warning) {
        String[] lines = warning.message().split("\n", 2);
        return new DesignReviewComment(warning.file(), warning.line(), lines[0], lines[lines.length - 1]);
    }
}
