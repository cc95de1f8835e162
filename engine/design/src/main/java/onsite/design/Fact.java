package onsite.design;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.exercise.interview.Level;

/// Something the interviewer says only when asked.
///
/// @param essential the candidate gets it before the estimate anyway, without credit
/// @param asks ways to ask for it
/// @param confirmed the fact in a few words, for the candidate's notes
/// @param missed ignored, so that older files can be read
/// @param shows what goes wrong if nobody asks, which decides what the question counts for
public record Fact(
        String id,
        boolean essential,
        Set<Level> levels,
        List<String> asks,
        String answer,
        String confirmed,
        Optional<String> missed,
        Optional<Consequence> shows) {
    static final String PEAK = "peak";
    static final String SPEED = "speed";
    static final String COST = "cost";

    /// What goes wrong if nobody asks. One of these is present.
    ///
    /// @param drawn parts of a drawing that nobody needed
    /// @param slip a typical mistake in an estimate
    /// @param estimate an estimate that was wrong
    /// @param objective an objective that the design missed
    /// @param dive a deep dive that the design didn't survive
    public record Consequence(
            Optional<List<String>> drawn,
            Optional<String> slip,
            Optional<String> estimate,
            Optional<Goal.Measure> objective,
            Optional<String> dive) {}

    public Fact {
        levels = Set.copyOf(levels);
        asks = List.copyOf(asks);
    }

    /// What a design has to meet because of it: one of the constants, or the id of a deep dive.
    Optional<String> requirement() {
        return shows.flatMap(it -> it.dive()
                .or(() -> it.slip().map(_ -> PEAK))
                .or(() -> it.objective().map(measure -> switch (measure) {
                    case LATENCY, FRESHNESS -> SPEED;
                    case ERRORS -> PEAK;
                    case COST -> COST;
                })));
    }

    /// Whether it reveals the budget.
    public boolean isBudget() {
        return requirement().equals(Optional.of(COST));
    }
}
