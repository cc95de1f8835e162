package onsite.systemdesign.faults;

import onsite.simulation.design.Assumptions;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.Distribution;
import onsite.systemdesign.ComponentServiceTimes;

/// One part's speed, hit rate and price in an interview. Candidates may assume better figures than the interview's, but
/// only up to twice as good, and they pay for the larger machine. Otherwise, any design could be assumed to work.
///
/// @param takes the mean service time in seconds
/// @param dollars per machine and month
/// @param isCapped whether the candidate assumed more than that
record ComponentFigures(double takes, double hits, double dollars, boolean isCapped) {
    private static final double GAIN_MAX = 2;
    private static final double ROUNDING = 1e-9;

    static ComponentFigures of(
            ComponentKind kind, Assumptions assumed, boolean hasMisses, ComponentServiceTimes speeds) {
        // Nobody can buy a faster third party, or cache what can't be cached.
        double gainMax = kind.dollars() == 0 ? 1 : GAIN_MAX;
        double usualTakes = speeds.service(kind).mean();
        double usualHits = speeds.hits(kind);
        double wantedTakes = assumed.takes().orElse(usualTakes);
        double wantedHits = hasMisses ? assumed.hits().orElse(usualHits) : usualHits;
        double takes = Math.max(wantedTakes, usualTakes / gainMax);
        double hits = wantedHits <= usualHits
                ? wantedHits
                : Math.min(wantedHits, usualHits == 0 ? 0 : 1 - (1 - usualHits) / gainMax);
        double dollars = kind.dollars() * gain(usualTakes, takes) * gain(1 - usualHits, 1 - hits);
        return new ComponentFigures(
                takes, hits, Math.rint(dollars), takes > wantedTakes + ROUNDING || hits < wantedHits - ROUNDING);
    }

    private static double gain(double usual, double assumed) {
        return assumed < usual ? usual / assumed : 1;
    }

    Distribution service() {
        return takes == 0 ? Distribution.Constant.ZERO : new Distribution.Exponential(takes);
    }
}
