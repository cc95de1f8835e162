package onsite.coach.mock;

import static onsite.coach.mock.Results.FAILED;
import static onsite.coach.mock.Results.LEFT_EARLY;
import static onsite.coach.mock.Results.SOLVED;
import static onsite.coach.mock.Results.read;
import static onsite.coach.mock.Results.unread;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import onsite.coach.mock.HiringDecision.Outcome;
import onsite.coach.mock.MockLoop.LoopRound;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import org.junit.jupiter.api.Test;

class LoopDecisionTest {
    private static final List<RoundVote> PASSED = Rounds.votes("coding=strong-yes, design=yes");
    private static final List<LoopRound> TALK =
            List.of(Rounds.votes("behavioral=?").getFirst().round());

    @Test
    void aHireNeedsAVoteForEveryRound() {
        assertThat(LoopDecision.of(PASSED, List.of(), 0).outcome()).isEqualTo(Outcome.HIRE);

        HiringDecision partial = LoopDecision.of(PASSED, TALK, 0);

        assertThat(partial.outcome()).isEqualTo(Outcome.PASSED_SO_FAR);
        assertThat(partial.reasons().getLast()).startsWith("Nobody graded Round 1 (Behavioral).");
    }

    @Test
    void roundsThatOnlyTheCandidateHeardDecideNothing() {
        assertThat(LoopDecision.of(List.of(), TALK, 0).outcome()).isEqualTo(Outcome.UNDECIDED);
    }

    @Test
    void measuredRoundsAreEnoughForANo() {
        assertThat(LoopDecision.of(Rounds.votes("coding=no, design=no"), TALK, 0)
                        .outcome())
                .isEqualTo(Outcome.NO_HIRE);
    }

    @Test
    void roundsThatDontCountLeaveItOpen() {
        HiringDecision decision = LoopDecision.of(PASSED, List.of(), 1);

        assertThat(decision.outcome()).isEqualTo(Outcome.UNDECIDED);
        assertThat(decision.reasons()).containsExactly("1 of 3 rounds doesn't count.", "Every graded round was a yes.");
        assertThat(LoopDecision.of(List.of(), List.of(), 3).reasons()).containsExactly("3 of 3 rounds don't count.");
    }

    @Test
    void aStoryToldTwiceIsNamedAndOneToldThreeTimesCannotCarryAHire() {
        HiringDecision hire = LoopDecision.of(PASSED, List.of(), 0);

        HiringDecision twice = LoopDecision.withStory(hire, "Last year…", List.of(1, 4));
        HiringDecision thrice = LoopDecision.withStory(hire, "Last year…", List.of(1, 4, 4));

        assertThat(LoopDecision.withStory(hire, "Last year…", List.of(1))).isEqualTo(hire);
        assertThat(twice.outcome()).isEqualTo(Outcome.HIRE);
        assertThat(twice.reasons()).contains("You told the same story twice, in rounds 1 and 4: “Last year…”");
        assertThat(thrice.outcome()).isEqualTo(Outcome.REPEAT_INTERVIEW);
        assertThat(thrice.reasons().getFirst()).startsWith("You told the same story 3 times");
    }

    /// Two coding rounds and a bar raiser.
    private static HiringDecision loop(RoundResult... results) {
        return loop("coding=?, coding=?, behavioral!=?", results);
    }

    private static HiringDecision loop(String types, RoundResult... results) {
        var rounds = new LinkedHashMap<LoopRound, RoundResult>();
        Rounds.votes(types).forEach(each -> rounds.put(each.round(), results[rounds.size()]));
        return LoopDecision.of(rounds);
    }

    private static RoundResult story(Grade grade) {
        return read(Results.TALK, grade);
    }

    @Test
    void aHireNeedsEveryStoryReadButCodeMayCountAlone() {
        RoundResult code = unread(SOLVED);
        HiringDecision partial = loop(code, code, unread(Results.TALK));

        assertThat(loop(code, code, story(Grade.YES)).outcome()).isEqualTo(Outcome.HIRE);
        assertThat(loop(code, code, story(Grade.NO)).outcome()).isEqualTo(Outcome.NO_HIRE);
        assertThat(partial.outcome()).isEqualTo(Outcome.PASSED_SO_FAR);
        assertThat(partial.reasons())
                .containsExactly(
                        "Every graded round was a yes.",
                        "Nobody has graded Round 3 (Behavioral) yet. For a full decision, get a grade on each debrief.");
    }

    @Test
    void unreadRoundsCountForNothing() {
        RoundResult open = unread(SOLVED.needingReader());

        assertThat(loop(open, open, unread(Results.TALK)).outcome()).isEqualTo(Outcome.UNDECIDED);
        assertThat(loop(open, open, story(Grade.NO)).outcome()).isEqualTo(Outcome.NO_HIRE);
    }

    @Test
    void aNoThatAReadingCouldOutweighDecidesNothing() {
        assertThat(loop(read(FAILED, Grade.NO), unread(SOLVED.needingReader()), unread(Results.TALK))
                        .outcome())
                .isEqualTo(Outcome.UNDECIDED);
    }

    @Test
    void failedCodeCannotHideBehindAnUnreadStory() {
        HiringDecision decision = loop(unread(FAILED.needingReader()), read(SOLVED, Grade.YES), story(Grade.YES));

        assertThat(decision.outcome()).isEqualTo(Outcome.UNDECIDED);
        assertThat(decision.reasons().getLast())
                .isEqualTo("Even perfect answers couldn't make Round 1 (Coding) a yes.");
    }

    @Test
    void anotherRoundCannotOutweighAStrongNoFromAReader() {
        HiringDecision decision = loop(
                "coding=?, behavioral=?, behavioral=?",
                unread(SOLVED),
                story(Grade.STRONG_YES),
                story(Grade.STRONG_NO));

        assertThat(decision.outcome()).isEqualTo(Outcome.NO_HIRE);
        assertThat(decision.reasons())
                .containsExactly(
                        "What you said in Round 3 (Behavioral) got a strong no, and no other round can outweigh that.");
    }

    @Test
    void leavingEarlyKeepsALoopOpenUnlessTheRoundGotAStrongNo() {
        RoundResult code = unread(SOLVED);

        assertThat(loop(code, code, read(LEFT_EARLY, Grade.YES)).outcome()).isEqualTo(Outcome.UNDECIDED);
        assertThat(loop(code, code, read(LEFT_EARLY, Grade.STRONG_NO)).outcome())
                .isEqualTo(Outcome.NO_HIRE);
    }

    @Test
    void onlyAHireNamesALowerLevel() {
        RoundResult code = unread(SOLVED);
        RoundResult modest = read(Results.TALK, Grade.YES, Level.MID, true);

        assertThat(loop(code, code, modest).reasons().getLast()).contains("a mid-level role");
        assertThat(loop(modest, code, story(Grade.NO)).reasons()).noneMatch(each -> each.contains("offer"));
    }
}
