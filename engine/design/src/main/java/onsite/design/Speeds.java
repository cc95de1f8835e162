package onsite.design;

import java.util.List;
import java.util.Optional;
import onsite.simulation.design.Distribution;
import onsite.simulation.design.Kind;

/// How fast parts are in one system, for every candidate: as [Kind] has it, unless the interviewer
/// knows better.
public record Speeds(List<Known> known) {

    /// @param takes milliseconds for one request, on average
    /// @param hits the share of reads that a cache can answer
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

    /// A CDN only helps systems whose interviewer says so.
    public double hits(Kind kind) {
        return of(kind).flatMap(Known::hits).orElse(kind == Kind.CACHE ? 0.9 : kind == Kind.MEMORY ? 0.5 : 0);
    }

    private Optional<Known> of(Kind kind) {
        return known.stream().filter(each -> each.kind().equals(kind.word())).findFirst();
    }
}
