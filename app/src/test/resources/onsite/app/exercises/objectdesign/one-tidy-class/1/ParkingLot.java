import java.time.*;
import java.util.*;

final class ParkingLot implements Garage {
    private final int[] free = new int[Size.values().length];

    ParkingLot(List<Size> sizes) {
        sizes.forEach(size -> free[size.ordinal()]++);
    }

    public Optional<Ticket> park(Vehicle vehicle) {
        Size spot = take(vehicle);
        return spot == null ? Optional.empty() : Optional.of(new Ticket(spot));
    }

    public void leave(Ticket ticket) {
        free[ticket.spot().ordinal()]++;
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
