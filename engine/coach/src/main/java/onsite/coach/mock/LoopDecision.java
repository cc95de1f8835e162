package onsite.coach.mock;

import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import onsite.coach.mock.HiringDecision.Outcome;
import onsite.coach.mock.MockLoop.LoopRound;

/// Makes the decision for a finished loop. Only rounds that Onsite measured or another person graded have a vote, and a
/// hire needs a vote from every round.
public final class LoopDecision {
    private LoopDecision() {}

    /// @param results of the loop's rounds, in order
    public static HiringDecision of(SequencedMap<LoopRound, RoundResult> results) {
        List<RoundVote> votes = new ArrayList<>();
        List<LoopRound> unheard = new ArrayList<>();
        results.forEach((round, result) -> {
            if (result.vote().isPresent()) {
                votes.add(new RoundVote(round, result.vote()));
            } else if (result.counts()) {
                unheard.add(round);
            }
        });
        return of(votes, unheard, results.size() - votes.size() - unheard.size());
    }

    /// @param votes of the graded rounds, in order
    /// @param unheard discussion rounds that had no human interviewer
    /// @param uncounted how many rounds have too little evidence, and can be repeated
    public static HiringDecision of(List<RoundVote> votes, List<LoopRound> unheard, int uncounted) {
        List<String> reasons = new ArrayList<>();
        if (uncounted > 0) {
            int all = votes.size() + unheard.size() + uncounted;
            reasons.add("%s of %s rounds %s count.".formatted(uncounted, all, uncounted == 1 ? "doesn't" : "don't"));
        }
        Outcome outcome = Outcome.UNDECIDED;
        if (!votes.isEmpty()) {
            HiringDecision committee = HiringCommittee.decide(votes);
            boolean hire = committee.outcome() == Outcome.HIRE;
            boolean partial = uncounted > 0 || !unheard.isEmpty();
            if (uncounted == 0) {
                outcome = hire && partial ? Outcome.PASSED_SO_FAR : committee.outcome();
            }
            if (partial && votes.stream().allMatch(RoundVote::isForHiring)) {
                reasons.add("Every graded round was a yes.");
            } else {
                reasons.addAll(committee.reasons());
            }
        }
        if (!unheard.isEmpty()) {
            reasons.add("Nobody graded "
                    + unheard.stream().map(LoopRound::title).collect(Collectors.joining(", "))
                    + ". For a full decision, try again with a friend as your interviewer.");
        }
        return new HiringDecision(outcome, reasons);
    }
}
