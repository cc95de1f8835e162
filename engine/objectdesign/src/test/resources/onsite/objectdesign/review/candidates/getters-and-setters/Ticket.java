import java.time.Instant;

public class Ticket {
    private final int id;
    private final Vehicle vehicle;
    private final ParkingSpot spot;
    private final Instant start;

    public Ticket(int id, Vehicle vehicle, ParkingSpot spot, Instant start) {
        this.id = id;
        this.vehicle = vehicle;
        this.spot = spot;
        this.start = start;
    }

    public int getId() {
        return id;
    }

    public Vehicle getVehicle() {
        return vehicle;
    }

    public ParkingSpot getSpot() {
        return spot;
    }

    public Instant getStart() {
        return start;
    }
}
