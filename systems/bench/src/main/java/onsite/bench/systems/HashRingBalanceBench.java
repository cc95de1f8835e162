package onsite.bench.systems;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.systems.blocks.consistenthashing.Ring;

/// How evenly a ring spreads keys, by its number of virtual nodes.
final class HashRingBalanceBench {
    private static final int NODES = 5;
    private static final int RINGS = 100;
    private static final int KEYS = 50_000;

    private HashRingBalanceBench() {}

    static String compare() {
        System.err.println("measuring: the balance of the ring");
        return """
        | virtual nodes for each of 5 nodes | standard deviation of their shares | in theory |
        |--:|--:|--:|
        """
                + List.of(1, 4, 16, 64, 256).stream()
                        .map(positions -> String.format(
                                Locale.ROOT,
                                "| %d | %.1f%% | %.1f%% |",
                                positions,
                                100 * measured(positions),
                                100 * theory(positions)))
                        .collect(Collectors.joining("\n"));
    }

    /// With n nodes at v random positions each, a node's share follows a beta distribution.
    static double theory(int positions) {
        return Math.sqrt((NODES - 1.0) / (NODES * positions + 1.0));
    }

    /// Relative to a fair share, over many rings.
    static double measured(int positions) {
        List<String> keys = IntStream.range(0, KEYS).mapToObj(i -> "user:" + i).toList();
        double squares = 0;
        for (int first = 0; first < RINGS * NODES; first += NODES) {
            var nodes = IntStream.range(first, first + NODES).boxed().toList();
            var ring = new Ring(nodes, positions);
            int[] counts = new int[NODES];
            for (String key : keys) {
                counts[ring.owner(key) - first]++;
            }
            for (int count : counts) {
                squares += Math.pow((double) count * NODES / KEYS - 1, 2);
            }
        }
        return Math.sqrt(squares / (RINGS * NODES));
    }
}
