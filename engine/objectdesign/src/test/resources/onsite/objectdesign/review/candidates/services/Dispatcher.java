import java.util.Optional;
import java.util.UUID;

public class Dispatcher implements RideApp {
    private final DriverRepositoryImpl driverRepository = new DriverRepositoryImpl();
    private final TripRepository tripRepository = new InMemoryTripRepository();
    private final PricingService pricingService = new PricingServiceImpl();
    private final MatchingService matchingService = new MatchingService(driverRepository);

    @Override
    public void report(String driver, int block) {
        Driver known = driverRepository.findByName(driver).orElseGet(() -> new Driver(driver));
        known.block = block;
        driverRepository.save(known);
    }

    @Override
    public Optional<String> request(Ride ride) {
        int price = pricingService.calculatePrice(ride, driverRepository.countFree());
        Optional<Driver> match = matchingService.findClosest(ride.from());
        match.ifPresent(driver -> {
            driver.busy = true;
            tripRepository.save(new Trip(UUID.randomUUID().toString(), ride, driver, price));
        });
        return match.map(driver -> driver.name);
    }

    @Override
    public int finish(Ride ride) {
        Trip trip = tripRepository.findByRide(ride);
        trip.driver().busy = false;
        tripRepository.delete(trip);
        return trip.price();
    }
}
