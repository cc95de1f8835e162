interface PricingService {
    int calculatePrice(Ride ride, long freeDrivers);
}

class PricingServiceImpl implements PricingService {
    private static final double SURGE = 2.0;

    @Override
    public int calculatePrice(Ride ride, long freeDrivers) {
        double price = Math.abs(ride.to() - ride.from()) * 2.0;
        if (freeDrivers < 2) {
            price *= SURGE;
        }
        return (int) price;
    }
}
