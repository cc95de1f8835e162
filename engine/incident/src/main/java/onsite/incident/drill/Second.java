package onsite.incident.drill;

import java.util.List;
import java.util.Map;

/// The requests that ended in one second of a shift.
///
/// @param at 0 for the first one
public record Second(int at, Map<Journey, Tally> tallies) {
    public Second {
        tallies = Map.copyOf(tallies);
    }

    public Tally of(Journey journey) {
        return tallies.getOrDefault(journey, Tally.NONE);
    }

    /// All journeys but the monitor's.
    public Tally customers() {
        return Tally.sum(Journey.OF_CUSTOMERS.stream().map(this::of).toList());
    }

    /// @param seconds of a whole shift, so that each one is at its own index
    /// @param to exclusive; both ends may be outside of the shift
    public static Tally sum(List<Second> seconds, Journey journey, int from, int to) {
        int end = Math.clamp(to, 0, seconds.size());
        return Tally.sum(seconds.subList(Math.clamp(from, 0, end), end).stream()
                .map(each -> each.of(journey))
                .toList());
    }
}
