package onsite.incident.drill;

import java.util.List;
import java.util.Map;

/// The requests that ended in one second of a shift.
///
/// @param at 0 for the first one
public record PerSecondTraffic(int at, Map<UserJourney, RequestStats> tallies) {
    public PerSecondTraffic {
        tallies = Map.copyOf(tallies);
    }

    public RequestStats of(UserJourney journey) {
        return tallies.getOrDefault(journey, RequestStats.NONE);
    }

    /// Sums the customer journeys, excluding the monitor's checks.
    public RequestStats customers() {
        return RequestStats.sum(UserJourney.OF_CUSTOMERS.stream().map(this::of).toList());
    }

    /// Sums a journey's requests over a range of seconds.
    ///
    /// @param seconds the whole shift, indexed by second
    /// @param to exclusive; both ends are clamped to the shift
    public static RequestStats sum(List<PerSecondTraffic> seconds, UserJourney journey, int from, int to) {
        int end = Math.clamp(to, 0, seconds.size());
        return RequestStats.sum(seconds.subList(Math.clamp(from, 0, end), end).stream()
                .map(each -> each.of(journey))
                .toList());
    }
}
