import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

// Wrong: misses transactions in different cities that are exactly 60 minutes apart.
class Solution {
    private record Entry(int index, int time, String city) {}

    List<String> invalidTransactions(String[] transactions) {
        Set<Integer> invalid = new HashSet<>();
        Map<String, List<Entry>> byName = new HashMap<>();
        for (int i = 0; i < transactions.length; i++) {
            String[] fields = transactions[i].split(",");
            if (Integer.parseInt(fields[2]) > 1000) {
                invalid.add(i);
            }
            byName.computeIfAbsent(fields[0], name -> new ArrayList<>())
                    .add(new Entry(i, Integer.parseInt(fields[1]), fields[3]));
        }
        for (List<Entry> entries : byName.values()) {
            entries.sort(Comparator.comparingInt(Entry::time));
            sweep(entries, invalid);
            Collections.reverse(entries);
            sweep(entries, invalid);
        }
        return invalid.stream().map(i -> transactions[i]).toList();
    }

    private static void sweep(List<Entry> entries, Set<Integer> invalid) {
        Entry elsewhere = null;
        for (int i = 1; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            Entry previous = entries.get(i - 1);
            if (!previous.city().equals(entry.city())) {
                elsewhere = previous;
            }
            if (elsewhere != null && Math.abs(entry.time() - elsewhere.time()) < 60) {
                invalid.add(entry.index());
            }
        }
    }
}
