package onsite.simulation.run;

import java.util.random.RandomGenerator;
import onsite.simulation.design.Distribution;
import onsite.simulation.theory.QueueingFormulas;

/// The wait that queueing theory predicts at a pool that keeps up with its load.
///
/// @param rejectionChance that a visit finds the queue full
/// @param waitChance that a visit finds every server busy
/// @param meanSeconds of the visits that wait
/// @param longestSeconds the time to work off a full queue
record QueueingDelay(double rejectionChance, double waitChance, double meanSeconds, double longestSeconds) {
    static final QueueingDelay NONE = new QueueingDelay(0, 0, 0, 0);

    /// Nobody waits if there are this many standard deviations of idle servers.
    private static final double AMPLE = 6;

    /// Longer queues count as unlimited.
    private static final int QUEUE_MAX = 1_000_000;

    /// @param rate visits per second; fewer than the servers can handle
    static QueueingDelay of(double rate, int servers, int queue, Distribution service) {
        double offered = rate * service.mean();
        boolean hasAmpleServers = offered + AMPLE * (1 + Math.sqrt(offered)) < servers;
        if (offered == 0 || hasAmpleServers) {
            return NONE;
        }
        double waitChance = QueueingFormulas.erlangC(offered, servers);
        // The Allen–Cunneen approximation, which is exact for exponential service.
        double meanSeconds = service.mean() / (servers - offered) * (1 + service.variation()) / 2;
        double longestSeconds = queue * service.mean() / servers;
        return new QueueingDelay(
                chanceOfFullQueue(rate, servers, queue, service), waitChance, meanSeconds, longestSeconds);
    }

    private static double chanceOfFullQueue(double rate, int servers, int queue, Distribution service) {
        if (queue == 0) {
            return QueueingFormulas.erlangB(rate * service.mean(), servers);
        }
        if (queue > QUEUE_MAX) {
            return 0;
        }
        return QueueingFormulas.limited(rate, service.mean(), servers, queue).rejected();
    }

    /// One visit's wait in seconds; infinite if the queue is full.
    double sample(RandomGenerator random) {
        if (waitChance == 0) {
            return 0;
        }
        double draw = random.nextDouble();
        if (draw < rejectionChance) {
            return Double.POSITIVE_INFINITY;
        }
        boolean waits = draw < waitChance && longestSeconds > 0;
        // The remainder of an exponential time has the truncated exponential distribution.
        return waits ? meanSeconds * random.nextExponential() % longestSeconds : 0;
    }
}
