package onsite.app.platform.report;

import java.util.Optional;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Icons;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.text.ComplexityDescriber;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.ComplexityClaim;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;

/// The view model of the check of a candidate's claimed time complexity: text, an icon and a color.
///
/// @param growth the claim, such as `O(n²)`
/// @param words `You said O(n log n): confirmed.`
/// @param reason for the outcome
/// @param outcome `confirmed`, `refuted`, `not clear`, or empty if it wasn't compared
/// @param icon see [Icons]
/// @param tone its CSS color class
public record ComplexityClaimView(
        String growth, String words, String reason, String outcome, String icon, String tone) {

    /// @return empty if nothing was stated
    public static Optional<ComplexityClaimView> of(StoredSubmission stored, Optional<Problem> problem) {
        ComplexityDescriber words = ComplexityDescriber.PRETTY.about(problem);
        return stored.submission()
                .statedTime()
                .map(stated -> stored.judgement()
                        .flatMap(Judgement::complexity)
                        .flatMap(MeasuredComplexity::statement)
                        .map(statement -> of(statement, words))
                        .orElseGet(() -> uncompared(stated, words)));
    }

    private static ComplexityClaimView of(ComplexityClaim statement, ComplexityDescriber words) {
        VerdictBadge badge = switch (statement.outcome()) {
            case CONFIRMED -> VerdictBadge.of(Verdict.ACCEPTED);
            case REFUTED -> VerdictBadge.of(Verdict.WRONG_ANSWER);
            case NOT_CLEAR -> VerdictBadge.WAITING;
        };
        return new ComplexityClaimView(
                words.o(statement.stated()),
                words.statement(statement),
                words.reason(statement),
                statement.outcome().words(),
                badge.icon(),
                badge.tone());
    }

    private static ComplexityClaimView uncompared(ComplexityClass stated, ComplexityDescriber words) {
        return new ComplexityClaimView(words.o(stated), "", words.uncompared(stated), "", "", "v-wait");
    }

    /// Whether it was compared with a measurement.
    public boolean compared() {
        return !outcome.isEmpty();
    }

    public Html svg() {
        return Icons.of(icon);
    }
}
