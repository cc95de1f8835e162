package onsite.coach.mock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.coach.mock.HiringDecision.Outcome;
import onsite.coach.mock.MockLoop.LoopRound;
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
}
