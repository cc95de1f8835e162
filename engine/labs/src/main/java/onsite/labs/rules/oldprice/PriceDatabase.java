package onsite.labs.rules.oldprice;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import onsite.labs.world.SimulatedService;

/// A simulated price database. It reads or writes as soon as a message arrives, and responds after a delay.
final class PriceDatabase implements SimulatedService {
    static final String NAME = "db";
    static final int SELECT_MILLISECONDS = 50;

    /// Longer than a select, so that without message delays, a reader with the old price fills the cache before the
    /// writer invalidates it.
    static final int UPDATE_MILLISECONDS = 60;

    private static final Map<String, String> FIRST_PRICES = Map.of("tea", "3.00", "jam", "4.00");

    /// @param price empty if there's no such product
    record Version(int at, String price) {}

    record Select(int at, String product) {}

    private final Map<String, List<Version>> versions = new TreeMap<>();
    private final List<Select> selects = new ArrayList<>();

    /// Returns a product's versions, oldest first. The index is the version number.
    List<Version> versions(String product) {
        return versions.computeIfAbsent(
                product, _ -> new ArrayList<>(List.of(new Version(0, FIRST_PRICES.getOrDefault(product, "")))));
    }

    List<String> products() {
        return List.copyOf(versions.keySet());
    }

    List<Select> selects() {
        return List.copyOf(selects);
    }

    @Override
    public void handle(CallContext turn) {
        if (turn.is("select")) {
            List<Version> all = versions(turn.text(2));
            selects.add(new Select(turn.now(), turn.text(2)));
            respond(turn, SELECT_MILLISECONDS, "selected", all.getLast().price, all.size() - 1);
        } else if (turn.is("update")) {
            List<Version> all = versions(turn.text(2));
            all.add(new Version(turn.now(), turn.text(3)));
            respond(turn, UPDATE_MILLISECONDS, "updated", turn.text(3), all.size() - 1);
        } else if (turn.is("respond")) {
            turn.send(turn.text(0), turn.text(1), turn.text(2), turn.text(3), turn.text(4), turn.number(5));
        } else {
            throw turn.unknown();
        }
    }

    private static void respond(CallContext turn, int after, String method, String price, int version) {
        turn.after(after, "respond", turn.text(0), method, turn.text(1), turn.text(2), price, version);
    }

    @Override
    public Map<String, Object> visibleState() {
        var prices = new TreeMap<>(FIRST_PRICES);
        versions.forEach((product, all) -> prices.put(product, all.getLast().price));
        prices.values().removeIf(String::isEmpty);
        return Map.of("prices", prices);
    }
}
