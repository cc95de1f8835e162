package onsite.systems.blocks.consistenthashing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Consistent hashing: decides which nodes store a key. Nodes and keys have positions on a ring, and a key belongs to
/// the next node clockwise. When a node leaves, only its own keys move. With `hash % n`, nearly all of them would.
///
/// One position per node would be uneven: some would own a large arc, others almost nothing. So each node gets 128
/// positions (virtual nodes), and its share is usually within 10% of the average. Finding a key's node is a binary
/// search. The idea is from Karger et al., "Consistent Hashing and Random Trees" (1997).
///
/// A ring is immutable: [#with] and [#without] return new ones. Every process that knows the same nodes builds the same
/// ring.
public final class Ring {
    public static final int POSITIONS = 128;

    private final Set<Integer> nodes;
    private final int positionsEach;
    private final long[] positions;
    private final int[] owners;

    public Ring(Collection<Integer> nodes) {
        this(nodes, POSITIONS);
    }

    /// Sets the number of virtual nodes. With few, you can see how uneven the shares get.
    public Ring(Collection<Integer> nodes, int positionsEach) {
        this.nodes = new TreeSet<>(nodes);
        this.positionsEach = positionsEach;
        var sorted = new TreeMap<Long, Integer>();
        for (int node : this.nodes) {
            for (int i = 0; i < positionsEach; i++) {
                sorted.put(mix((long) node << 32 | i), node);
            }
        }
        positions = sorted.keySet().stream().mapToLong(Long::longValue).toArray();
        owners = sorted.values().stream().mapToInt(Integer::intValue).toArray();
    }

    public Ring with(int node) {
        var more = new ArrayList<>(nodes);
        more.add(node);
        return new Ring(more, positionsEach);
    }

    public Ring without(int node) {
        return new Ring(nodes.stream().filter(each -> each != node).toList(), positionsEach);
    }

    public Set<Integer> nodes() {
        return nodes;
    }

    /// The node that a key belongs to.
    public int owner(String key) {
        return owners[next(key)];
    }

    /// The first distinct nodes clockwise from a key: its owner, then its replicas. Returns fewer if the ring has
    /// fewer.
    public List<Integer> owners(String key, int count) {
        var found = new ArrayList<Integer>(count);
        int first = next(key);
        for (int i = 0; i < owners.length && found.size() < count; i++) {
            int node = owners[(first + i) % owners.length];
            if (!found.contains(node)) {
                found.add(node);
            }
        }
        return found;
    }

    private int next(String key) {
        // Java specifies hashCode(), so it's the same in every process. But similar keys have
        // similar hash codes, and would end up side by side.
        long position = mix(key.hashCode());
        int low = 0;
        int high = positions.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (positions[middle] < position) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low % positions.length;
    }

    /// Scatters numbers over the ring (the finalizer of SplitMix64).
    private static long mix(long number) {
        long z = number + 0x9e3779b97f4a7c15L;
        z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        return z ^ (z >>> 31);
    }
}
