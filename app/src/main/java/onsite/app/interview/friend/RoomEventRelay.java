package onsite.app.interview.friend;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import onsite.app.interview.friend.RoomPresenceRegistry.Name;
import onsite.app.interview.friend.RoomPresenceRegistry.Side;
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

    private final String self = UUID.randomUUID().toString();
    private final DatabasePubSub signals;
    private final RoomPresenceRegistry rooms;

    /// For each remote participant, the heartbeats since their server last confirmed them.
    private final Map<Seat, Integer> seats = new ConcurrentHashMap<>();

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
