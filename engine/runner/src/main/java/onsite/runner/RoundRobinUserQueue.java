package onsite.runner;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A round-robin queue over users: the next item belongs to whoever was served least recently. So one user's hundred
/// programs don't delay anyone else's first. Each user's own items are FIFO. Thread-safe.
///
/// @param <T> the work item, compared with `equals`
public final class RoundRobinUserQueue<T> {
    private static final int REMEMBERED_MAX = 1_000;

    private record Waiting<T>(String owner, T work) {}

    /// The waiting items, in arrival order.
    private final List<Waiting<T>> all = new ArrayList<>();

    /// The sequence number of each user's last turn, oldest first.
    private final Map<String, Long> turns = new LinkedHashMap<>();

    private long turn;

    public synchronized void add(String owner, T work) {
        all.add(new Waiting<>(owner, work));
    }

    /// Removes and returns the next item for a free worker.
    public synchronized Optional<T> next() {
        Optional<Waiting<T>> next =
                all.stream().min(Comparator.comparingLong(each -> turns.getOrDefault(each.owner(), 0L)));
        next.ifPresent(this::take);
        return next.map(Waiting::work);
    }

    private void take(Waiting<T> taken) {
        all.remove(taken);
        turns.remove(taken.owner());
        turns.put(taken.owner(), ++turn);
        if (turns.size() > REMEMBERED_MAX) {
            turns.remove(turns.keySet().iterator().next());
        }
    }

    /// @return false if it's no longer queued, because a worker has taken it
    public synchronized boolean remove(T work) {
        return all.removeIf(each -> each.work().equals(work));
    }

    public synchronized int size() {
        return all.size();
    }

    /// The number of items ahead of this one, assuming no new arrivals.
    public synchronized int ahead(T work) {
        var copy = new RoundRobinUserQueue<T>();
        copy.all.addAll(all);
        copy.turns.putAll(turns);
        copy.turn = turn;
        int ahead = 0;
        for (var next = copy.next(); !next.filter(work::equals).isPresent(); next = copy.next()) {
            if (next.isEmpty()) {
                return 0; // a worker has taken it
            }
            ahead++;
        }
        return ahead;
    }
}
