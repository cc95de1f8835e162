package onsite.systemdesign.faults;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.OfferedLoad;

/// Finds the component that a cache [InjectedFault] hits instead in a design without a cache.
public final class FallbackFaultTarget {
    /// A cache that gets a smaller fraction of the requests counts as unused.
    private static final double USED = 0.02;

    private static final Set<ComponentKind> STORES = Set.of(ComponentKind.DATABASE, ComponentKind.STORAGE);

    private FallbackFaultTarget() {}

    /// Returns the busiest data store, or empty if the design uses a cache.
    public static Optional<Component> forCache(Architecture design) {
        OfferedLoad demand = OfferedLoad.of(design);
        boolean hasCache = demand.callersFirst().stream()
                .filter(each -> CandidateDesign.kind(each) == ComponentKind.CACHE)
                .anyMatch(each -> demand.rate(each.name()) >= USED * DesignSimulator.load(design));
        return demand.callersFirst().stream()
                .filter(each -> !hasCache && STORES.contains(CandidateDesign.kind(each)))
                .max(Comparator.comparingDouble(each -> demand.rate(each.name())));
    }
}
