package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/// Sends requests, and matches responses to them. As in Maelstrom, every client numbers its messages from 1, never
/// retries, and ignores a response that arrives after its timeout.
final class ClientPool {
    private final EventLoop loop;
    private final MessageRouter router;
    private final Map<String, Long> lastIds = new HashMap<>();
    private final Map<String, Consumer<JsonNode>> waiting = new HashMap<>();
    private Optional<String> stray = Optional.empty();
    private int positions;

    ClientPool(EventLoop loop, MessageRouter router) {
        this.loop = loop;
        this.router = router;
    }

    /// @param client must have no pending request
    /// @param ended called once, with the response or after the timeout
    void ask(int client, String node, ObjectNode request, Duration timeout, Consumer<RequestResponsePair> ended) {
        String name = "c" + client;
        long id = lastIds.merge(name, 1L, Long::sum);
        int call = positions++;
        long start = loop.now();
        waiting.put(name, response -> {
            var exchange =
                    new RequestResponsePair(client, node, request, response, call, positions++, start, loop.now());
            if (exchange.isOk() && !response.path("type").asText().equals(exchange.type() + "_ok")) {
                throw exchange.wrong(
                        "%s's answer to %s must have the type %<s_ok or error.".formatted(node, exchange.type()));
            }
            ended.accept(exchange);
        });
        loop.after(timeout.toNanos(), () -> end(name, id, MissingNode.getInstance()));
        router.fromClient(new MessageEnvelope(name, node, request.deepCopy().put("msg_id", id)));
    }

    void receive(MessageEnvelope message) {
        JsonNode id = message.body().path("in_reply_to");
        if (MessageJson.isInteger(id) && id.asLong() >= 1 && id.asLong() <= lastIds.getOrDefault(message.dest(), 0L)) {
            end(message.dest(), id.asLong(), message.body().without(List.of("in_reply_to", "msg_id")));
        } else if (stray.isEmpty()) {
            stray = Optional.of("%s sent this to %s, but its in_reply_to matches no request: %s"
                    .formatted(message.src(), message.dest(), MessageJson.shown(message.body())));
        }
    }

    private void end(String client, long id, JsonNode response) {
        if (lastIds.getOrDefault(client, 0L) == id && waiting.containsKey(client)) {
            Objects.requireNonNull(waiting.remove(client)).accept(response);
        }
    }

    boolean isIdle() {
        return waiting.isEmpty();
    }

    /// Describes the first response that matched no request. It may explain timeouts.
    Optional<String> stray() {
        return stray;
    }
}
