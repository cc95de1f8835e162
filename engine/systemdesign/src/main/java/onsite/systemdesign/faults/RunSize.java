package onsite.systemdesign.faults;

import java.util.List;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.OfferedLoad;
import onsite.simulation.design.ScheduledChange;

/// Chooses how much time and traffic an interview simulates, so that a run takes about a second at any scale.
final class RunSize {
    /// The visits to components that a run aims for.
    private static final double VISITS = 3e5;

    /// A run with more visits gets a slice.
    private static final double VISITS_MAX = 6e5;

    private static final double SECONDS_MIN = 5;
    private static final double SECONDS_MAX = 120;

    /// A run lasts at least this many of its longest service times.
    private static final double SETTLING = 20;

    private RunSize() {}

    static double seconds(Architecture design) {
        OfferedLoad load = OfferedLoad.of(design);
        double slowest = load.callersFirst().stream()
                .mapToDouble(part -> part.service().mean())
                .max()
                .orElse(0);
        return Math.clamp(Math.max(VISITS / load.total(), SETTLING * slowest), SECONDS_MIN, SECONDS_MAX);
    }

    /// Gives a run a slice of its traffic, if the whole would take too long.
    static Architecture sliced(Architecture run) {
        double usual = OfferedLoad.of(run).total();
        double visits = usual * (run.warmup() + run.duration());
        for (ScheduledChange event : run.events()) {
            if (event instanceof ScheduledChange.Jobs jobs) {
                visits += jobs.count();
            } else if (event instanceof ScheduledChange.Traffic) {
                visits +=
                        (OfferedLoad.of(run.at(event.at())).total() - usual) * Math.min(event.lasts(), run.duration());
            }
        }
        return visits <= VISITS_MAX ? run : run.withSlice(1 / roundedToOneDigit(visits / VISITS));
    }

    /// The run at peak load.
    static Architecture atPeak(Architecture design) {
        double seconds = seconds(design);
        return sliced(design.during(List.of(), seconds / 10, seconds));
    }

    private static double roundedToOneDigit(double number) {
        double unit = Math.pow(10, Math.floor(Math.log10(number)));
        return unit * Math.rint(number / unit);
    }
}
