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

    /// Whether every node gets a `read` at the end, after it had time to catch up.
    default boolean converges() {
        return false;
    }

    /// Checks the history, after all requests have ended.
    ///
    /// @param finalReads those that succeeded
    /// @throws RunAbortedException instead of returning an invalid conclusion, where that's simpler
    RunVerdict check(List<RequestResponsePair> finalReads, SearchBudget budget);

    default Optional<RunReport.Latencies> propagation() {
        return Optional.empty();
    }
}
