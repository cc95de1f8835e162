package onsite.simulation.run;

import java.util.Arrays;
import onsite.simulation.design.CacheModel;
import org.jspecify.annotations.Nullable;

/// A simulated LRU cache: a linked list from the most recently used key to the next one to evict.
final class SimulatedLruCache {
    enum Answer {
        HIT,
        MISS,
        /// Another request is already loading this value.
        LOADING
    }

    private static final int NONE = -1;

    private final SimulationState world;
    private final CacheModel.Keys rule;
    private final ZipfSampler popularity;

    /// When each value was loaded; negative infinity if it isn't there.
    private final double[] loaded;

    // A circular doubly linked list; the last element of each array is the sentinel.
    private final int[] newer;
    private final int[] older;
    private final int end;

    private int size;

    /// The visits that wait for each key, if loads are coalesced.
    private final @Nullable ComponentVisit[] loading;

    SimulatedLruCache(SimulationState world, CacheModel.Keys rule) {
        this.world = world;
        this.rule = rule;
        popularity = new ZipfSampler(rule.keys(), rule.skew());
        end = rule.keys();
        loaded = new double[end];
        newer = new int[end + 1];
        older = new int[end + 1];
        loading = new ComponentVisit[rule.coalesce() ? end : 0];
        flush();
    }

    void flush() {
        Arrays.fill(loaded, Double.NEGATIVE_INFINITY);
        newer[end] = end;
        older[end] = end;
        size = 0;
    }

    Answer lookUp(ComponentVisit visit) {
        int key = popularity.draw(world.random);
        if (loaded[key] > Double.NEGATIVE_INFINITY) {
            unlink(key);
            link(key);
            if (world.eventQueue.now - loaded[key] < rule.expires()) {
                return Answer.HIT;
            }
        }
        if (rule.coalesce()) {
            ComponentVisit first = loading[key];
            if (first != null) {
                visit.next = first.next;
                first.next = visit;
                return Answer.LOADING;
            }
            loading[key] = visit;
        }
        visit.key = key;
        return Answer.MISS;
    }

    /// A visit that had to load a value has ended.
    void loaded(ComponentVisit visit, boolean ok) {
        int key = visit.key;
        visit.key = NONE;
        if (ok) {
            store(key);
        }
        if (rule.coalesce()) {
            loading[key] = null;
            ComponentVisit waiting = visit.next;
            visit.next = null;
            while (waiting != null) {
                ComponentVisit following = waiting.next;
                waiting.next = null;
                waiting.end(ok);
                waiting = following;
            }
        }
    }

    private void store(int key) {
        if (loaded[key] == Double.NEGATIVE_INFINITY) {
            if (size == rule.capacity()) {
                int evicted = newer[end];
                unlink(evicted);
                loaded[evicted] = Double.NEGATIVE_INFINITY;
            } else {
                size++;
            }
            link(key);
        }
        loaded[key] = world.eventQueue.now;
    }

    /// Makes a key the most recently used.
    private void link(int key) {
        int last = older[end];
        older[key] = last;
        newer[key] = end;
        newer[last] = key;
        older[end] = key;
    }

    private void unlink(int key) {
        newer[older[key]] = newer[key];
        older[newer[key]] = older[key];
    }
}
