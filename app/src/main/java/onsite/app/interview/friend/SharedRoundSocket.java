package onsite.app.interview.friend;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.security.RouteRole;
import io.javalin.websocket.WsContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import onsite.app.interview.friend.CollaborativeText.Edit;
import onsite.app.platform.text.Json;
import onsite.app.platform.text.RefusalException;
import org.eclipse.jetty.websocket.api.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One browser's WebSocket connection in a round with a friend. Its only state is how far that browser has read, which
/// the browser resends when it reconnects, to any server.
///
/// The browser sends `{text, since}`, `{text, n, id, changes}` and `{text, n, anchor, head}`. It gets `edits`,
/// `cursor`, `presence`, `refused`, and every few seconds `alive` with [RoundWithFriend#stamp]. Each heartbeat also
/// polls for new edits, so a lost notification only causes a delay.
final class SharedRoundSocket {
    private static final Logger log = LoggerFactory.getLogger(SharedRoundSocket.class);
    private static final String SEAT = "seat";
    private static final Duration BEAT = Duration.ofSeconds(3);
    private static final Duration SILENCE_MAX = Duration.ofSeconds(15);
    private static final int NEWS_MAX = 1000;

    /// WebSocket close codes (RFC 6455 §7.4.1).
    private static final int GOING_AWAY = 1001;

    private static final int POLICY_VIOLATION = 1008;
    private static final int SERVER_ERROR = 1011;

    private final SharedRoundAccess rounds;
    private final RoomPresenceRegistry rooms;
    private final WsContext browser;
    private final BlockingQueue<String> news = new LinkedBlockingQueue<>(NEWS_MAX);

    /// For each text that the browser subscribes to, the number of the next edit.
    private final Map<String, Integer> next = new HashMap<>();

    private volatile RoundWithFriend shared;
    private volatile long heardNanos = System.nanoTime();
    private volatile boolean closed;

    private SharedRoundSocket(SharedRoundAccess rounds, WsContext browser) {
        this.rounds = rounds;
        this.rooms = rounds.presence();
        this.browser = browser;
        this.shared = Objects.requireNonNull(browser.<RoundWithFriend>attribute(SEAT));
    }

    /// @param seat authorizes a request, and rejects non-participants
    static void addTo(
            RoutesConfig routes,
            String path,
            SharedRoundAccess rounds,
            Function<Context, RoundWithFriend> seat,
            RouteRole... access) {
        Map<String, SharedRoundSocket> lines = new ConcurrentHashMap<>();
        routes.wsBeforeUpgrade(path, context -> context.attribute(SEAT, seat.apply(context)));
        routes.ws(
                path,
                ws -> {
                    ws.onConnect(browser -> {
                        var line = new SharedRoundSocket(rounds, browser);
                        lines.put(browser.sessionId(), line);
                        Thread.ofVirtual().name("round-line").start(line::run);
                    });
                    ws.onMessage(context -> {
                        SharedRoundSocket line = lines.get(context.sessionId());
                        if (line != null) {
                            line.guarded(() -> line.heard(context.message()));
                        }
                    });
                    ws.onClose(context -> {
                        SharedRoundSocket line = lines.remove(context.sessionId());
                        if (line != null) {
                            line.closed = true;
                            line.note(RoomPresenceRegistry.CHANGED); // wakes its thread
                        }
                    });
                },
                access);
    }

    /// Drops the message if the queue is full; the next heartbeat catches up.
    private void note(String message) {
        var _ = news.offer(message);
    }

