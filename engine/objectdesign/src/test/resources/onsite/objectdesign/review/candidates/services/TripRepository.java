interface TripRepository {
    void save(Trip trip);

    Trip findByRide(Ride ride);

    void delete(Trip trip);
}
