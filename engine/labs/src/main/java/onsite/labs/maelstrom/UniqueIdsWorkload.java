package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import onsite.linearizability.SearchBudget;

/// `unique-ids`: no two responses have the same ID, which may be any JSON value.
final class UniqueIdsWorkload implements Workload {
    /// Keyed by a digest, because IDs can have any size.
    private final Map<UUID, Issued> issued = new HashMap<>();

    private record Issued(String node, String line) {}

    @Override
    public ObjectNode request(int client) {
        return MessageJson.of("generate");
    }

    @Override
    public void see(RequestResponsePair exchange) {
        if (!exchange.isOk()) {
            return;
        }
        String id = MessageJson.canonical(exchange.field("id"));
        Issued earlier = issued.put(
                UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)),
                new Issued(exchange.node(), exchange.line()));
        if (earlier != null) {
            String who = earlier.node().equals(exchange.node()) ? "it" : earlier.node();
            throw new RunAbortedException(RunVerdict.invalid(
                    "%s handed out the ID %s, which %s had handed out before."
                            .formatted(exchange.node(), MessageJson.shown(id), who),
                    earlier.line(),
                    exchange.line()));
        }
    }

    @Override
    public RunVerdict check(SearchBudget budget) {
        return issued.size() < 2
                ? RunVerdict.unknown("It takes two IDs to compare them. Raise --rate or --time-limit.")
                : RunVerdict.valid("All %d IDs were different.".formatted(issued.size()));
    }
}
