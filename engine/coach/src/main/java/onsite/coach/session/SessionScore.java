package onsite.coach.session;

import java.util.List;
import java.util.Optional;
import onsite.exercise.interview.Grade;

/// The points and lines of a finished session's debrief. The components are part of the data format.
///
/// @param vote empty if there's too little evidence
/// @param headline not empty
/// @param result the total, such as `16 of 20: Yes`
/// @param why an explanation beyond the rows; may be empty
public record SessionScore(
        int points,
        Optional<Grade> vote,
        List<String> headline,
        Optional<Moment> weakest,
        String result,
        String why,
        List<ScoreRow> rows) {

    /// When something went wrong, what happened, and how to improve. Each may be empty.
    public record Moment(String time, String measured, String advice) {}

    public SessionScore {
        headline = List.copyOf(headline);
        rows = List.copyOf(rows);
        if (headline.isEmpty()) {
            throw new IllegalArgumentException("a score needs a headline");
        }
        rows.forEach(row -> ScoreRow.checkMaximum(row.most()));
    }

    public SessionScore withRows(List<ScoreRow> others) {
        return new SessionScore(points, vote, headline, weakest, result, why, others);
    }
}
