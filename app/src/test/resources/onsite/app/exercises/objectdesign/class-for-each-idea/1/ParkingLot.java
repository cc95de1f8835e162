import java.time.*;
import java.util.*;

final class ParkingLot implements Garage {
    private final List<Spot> spots;

    ParkingLot(List<Size> sizes) {
        spots = sizes.stream().map(Spot::new).toList();
    }

    public Optional<Ticket> park(Vehicle vehicle) {
        Optional<Spot> best = spots.stream().filter(it -> it.accepts(vehicle)).min(Comparator.comparing(Spot::size));
        best.ifPresent(Spot::take);
        return best.map(spot -> new Ticket(spot));
    }

    public void leave(Ticket ticket) {
        ticket.spot().release();
    }
}
