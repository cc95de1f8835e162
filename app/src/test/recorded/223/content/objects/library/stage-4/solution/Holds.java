import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Who waits for which title.
final class Holds {
    private final Map<Item, List<String>> lines = new HashMap<>();

    void add(String member, Item item) {
        line(item).add(member);
    }

    void remove(String member, Item item) {
        line(item).remove(member);
    }

    /// How many others get a copy before this member does.
    int ahead(String member, Item item) {
        int place = line(item).indexOf(member);
        return place < 0 ? line(item).size() : place;
    }

    private List<String> line(Item item) {
        return lines.computeIfAbsent(item, _ -> new ArrayList<>());
    }
}
