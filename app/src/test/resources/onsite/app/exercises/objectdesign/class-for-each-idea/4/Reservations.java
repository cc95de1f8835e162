import java.time.*;
import java.util.*;

final class Reservations {
    private record Hold(Spot spot, Instant until) {}

    private final Map<Vehicle, Hold> holds = new HashMap<>();

    void hold(Vehicle vehicle, Spot spot, Instant until) {
        holds.put(vehicle, new Hold(spot, until));
    }

    Optional<Spot> claim(Vehicle vehicle) {
        return Optional.ofNullable(holds.remove(vehicle)).map(Hold::spot);
    }

    void expire(Instant now) {
        for (var all = holds.values().iterator(); all.hasNext(); ) {
            Hold hold = all.next();
            if (now.isAfter(hold.until())) {
                hold.spot().release();
                all.remove();
            }
        }
    }
}
