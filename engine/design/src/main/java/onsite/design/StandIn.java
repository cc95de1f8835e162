package onsite.design;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Component;
import onsite.simulation.design.Demand;
import onsite.simulation.design.Kind;

/// Finds the part that a [Fault] hits in a design that lacks the one it's aimed at.
final class StandIn {
    /// A cache that gets a smaller share of the requests is just for show.
    private static final double USED = 0.02;

    private static final Set<Kind> STORES = Set.of(Kind.DATABASE, Kind.STORAGE);

    private StandIn() {}

    /// The busiest store; empty if the design uses a cache.
    static Optional<Component> forCache(Architecture design) {
        Demand demand = Demand.of(design);
        boolean hasCache = demand.callersFirst().stream()
                .filter(each -> Drawing.kind(each) == Kind.CACHE)
                .anyMatch(each -> demand.rate(each.name()) >= USED * Trial.load(design));
        return demand.callersFirst().stream()
                .filter(each -> !hasCache && STORES.contains(Drawing.kind(each)))
                .max(Comparator.comparingDouble(each -> demand.rate(each.name())));
    }
}
