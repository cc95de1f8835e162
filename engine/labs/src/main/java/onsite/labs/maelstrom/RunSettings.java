package onsite.labs.maelstrom;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/// The workload and the parameters of a run.
///
/// @param nodes their names
/// @param clients each has at most one pending request, and always asks the same node
/// @param rate requests per second, from all clients together
/// @param requestsMax stops the requests before the time limit, because checkers keep them all in memory
/// @param recovery the time between the end of all faults and the final reads, and how long those are repeated
///     without progress
/// @param timeout how long a client waits for a response
/// @param availability the fraction of requests that must succeed, from 0 to 1
/// @param topology for `broadcast`
/// @param consistency for transactions
/// @param keys for `kafka` and transactions
/// @param allLogs whether to report every node's standard error, and not only a failed node's
public record RunSettings(
        WorkloadKind workload,
        List<String> nodes,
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
        Keys keys,
        boolean allLogs) {

    public RunSettings {
        nodes = List.copyOf(nodes);
    }

    /// @param count the keys in use at a time
    /// @param writesMax for each key; empty leaves it to the workload when to move on to new keys
    /// @param txnLengthMax the operations in a transaction
    public record Keys(int count, OptionalInt writesMax, int txnLengthMax) {
        public static final Keys DEFAULT = new Keys(4, OptionalInt.empty(), 4);
    }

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
    public static List<String> numberedNodes(int count) {
        return IntStream.range(0, count).mapToObj(i -> "n" + i).toList();
    }

    /// Whether the name belongs to a client or a service, so that no node can have it.
    public static boolean isReserved(String name) {
        return MessageRouter.CLIENT.matcher(name).matches() || BuiltInServices.NAMES.contains(name);
    }
}
