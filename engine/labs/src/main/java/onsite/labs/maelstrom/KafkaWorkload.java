package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import onsite.linearizability.SearchBudget;

/// `kafka`: clients append to a few logs, poll them from the committed offsets on, and commit what
/// they got. [KafkaLogChecker] checks each log.
final class KafkaWorkload implements Workload {
    private static final int KEYS = 4;
    private static final int SENDS_PER_ROUND = 400;

    private final Random random;
    private final Map<String, KafkaLogChecker> logs = new TreeMap<>();

    /// The next offset to poll, by client and key.
    private final Map<Integer, Map<String, Long>> positions = new HashMap<>();

    /// The last offset that a poll returned, by client and key.
    private final Map<Integer, Map<String, Long>> uncommitted = new HashMap<>();

    private int sent;
    private boolean polledAny;

    KafkaWorkload(Random random) {
        this.random = random;
    }

    @Override
    public ObjectNode request(int client) {
        Map<String, Long> polled = uncommitted.remove(client);
        if (polled != null && random.nextBoolean()) {
            return MessageJson.of("commit_offsets").set("offsets", MessageJson.tree(polled));
        }
        if (random.nextBoolean()) {
            return MessageJson.of("send").put("key", key()).put("msg", sent++);
        }
        Map<String, Long> offsets = positions.get(client);
        return offsets == null || random.nextInt(6) == 0
                ? MessageJson.of("list_committed_offsets")
                        .set("keys", MessageJson.tree(new TreeSet<>(List.of(key(), key(), key()))))
                : MessageJson.of("poll").set("offsets", MessageJson.tree(offsets));
    }

    private String key() {
        return String.valueOf(sent / SENDS_PER_ROUND * KEYS + random.nextInt(KEYS));
    }

    private KafkaLogChecker log(String key) {
        return logs.computeIfAbsent(key, KafkaLogChecker::new);
    }

    @Override
    public void see(RequestResponsePair exchange) {
        JsonNode request = exchange.request();
        if (exchange.type().equals("send")) {
            log(request.path("key").asText()).sent(exchange);
        } else if (exchange.type().equals("commit_offsets")) {
            request.path("offsets").forEachEntry((key, offset) -> log(key).committed(exchange, offset.asLong()));
        } else if (exchange.isOk() && exchange.type().equals("poll")) {
            request.path("offsets").forEachEntry((key, offset) -> polled(exchange, key, offset.asLong()));
        } else if (exchange.isOk()) {
            listed(exchange);
        }
    }

    private void polled(RequestResponsePair poll, String key, long from) {
        JsonNode messages = poll.map(poll.field("msgs")).path(key);
        if (!messages.isMissingNode() && !poll.list(messages).isEmpty()) {
            long last = log(key).polled(poll, from, messages);
            polledAny = true;
            positions.computeIfAbsent(poll.client(), _ -> new TreeMap<>()).put(key, last + 1);
            uncommitted.computeIfAbsent(poll.client(), _ -> new TreeMap<>()).put(key, last);
        }
    }

    private void listed(RequestResponsePair exchange) {
        var starts = new TreeMap<String, Long>();
        for (JsonNode name : exchange.request().path("keys")) {
            String key = name.asText();
            JsonNode offsets = exchange.map(exchange.field("offsets"));
            long offset = offsets.hasNonNull(key) ? Math.max(0, exchange.integer(offsets.path(key))) : 0;
            log(key).listed(exchange, offset);
            starts.put(key, offset);
        }
        positions.put(exchange.client(), starts);
    }

    @Override
    public RunVerdict check(List<RequestResponsePair> finalReads, SearchBudget budget) {
        return logs.values().stream()
                .flatMap(log -> log.mistake().stream())
                .findFirst()
                .orElseGet(() -> polledAny
                        ? RunVerdict.valid("Every message had one offset, and no poll skipped or reordered a message.")
                        : RunVerdict.unknown("No poll returned a message, so there's too little to check."));
    }
}
