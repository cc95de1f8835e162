package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import onsite.linearizability.SearchBudget;

/// `echo`: every response repeats its request's text.
final class EchoWorkload implements Workload {
    private int sent;

    @Override
    public ObjectNode request(int client) {
        return MessageJson.of("echo").put("echo", "Hello " + sent++);
    }

    @Override
    public void see(RequestResponsePair exchange) {
        JsonNode asked = exchange.request().path("echo");
        if (exchange.isOk() && !exchange.field("echo").equals(asked)) {
            throw exchange.wrong("%s echoed %s instead of %s."
                    .formatted(exchange.node(), MessageJson.shown(exchange.field("echo")), asked));
        }
    }

    @Override
    public RunVerdict check(SearchBudget budget) {
        return RunVerdict.valid("Every answer repeated its request.");
    }
}
