package onsite.bench.systems;

import java.util.List;
import java.util.Locale;
import onsite.systems.run.Traffic;

/// Generates an architecture file for `onsite design simulate` from measurements of a running system.
///
/// All processes share the cores of one machine. A request is passed from thread to thread, and each one needs a core
/// for a short time. So requests share the component `cores` in time slices. The rest of their time they wait for
/// something else, such as a timer or the network.
record SimulationModel(List<Kind> kinds, int cores) {
    /// The length of a time slice.
    private static final double TURN_MILLIS = 0.02;

    /// The 99th percentile of the normal distribution, in standard deviations.
    private static final double Z99 = 2.326;

    /// CPU time can exceed the latency, because some of it is spent in parallel. At most this share of the median
    /// counts as sequential.
    private static final double BUSY_MAX = 0.9;

    /// One kind of request.
    ///
    /// @param share of all requests, from 0 to 1
    /// @param cpuMillis processor time in all processes
    /// @param p50Millis the median latency at a low load
    /// @param p99Millis the 99th percentile at a low load
    record Kind(String name, double share, double cpuMillis, double p50Millis, double p99Millis) {
        /// Measures a system that gets only this kind of request.
        ///
        /// Even without requests, servers need some processor time. So we measure two loads: the
        /// difference is what the requests need.
        static Kind measure(String name, double share, Traffic traffic, int perSecond, int seconds)
                throws InterruptedException {
            var few = SteadyLoadResult.measure(traffic, Math.max(1, perSecond / 4), seconds);
            var more = SteadyLoadResult.measure(traffic, perSecond, seconds);
            double cpuSeconds = (more.busyCores() - few.busyCores()) / (more.throughput() - few.throughput());
            return new Kind(name, share, 1000 * cpuSeconds, more.millis(50), more.millis(99));
        }

        /// Its wait is lognormal. Together with the processor time, it has the measured median and
        /// 99th percentile.
        private String component() {
            double busy = Math.clamp(cpuMillis, 0, BUSY_MAX * p50Millis);
            double median = p50Millis - busy;
            double sigma = Math.log((p99Millis - busy) / median) / Z99;
            double parallel = cpuMillis - busy;
            return String.format(
                    Locale.ROOT,
                    "  %s: {servers: 1000, service: lognormal %.3fms %.2f, calls: [{to: cores, times: %d}%s]}%n",
                    name,
                    median * Math.exp(sigma * sigma / 2),
                    sigma,
                    turns(busy),
                    parallel < TURN_MILLIS ? "" : ", {to: cores, times: " + turns(parallel) + ", wait: false}");
        }

        private static long turns(double millis) {
            return Math.max(1, Math.round(millis / TURN_MILLIS));
        }

        private String call() {
            return String.format(Locale.ROOT, "{to: %s, share: %.4f}", name, share);
        }
    }

    SimulationModel {
        kinds = List.copyOf(kinds);
    }

    /// Scales the CPU times so that all cores are busy at full speed. A busy server wakes up less often than an
    /// idle one, so it needs less per request.
    SimulationModel calibrated(double fullSpeed) {
        double measured =
                kinds.stream().mapToDouble(kind -> kind.share * kind.cpuMillis).sum();
        double factor = 1000 * cores / fullSpeed / measured;
        return new SimulationModel(
                kinds.stream()
                        .map(kind -> new Kind(
                                kind.name, kind.share, factor * kind.cpuMillis, kind.p50Millis, kind.p99Millis))
                        .toList(),
                cores);
    }

    String file(int perSecond) {
        var text = new StringBuilder();
        text.append("load: {rate: ").append(perSecond).append("/s, arrivals: constant}\n");
        text.append("run: {warmup: 5s, duration: 60s}\n");
        text.append("entry: balancer\n");
        text.append("components:\n");
        text.append("  balancer: {servers: 1000, service: constant 0ms, calls: [");
        text.append(String.join(", ", kinds.stream().map(Kind::call).toList())).append("]}\n");
        kinds.forEach(kind -> text.append(kind.component()));
        text.append("  cores: {servers: ").append(cores);
        text.append(", service: constant ").append(TURN_MILLIS).append("ms}\n");
        return text.toString();
    }
}
