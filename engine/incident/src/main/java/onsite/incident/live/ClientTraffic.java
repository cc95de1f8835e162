package onsite.incident.live;

import java.util.List;
import onsite.incident.drill.Evidence;

/// The traffic from one client address in the last 30 seconds.
///
/// @param address an IP address, or `monitor`
/// @param percent of all requests
/// @param failures responses with a status of 400 or more, except declined cards
public record ClientTraffic(String address, int requests, int percent, int failures) {
    public Evidence evidence() {
        return new Evidence(
                Evidence.Kind.CLIENT,
                "",
                address,
                "%s sends %d%% of all requests, and %d of its %d failed"
                        .formatted(address, percent, failures, requests),
                List.of(
                        new Evidence.Fact(address, percent),
                        new Evidence.Fact(address + " failed", 100.0 * failures / requests)));
    }
}
