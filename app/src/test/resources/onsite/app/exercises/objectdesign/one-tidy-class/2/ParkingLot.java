import java.time.*;
import java.util.*;

final class ParkingLot implements Garage {
    private final int[] free = new int[Size.values().length];

    ParkingLot(List<Size> sizes) {
        sizes.forEach(size -> free[size.ordinal()]++);
    }

    public Optional<Ticket> park(Vehicle vehicle, Instant now) {
        Size spot = take(vehicle);
        return spot == null ? Optional.empty() : Optional.of(new Ticket(spot, vehicle, now));
    }

    public long leave(Ticket ticket, Instant now) {
        free[ticket.spot().ordinal()]++;
        long hours = Math.ceilDiv(Duration.between(ticket.arrival(), now).toMinutes(), 60);
        Size size = ticket.vehicle().size();
        return hours * (size == Size.LARGE ? 600 : 400);
    }

    private Size take(Vehicle vehicle) {
        for (int i = vehicle.size().ordinal(); i < free.length; i++) {
            if (free[i] > 0) {
                free[i]--;
                return Size.values()[i];
            }
        }
        return null;
    }
}
