package onsite.coach.mock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import onsite.coach.mock.HiringDecision.Outcome;
import onsite.coach.mock.MockLoop.LoopRound;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HiringCommitteeTest {
    private static final List<Grade> GRADES = List.of(Grade.values());
    private static final List<RoundType> TYPES = List.of(RoundType.values());

    @ParameterizedTest
    @CsvSource({
        // All for hiring.
        "'coding=yes, design=yes, behavioral=yes', HIRE, Every round voted to hire you",
        "'screen:coding=yes, coding=yes, design=strong-yes', HIRE, Every round voted to hire you",
        "'coding=yes', HIRE, The only round voted to hire you",
        "'screen:coding=yes', HIRE, You passed Round 1",
        // Not graded.
        "'coding=yes, design=?', UNDECIDED, 1 of 2 rounds",
        "'coding=strong-no, design=?, domain=?', UNDECIDED, 2 of 3 rounds",
        // The screen.
        "'screen:coding=no, coding=strong-yes, design=strong-yes', NO_HIRE, there would have been no onsite",
        "'screen:coding=no', NO_HIRE, pass Round 1",
        // A veto.
        "'coding=strong-yes, design=strong-yes, behavioral!=no', NO_HIRE, Round 3 (Behavioral) voted no and can veto",
        "'coding=strong-yes, design=strong-yes, behavioral!=yes', HIRE, Every round voted to hire you",
        // Strong noes.
        "'coding=strong-no, coding=yes, design=strong-yes, behavioral=yes', REPEAT_INTERVIEW, but Round 2 (Coding) disagrees",
        "'coding=strong-no, design=strong-yes, domain=strong-yes, behavioral=yes', NO_HIRE, voted strong no",
        "'coding=strong-no, coding=strong-yes, design=no, domain=yes, behavioral=yes', NO_HIRE, voted strong no",
        "'coding=strong-no, coding=yes, design=strong-no, domain=yes, behavioral=yes', NO_HIRE, More than one round voted strong no",
        "'coding=strong-no, coding=strong-yes', NO_HIRE, 1 of 2 rounds voted no",
        // A single no.
        "'coding=no, coding=strong-yes, design=yes, behavioral=yes', HIRE, the strong yes in Round 2 (Coding) outweighs it",
        "'coding=yes, coding=yes, design=no, behavioral=yes', REPEAT_INTERVIEW, Round 3 (System design) voted no",
        "'coding=strong-yes, design=strong-yes, behavioral=no', REPEAT_INTERVIEW, no similar round voted strong yes",
        "'coding=no, design=yes, behavioral=strong-yes', REPEAT_INTERVIEW, Round 1 (Coding) voted no",
        "'coding=no, design=strong-yes', NO_HIRE, 1 of 2 rounds voted no",
        // Several.
        "'coding=no, design=no, coding=strong-yes, domain=strong-yes, behavioral=yes', REPEAT_INTERVIEW, The rounds disagree",
        "'coding=no, design=no, coding=strong-yes, domain=yes, behavioral=yes', NO_HIRE, too few rounds voted strong yes",
        "'coding=no, behavioral=no, coding=strong-yes, domain=strong-yes, design=yes', NO_HIRE, too few rounds voted strong yes",
        "'coding=no, design=no, domain=strong-yes, coding=strong-yes', NO_HIRE, 2 of 4 rounds voted no",
    })
    void decides(String votes, Outcome outcome, String reason) {
        HiringDecision decision = HiringCommittee.decide(Rounds.votes(votes));
        assertThat(decision.outcome()).isEqualTo(outcome);
        assertThat(decision.reasons().getFirst()).contains(reason);
    }

    @Test
    void failedScreenStillSaysWhatTheOnsiteWasWorth() {
        assertThat(HiringCommittee.decide(Rounds.votes("screen:coding=no, coding=yes, design=yes"))
                        .reasons()
                        .getLast())
                .isEqualTo("Based on the onsite alone, the decision would be \"Hire\". Every round voted to hire you.");
    }

    @Test
    @Tag("slow")
    void betterGradeNeverMakesTheOutcomeWorse() {
        Random random = new Random(3);
        for (int i = 0; i < 20_000; i++) {
            List<RoundVote> votes = randomVotes(random);
            Outcome before = HiringCommittee.decide(votes).outcome();
            for (int better = 0; better < votes.size(); better++) {
                Grade grade = votes.get(better).grade().orElseThrow();
                if (grade == Grade.STRONG_YES) {
                    continue;
                }
                List<RoundVote> raised = new ArrayList<>(votes);
                raised.set(better, new RoundVote(votes.get(better).round(), Optional.of(GRADES.get(grade.rank() + 1))));
                int number = better + 1;
                assertThat(HiringCommittee.decide(raised).outcome())
                        .as(() -> votes + " with a better round " + number)
                        .isGreaterThanOrEqualTo(before);
            }
        }
    }

    private static List<RoundVote> randomVotes(Random random) {
        List<RoundVote> votes = new ArrayList<>();
        int rounds = 1 + random.nextInt(7);
        int screens = random.nextInt(2);
        for (int number = 1; number <= rounds; number++) {
            RoundType type = TYPES.get(random.nextInt(TYPES.size()));
            LoopPhase phase = number <= screens ? LoopPhase.SCREEN : LoopPhase.ONSITE;
            votes.add(new RoundVote(
                    new LoopRound(number, Rounds.round(phase, type, random.nextInt(8) == 0), List.of(), List.of()),
                    Optional.of(GRADES.get(random.nextInt(4)))));
        }
        return votes;
    }
}
