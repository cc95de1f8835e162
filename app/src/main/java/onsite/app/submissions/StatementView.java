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

/// What became of the time complexity that the candidate stated: words, a sign and a color.
///
/// @param growth as people read it
/// @param words `You said O(n log n): confirmed.`
/// @param reason why
/// @param outcome `confirmed`, `refuted`, `not clear`, or nothing where it was not compared
/// @param icon see [Icons]
/// @param tone the class that colors it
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
