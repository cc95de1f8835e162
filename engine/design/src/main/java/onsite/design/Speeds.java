package onsite.design;

import java.util.List;
import java.util.Optional;
import onsite.simulation.design.Distribution;
import onsite.simulation.design.Kind;

/// Service times and cache hit rates in one system, the same for every candidate: the defaults of [Kind], unless the
/// interview overrides them.
public record Speeds(List<Known> known) {

    /// An override for one component kind.
    ///
    /// @param takes the mean service time in milliseconds
    /// @param hits the cache hit rate
    public record Known(String kind, Optional<Double> takes, Optional<Double> hits) {
        public Known {
            Need.kind(kind);
        }
    }

    public Speeds {
        known = List.copyOf(known);
    }

    public static boolean isCache(Kind kind) {
        return kind == Kind.CACHE || kind == Kind.MEMORY || kind == Kind.CDN;
    }

    public Distribution service(Kind kind) {
        return of(kind).flatMap(Known::takes)
                .<Distribution>map(millis -> new Distribution.Exponential(millis / 1_000))
                .orElse(kind.service());
    }

    /// Returns the cache hit rate. A CDN's is 0 unless the interview overrides it.
    public double hits(Kind kind) {
        return of(kind).flatMap(Known::hits).orElse(kind == Kind.CACHE ? 0.9 : kind == Kind.MEMORY ? 0.5 : 0);
    }

    private Optional<Known> of(Kind kind) {
        return known.stream().filter(each -> each.kind().equals(kind.word())).findFirst();
    }
}
