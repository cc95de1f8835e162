package onsite.labs.maelstrom;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// The workload and the parameters of a run.
///
/// @param clients each has at most one pending request, and always asks the same node
/// @param rate requests per second, from all clients together
/// @param requestsMax stops the requests before the time limit, because checkers keep them all in memory
/// @param recovery the time between the end of all faults and the final reads
/// @param timeout how long a client waits for a response
/// @param availability the fraction of requests that must succeed, from 0 to 1
/// @param topology for `broadcast`
/// @param consistency for `txn-rw-register`
/// @param allLogs whether to report every node's standard error, and not only a failed node's
public record RunSettings(
        WorkloadKind workload,
        int nodeCount,
        int clients,
        double rate,
        Duration timeLimit,
        int requestsMax,
        Duration recovery,
        Duration timeout,
        Links links,
        double availability,
        Topology topology,
        ConsistencyModel consistency,
        boolean allLogs) {

    /// How the network treats messages between servers. Clients always get through at once.
    ///
    /// @param latency the mean
    /// @param partitionInterval the mean time until a partition starts or ends; empty for none
    public record Links(Duration latency, Distribution distribution, Optional<Duration> partitionInterval) {}

    public enum Distribution {
        CONSTANT,
        UNIFORM,
        EXPONENTIAL
    }

    /// Returns the client timeout. A stale read shows only if clients keep writing during a partition, so `lin-kv`
    /// clients time out sooner, unless timeouts would count against the nodes.
    Duration requestTimeout() {
        boolean hurried =
                workload == WorkloadKind.LIN_KV && links.partitionInterval().isPresent() && availability == 0;
        return hurried
                ? Collections.max(List.of(timeout.dividedBy(5), links.latency().multipliedBy(10)))
                : timeout;
    }

    /// Maelstrom counts from `n0`, and many nodes rely on that.
    List<String> nodes() {
        return IntStream.range(0, nodeCount).mapToObj(i -> "n" + i).toList();
    }
}
