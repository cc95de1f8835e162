package onsite.systems.run;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import onsite.systems.blocks.http.PooledHttpClient;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/// Sends requests at a steady rate, however slowly the system answers ("open loop").
///
/// The clock of a request starts when it was due, not when it was sent. Otherwise a server that
/// stalls for a second would delay a thousand requests and look bad for only one of them. Gil Tene
/// calls that mistake coordinated omission.
public final class LoadGenerator implements AutoCloseable {
    /// One second's statistics. Latencies are those of successful requests.
    ///
    /// @param rejected how many of the failed ones got the status 429
    public record Second(long succeeded, long failed, long rejected, double medianMillis, double p99Millis) {
        /// A second without rejections.
        public Second(long succeeded, long failed, double medianMillis, double p99Millis) {
            this(succeeded, failed, 0, medianMillis, p99Millis);
        }
    }

    private static final long SECOND = 1_000_000_000L;

    /// Limit on requests in flight; further ones fail immediately. Each may need three file descriptors: one here,
    /// and two in the load balancer.
    private static final int WAITING_MAX = 1000;

    private final Traffic traffic;
    private final Consumer<Second> report;
    private final Recorder latencies = new Recorder(3);
    private final Histogram untaken = new Histogram(3);
    private final LongAdder failures = new LongAdder();
    private final LongAdder rejections = new LongAdder();
    private final Semaphore waiting = new Semaphore(WAITING_MAX);
    private final Thread clock;
    private volatile int rate;
    private volatile boolean hot;
    private volatile boolean closed;

    /// @param report receives the statistics of each second under load
    public LoadGenerator(Traffic traffic, Consumer<Second> report) {
        this.traffic = traffic;
        this.report = report;
        clock = Thread.ofPlatform().daemon().name("load").start(this::run);
    }

    /// @param perSecond 0 to pause
    public void rate(int perSecond) {
        rate = perSecond;
        LockSupport.unpark(clock);
    }

    /// Turns hot-key traffic on or off: all clients request the same thing.
    public void hot(boolean on) {
        hot = on;
    }

    private void run() {
        // Virtual threads that wait for class initialization pin their carriers. If all carriers are pinned, the
        // initializing thread never runs. So a platform thread sends the first request.
        request(System.nanoTime());
        long due = System.nanoTime();
        long reportAt = due + SECOND;
        while (!closed) {
            int now = rate;
            if (now == 0) {
                LockSupport.park();
                due = System.nanoTime();
                reportAt = due + SECOND;
                continue;
            }
            LockSupport.parkNanos(due - System.nanoTime());
            while (due <= System.nanoTime() && due < reportAt) {
                long dueThen = due;
                Thread.ofVirtual().start(() -> request(dueThen));
                due += SECOND / now;
            }
            if (System.nanoTime() >= reportAt) {
                report.accept(second());
                reportAt += SECOND;
            }
        }
    }

    private void request(long due) {
        if (!waiting.tryAcquire()) {
            failures.increment();
            return;
        }
        try {
            traffic.request(hot);
            latencies.recordValue(System.nanoTime() - due);
        } catch (PooledHttpClient.Rejected e) {
            rejections.increment();
        } catch (Exception e) {
            failures.increment();
        } finally {
            waiting.release();
        }
    }

    private Second second() {
        Histogram all = latencies.getIntervalHistogram();
        synchronized (untaken) {
            untaken.add(all);
        }
        long rejected = rejections.sumThenReset();
        return new Second(
                all.getTotalCount(),
                failures.sumThenReset() + rejected,
                rejected,
                all.getValueAtPercentile(50) / 1e6,
                all.getValueAtPercentile(99) / 1e6);
    }

    /// Latencies in nanoseconds, of all whole seconds since the last call.
    public Histogram takeLatencies() {
        synchronized (untaken) {
            Histogram taken = untaken.copy();
            untaken.reset();
            return taken;
        }
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(clock);
        traffic.close();
    }
}
