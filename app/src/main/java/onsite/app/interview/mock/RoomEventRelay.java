package onsite.app.interview.mock;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import onsite.app.interview.mock.RoomPresenceRegistry.Name;
import onsite.app.interview.mock.RoomPresenceRegistry.Side;
import onsite.app.platform.store.database.DatabasePubSub;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Relays [RoomPresenceRegistry] events to the other servers on the same database, and tracks who is connected to them.
/// A message has the format `SERVER ROOM WHAT REST`. Thread-safe.
///
/// Each server sends a presence heartbeat every few seconds, so a dead server's participants soon count as away.
final class RoomEventRelay {
    private static final Logger log = LoggerFactory.getLogger(RoomEventRelay.class);
    private static final String TOPIC = "rooms";
    private static final Duration BEAT = Duration.ofSeconds(3);
    static final int BEATS_MISSED_MAX = 3;
    private static final int PART_MAX = 6000;

    private final String self = UUID.randomUUID().toString();
    private final DatabasePubSub signals;
    private final RoomPresenceRegistry rooms;

    /// For each remote participant, the heartbeats since their server last confirmed them.
    private final Map<Seat, Integer> seats = new ConcurrentHashMap<>();

    /// Partially received code that's too long for one message, by sending server.
    private final Map<String, String> arriving = new ConcurrentHashMap<>();

    private final Object sending = new Object();
    private DatabasePubSub.@Nullable SignalSubscription subscription;
    private @Nullable Thread beating;

    private record Seat(String server, Name room, Side side) {}

    RoomEventRelay(DatabasePubSub signals, RoomPresenceRegistry rooms) {
        this.signals = signals;
        this.rooms = rooms;
    }

    synchronized void listen() {
        subscription = signals.listen(
                TOPIC,
                this::heard,
                () -> rooms.roomsHere().forEach(room -> rooms.tellHere(room, RoomPresenceRegistry.CHANGED)));
    }

    boolean have(Name room, Side side) {
        return seats.keySet().stream().anyMatch(it -> it.room().equals(room) && it.side() == side);
    }

    /// Publishes a room's local participants to the other servers.
    void announce(Name room) {
        keepBeating();
        synchronized (sending) {
            send(room, "here", rooms.sidesHere(room).toString());
        }
    }

    void tell(Name room, String message) {
        send(room, "tell", message);
    }

    void typed(Name room, String code) {
        if (!have(room, Side.INTERVIEWER)) {
            return;
        }
        String text = Base64.getEncoder().encodeToString(code.getBytes(StandardCharsets.UTF_8));
        synchronized (sending) {
            for (int at = 0; at < text.length(); at += PART_MAX) {
                String part = text.substring(at, Math.min(text.length(), at + PART_MAX));
                send(room, "code", at + " " + text.length() + " " + part);
            }
        }
    }

    private void send(Name room, String what, String rest) {
        try {
            signals.send(TOPIC, String.join(" ", self, room.text(), what, rest));
        } catch (RuntimeException e) {
            log.debug("the other servers will catch up when the database is back", e);
        }
    }

    private void heard(String signal) {
        String[] words = signal.split(" ", 4);
        if (words[0].equals(self)) {
            return;
        }
        var room = new Name(words[1]);
        switch (words[2]) {
            case "here" -> present(words[0], room, words[3]);
            case "code" -> code(words[0], room, words[3].split(" ", 3));
            case "tell" -> rooms.tellHere(room, words[3]);
            default -> log.debug("a newer server sent the signal {}", words[2]);
        }
    }

    private void present(String server, Name room, String sides) {
        keepBeating();
        boolean changed = false;
        for (Side side : Side.values()) {
            var seat = new Seat(server, room, side);
            changed |= sides.contains(side.name()) ? seats.put(seat, 0) == null : seats.remove(seat) != null;
        }
        if (changed) {
            rooms.tellPresence(room);
        }
    }

    /// @param words the chunk's offset, the total length, and the chunk
    private void code(String server, Name room, String[] words) {
        String before = words[0].equals("0") ? "" : arriving.getOrDefault(server, "");
        arriving.remove(server);
        if (before.length() != Integer.parseInt(words[0])) {
            return; // a part got lost, and the next keystroke sends everything again
        }
        String text = before + words[2];
        if (text.length() < Integer.parseInt(words[1])) {
            arriving.put(server, text);
        } else {
            rooms.typedHere(room, new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
        }
    }

    /// Sends the presence heartbeat, and expires remote participants that haven't been confirmed lately.
    void beat() {
        rooms.roomsHere().forEach(this::announce);
        for (Seat seat : Set.copyOf(seats.keySet())) {
            if (seats.computeIfPresent(seat, (_, ago) -> ago < BEATS_MISSED_MAX ? ago + 1 : null) == null) {
                rooms.tellPresence(seat.room());
            }
        }
    }

    private synchronized void keepBeating() {
        if (beating == null && subscription != null) {
            beating = Thread.ofVirtual().name("rooms").start(this::beatUntilClosed);
        }
    }

    private void beatUntilClosed() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                Thread.sleep(BEAT);
                beat();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    synchronized void close() {
        if (subscription != null) {
            subscription.close();
            subscription = null;
        }
        if (beating != null) {
            beating.interrupt();
        }
    }
}
