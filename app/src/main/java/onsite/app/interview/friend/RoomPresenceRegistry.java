package onsite.app.interview.friend;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.database.DatabasePubSub;
import onsite.exercise.KebabCaseEnum;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks who is connected to each round with a friend, on this server or, through [RoomEventRelay], on another, and
/// broadcasts to them. Thread-safe.
///
/// Messages are sent under one lock, so that all connections get them in the same order; a connection's consumer must
/// not block.
public final class RoomPresenceRegistry implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RoomPresenceRegistry.class);
    public static final String CHANGED = message("changed").toString();

    private final Map<Name, Room> rooms = new HashMap<>();
    private final RoomEventRelay others;

    /// A participant's role.
    public enum Side implements KebabCaseEnum {
        CANDIDATE,
        INTERVIEWER;

        public Side other() {
            return this == CANDIDATE ? INTERVIEWER : CANDIDATE;
        }
    }

    /// A room's name between servers: a hash of the round's id, because the id is also the invitation, and every
    /// worker can read the servers' messages.
    record Name(String text) {
        static Name of(SessionId id) {
            return new Name(UUID.nameUUIDFromBytes(id.text().getBytes(StandardCharsets.US_ASCII))
                    .toString());
        }
    }

    private record Connection(Side side, Consumer<String> line) {}

    private static final class Room {
        private final Map<Object, Connection> connections = new LinkedHashMap<>();
    }

    public RoomPresenceRegistry(DatabasePubSub signals) {
        this.others = new RoomEventRelay(signals, this);
        others.listen();
    }

    /// Adds a participant, and broadcasts presence.
    ///
    /// @param who any key that identifies the connection; pass it to [#leave]
    public void join(SessionId id, Side side, Object who, Consumer<String> line) {
        Name round = Name.of(id);
        synchronized (this) {
            Room room = rooms.computeIfAbsent(round, _ -> new Room());
            room.connections.put(who, new Connection(side, line));

            tellPresence(round);
        }
        others.announce(round);
    }

    public void leave(SessionId id, Object who) {
        if (Thread.holdsLock(this)) {
            // A broken socket closes in the middle of a broadcast. Announcing under this lock could deadlock.
            Thread.ofVirtual().name("leaving").start(() -> leave(id, who));
            return;
        }
        Name round = Name.of(id);
        synchronized (this) {
            Room room = rooms.get(round);
            if (room == null || room.connections.remove(who) == null) {
                return;
            }
            if (room.connections.isEmpty()) {
                rooms.remove(round);
            }
            tellPresence(round);
        }
        others.announce(round);
    }

    /// Tells a round's open pages to refresh.
    public void changed(SessionId round) {
        tell(round, CHANGED);
    }

    /// Broadcasts a short message to every connection in a room, on every server.
    public void tell(SessionId id, String message) {
        Name name = Name.of(id);
        tellHere(name, message);
        others.tell(name, message);
    }

    synchronized void tellHere(Name id, String message) {
        Room room = rooms.get(id);
        if (room != null) {
            room.connections.values().forEach(each -> send(each.line(), message));
        }
    }

    public boolean has(SessionId round, Side side) {
        return has(Name.of(round), side);
    }

    private boolean has(Name round, Side side) {
        return sidesHere(round).contains(side) || others.have(round, side);
    }

    synchronized Set<Side> sidesHere(Name id) {
        Set<Side> sides = EnumSet.noneOf(Side.class);
        Room room = rooms.get(id);
        if (room != null) {
            room.connections.values().forEach(each -> sides.add(each.side()));
        }
        return sides;
    }

    synchronized List<Name> roomsHere() {
        return List.copyOf(rooms.keySet());
    }

    RoomEventRelay others() {
        return others;
    }

    synchronized void tellPresence(Name id) {
        Room room = rooms.get(id);
        if (room != null) {
            for (Side side : Side.values()) {
                boolean there = has(id, side.other());
                tell(room, side, message("presence").put("there", there).toString());
            }
        }
    }

    private static void tell(Room room, Side side, String text) {
        room.connections.values().stream().filter(each -> each.side() == side).forEach(each -> send(each.line(), text));
    }

    private static void send(Consumer<String> line, String text) {
        try {
            line.accept(text);
        } catch (RuntimeException e) {
            // The broken connection's close event will remove it shortly.
            log.debug("a line is broken", e);
        }
    }

    public static ObjectNode message(String type) {
        return JsonNodeFactory.instance.objectNode().put("type", type);
    }

    @Override
    public void close() {
        others.close();
    }
}
