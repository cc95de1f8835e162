package onsite.app.rounds;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import onsite.coach.mock.Scorecard;
import onsite.exercise.interview.Grade;

/// A round's result, based on evidence alone.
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

    /// Combines the votes of several exercises. A strong yes needs a strong yes on each.
    static Optional<Grade> vote(List<Scorecard> scores, OptionalInt points) {
        if (scores.stream().allMatch(score -> score.vote().isEmpty())) {
            return Optional.empty();
        }
        Grade worst = scores.stream()
                .map(score -> score.vote().orElse(Grade.NO))
                .min(Grade::compareTo)
                .orElseThrow();
        boolean byPoints = scores.size() > 1 && points.isPresent() && worst != Grade.STRONG_YES;
        return Optional.of(byPoints ? Scorecard.vote(points.getAsInt(), false) : worst);
    }

    /// Why enough points aren't a strong yes; empty if that needs no explanation.
    public String withheld() {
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
                ? DebriefView.result(points.getAsInt(), vote)
                : vote.map(Grade::label).orElse(counts ? ungraded : "Not enough to tell");
    }
}
