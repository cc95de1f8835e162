package onsite.coach.mock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.coach.mock.Scorecard.Mark;
import onsite.exercise.interview.Grade;
import org.junit.jupiter.api.Test;

class RoundScoreTest {
    private static final RoundScore UNGRADED = new RoundScore(false, true, false, List.of(), true);

    private static Scorecard card(int points, int most, Grade... vote) {
        var mark = new Mark("Solution", points, most, Duration.ZERO, "", "", "");
        return new Scorecard(List.of(mark), List.of(vote).stream().findFirst(), List.of(), Optional.empty());
    }

    private static RoundResult both(Scorecard first, Scorecard second) {
        return UNGRADED.of(RoundMeasurement.of(Map.of(0, first, 1, second)), false);
    }

    private static RoundScore graded(boolean early, boolean solved, Grade grade) {
        return new RoundScore(early, solved, false, List.of(grade), true);
    }

    @Test
    void theAverageOfSeveralProblemsIsRoundedDown() {
        RoundResult result = both(card(17, 20, Grade.YES), card(10, 20, Grade.NO));

        assertThat(result.words()).isEqualTo("13 of 20: No");
        assertThat(result.passed()).isOne();
    }

    @Test
    void aStrongYesNeedsOneOnEveryProblem() {
        Scorecard best = card(20, 20, Grade.STRONG_YES);

        assertThat(both(best, best).vote()).contains(Grade.STRONG_YES);
        assertThat(both(best, card(17, 20, Grade.YES)).vote()).contains(Grade.YES);
        assertThat(both(best, card(17, 20, Grade.YES)).explanation()).contains("a strong yes on every question");
    }

    @Test
    void withoutPointsTheWorstVoteDecidesAndAMissingOneIsANo() {
        RoundResult result = both(card(20, 20, Grade.STRONG_YES), card(0, 0));

        assertThat(result.points()).isEmpty();
        assertThat(result.vote()).contains(Grade.NO);
    }

    @Test
    void aShortScorecardExplainsItsMissingRows() {
        assertThat(UNGRADED.of(RoundMeasurement.of(Map.of(0, card(2, 6, Grade.STRONG_NO))), false)
                        .explanation())
                .startsWith("To earn the other points");
    }

    @Test
    void anEarlyEndWithNothingToGradeDoesNotCount() {
        RoundResult result = new RoundScore(true, false, false, List.of(), true)
                .of(RoundMeasurement.of(Map.of(0, card(0, 6))), false);

        assertThat(result.counts()).isFalse();
        assertThat(result.why()).contains("first third");
    }

    @Test
    void gradesDecideADiscussionButNotAMeasuredRound() {
        RoundScore round = graded(false, false, Grade.STRONG_YES);
        Map<Integer, Scorecard> scores = Map.of(0, card(8, 20, Grade.NO));

        assertThat(round.of(RoundMeasurement.of(scores), false).vote()).contains(Grade.NO);
        assertThat(round.of(RoundMeasurement.of(scores), true).vote()).contains(Grade.STRONG_YES);
        assertThat(graded(true, false, Grade.YES)
                        .of(RoundMeasurement.of(scores), true)
                        .counts())
                .isFalse();
    }

    @Test
    void aDiscussionThatNobodyGradedCountsOnlyWithNotesAndHasNoVote() {
        RoundResult noted = new RoundScore(false, false, true, List.of(), true).of(RoundMeasurement.of(Map.of()), true);

        assertThat(noted.counts()).isTrue();
        assertThat(noted.vote()).isEmpty();
        assertThat(UNGRADED.of(RoundMeasurement.of(Map.of()), true).counts()).isFalse();
    }

    @Test
    void aFriendsYesNeedsAcceptedCodeWhichAlsoExcusesAnEarlyEnd() {
        assertThat(graded(false, false, Grade.YES).withFriend(true).vote()).isEmpty();
        assertThat(graded(false, false, Grade.NO).withFriend(true).vote()).contains(Grade.NO);
        assertThat(graded(false, false, Grade.YES).withFriend(false).vote()).contains(Grade.YES);
        assertThat(graded(true, true, Grade.YES).withFriend(true).vote()).contains(Grade.YES);
        assertThat(graded(true, false, Grade.YES).withFriend(false).vote()).isEmpty();
        assertThat(UNGRADED.withFriend(true).counts()).isFalse();
    }
}
