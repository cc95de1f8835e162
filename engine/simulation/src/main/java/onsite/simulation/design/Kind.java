package onsite.simulation.design;

import java.util.Locale;

/// What a component is. This decides its price, and its speed if the file doesn't give one. All
/// numbers are round ones for practice.
public enum Kind {
    BALANCER(2, 50, 0.1),
    SERVICE(4, 75, 2),
    /// Holds the open connections of clients.
    SOCKETS(4, 75, 1),
    WORKER(4, 75, 5),
    QUEUE(4, 150, 0.1),
    CACHE(1, 250, 0.2),
    /// A cache inside each server of a service.
    MEMORY(1, 0, 0.02),
    CDN(16, 100, 5),
    DATABASE(32, 1000, 5),
    /// A search index, or a geospatial one.
    INDEX(8, 250, 20),
    STORAGE(32, 500, 30),
    /// Connections or threads, which cost nothing.
    POOL(1, 0, 0),
    /// Somebody else's service.
    EXTERNAL(1, 0, 50);

    private final int slots;
    private final double dollars;
    private final double millis;

    Kind(int slots, double dollars, double millis) {
        this.slots = slots;
        this.dollars = dollars;
        this.millis = millis;
    }

    /// How many requests one machine serves at once, unless the file says so.
    public int slots() {
        return slots;
    }

    /// What a machine costs per month.
    public double dollars() {
        return dollars;
    }

    /// How long a request takes, unless the file says so.
    public Distribution service() {
        return millis == 0 ? Distribution.Constant.ZERO : new Distribution.Exponential(millis / 1_000);
    }

    /// As in a file.
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