    private void run() {
        rooms.join(shared.id(), shared.side(), this, this::note);
        try {
            long beatNanos = System.nanoTime();
            while (!closed) {
                long wait = beatNanos - System.nanoTime();
                String message = wait > 0 ? news.poll(wait, TimeUnit.NANOSECONDS) : null;
                if (message == null || message.equals(RoomPresenceRegistry.CHANGED)) {
                    beatNanos = System.nanoTime() + BEAT.toNanos();
                    guarded(this::beat);
                } else {
                    guarded(() -> pass(message));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            rooms.leave(shared.id(), this);
        }
    }

    /// Closes the connection on any error. The browser then reconnects, and resends its unacknowledged edits.
    private void guarded(Runnable step) {
        try {
            if (!closed) {
                step.run();
            }
        } catch (RefusalException | IllegalArgumentException e) {
            send(RoomPresenceRegistry.message("refused")
                    .put("why", e.getMessage())
                    .toString());
            close(POLICY_VIOLATION, "refused");
        } catch (RuntimeException e) {
            log.debug("a round's connection failed", e);
            close(SERVER_ERROR, "try again");
        }
    }

    /// Disconnects if the send fails: a browser that misses a message must reconnect, or it would skip edits.
    private void send(String message) {
        browser.session.sendText(message, Callback.from(() -> {}, _ -> browser.session.disconnect()));
    }

    private void close(int status, String reason) {
        closed = true;
        browser.closeSession(status, reason);
    }

    private synchronized void beat() {
        if (System.nanoTime() - heardNanos > SILENCE_MAX.toNanos()) {
            close(GOING_AWAY, "silent");
            return;
        }
        shared = rounds.again(shared);
        List.copyOf(next.keySet()).forEach(name -> follow(name, false));
        send(RoomPresenceRegistry.message("alive").put("stamp", shared.stamp()).toString());
    }

    /// Forwards room events, but only for texts that this browser subscribes to.
    private synchronized void pass(String message) {
        JsonNode json = read(message);
        String type = json.path("type").asText();
        String name = json.path("text").asText();
        if (type.equals("presence")) {
            send(message);
        } else if (type.equals("edited") && next.containsKey(name)) {
            follow(name, false);
        } else if (type.equals("cursor")
                && next.containsKey(name)
                && !json.path("side").asText().equals(shared.side().id())) {
            send(message);
        }
    }

    private synchronized void follow(String name, boolean evenNothing) {
        int from = next.getOrDefault(name, 0);
        List<Edit> more = rounds.text(shared.id(), name).since(from);
        next.put(name, from + more.size());
        if (evenNothing || !more.isEmpty()) {
            ObjectNode message =
                    RoomPresenceRegistry.message("edits").put("text", name).put("from", from);
            ArrayNode edits = message.putArray("edits");
            more.forEach(edit -> edits.addObject()
                    .put("id", edit.id())
                    .put("side", edit.side())
                    .putRawValue("changes", new RawValue(edit.change().json())));
            send(message.toString());
        }
    }

    private synchronized void heard(String message) {
        heardNanos = System.nanoTime();
        if (message.isEmpty()) {
            return; // only says that it's still there
        }
        JsonNode json = read(message);
        String name = json.path("text").asText();
        if (!shared.texts().contains(name)) {
            throw new IllegalArgumentException("This round has no such text for you.");
        }
        if (json.has("since")) {
            // Allow one subscription per text, or a client that doesn't read could pile up responses here.
            if (next.putIfAbsent(name, whole(json, "since")) != null) {
                throw new IllegalArgumentException("This connection already follows that text.");
            }
            follow(name, true);
        } else if (json.has("changes")) {
            add(name, json);
        } else {
            ObjectNode cursor = RoomPresenceRegistry.message("cursor").put("text", name);
            List.of("n", "anchor", "head").forEach(key -> cursor.put(key, whole(json, key)));
            rooms.tell(shared.id(), cursor.put("side", shared.side().id()).toString());
        }
    }

    /// Accepts edits after the end, too: a participant may have been offline when the round ended.
    private void add(String name, JsonNode json) {
        String id = json.path("id").asText();
        if (!id.matches("[0-9a-z]{1,32}")) {
            throw new IllegalArgumentException("An edit needs an id.");
        }
        SharedRoundActions.requireRecent(shared, rounds.app().now());
        var edit = new Edit(id, shared.side().id(), TextChangeSet.of(json.path("changes")));
        if (rounds.text(shared.id(), name).add(whole(json, "n"), edit)) {
            rooms.tell(
                    shared.id(),
                    RoomPresenceRegistry.message("edited").put("text", name).toString());
        }
    }

    private static int whole(JsonNode json, String key) {
        if (!json.path(key).isInt() || json.path(key).intValue() < 0) {
            throw new IllegalArgumentException("'" + key + "' must be a whole number.");
        }
        return json.path(key).intValue();
    }

    private static JsonNode read(String message) {
        try {
            return Json.MAPPER.readTree(message);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("A message must be JSON.", e);
        }
    }
}
