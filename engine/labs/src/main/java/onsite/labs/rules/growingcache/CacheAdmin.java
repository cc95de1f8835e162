package onsite.labs.rules.growingcache;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import onsite.labs.world.ApiMisuseException;
import onsite.labs.world.JsonValues;
import onsite.labs.world.SimulatedService;
import onsite.labs.world.Story;

/// A simulated admin for [CacheRebalancingRules]: fills the cache, adds servers, and asks them which keys they hold. So
/// loading a thousand keys, or notifying six servers, is a single request in a story.
final class CacheAdmin implements SimulatedService {
    static final String NAME = "admin";

    /// Takes a prefix and a number of keys.
    static final String FILL = "fill";

    static final String ADD_SERVER = "addServer";
    static final String COUNT_KEYS = "countKeys";
    static final String FIRST_VALUE = "v0";
    static final int FIRST_SERVERS = 3;

    /// Milliseconds after a server joins by which rebalancing must be finished.
    static final int MOVE = 3_000;

    private static final int LOAD = 50;
    private static final String INSPECT = "inspect";

    /// A snapshot of which server holds which keys.
    ///
    /// @param members the cache's servers, the newest last
    /// @param afterJoin whether that one joined [#MOVE] milliseconds before
    /// @param keys by server, for those that responded
    record Inventory(int at, List<String> members, boolean afterJoin, Map<String, Set<String>> keys) {}

    private final Map<String, String> loaded = new LinkedHashMap<>();
    private final List<Inventory> inventories = new ArrayList<>();
    private List<String> servers = List.of();
    private int members = FIRST_SERVERS;

    /// The client waiting for the key counts, or empty.
    private String counting = "";

    Set<String> loaded() {
        return Collections.unmodifiableSet(loaded.keySet());
    }

    List<Inventory> inventories() {
        return Collections.unmodifiableList(inventories);
    }

    @Override
    public void start(CallContext turn) {
        servers = turn.value(1) instanceof List<?> all ? Story.names(all.size()) : List.of();
    }

    @Override
    public void handle(CallContext turn) {
        if (turn.is("keys")) {
            note(turn);
        } else if (turn.value(0) instanceof String sender && servers.contains(sender)) {
            throw turn.unknown();
        } else if (turn.is(FILL)) {
            fill(turn);
        } else if (turn.is(ADD_SERVER)) {
            members++;
            servers.forEach(server -> turn.send(server, "joined", Story.names(members)));
            turn.after(MOVE, INSPECT, true);
            turn.reply(turn.text(0), "n" + members);
        } else if (turn.is(COUNT_KEYS)) {
            counting = turn.text(0);
            inspect(turn, false);
        } else if (turn.is(INSPECT)) {
            inspect(turn, turn.truth(0));
        } else {
            throw turn.unknown();
        }
    }

    private void fill(CallContext turn) {
        for (int i = 0; i < turn.number(2); i++) {
            loaded.put(turn.text(1) + i, FIRST_VALUE);
        }
        Story.names(members).forEach(server -> turn.send(server, "load", loaded));
        turn.after(LOAD, INSPECT, false);
        turn.reply(turn.text(0), null);
    }

    private void inspect(CallContext turn, boolean afterJoin) {
        inventories.add(new Inventory(turn.now(), Story.names(members), afterJoin, new TreeMap<>()));
        servers.forEach(server -> turn.send(server, "listKeys"));
    }

    private void note(CallContext turn) {
        if (!(turn.value(1) instanceof List<?> list) || !list.stream().allMatch(String.class::isInstance)) {
            throw new ApiMisuseException("%s sends admin %s instead of a list of keys"
                    .formatted(turn.text(0), JsonValues.text(turn.value(1))));
        }
        if (inventories.isEmpty()) {
            return;
        }
        var keys = new LinkedHashSet<String>();
        list.forEach(key -> keys.add(String.valueOf(key)));
        Map<String, Set<String>> all = inventories.getLast().keys();
        all.putIfAbsent(turn.text(0), keys);
        if (!counting.isEmpty() && all.size() == servers.size()) {
            turn.reply(counting, counts());
            counting = "";
        }
    }

    private Map<String, Integer> counts() {
        var counts = new TreeMap<String, Integer>();
        if (!inventories.isEmpty()) {
            inventories.getLast().keys().forEach((server, keys) -> counts.put(server, keys.size()));
        }
        return counts;
    }

    @Override
    public Map<String, Object> visibleState() {
        return new TreeMap<>(Map.of("servers", Story.names(members), "keys", counts()));
    }
}
