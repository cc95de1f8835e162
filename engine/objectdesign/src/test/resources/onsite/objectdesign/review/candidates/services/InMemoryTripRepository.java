import java.util.HashMap;
import java.util.Map;

class InMemoryTripRepository implements TripRepository {
    private final Map<Ride, Trip> trips = new HashMap<>();

    @Override
    public void save(Trip trip) {
        trips.put(trip.ride(), trip);
    }

    @Override
    public Trip findByRide(Ride ride) {
        return trips.get(ride);
    }

    @Override
    public void delete(Trip trip) {
        trips.remove(trip.ride());
    }
}
