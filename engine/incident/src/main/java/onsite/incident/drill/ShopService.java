package onsite.incident.drill;

import onsite.exercise.KebabCaseEnum;

/// One of the shop's services. Each of its servers is a process, with a name such as `orders-2`.
public enum ShopService implements KebabCaseEnum {
    CATALOG(1, 3, 16),
    ORDERS(2, 4, 41),
    PAYMENTS(1, 3, 8),
    /// Sends confirmations in order, so it has only one server.
    MAILER(1, 1, 5);

    private final int servers;
    private final int serversMax;
    private final int release;

    ShopService(int servers, int serversMax, int release) {
        this.servers = servers;
        this.serversMax = serversMax;
        this.release = release;
    }

    /// @param name the name of a service, or of one of its servers
    /// @throws IllegalArgumentException if there is no such service
    public static ShopService of(String name) {
        return DrillValueParser.parse(ShopService.class, name.replaceFirst("-\\d$", ""), "service");
    }

    /// @param number from 1
    public String server(int number) {
        return id() + "-" + number;
    }

    boolean serves(UserJourney journey) {
        return switch (journey) {
            case BROWSE, CHECK -> this == CATALOG;
            case BUY, STATEMENT -> this == ORDERS || this == PAYMENTS;
            case CONFIRMATION -> this == MAILER;
        };
    }

    /// The default number of servers.
    public int servers() {
        return servers;
    }

    public int serversMax() {
        return serversMax;
    }

    /// Its release number in drills that don't change it.
    int release() {
        return release;
    }
}
