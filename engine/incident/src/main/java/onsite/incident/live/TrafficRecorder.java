package onsite.incident.live;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import onsite.incident.drill.PerSecondTraffic;
import onsite.incident.drill.RequestStats;
import onsite.incident.drill.UserJourney;

/// The customers' request results, second by second, and the start time of the shift. Thread-safe.
final class TrafficRecorder {
    static final int CALM_SECONDS = 5;

    private final List<PerSecondTraffic> seconds = new ArrayList<>();
    private long first;
    private boolean calm;

    /// Adds one second. Until the shift has begun, any failed or slow request restarts the warm-up.
    ///
    /// @param report from the supervisor: an epoch second, and the result of each request that ended in it
    synchronized void add(JsonNode report) {
        var tallies = new EnumMap<UserJourney, RequestStats>(UserJourney.class);
        for (UserJourney journey : UserJourney.values()) {
            var millis = new ArrayList<Integer>();
            var failures = new HashMap<String, Integer>();
            for (JsonNode result : report.path("results").path(journey.id())) {
                if (result.isNumber()) {
                    millis.add(result.asInt());
                } else {
                    failures.merge(result.asText(), 1, Integer::sum);
                }
            }
            tallies.put(journey, new RequestStats(millis, failures));
        }
        if (seconds.isEmpty()) {
            first = report.path("second").asLong();
        }
        var second = new PerSecondTraffic(seconds.size(), tallies);
        seconds.add(second);
        if (!calm
                && (second.customers().bad() > 0
                        || second.of(UserJourney.CHECK).bad() > 0
                        || seconds.getFirst().customers().all() == 0)) {
            seconds.clear();
        }
        calm |= seconds.size() == CALM_SECONDS;
        notifyAll();
    }

    /// Waits for a second of the shift.
    ///
    /// @return false on timeout
    synchronized boolean await(int second, Duration patience) throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        while (now() < second && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        return now() >= second;
    }

    /// Returns the elapsed seconds of the shift.
    synchronized int now() {
        return calm ? seconds.size() : 0;
    }

    synchronized List<PerSecondTraffic> seconds() {
        return List.copyOf(seconds);
    }

    synchronized TelemetryAggregator.Window window() {
        return new TelemetryAggregator.Window(first, first + now());
    }
}
