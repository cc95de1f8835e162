import java.time.*;
import java.util.*;

final class ParkingLot implements Garage {
    private final SpotAllocator allocator;
    private final Cashier cashier;
    private final Reservations reservations;

    ParkingLot(List<Size> sizes) {
        allocator = new SpotAllocator(sizes);
        cashier = new Cashier();
        reservations = new Reservations();
    }

    public Optional<Ticket> park(Vehicle vehicle, Instant now) {
        reservations.expire(now);
        Optional<Spot> best = reservations.claim(vehicle).or(() -> allocator.allocate(vehicle));
        return best.map(spot -> new Ticket(spot, vehicle, now));
    }

    public long leave(Ticket ticket, Instant now) {
        ticket.spot().release();
        return cashier.charge(ticket, now);
    }

    public boolean reserve(Vehicle vehicle, Instant until, Instant now) {
        reservations.expire(now);
        Optional<Spot> best = allocator.allocate(vehicle);
        best.ifPresent(spot -> reservations.hold(vehicle, spot, until));
        return best.isPresent();
    }
}
