package onsite.migrations.rounds;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import onsite.exercise.interview.Grade;

/// The scorecards of a round's exercises, and their combined vote. Later grades and readings don't change it.
///
/// @param scores by item index
/// @param vote empty if no exercise has one
record RoundMeasurement(Map<Integer, Scorecard> scores, Optional<Grade> vote) {
    /// A strong yes needs a strong yes on each exercise.
    static RoundMeasurement of(Map<Integer, Scorecard> scores) {
        if (scores.values().stream().allMatch(score -> score.vote().isEmpty())) {
            return new RoundMeasurement(scores, Optional.empty());
        }
        Grade worst = scores.values().stream()
                .map(score -> score.vote().orElse(Grade.NO))
                .min(Grade::compareTo)
                .orElseThrow();
        OptionalInt points = average(scores.values());
        boolean byPoints = scores.size() > 1 && points.isPresent() && worst != Grade.STRONG_YES;
        return new RoundMeasurement(scores, Optional.of(byPoints ? Scorecard.vote(points.getAsInt(), false) : worst));
    }

    /// The average; empty unless every exercise has points.
    OptionalInt points() {
        return average(scores.values());
    }

    private static OptionalInt average(Collection<Scorecard> scores) {
        if (scores.isEmpty() || scores.stream().anyMatch(score -> score.most() == 0)) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(scores.stream().mapToInt(Scorecard::points).sum() / scores.size());
    }
}
