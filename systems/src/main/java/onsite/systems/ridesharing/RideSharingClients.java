package onsite.systems.ridesharing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import onsite.systems.blocks.http.PooledHttpClient;
import onsite.systems.run.Traffic;
import onsite.systems.run.WarmUp;

/// The ride-sharing load generator: a city with 10,000 drivers. Out of 100 requests, 90 are drivers who send their
/// location, 6 are riders who look at the map, 2 order a ride, and 2 end one.
///
/// A rider whose driver is already on the way to somebody else counts as a failed request.
public final class RideSharingClients implements Traffic {
    public static final WarmUp WARM_UP = new WarmUp(ports -> new RideSharingClients(ports, 10));

    private static final int DRIVERS = 10_000;
    private static final int EARLY_DRIVERS = 100;
    private static final int RIDES_MAX = 50;
    private static final double SOUTH = 52.4;
    private static final double WEST = 13.2;
    private static final double SIZE = 0.2;

    private final PooledHttpClient http;
    private final ObjectMapper json = new ObjectMapper();

    /// The ride of each driver who has one.
    private final Map<String, String> rides = new ConcurrentHashMap<>();

    public RideSharingClients(List<Integer> ports) throws IOException {
        this(ports, EARLY_DRIVERS);
    }

    private RideSharingClients(List<Integer> ports, int earlyDrivers) throws IOException {
        http = new PooledHttpClient(ports.getFirst());
        for (int driver = 0; driver < earlyDrivers; driver++) {
            move(driver);
        }
    }

    /// @param hot everybody leaves the stadium at once, and wants a ride from there
    @Override
    public void request(boolean hot) throws IOException {
        int dice = ThreadLocalRandom.current().nextInt(hot ? 96 : 0, 100);
        if (dice < 90) {
            move(ThreadLocalRandom.current().nextInt(DRIVERS));
        } else if (dice < 96) {
            http.send("GET", "/drivers/nearby?lat=%s&lon=%s".formatted(lat(), lon()), "");
        } else if (dice < 98 && rides.size() < RIDES_MAX) {
            order(hot ? place(SOUTH + SIZE / 2, WEST + SIZE / 2) : place(lat(), lon()));
        } else {
            complete();
        }
    }

    private void move(int driver) throws IOException {
        http.send("PUT", "/drivers/driver-" + driver + "/location", place(lat(), lon()));
    }

    private void order(String from) throws IOException {
        String body = """
                {"rider": "somebody", "from": %s, "to": %s}\
                """.formatted(from, place(lat(), lon()));
        JsonNode ride = json.readTree(http.send("POST", "/rides", body));
        String driver = ride.get("driver").asText();
        if (rides.putIfAbsent(driver, ride.get("id").asText()) != null) {
            throw new IOException(driver + " has two rides.");
        }
    }

    private void complete() throws IOException {
        for (var ride : List.copyOf(rides.entrySet())) {
            // Forget it first: once the ride is over, the driver may get the next one any moment.
            if (rides.remove(ride.getKey(), ride.getValue())) {
                http.send("POST", "/rides/" + ride.getValue() + "/complete", "");
                return;
            }
        }
    }

    private static double lat() {
        return ThreadLocalRandom.current().nextDouble(SOUTH, SOUTH + SIZE);
    }

    private static double lon() {
        return ThreadLocalRandom.current().nextDouble(WEST, WEST + SIZE);
    }

    private static String place(double lat, double lon) {
        return "{\"lat\": " + lat + ", \"lon\": " + lon + "}";
    }

    @Override
    public void close() {
        http.close();
    }
}
