record Trip(String id, Ride ride, Driver driver, int price) {}
