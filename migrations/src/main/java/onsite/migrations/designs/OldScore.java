package onsite.migrations.designs;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import onsite.coach.session.ScoreRow;
import onsite.coach.session.SessionScore;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.interview.Grade;
import onsite.exercise.text.HumanFormat;
import onsite.migrations.rounds.Scorecard;

/// The score of an interview that ended before format 228, as its debrief showed it.
final class OldScore {
    private static final int STRONG_YES = 18;
    private static final int YES = 14;
    private static final int NO = 5;

    private OldScore() {}

    static SessionScore of(OldInterview over) {
        Marks marks = Marks.of(over);
        String rest = over.walkthrough().size() == 0
                ? "Only your estimates count until you have a design that works"
                        + (over.didGroundwork() ? "." : ", and the math behind it.")
                : "Only your estimates count until you have a design that works, the math behind it, and an explanation.";
        return new SessionScore(
                marks.points(),
                marks.vote(),
                marks.headline(),
                marks.weakest()
                        .map(flaw -> new SessionScore.Moment(
                                HumanFormat.clock(over.used(flaw.at())), flaw.measured(), flaw.advice())),
                total(over, marks),
                marks.works() || over.isRepair() || over.isRehearsal ? marks.withheld() : rest,
                marks.rows().stream().map(OldScore::row).toList());
    }

    private static ScoreRow row(Marks.Row row) {
        return row.topic() == Marks.Topic.HINTS
                ? new ScoreRow(row.topic().label(), 0, 0, "−" + Math.abs(row.points()), row.measured())
                : new ScoreRow(row.topic().label(), row.points(), row.most(), row.measured());
    }

    private static String total(OldInterview over, Marks marks) {
        if (over.isRepair()) {
            return "A repair isn't graded";
        }
        return over.needsReader() && marks.vote().isPresent()
                ? marks.points() + " of " + Scorecard.MOST
                : Scorecard.words(marks.points(), marks.vote());
    }

    /// The versions before format 226 stored a total, but not its rows. That total and its vote stay.
    ///
    /// @param reported to the mock round, if it had one
    static SessionScore asAtTheTime(OldInterview over, SessionScore later, Optional<JsonNode> reported) {
        if (reported.isPresent()) {
            JsonNode result = reported.get();
            return with(
                    later,
                    result.path("points").asInt(),
                    KebabCaseEnum.of(Grade.class, result.path("vote").asText()),
                    result.path("headline").asText());
        }
        if (over.isRepair() || !over.points.matches("\\d{1,2}") || Integer.parseInt(over.points) == later.points()) {
            return later;
        }
        int points = Integer.parseInt(over.points);
        int estimates = later.rows().stream()
                .filter(row -> row.name().equals(Marks.Topic.ESTIMATES.label()))
                .mapToInt(ScoreRow::points)
                .sum();
        // Points for the estimates alone meant that a working design got no vote.
        Optional<Grade> vote =
                later.vote().filter(_ -> points != estimates).map(laterVote -> voteFor(points, laterVote));
        return with(later, points, vote, String.join(" ", later.headline()));
    }

    private static Grade voteFor(int points, Grade later) {
        if (points >= STRONG_YES && later == Grade.STRONG_YES) {
            return Grade.STRONG_YES;
        }
        if (points >= YES) {
            return Grade.YES;
        }
        return points >= NO ? Grade.NO : Grade.STRONG_NO;
    }

    private static SessionScore with(SessionScore later, int points, Optional<Grade> vote, String headline) {
        if (points == later.points() && vote.equals(later.vote())) {
            return later;
        }
        String why =
                "This is the result that you got at the time. The rows below follow later rules, so they may not add up to it.";
        return new SessionScore(
                points, vote, List.of(headline), later.weakest(), Scorecard.words(points, vote), why, later.rows());
    }
}
