package onsite.systemdesign;

import java.util.List;
import java.util.Optional;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.Distribution;

/// Service times and cache hit rates in one system, the same for every candidate: the defaults of [ComponentKind],
/// unless the interview overrides them.
public record ComponentServiceTimes(List<Known> known) {

    /// An override for one component kind.
    ///
    /// @param takes the mean service time in milliseconds
    /// @param hits the cache hit rate
    /// @param effect what a call does that mustn't happen twice, to follow "Each call": `charges a card`
    public record Known(String kind, Optional<Double> takes, Optional<Double> hits, Optional<String> effect) {
        public Known {
            RequestPathRequirement.kind(kind);
        }
    }

    public ComponentServiceTimes {
        known = List.copyOf(known);
    }

    public static boolean isCache(ComponentKind kind) {
        return kind == ComponentKind.CACHE || kind == ComponentKind.MEMORY || kind == ComponentKind.CDN;
    }

    public Distribution service(ComponentKind kind) {
        return of(kind).flatMap(Known::takes)
                .<Distribution>map(millis -> new Distribution.Exponential(millis / 1_000))
                .orElse(kind.service());
    }

    /// Returns the cache hit rate. A CDN's is 0 unless the interview overrides it.
    public double hits(ComponentKind kind) {
        return of(kind).flatMap(Known::hits)
                .orElse(kind == ComponentKind.CACHE ? 0.9 : kind == ComponentKind.MEMORY ? 0.5 : 0);
    }

    public Optional<String> effect(ComponentKind kind) {
        return of(kind).flatMap(Known::effect);
    }

    private Optional<Known> of(ComponentKind kind) {
        return known.stream().filter(each -> each.kind().equals(kind.id())).findFirst();
    }
}
