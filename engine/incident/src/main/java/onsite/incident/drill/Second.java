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

    /// Sums the customer journeys, excluding the monitor's checks.
    public Tally customers() {
        return Tally.sum(Journey.OF_CUSTOMERS.stream().map(this::of).toList());
    }

    /// Sums a journey's requests over a range of seconds.
    ///
    /// @param seconds the whole shift, indexed by second
    /// @param to exclusive; both ends are clamped to the shift
    public static Tally sum(List<Second> seconds, Journey journey, int from, int to) {
        int end = Math.clamp(to, 0, seconds.size());
        return Tally.sum(seconds.subList(Math.clamp(from, 0, end), end).stream()
                .map(each -> each.of(journey))
                .toList());
    }
}
