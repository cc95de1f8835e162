import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

public class ParkingLot implements Garage {
    private List<ParkingSpot> spots = new ArrayList<>();
    private int ticketCounter = 0;

    public ParkingLot(List<Size> sizes) {
        for (Size size : sizes) {
            ParkingSpot spot = new ParkingSpot();
            spot.setSize(size);
            spot.setFree(true);
            spots.add(spot);
        }
    }

    public List<ParkingSpot> getSpots() {
        return spots;
    }

    @Override
    public Optional<Ticket> park(Vehicle vehicle, Instant now) {
        releaseExpired(now);
        for (ParkingSpot spot : spots) {
            if (vehicle.equals(spot.getReservedFor())) {
                spot.setReservedFor(null);
                return Optional.of(createTicket(vehicle, spot, now));
            }
        }
        ParkingSpot spot = findSpot(vehicle);
        if (spot == null) {
            return Optional.empty();
        }
        spot.setFree(false);
        return Optional.of(createTicket(vehicle, spot, now));
    }

    private Ticket createTicket(Vehicle vehicle, ParkingSpot spot, Instant now) {
        ticketCounter++;
        return new Ticket(ticketCounter, vehicle, spot, now);
    }

    private ParkingSpot findSpot(Vehicle vehicle) {
        ParkingSpot best = null;
        for (ParkingSpot spot : spots) {
            if (spot.isFree() && spot.getSize().compareTo(vehicle.size()) >= 0) {
                if (best == null || spot.getSize().compareTo(best.getSize()) < 0) {
                    best = spot;
                }
            }
        }
        return best;
    }

    @Override
    public long leave(Ticket ticket, Instant now) {
        ticket.getSpot().setFree(true);
        long minutes = Duration.between(ticket.getStart(), now).toMinutes();
        long hours = minutes / 60;
        if (minutes % 60 != 0) {
            hours++;
        }
        double price = 0;
        switch (ticket.getVehicle().size()) {
            case SMALL:
                price = 2.0;
                break;
            case REGULAR:
                price = 4.0;
                break;
            case LARGE:
                price = 6.0;
                break;
        }
        return (long) (hours * price * 100);
    }

    @Override
    public boolean reserve(Vehicle vehicle, Instant until, Instant now) {
        releaseExpired(now);
        ParkingSpot spot = findSpot(vehicle);
        if (spot == null) {
            return false;
        }
        spot.setFree(false);
        spot.setReservedFor(vehicle);
        spot.setReservedUntil(until);
        return true;
    }

    private void releaseExpired(Instant now) {
        for (ParkingSpot spot : spots) {
            if (spot.getReservedFor() != null && now.isAfter(spot.getReservedUntil())) {
                spot.setReservedFor(null);
                spot.setFree(true);
            }
        }
    }
}
