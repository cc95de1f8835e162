import java.time.*;
import java.util.*;

final class Cashier {
    private final Map<Size, Tariff> tariffs = new EnumMap<>(Size.class);

    Cashier() {
        tariffs.put(Size.SMALL, new HourlyTariff(200));
        tariffs.put(Size.REGULAR, new HourlyTariff(400));
        tariffs.put(Size.LARGE, new HourlyTariff(600));
    }

    long charge(Ticket ticket, Instant now) {
        return tariffs.get(ticket.vehicle().size()).fee(Duration.between(ticket.arrival(), now));
    }
}
