package onsite.migrations.rounds;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import onsite.exercise.interview.Grade;

/// A round's result, as [RoundScore] computes it.
///
/// @param scores of the exercises that Onsite measured, by item index
/// @param points out of 20, on average; empty unless they decide the round
/// @param vote the lowest of its parts. Empty if there's not enough to tell, or if nobody has read the candidate's
///     words
/// @param counts false if there's so little evidence that the round can be repeated
/// @param settled false while the judge is still working on a submission
/// @param why it has no vote, as a sentence; empty if it has one, or if the headline says why
/// @param measured the vote of the measurements alone
/// @param withheld why it isn't a strong yes despite enough points, as a sentence; may be empty
record RoundResult(
        Map<Integer, Scorecard> scores,
        OptionalInt points,
        Optional<Grade> vote,
        boolean counts,
        boolean settled,
        String why,
        Optional<Grade> measured,
        WordsVote wordsVote,
        String withheld) {

    RoundResult(
            Map<Integer, Scorecard> scores,
            OptionalInt points,
            Optional<Grade> vote,
            boolean counts,
            boolean settled,
            String why,
            Optional<Grade> measured,
            WordsVote wordsVote) {
        this(scores, points, vote, counts, settled, why, measured, wordsVote, withheld(scores, points));
    }

    /// A result in which words play no part.
    RoundResult(
            Map<Integer, Scorecard> scores,
            OptionalInt points,
            Optional<Grade> vote,
            boolean counts,
            boolean settled,
            String why) {
        this(scores, points, vote, counts, settled, why, vote, WordsVote.NONE);
    }

    boolean wasRead() {
        return wordsVote.state() == WordsVote.State.READ;
    }

    /// Whether the vote is a reader's or a friend's. A friend's lower grades didn't count in every round.
    boolean wasGraded(OldRound round) {
        return wasRead()
                || (!round.grades().isEmpty()
                        && vote.filter(it -> it.compareTo(
                                                RoundScore.vote(round.grades().values()))
                                        <= 0)
                                .isPresent());
    }

    private static String withheld(Map<Integer, Scorecard> scores, OptionalInt points) {
        if (scores.size() == 1) {
            return scores.values().iterator().next().withheld();
        }
        return Scorecard.withheld(points.orElse(0), List.of("a strong yes on every question"));
    }
}
