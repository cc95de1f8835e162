package onsite.labs.rules.writelater;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import onsite.labs.world.ApiMisuseException;
import onsite.labs.world.JsonValues;
import onsite.labs.world.SimulatedService;

/// A simulated database that adds batches of views to its counts, idempotently by batch.
final class ViewCountDatabase implements SimulatedService {
    static final String NAME = "db";

    private final Set<String> batches = new HashSet<>();

    /// For each video, the count after each time that it changed.
    private final Map<String, TreeMap<Integer, Long>> counts = new TreeMap<>();

    long count(String video, int time) {
        Map.Entry<Integer, Long> then = history(video).floorEntry(time);
        return then == null ? 0 : then.getValue();
    }

    NavigableMap<Integer, Long> history(String video) {
        return counts.getOrDefault(video, new TreeMap<>());
    }

    List<String> videos() {
        return List.copyOf(counts.keySet());
    }

    @Override
    public void handle(CallContext turn) {
        if (!turn.is("add")) {
            throw turn.unknown();
        }
        String batch = turn.text(1);
        if (!(turn.value(2) instanceof Map<?, ?> views)
                || !views.values().stream().allMatch(it -> it instanceof Long n && n >= 0 && n < 1L << 40)) {
            throw new ApiMisuseException(
                    "db needs a map from videos to numbers of views for add, not " + JsonValues.text(turn.value(2)));
        }
        if (batches.add(batch)) {
            views.forEach((video, more) -> add(String.valueOf(video), (Long) more, turn.now()));
        }
        turn.send(turn.text(0), "added", batch);
    }

    private void add(String video, long more, int now) {
        long count = count(video, now) + more;
        counts.computeIfAbsent(video, _ -> new TreeMap<>()).put(now, count);
    }

    @Override
    public Map<String, Object> visibleState() {
        var now = new TreeMap<String, Long>();
        counts.keySet().forEach(video -> now.put(video, count(video, Integer.MAX_VALUE)));
        return Map.of("counts", now);
    }
}
