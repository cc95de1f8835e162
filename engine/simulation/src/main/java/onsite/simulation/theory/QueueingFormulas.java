package onsite.simulation.theory;

/// Closed forms from queueing theory, for Poisson arrivals.
///
/// Rates are per second, and times are in seconds.
public final class QueueingFormulas {
    private QueueingFormulas() {}

    /// The chance that a request finds all servers busy, and leaves (Erlang B). It only depends on
    /// the mean service time, not on the distribution.
    ///
    /// @param offered rate × service time: how many servers would be busy if there were enough
    public static double erlangB(double offered, int servers) {
        double blocked = 1;
        for (int n = 1; n <= servers; n++) {
            blocked = offered * blocked / (n + offered * blocked);
        }
        return blocked;
    }

    /// The chance that a request finds all servers busy, and waits (Erlang C).
    ///
    /// @param offered less than `servers`
    public static double erlangC(double offered, int servers) {
        double blocked = erlangB(offered, servers);
        return blocked / (1 - offered / servers * (1 - blocked));
    }

    /// The mean wait in M/M/c.
    public static double waitMMc(double rate, double service, int servers) {
        return erlangC(rate * service, servers) * service / (servers - rate * service);
    }

    /// The mean wait in M/G/1 (Pollaczek–Khinchine).
    ///
    /// @param variation the squared coefficient of variation of the service time
    public static double waitMG1(double rate, double service, double variation) {
        double busy = rate * service;
        return busy * service * (1 + variation) / (2 * (1 - busy));
    }

    /// M/M/c/K: requests that find the queue full are rejected.
    ///
    /// @param rejected a share from 0 to 1
    /// @param meanWait of the others
    public record Limited(double rejected, double meanWait) {}

    /// @param queue how many requests can wait; at least 1
    public static Limited limited(double rate, double service, int servers, int queue) {
        double ratio = rate * service / servers;
        // The chance of n waiting requests is proportional to ratio^n. For a ratio above 1, we
        // divide all of them by the largest, so that none becomes infinite.
        int scale = ratio > 1 ? queue : 0;
        // Erlang B is the chance that all servers are busy if nobody ever waits.
        double sum = Math.pow(ratio, -scale) / erlangB(rate * service, servers);
        double waiting = 0;
        double last = 0;
        for (int n = 1; n <= queue; n++) {
            last = Math.pow(ratio, n - scale);
            sum += last;
            waiting += n * last;
        }
        double rejected = last / sum;
        return new Limited(rejected, waiting / sum / (rate * (1 - rejected)));
    }
}
