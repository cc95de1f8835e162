package onsite.labs.maelstrom;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The results of a run. Setup and final reads don't count as requests.
///
/// @param latency from a request to its response
/// @param propagation from the acknowledgment of a value to the last read that lacked it
/// @param logs the end of standard error, by node
public record RunReport(
        RunVerdict conclusion,
        Outcomes requests,
        Traffic traffic,
        Optional<Latencies> latency,
        Optional<Latencies> propagation,
        Map<String, String> logs) {

    /// @param failed got a definite error
    /// @param indefinite timed out, or got an error that leaves the outcome unknown
    public record Outcomes(int ok, int failed, int indefinite) {
        public int total() {
            return ok + failed + indefinite;
        }
    }

    /// @param messages between nodes, and between nodes and services
    /// @param dropped those of them that a partition stopped
    public record Traffic(long messages, long dropped, int partitions) {}

    /// In milliseconds.
    public record Latencies(double median, double p95, double max) {
        static Optional<Latencies> of(Collection<Long> nanos) {
            List<Long> sorted = nanos.stream().sorted().toList();
            return sorted.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Latencies(at(sorted, 50), at(sorted, 95), at(sorted, 100)));
        }

        private static double at(List<Long> sorted, int percent) {
            return Math.round(sorted.get(Math.ceilDiv(sorted.size() * percent, 100) - 1) / 1e5) / 10.0;
        }
    }

    public RunReport {
        logs = Collections.unmodifiableMap(new LinkedHashMap<>(logs));
    }

    public double messagesPerRequest() {
        return requests.total() == 0 ? 0 : (double) traffic.messages() / requests.total();
    }
}
