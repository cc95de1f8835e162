package onsite.systemdesign;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.exercise.interview.Level;

/// A requirement or number that the interviewer reveals only when asked.
///
/// @param essential whether the candidate gets it before estimating anyway, without credit
/// @param asks sample questions that ask for it
/// @param confirmed a short summary, for the candidate's notes
/// @param missed ignored, so that older files still load
/// @param shows the consequence of not asking, which decides how the question is scored
public record HiddenRequirement(
        String id,
        boolean essential,
        Set<Level> levels,
        List<String> asks,
        String answer,
        String confirmed,
        Optional<String> missed,
        Optional<Consequence> shows) {
    public static final String PEAK = "peak";
    public static final String SPEED = "speed";
    public static final String COST = "cost";

    /// The consequence of not asking for a fact. One field is present.
    ///
    /// @param drawn unnecessary components in the design
    /// @param slip a common estimation mistake
    /// @param estimate a wrong estimate
    /// @param objective a missed objective
    /// @param dive a failed deep dive
    public record Consequence(
            Optional<List<String>> drawn,
            Optional<String> slip,
            Optional<String> estimate,
            Optional<ServiceObjective.Measure> objective,
            Optional<String> dive) {}

    public HiddenRequirement {
        levels = Set.copyOf(levels);
        asks = List.copyOf(asks);
    }

    /// Returns the requirement that this fact reveals: `PEAK`, `SPEED`, `COST`, or the id of a deep dive.
    public Optional<String> requirement() {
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

    public static String answers(List<HiddenRequirement> facts) {
        return facts.stream().map(HiddenRequirement::answer).collect(Collectors.joining(" "));
    }
}
