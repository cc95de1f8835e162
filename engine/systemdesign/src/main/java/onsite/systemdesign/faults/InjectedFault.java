package onsite.systemdesign.faults;

import java.util.List;
import java.util.Optional;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentOverrides;
import onsite.simulation.design.RetryPolicy;

/// A deep dive's event, applied to one design. [FaultFactory] chooses its targets.
///
/// @param design the architecture at the start of the run
/// @param hit the components that change during the run
/// @param burst extra jobs for one component
public record InjectedFault(Architecture design, List<Hit> hit, Optional<Burst> burst) {
    /// Name suffix of the cache shard that holds the hot key.
    public static final String HOT = " (hot)";

    static final String OTHERS = " (others)";

    public record Hit(String component, ComponentOverrides settings) {}

    /// @param bulk whether requests of the burst's type, the design's first, may take any time to finish
    public record Burst(String component, int jobs, boolean bulk) {}

    static InjectedFault none(Architecture design) {
        return new InjectedFault(design, List.of(), Optional.empty());
    }

    /// Returns the design with all changes applied.
    public Architecture afterward() {
        Architecture changed = design;
        for (Hit each : hit) {
            changed = changed.with(each.settings().appliedTo(changed.component(each.component())));
        }
        return changed;
    }

    /// Returns the design with room for everything that piles up in a hung part. Otherwise, it would reject new
    /// requests when it comes back.
    Architecture withRoomToCatchUp() {
        if (!hangs()) {
            return design;
        }
        Architecture changed = design;
        for (Hit each : hit) {
            Component part = design.component(each.component());
            changed = changed.with(servers(part.servers(), Component.UNLIMITED).appliedTo(part));
        }
        return changed;
    }

    static ComponentOverrides servers(int servers, int waiting) {
        return new ComponentOverrides(
                Optional.empty(), Optional.of(servers), Optional.empty(), Optional.of(waiting), Optional.empty());
    }

    public boolean hangs() {
        return hit.stream().anyMatch(each -> each.settings().servers().equals(Optional.of(0)));
    }

    /// Seconds.
    double clientTimeout() {
        return design.requests().getFirst().patience().timeout();
    }

    /// Returns this fault with clients that retry immediately.
    InjectedFault retried(int retries) {
        var patience = new RetryPolicy(
                clientTimeout(), retries, 0, false, Double.POSITIVE_INFINITY, Optional.empty(), Optional.empty(), true);
        return new InjectedFault(design.withRequests(kind -> kind.with(patience)), hit, burst);
    }
}
