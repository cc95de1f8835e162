package onsite.labs.maelstrom;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Which neighbors `broadcast` suggests to each node. Nodes can reach all others anyway.
public enum Topology {
    GRID,
    LINE,
    TOTAL,
    TREE2,
    TREE3,
    TREE4;

    Map<String, List<String>> of(List<String> nodes) {
        int count = nodes.size();
        var neighbors = new LinkedHashMap<String, List<String>>();
        for (int i = 0; i < count; i++) {
            int node = i;
            neighbors.put(
                    nodes.get(node),
                    IntStream.range(0, count)
                            .filter(it -> it != node && links(Math.min(node, it), Math.max(node, it), count))
                            .mapToObj(nodes::get)
                            .toList());
        }
        return neighbors;
    }

    private boolean links(int low, int high, int count) {
        int width = (int) Math.ceil(Math.sqrt(count));
        return switch (this) {
            case GRID -> high - low == width || (high - low == 1 && high % width != 0);
            case LINE -> high - low == 1;
            case TOTAL -> true;
            case TREE2 -> (high - 1) / 2 == low;
            case TREE3 -> (high - 1) / 3 == low;
            case TREE4 -> (high - 1) / 4 == low;
        };
    }
}
