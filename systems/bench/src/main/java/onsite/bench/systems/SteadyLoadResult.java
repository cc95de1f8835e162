package onsite.bench.systems;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import onsite.systems.run.LoadGenerator;
import onsite.systems.run.Traffic;
import org.HdrHistogram.Histogram;

/// Client-side measurements at a steady request rate.
///
/// @param throughput successful requests a second
/// @param latencies in nanoseconds
/// @param busyCores how many cores clients, balancer and servers kept busy together
record SteadyLoadResult(double throughput, Histogram latencies, double busyCores) {
    /// Measures after one second of warm-up.
    static SteadyLoadResult measure(Traffic traffic, int perSecond, int forSeconds) throws InterruptedException {
        BlockingQueue<LoadGenerator.Second> seconds = new LinkedBlockingQueue<>();
        try (var load = new LoadGenerator(traffic, seconds::add)) {
            load.rate(perSecond);
            seconds.take();
            load.takeLatencies();
            Duration before = cpuTime();
            long began = System.nanoTime();
            long succeeded = 0;
            for (int i = 0; i < forSeconds; i++) {
                succeeded += seconds.take().succeeded();
            }
            if (succeeded == 0) {
                throw new IllegalStateException("every request failed");
            }
            double busy = cpuTime().minus(before).toNanos();
            return new SteadyLoadResult(
                    (double) succeeded / forSeconds, load.takeLatencies(), busy / (System.nanoTime() - began));
        }
    }

    /// The CPU time of this process and its servers.
    static Duration cpuTime() {
        var self = ProcessHandle.current();
        return self.descendants()
                .map(each -> each.info().totalCpuDuration().orElse(Duration.ZERO))
                .reduce(self.info().totalCpuDuration().orElseThrow(), Duration::plus);
    }

    double millis(double percentile) {
        return latencies.getValueAtPercentile(percentile) / 1e6;
    }
}
