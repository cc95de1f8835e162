package onsite.simulation.run;

import java.util.random.RandomGenerator;
import onsite.simulation.design.Distribution;

/// Accounts for the traffic outside a slice, at one [ServerPool].
///
/// Dividing the servers along with the traffic would be wrong: at the same utilization, two servers have far longer
/// waits than 200. So a pool that keeps up retains all its servers, and each visit gets the wait that queueing theory
/// gives for the whole. Only a saturated pool shrinks to its share, because a backlog grows and drains at the same pace
/// at any size.
///
/// The offered load predicts saturation. Retries, fallbacks and blocked servers aren't part of that, so [ExcessWork]
/// also watches for more work than the slice's share of the servers can do.
final class SlicedCapacity {
    /// What the offered load predicts, until the load or the pool changes.
    ///
    /// @param servers the slice's share of them
    /// @param freePlaces in an overloaded queue, on average. They don't depend on its length, so a slice keeps them
    private record Forecast(double servers, boolean isOverloaded, double freePlaces, QueueingDelay delay) {
        static final Forecast IDLE = new Forecast(0, false, 0, QueueingDelay.NONE);
    }

    private final double share;
    private final ExcessWork excess;
    private Forecast forecast = Forecast.IDLE;
    private boolean isSaturated;

    /// @param batch the most visits that one call causes
    SlicedCapacity(double share, int batch) {
        this.share = share;
        this.excess = new ExcessWork(batch);
    }

    /// All arguments describe the whole system.
    void expect(double rate, int allServers, int queue, Distribution service) {
        forecast = predict(rate, allServers, queue, service);
        excess.restart(service.mean());
        if (forecast.isOverloaded()) {
            saturate();
        }
    }

    private Forecast predict(double rate, int allServers, int queue, Distribution service) {
        double offered = rate * service.mean();
        double servers = allServers * share;
        if (offered >= allServers) {
            double freePlaces = offered > allServers ? allServers / (offered - allServers) : 0;
            return new Forecast(servers, true, freePlaces, QueueingDelay.NONE);
        }
        return new Forecast(servers, false, 0, QueueingDelay.of(rate, allServers, queue, service));
    }

    /// Seconds behind the traffic outside the slice; infinite if that has filled the queue.
    double sampleWait(RandomGenerator random) {
        return forecast.delay().sample(random);
    }

    boolean isSaturated() {
        return isSaturated;
    }

    void saturate() {
        isSaturated = true;
    }

    /// How many places of the whole system's queue the slice may use now.
    int usableQueue(int all) {
        if (!isSaturated) {
            return all;
        }
        double ownPlaces = all * share;
        double freePlacesOfOthers = forecast.freePlaces() * (1 - share);
        return (int) Math.ceil(ownPlaces + Math.min(ownPlaces, freePlacesOfOthers));
    }

    /// How many of the whole system's servers the slice may use now.
    int usable(int all) {
        return isSaturated ? (int) Math.ceil(all * share) : all;
    }

    /// Seconds for which a server works for others after a visit, which makes up for rounding the servers up.
    double lendingAfter(double heldSeconds) {
        double servers = forecast.servers();
        return isSaturated && servers > 0 ? heldSeconds * (Math.ceil(servers) / servers - 1) : 0;
    }

    void started() {
        excess.countVisit();
    }

    void elapsed(double seconds, int busy) {
        excess.countBusy(busy * seconds);
        addExcess((busy - forecast.servers()) * seconds);
    }

    void rejected() {
        if (isSaturated) {
            addExcess(excess.secondsPerVisit());
        }
    }

    /// Called when a visit ends and nobody waits.
    void caughtUp() {
        if (!forecast.isOverloaded() && !excess.remains()) {
            isSaturated = false;
        }
    }

    private void addExcess(double seconds) {
        boolean isBeyondChance = excess.add(seconds);
        if (isBeyondChance) {
            saturate();
        }
    }
}
