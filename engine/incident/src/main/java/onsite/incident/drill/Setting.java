package onsite.incident.drill;

import java.util.EnumMap;
import java.util.Map;

/// A numeric setting that can be changed while the shop runs.
public enum Setting {
    THREADS(1, 64, "How many requests a server handles at once."),
    CONNECTIONS(1, 32, "The size of a server's pool of database connections."),
    TIMEOUT(50, 30_000, "How many milliseconds a server waits for a service that it calls."),
    RETRIES(0, 5, "How many times a server retries a failed call."),
    MEMORY(24, 256, "The size of a server's heap in MB. Changing it restarts the servers."),
    CACHE(0, 3_600, "How many seconds catalog keeps a finished page; 0 for not at all."),
    KEY(1, 99, "The version of the API key that orders sends to payments."),
    OLDEST_KEY(1, 99, "The oldest version of the API key that payments accepts.");

    private final int least;
    private final int most;
    private final String meaning;

    Setting(int least, int most, String meaning) {
        this.least = least;
        this.most = most;
        this.meaning = meaning;
    }

    public String word() {
        return Words.of(this);
    }

    public int least() {
        return least;
    }

    public int most() {
        return most;
    }

    public String meaning() {
        return meaning;
    }

    /// Returns the default value for each service that has this setting.
    public Map<Service, Integer> usual() {
        return new EnumMap<>(
                switch (this) {
                    case THREADS -> Map.of(Service.CATALOG, 24, Service.ORDERS, 24, Service.PAYMENTS, 24);
                    case CONNECTIONS -> Map.of(Service.CATALOG, 8, Service.ORDERS, 8, Service.PAYMENTS, 8);
                    case TIMEOUT -> Map.of(Service.CATALOG, 300, Service.ORDERS, 4_000, Service.PAYMENTS, 3_000);
                    case RETRIES -> Map.of(Service.ORDERS, 0, Service.PAYMENTS, 0);
                    case MEMORY ->
                        Map.of(Service.CATALOG, 48, Service.ORDERS, 48, Service.PAYMENTS, 48, Service.MAILER, 48);
                    case CACHE -> Map.of(Service.CATALOG, 0);
                    case KEY -> Map.of(Service.ORDERS, 7);
                    case OLDEST_KEY -> Map.of(Service.PAYMENTS, 7);
                });
    }
}
