package onsite.systems.ridesharing;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import onsite.systems.blocks.http.Response;
import onsite.systems.blocks.resilience.Backoff;
import onsite.systems.blocks.resilience.Unavailable;
import onsite.systems.blocks.spatial.Geohash;
import onsite.systems.blocks.spatial.Position;
import org.jspecify.annotations.Nullable;

/// Finds a driver for each rider, and never the same driver for two.
///
/// Searching is cheap and may be wrong; assigning is exact. So we search without any lock, try to
/// assign the nearest driver, and go on to the next one if somebody was faster.
final class Dispatch {
    record Request(
            @Nullable String rider,
            @Nullable RawCoordinates from,
            @Nullable RawCoordinates to) {}

    record Created(String id, String driver, long etaSeconds, BigDecimal price) {}

    private static final int CANDIDATES = 5;
    private static final int ROUNDS_MAX = 100;
    private static final int AREA_LEVEL = 13; // with its neighbors, about 15 by 7 km
    private static final double PICKUP_METERS_MAX = 100_000;
    private static final double METERS_PER_SECOND = 8; // in a city, traffic lights included
    private static final double BASE_PRICE = 2.50;
    private static final double PRICE_PER_METER = 0.0015;

    private final Backoff backoff = new Backoff(Duration.ofMillis(1), Duration.ofMillis(20), new Random());
    private final RideStore store;

    Dispatch(RideStore store) {
        this.store = store;
    }

    Response request(Request request) {
        if (request.rider == null || request.rider.isBlank()) {
            return Response.error(400, "rider must be a name.");
        }
        if (request.from == null || request.to == null) {
            return Response.error(400, "from and to must be places, such as {lat: 52.5, lon: 13.4}.");
        }
        Position from = request.from.position("from");
        BigDecimal price = price(from, request.to.position("to"));
        List<Driver> nearest = candidates(from);
        for (int round = 0; !nearest.isEmpty(); round++) {
            if (round == ROUNDS_MAX) {
                throw new Unavailable("Too many people are ordering here. Try again in a moment.");
            }
            for (Driver driver : nearest) {
                long eta = Math.round(from.metersTo(driver.position()) / METERS_PER_SECOND);
                String id = UUID.randomUUID().toString();
                if (store.assign(new Ride(id, request.rider, driver.id(), eta, price, false))) {
                    return Response.json(201, new Created(id, driver.id(), eta, price));
                }
            }
            // Others took all of them while we tried.
            LockSupport.parkNanos(backoff.pause(round).toNanos());
            nearest = candidates(from);
        }
        return Response.error(409, "No driver near you is free. Try again in a minute.");
    }

    private List<Driver> candidates(Position from) {
        return store.nearest(from, CANDIDATES).stream()
                .filter(driver -> from.metersTo(driver.position()) <= PICKUP_METERS_MAX)
                .toList();
    }

    /// Surge pricing: from the base price, if all nearby drivers are free, up to three times as much for the last
    /// one. That keeps some riders at home and brings drivers here.
    private BigDecimal price(Position from, Position to) {
        var supply = store.supply(Geohash.around(from, AREA_LEVEL));
        double surge = 1 + 2.0 * supply.busy() / Math.max(1, supply.drivers());
        return BigDecimal.valueOf(surge * (BASE_PRICE + PRICE_PER_METER * from.metersTo(to)))
                .setScale(2, RoundingMode.HALF_UP);
    }

    Response complete(String ride) {
        return store.complete(ride) ? Response.empty() : Response.error(404, "There is no such ride.");
    }

    Response describe(String ride) {
        return store.find(ride)
                .map(found -> Response.json(200, found))
                .orElse(Response.error(404, "There is no such ride."));
    }
}
