package onsite.systems.ridesharing;

import java.util.List;
import onsite.systems.blocks.database.GroupCommit;
import onsite.systems.blocks.http.Response;
import onsite.systems.blocks.spatial.Position;

/// Tracks drivers' locations. Each driver sends one every few seconds, which makes this the busiest part of the system
/// by far. So locations use group commit.
final class Drivers {
    record Nearby(String id, double lat, double lon, long meters) {}

    record Found(List<Nearby> drivers) {}

    private static final int LIMIT_MAX = 100;

    private final RideStore store;
    private final GroupCommit<Driver> locations;

    Drivers(RideStore store) {
        this.store = store;
        locations = new GroupCommit<>(store::move);
    }

    Response move(String driver, RawCoordinates place) {
        Position position = place.position("The location");
        locations.store(new Driver(driver, position.lat(), position.lon()));
        return Response.empty();
    }

    Response nearby(Position center, int limit) {
        if (limit < 1 || limit > LIMIT_MAX) {
            return Response.error(400, "limit must be from 1 to " + LIMIT_MAX + ".");
        }
        return Response.json(
                200,
                new Found(store.nearest(center, limit).stream()
                        .map(driver -> new Nearby(
                                driver.id(),
                                driver.lat(),
                                driver.lon(),
                                Math.round(center.metersTo(driver.position()))))
                        .toList()));
    }
}
