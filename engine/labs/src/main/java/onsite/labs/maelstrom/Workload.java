package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import onsite.linearizability.SearchBudget;

/// Generates requests, and checks the responses. One instance serves one run.
interface Workload {
    /// Returns a message to send to every node after `init`.
    default Optional<ObjectNode> setup() {
        return Optional.empty();
    }

    ObjectNode request(int client);

    /// Records a finished request. Keeps only what the check needs, because responses can be large.
    ///
    /// @throws RunAbortedException if the response is wrong, whatever happens later
    void see(RequestResponsePair exchange);

    /// Whether right nodes may return stale results, so that they need time to catch up even without partitions.
    default boolean mayLag() {
        return false;
    }

    /// Returns the final reads that are still needed from a node. [FinalReader] asks again after it has sent them.
    default List<ObjectNode> finalReads(String node) {
        return List.of();
    }

    /// Records a finished final read, as [#see] does.
    ///
    /// @return whether it showed anything new
    default boolean seeFinal(RequestResponsePair read) {
        return false;
    }

    /// Checks the history, after all requests and final reads have ended.
    ///
    /// @throws RunAbortedException instead of returning an invalid conclusion, where that's simpler
    RunVerdict check(SearchBudget budget);

    /// Reports an acknowledged write that no node's final reads returned. It overrides [#check], but only if the nodes
    /// answered those reads.
    default Optional<RunVerdict> lostWrite() {
        return Optional.empty();
    }

    default Optional<RunReport.Latencies> propagation() {
        return Optional.empty();
    }
}
