package onsite.migrations.rounds;

import java.util.Optional;
import java.util.StringJoiner;
import onsite.coach.mock.StatedCost;
import onsite.exercise.text.HumanFormat;

/// Time and space complexity in submission notation, such as `n log n`; empty if not stated.
///
/// @param space may also be in the candidate's own variables
/// @param timeAsSaid the candidate's expression, such as `n log k`; empty if `time` says the same
/// @param spaceAsSaid likewise
record Costs(String time, String space, String timeAsSaid, String spaceAsSaid) {
    public static final Costs NONE = new Costs("", "");

    public Costs(String time, String space) {
        this(time, space, "", "");
    }

    public Optional<StatedCost> statedTime() {
        return StatedCost.of(time, timeAsSaid);
    }

    /// Empty for a space in the candidate's own variables.
    public Optional<StatedCost> statedSpace() {
        return StatedCost.of(space, spaceAsSaid);
    }

    /// The time in the candidate's words, without the O.
    public String timeWords() {
        return timeAsSaid.isEmpty() ? HumanFormat.growth(time) : timeAsSaid;
    }

    /// Such as `O(n) time and O(1) space.`
    public String sentence() {
        var parts = new StringJoiner(" and ", "", ".").setEmptyValue("");
        if (!time.isEmpty()) {
            parts.add("O(" + timeWords() + ") time");
        }
        if (!space.isEmpty()) {
            parts.add("O(" + (spaceAsSaid.isEmpty() ? HumanFormat.growth(space) : spaceAsSaid) + ") space");
        }
        return parts.toString();
    }
}
