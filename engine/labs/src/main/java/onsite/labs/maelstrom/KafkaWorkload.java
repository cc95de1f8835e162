package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import onsite.linearizability.SearchBudget;

/// `kafka`: clients append to a few logs, poll them from the committed offsets on, and commit what
/// they got. In the end, every node is polled from offset 0. [KafkaLogChecker] checks each log.
final class KafkaWorkload implements Workload {
    private static final int SENDS_PER_KEY = 100;

    /// Few enough for a node that fetches each log from a service.
    private static final int KEYS_PER_FINAL_READ = 4;

    private final Random random;
    private final KeyRotation rotation;
    private final Map<String, KafkaLogChecker> logs = new TreeMap<>();

    /// The next offset to poll, by client and key.
    private final Map<Integer, Map<String, Long>> positions = new HashMap<>();

    /// The last offset that a poll returned, by client and key.
    private final Map<Integer, Map<String, Long>> uncommitted = new HashMap<>();

    /// Keys with an acknowledged commit past offset 0.
    private final Set<String> committed = new TreeSet<>();

    private int sent;
    private boolean polledAny;
    private boolean listedAny;

    KafkaWorkload(RunSettings.Keys keys, Random random) {
        this.random = random;
        this.rotation = new KeyRotation(keys, keys.count() * keys.writesMax().orElse(SENDS_PER_KEY), random);
    }

    @Override
    public ObjectNode request(int client) {
        Map<String, Long> polled = uncommitted.remove(client);
        if (polled != null && random.nextBoolean()) {
            return MessageJson.of("commit_offsets").set("offsets", MessageJson.tree(polled));
        }
        if (random.nextBoolean()) {
            rotation.startRequest();
            int key = rotation.pick();
            rotation.write(key);
            return MessageJson.of("send").put("key", String.valueOf(key)).put("msg", sent++);
        }
        Map<String, Long> offsets = positions.get(client);
        return offsets == null || random.nextInt(6) == 0
                ? list(new TreeSet<>(List.of(key(), key(), key())))
                : poll(offsets);
    }

    private static ObjectNode list(Collection<String> keys) {
        return MessageJson.of("list_committed_offsets").set("keys", MessageJson.tree(keys));
    }

    private static ObjectNode poll(Map<String, Long> offsets) {
        return MessageJson.of("poll").set("offsets", MessageJson.tree(offsets));
    }

    private String key() {
        return String.valueOf(rotation.pick());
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
            request.path("offsets").forEachEntry((key, offset) -> {
                log(key).committed(exchange, offset.asLong());
                if (exchange.isOk() && offset.asLong() > 0) {
                    committed.add(key);
                }
            });
        } else if (exchange.isOk() && exchange.type().equals("poll")) {
            request.path("offsets").forEachEntry((key, offset) -> polled(exchange, key, offset.asLong()));
        } else if (exchange.isOk()) {
            listed(exchange);
        }
    }

    private static JsonNode messages(RequestResponsePair poll, String key) {
        JsonNode messages = poll.map(poll.field("msgs")).path(key);
        return messages.isMissingNode() ? messages : poll.list(messages);
    }

    private void polled(RequestResponsePair poll, String key, long from) {
        JsonNode messages = messages(poll, key);
        if (!messages.isEmpty()) {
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
            listedAny |= offset > 0;
            starts.put(key, offset);
        }
        positions.put(exchange.client(), starts);
    }

    @Override
    public boolean mayLag() {
        return true;
    }

    @Override
    public List<ObjectNode> finalReads(String node) {
        Stream<ObjectNode> polls = logs.entrySet().stream()
                .flatMap(log ->
                        log.getValue().finalOffset(node).stream().mapToObj(from -> Map.entry(log.getKey(), from)))
                .gather(Gatherers.windowFixed(KEYS_PER_FINAL_READ))
                .map(starts -> poll(starts.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue))));
        if (listedAny) {
            return polls.toList();
        }
        Stream<ObjectNode> listings = committed.stream()
                .gather(Gatherers.windowFixed(KEYS_PER_FINAL_READ))
                .map(KafkaWorkload::list);
        return Stream.concat(polls, listings).toList();
    }

    @Override
    public boolean seeFinal(RequestResponsePair read) {
        if (!read.isOk() || !read.type().equals("poll")) {
            see(read);
            return false;
        }
        boolean advanced = false;
        for (Map.Entry<String, JsonNode> start : read.request().path("offsets").properties()) {
            advanced |=
                    log(start.getKey()).finalPolled(read, start.getValue().asLong(), messages(read, start.getKey()));
        }
        polledAny |= advanced;
        return advanced;
    }

    @Override
    public RunVerdict check(SearchBudget budget) {
        return logs.values().stream()
                .flatMap(log -> log.mistake().stream())
                .findFirst()
                .orElseGet(this::withoutMistakes);
    }

    private RunVerdict withoutMistakes() {
        if (!polledAny) {
            return RunVerdict.unknown("No poll returned a message, so there's too little to check.");
        }
        // The protocol lets a committed offset lag by any amount, so this isn't invalid.
        if (!committed.isEmpty() && !listedAny) {
            return RunVerdict.unknown(
                    "No node ever listed an offset that a client had committed, so Onsite can't tell whether commits are stored.");
        }
        return RunVerdict.valid("Every message had one offset, and no poll skipped or reordered a message."
                + logs.values().stream()
                        .flatMap(KafkaLogChecker::laggingNodes)
                        .findFirst()
                        .map(" %s never caught up with the other nodes, which the protocol allows."::formatted)
                        .orElse(" The final polls returned every acknowledged message."));
    }

    @Override
    public Optional<RunVerdict> lostWrite() {
        return logs.values().stream().flatMap(log -> log.lostMessage().stream()).findFirst();
    }
}
