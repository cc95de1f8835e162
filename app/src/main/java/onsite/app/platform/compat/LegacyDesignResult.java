package onsite.app.platform.compat;

import java.util.List;
import java.util.Optional;
import onsite.coach.mock.Scorecard;
import onsite.coach.session.SessionScore;
import onsite.exercise.interview.Grade;

/// The result of a design interview from before readers. Those versions stored its total, but not its rows.
public record LegacyDesignResult(int points, Optional<Grade> vote, String headline) {
    private static final int STRONG_YES = 18;
    private static final int YES = 14;
    private static final int NO = 5;

    /// For an interview that stored only its points. Points for the estimates alone meant that a working design got no
    /// vote.
    ///
    /// @param later its score under later rules
    /// @return empty if the later score can stand
    public static Optional<LegacyDesignResult> ofPoints(String stored, SessionScore later, int estimatePoints) {
        if (!stored.matches("\\d{1,2}")) {
            return Optional.empty();
        }
        int points = Integer.parseInt(stored);
        if (points == later.points()) {
            return Optional.empty();
        }
        Optional<Grade> vote =
                points == estimatePoints ? Optional.empty() : later.vote().map(laterVote -> voteFor(points, laterVote));
        return Optional.of(new LegacyDesignResult(points, vote, String.join(" ", later.headline())));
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

    /// Keeps these points and this vote, even if later rules gave others.
    public SessionScore applyTo(SessionScore later) {
        if (points == later.points() && vote.equals(later.vote())) {
            return later;
        }
        String why = "This is the result that you got at the time."
                + " The rows below follow today's rules, so they may not add up to it.";
        return new SessionScore(
                points, vote, List.of(headline), Optional.empty(), Scorecard.words(points, vote), why, later.rows());
    }
}
