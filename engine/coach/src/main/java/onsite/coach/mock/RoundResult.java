package onsite.coach.mock;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import onsite.exercise.interview.Grade;

/// A round's result, as [RoundScore] computes it.
///
/// @param scores of the exercises that Onsite measured, by item index
/// @param points out of 20, on average; empty unless they decide the round
/// @param vote from the measurements; for a discussion round, the interviewer's. Empty if there's not enough to tell,
///     or if nobody else heard the round
/// @param counts false if there's so little evidence that the round can be repeated
/// @param settled false while the judge is still working on a submission
/// @param why it has no vote, as a sentence; empty if it has one, or if the headline says why
public record RoundResult(
        Map<Integer, Scorecard> scores,
        OptionalInt points,
        Optional<Grade> vote,
        boolean counts,
        boolean settled,
        String why) {

    public RoundResult {
        scores = Map.copyOf(scores);
    }

    /// The number of exercises that earned a yes.
    public long passed() {
        return scores.values().stream()
                .flatMap(score -> score.vote().stream())
                .filter(Grade::isForHiring)
                .count();
    }

    /// Why there's no vote, or no better one; empty if that needs no explanation.
    public String explanation() {
        if (!why.isEmpty()) {
            return why;
        }
        if (scores.values().stream().anyMatch(score -> score.most() > 0 && score.most() < Scorecard.MOST)) {
            return "To earn the other points, write correct, fast code yourself and explain it.";
        }
        if (points.isEmpty() || !vote.equals(Optional.of(Grade.YES))) {
            return "";
        }
        return scores.size() == 1
                ? scores.values().iterator().next().withheld()
                : Scorecard.withheld(points.getAsInt(), List.of("a strong yes on every question"));
    }

    /// Such as `16 of 20: Yes`.
    public String words() {
        String ungraded = scores.isEmpty() ? "Not graded" : "Only the code was graded";
        return points.isPresent()
                ? Scorecard.words(points.getAsInt(), vote)
                : vote.map(Grade::label).orElse(counts ? ungraded : "Not enough to tell");
    }
}
