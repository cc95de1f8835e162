package onsite.labs.rules.oldprice;

import java.util.Map;
import java.util.TreeMap;
import onsite.labs.world.ApiMisuseException;
import onsite.labs.world.SimulatedService;

/// A simulated string cache, like Redis or Memcached. The empty string means no entry.
final class PriceCache implements SimulatedService {
    static final String NAME = "cache";

    /// A request that stories use to make the cache lose all entries.
    static final String RESTART = "restart";

    private record Entry(String value, long expires) {}

    private final Map<String, Entry> entries = new TreeMap<>();

    @Override
    public void handle(CallContext turn) {
        entries.values().removeIf(entry -> entry.expires <= turn.now());
        String sender = turn.text(0);
        if (turn.is(RESTART) && sender.startsWith("c")) {
            entries.clear();
            turn.reply(sender, null);
        } else if (turn.is("get")) {
            turn.send(sender, "got", turn.text(1), turn.text(2), value(turn.text(2)));
        } else if (turn.is("set")) {
            store(turn, turn.text(3), turn.number(4));
            turn.send(sender, "stored", turn.text(1), turn.text(2));
        } else if (turn.is("delete")) {
            entries.remove(turn.text(2));
            turn.send(sender, "deleted", turn.text(1), turn.text(2));
        } else if (turn.is("swap")) {
            String value = turn.text(4);
            long ttl = turn.number(5);
            boolean matches = value(turn.text(2)).equals(turn.text(3));
            if (matches) {
                store(turn, value, ttl);
            }
            turn.send(sender, "swapped", turn.text(1), turn.text(2), matches);
        } else {
            throw turn.unknown();
        }
    }

    private String value(String key) {
        Entry entry = entries.get(key);
        return entry == null ? "" : entry.value;
    }

    private void store(CallContext turn, String value, long ttl) {
        if (ttl < 1 && !value.isEmpty()) {
            throw new ApiMisuseException("cache needs a ttl of at least 1 ms, not " + ttl);
        }
        entries.put(turn.text(2), new Entry(value, turn.now() + Math.min(ttl, Integer.MAX_VALUE)));
    }

    @Override
    public Map<String, Object> visibleState() {
        var values = new TreeMap<String, String>();
        entries.forEach((key, entry) -> values.put(key, entry.value));
        return Map.of("entries", values);
    }
}
