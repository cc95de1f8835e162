package onsite.design;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Component;
import onsite.simulation.design.Demand;
import onsite.simulation.design.Kind;

/// Finds the component that a cache [Fault] hits instead in a design without a cache.
final class StandIn {
    /// A cache that gets a smaller fraction of the requests counts as unused.
    private static final double USED = 0.02;

    private static final Set<Kind> STORES = Set.of(Kind.DATABASE, Kind.STORAGE);

    private StandIn() {}

    /// Returns the busiest data store, or empty if the design uses a cache.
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
