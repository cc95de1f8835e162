package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import onsite.linearizability.SearchBudget;

/// A hand-made history. JSON is written with single quotes.
final class Script {
    private final Workload workload;
    private final List<RequestResponsePair> exchanges = new ArrayList<>();
    private final List<RequestResponsePair> finalReads = new ArrayList<>();
    private int position;

    Script(Workload workload) {
        this.workload = workload;
    }

    static JsonNode json(String text) {
        return MessageJson.parse(text.replace('\'', '"'));
    }

    static String error(int code) {
        return "{'type':'error','code':" + code + "}";
    }

    /// Starts after everything so far has ended. Client 1 asks `n0`, and so on.
    ///
    /// @param response empty for a timeout
    Script then(int client, String request, String response) {
        exchanges.add(exchange(client, request, response, position += 10));
        return this;
    }

    /// Overlaps with the previous request.
    Script meanwhile(int client, String request, String response) {
        exchanges.add(exchange(client, request, response, position += 1));
        return this;
    }

    Script finalRead(int client, String response) {
        return finalRead(client, "{'type':'read'}", response);
    }

    Script finalRead(int client, String request, String response) {
        finalReads.add(exchange(client, request, response, position += 10));
        return this;
    }

    /// Each position is a millisecond.
    static RequestResponsePair exchange(int client, String request, String response, int call) {
        return new RequestResponsePair(
                client,
                "n" + (client - 1),
                json(request),
                json(response),
                call,
                call + 5,
                call * 1_000_000L,
                (call + 5) * 1_000_000L);
    }

    /// Such as `INVALID: n0 echoed…`.
    String result() {
        return result(SearchBudget.states(100_000));
    }

    String result(SearchBudget budget) {
        RunVerdict conclusion;
        try {
            exchanges.forEach(workload::see);
            finalReads.forEach(workload::seeFinal);
            conclusion = workload.check(budget);
            if (!conclusion.isInvalid() && !finalReads.isEmpty()) {
                conclusion = workload.lostWrite().orElse(conclusion);
            }
        } catch (RunAbortedException stopped) {
            conclusion = stopped.conclusion();
        }
        return conclusion.validity() + ": " + conclusion.sentence();
    }
}
