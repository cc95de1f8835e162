package onsite.app.submissions;

import java.util.Optional;
import onsite.app.store.StoredSubmission;
import onsite.app.text.Words;
import onsite.app.web.Html;
import onsite.app.web.Icons;
import onsite.exercise.Growth;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Judgement.Statement;

/// The view model of the check of a candidate's claimed time complexity: text, an icon and a color.
///
/// @param growth the claim, formatted for display
/// @param words `You said O(n log n): confirmed.`
/// @param reason for the outcome
/// @param outcome `confirmed`, `refuted`, `not clear`, or empty if it wasn't compared
/// @param icon see [Icons]
/// @param tone its CSS color class
public record StatementView(String growth, String words, String reason, String outcome, String icon, String tone) {

    /// @return empty if nothing was stated
    public static Optional<StatementView> of(StoredSubmission stored) {
        return stored.submission()
                .statedTime()
                .map(stated -> stored.judgement()
                        .flatMap(Judgement::complexity)
                        .flatMap(MeasuredComplexity::statement)
                        .map(StatementView::of)
                        .orElseGet(() -> uncompared(stated)));
    }

    private static StatementView of(Statement statement) {
        String icon = switch (statement.outcome()) {
            case CONFIRMED -> "check";
            case REFUTED -> "x";
            case NOT_CLEAR -> "circle-dashed";
        };
        String tone = switch (statement.outcome()) {
            case CONFIRMED -> "v-ac";
            case REFUTED -> "v-wa";
            case NOT_CLEAR -> "v-wait";
        };
        return new StatementView(
                Words.growth(statement.stated()),
                Words.COMPLEXITY.statement(statement),
                Words.COMPLEXITY.reason(statement),
                statement.outcome().words(),
                icon,
                tone);
    }

    private static StatementView uncompared(Growth stated) {
        return new StatementView(Words.growth(stated), "", Words.COMPLEXITY.uncompared(stated), "", "", "v-wait");
    }

    /// Whether it was compared with a measurement.
    public boolean compared() {
        return !outcome.isEmpty();
    }

    public Html svg() {
        return Icons.of(icon);
    }
}
