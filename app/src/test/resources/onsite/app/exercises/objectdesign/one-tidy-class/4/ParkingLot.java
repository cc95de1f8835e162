import java.time.*;
import java.util.*;

final class ParkingLot implements Garage {
    private final int[] free = new int[Size.values().length];
    private final Map<Vehicle, Hold> holds = new HashMap<>();

    ParkingLot(List<Size> sizes) {
        sizes.forEach(size -> free[size.ordinal()]++);
    }

    public Optional<Ticket> park(Vehicle vehicle, Instant now) {
        expire(now);
        Size spot = holds.containsKey(vehicle) ? holds.remove(vehicle).spot() : take(vehicle);
        return spot == null ? Optional.empty() : Optional.of(new Ticket(spot, vehicle, now));
    }

    public long leave(Ticket ticket, Instant now) {
        free[ticket.spot().ordinal()]++;
        long hours = Math.ceilDiv(Duration.between(ticket.arrival(), now).toMinutes(), 60);
        Size size = ticket.vehicle().size();
        return hours * (size == Size.LARGE ? 600 : size == Size.SMALL ? 200 : 400);
    }

    public boolean reserve(Vehicle vehicle, Instant until, Instant now) {
        expire(now);
        Size spot = take(vehicle);
        if (spot != null) {
            holds.put(vehicle, new Hold(spot, until));
        }
        return spot != null;
    }

    private void expire(Instant now) {
        for (var all = holds.values().iterator(); all.hasNext(); ) {
            Hold hold = all.next();
            if (now.isAfter(hold.until())) {
                free[hold.spot().ordinal()]++;
                all.remove();
            }
        }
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
