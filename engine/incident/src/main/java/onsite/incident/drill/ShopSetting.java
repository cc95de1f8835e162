package onsite.incident.drill;

import static onsite.incident.drill.ShopService.CATALOG;
import static onsite.incident.drill.ShopService.MAILER;
import static onsite.incident.drill.ShopService.ORDERS;
import static onsite.incident.drill.ShopService.PAYMENTS;

import java.util.EnumMap;
import java.util.Map;
import onsite.exercise.KebabCaseEnum;

/// A numeric setting that can be changed while the shop runs.
public enum ShopSetting implements KebabCaseEnum {
    THREADS(1, 64, "How many requests a server handles at once."),
    CONNECTIONS(1, 32, "The size of a server's pool of database connections."),
    TIMEOUT(50, 30_000, "How many milliseconds a server waits for a service that it calls."),
    RETRIES(0, 5, "How many times a server retries a failed call."),
    MEMORY(24, 256, "The size of a server's heap in MB. Changing it restarts the servers."),
    CACHE(0, 3_600, "How many seconds catalog caches a rendered page; 0 turns caching off."),
    KEY(1, 99, "The version of the API key that orders sends to payments."),
    OLDEST_KEY(1, 99, "The oldest version of the API key that payments accepts.");

    private final int least;
    private final int most;
    private final String meaning;

    ShopSetting(int least, int most, String meaning) {
        this.least = least;
        this.most = most;
        this.meaning = meaning;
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
    public Map<ShopService, Integer> defaults() {
        return new EnumMap<>(
                switch (this) {
                    case THREADS -> Map.of(CATALOG, 24, ORDERS, 24, PAYMENTS, 24);
                    case CONNECTIONS -> Map.of(CATALOG, 8, ORDERS, 8, PAYMENTS, 8);
                    case TIMEOUT -> Map.of(CATALOG, 300, ORDERS, 4_000, PAYMENTS, 3_000);
                    case RETRIES -> Map.of(ORDERS, 0, PAYMENTS, 0);
                    case MEMORY -> Map.of(CATALOG, 48, ORDERS, 48, PAYMENTS, 48, MAILER, 48);
                    case CACHE -> Map.of(CATALOG, 0);
                    case KEY -> Map.of(ORDERS, 7);
                    case OLDEST_KEY -> Map.of(PAYMENTS, 7);
                });
    }
}
