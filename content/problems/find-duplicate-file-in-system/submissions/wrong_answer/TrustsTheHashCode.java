import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

// Wrong: assumes contents with the same hash code are equal.
class Solution {
    List<List<String>> findDuplicate(String[] paths) {
        Map<Integer, List<String>> byContent = new HashMap<>();
        for (String listing : paths) {
            String[] parts = listing.split(" ");
            for (int i = 1; i < parts.length; i++) {
                int open = parts[i].indexOf('(');
                String path = parts[0] + "/" + parts[i].substring(0, open);
                byContent
                        .computeIfAbsent(
                                parts[i].substring(open).hashCode(), content -> new ArrayList<>())
                        .add(path);
            }
        }
        return byContent.values().stream().filter(group -> group.size() > 1).toList();
    }
}
