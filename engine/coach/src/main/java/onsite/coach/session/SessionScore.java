package onsite.coach.session;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.coach.mock.Measurement;
import onsite.debrief.Fact;
import onsite.debrief.Measured;
import onsite.exercise.interview.Grade;

/// The points and lines of a finished session's debrief. The components are part of the data format.
///
/// @param vote empty if there's too little evidence
/// @param headline not empty
/// @param result the total, such as `16 of 20: Yes`
/// @param why an explanation beyond the rows; may be empty
/// @param measured present for a session that has facts and a ceiling instead of points
public record SessionScore(
        int points,
        Optional<Grade> vote,
        List<String> headline,
        Optional<Moment> weakest,
        String result,
        String why,
        List<ScoreRow> rows,
        Optional<Measured> measured) {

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

    public SessionScore(
            int points,
            Optional<Grade> vote,
            List<String> headline,
            Optional<Moment> weakest,
            String result,
            String why,
            List<ScoreRow> rows) {
        this(points, vote, headline, weakest, result, why, rows, Optional.empty());
    }

    /// For its mock round.
    public Measurement measurement() {
        if (measured.isPresent()) {
            return new Measurement(measured.get(), vote.isPresent());
        }
        Stream<Fact> total = vote.stream().map(_ -> new Fact("Points", points + " of " + Points.MOST, why));
        return Measurement.judged(
                headline,
                Stream.concat(total, rows.stream().map(ScoreRow::fact)).toList(),
                vote);
    }
}
