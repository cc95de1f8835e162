package onsite.objectdesign;

import java.util.List;
import onsite.exercise.Judgement;
import onsite.objectdesign.review.DesignFlaw;

/// A design review comment on a submission.
///
/// @param line from 1
public record DesignReviewComment(String file, int line, String principle, String advice) {

    static DesignReviewComment about(DesignFlaw flaw) {
        return new DesignReviewComment(
                flaw.file(), flaw.line(), flaw.principle().label(), flaw.advice());
    }

    /// A judgement's review comments. Code that doesn't compile has none.
    public static List<DesignReviewComment> of(Judgement judgement) {
        return judgement
                .evidence(DesignEvidence.class)
                .map(DesignEvidence::comments)
                .orElse(List.of());
    }
}
