import java.time.*;
import java.util.*;

final class ParkingLot implements Garage {
    private final List<Spot> spots;
    private final Cashier cashier;

    ParkingLot(List<Size> sizes) {
        spots = sizes.stream().map(Spot::new).toList();
        cashier = new Cashier();
    }

    public Optional<Ticket> park(Vehicle vehicle, Instant now) {
        Optional<Spot> best = spots.stream().filter(it -> it.accepts(vehicle)).min(Comparator.comparing(Spot::size));
        best.ifPresent(Spot::take);
        return best.map(spot -> new Ticket(spot, vehicle, now));
    }

    public long leave(Ticket ticket, Instant now) {
        ticket.spot().release();
        return cashier.charge(ticket, now);
    }
}
