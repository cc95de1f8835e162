import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import onsite.tests.*;

/// Several routes may be cheapest, so an answer is walked and its cost compared.
public final class Tests implements TestSuite {
    private static final int NODES_MAX = 100_000;
    private static final int EDGES_MAX = 200_000;
    private static final int COST_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single data centre without links", 1, rows(), 0, 0);
        suite.edge(
                "source and target are the same, with links",
                2,
                rows(ints(0, 1, 1), ints(1, 0, 1)),
                0,
                0);
        suite.edge(
                "source and target are the same, with a link to itself",
                2,
                rows(ints(1, 1, 5)),
                1,
                1);
        suite.edge("no links at all", 3, rows(), 0, 2);
        suite.edge("one link", 2, rows(ints(0, 1, 5)), 0, 1);
        suite.edge("one link in the wrong direction", 2, rows(ints(1, 0, 5)), 0, 1);
        suite.edge(
                "the target is cut off from what the source reaches",
                5,
                rows(ints(0, 1, 1), ints(1, 2, 1), ints(3, 4, 1)),
                0,
                4);
        suite.edge(
                "many cheap links against one dear link",
                5,
                rows(ints(0, 4, 10), ints(0, 1, 2), ints(1, 2, 2), ints(2, 3, 2), ints(3, 4, 2)),
                0,
                4);
        suite.edge(
                "one link against many links that cost more together",
                4,
                rows(ints(0, 1, 2), ints(1, 2, 2), ints(2, 3, 2), ints(0, 3, 5)),
                0,
                3);
        suite.edge(
                "the cheapest first link leads astray",
                4,
                rows(ints(0, 1, 1), ints(1, 3, 100), ints(0, 2, 10), ints(2, 3, 10)),
                0,
                3);
        suite.edge(
                "a data centre on the way gets cheaper twice",
                5,
                rows(
                        ints(0, 3, 20),
                        ints(0, 1, 1),
                        ints(1, 3, 10),
                        ints(1, 2, 1),
                        ints(2, 3, 1),
                        ints(3, 4, 1)),
                0,
                4);
        suite.edge(
                "two links to the same place, the cheaper first",
                3,
                rows(ints(0, 1, 2), ints(0, 1, 9), ints(0, 2, 4), ints(2, 1, 1), ints(1, 2, 1)),
                0,
                1);
        suite.edge(
                "two links to the same place, the cheaper last",
                3,
                rows(ints(0, 1, 9), ints(0, 1, 2), ints(0, 2, 4), ints(2, 1, 1)),
                0,
                1);
        suite.edge(
                "the way back is cheaper than the way there",
                3,
                rows(ints(2, 0, 1), ints(0, 1, 5), ints(1, 2, 5)),
                0,
                2);
        suite.edge(
                "costs of zero, and a circle of them",
                4,
                rows(ints(0, 1, 0), ints(1, 2, 0), ints(2, 0, 0), ints(1, 1, 0), ints(2, 3, 0)),
                0,
                3);
        suite.edge(
                "the total does not fit into 32 bits",
                5,
                rows(
                        ints(0, 1, COST_MAX),
                        ints(1, 2, COST_MAX),
                        ints(2, 4, COST_MAX),
                        ints(0, 3, 1),
                        ints(3, 2, COST_MAX)),
                0,
                4);
        suite.edge(
                "a dear route wraps around to a small number in 32 bits",
                6,
                rows(
                        ints(0, 1, COST_MAX),
                        ints(1, 2, COST_MAX),
                        ints(2, 3, COST_MAX),
                        ints(3, 4, COST_MAX),
                        ints(4, 5, 300_000_000),
                        ints(0, 5, 500_000_000)),
                0,
                5);
        suite.edge(
                "one sum stays below 2^31 and the dearer one exceeds it",
                6,
                rows(
                        ints(0, 1, COST_MAX),
                        ints(1, 2, COST_MAX),
                        ints(2, 5, 100_000_000),
                        ints(0, 3, COST_MAX),
                        ints(3, 4, 990_000_000),
                        ints(4, 5, 500_000_000)),
                0,
                5);
        suite.edge(
                "the source has the highest number and the target the lowest",
                4,
                rows(ints(3, 2, 1), ints(2, 1, 1), ints(1, 0, 1), ints(3, 0, 4)),
                3,
                0);
        suite.edge("links with the same digits", 13, route(1, 12, 11, 2), 1, 2);
        suite.extreme(
                "a short route among 100,000 nodes",
                NODES_MAX,
                route(0, 1, 42_949, 67_297, 2, 65_541, 3, 5, 99_999),
                0,
                99_999);
        suite.extreme(
                "the route passes all 100,000 nodes",
                NODES_MAX,
                route(IntStream.range(0, NODES_MAX).toArray()),
                0,
                NODES_MAX - 1);
        suite.extreme("very many routes are equally cheap", diamonds(50));
        suite.extreme("every direct link is dearer than the long way", shortcuts(14_000));
        suite.random("small networks", 40, r -> network(r, r.between(1, 6), 9));
        suite.random("networks with dear links", 20, r -> network(r, r.between(4, 9), COST_MAX));
        suite.random("networks with few costs", 20, r -> network(r, r.between(4, 9), 1));
        suite.random("larger networks", 15, r -> network(r, r.between(20, 40), 1_000));
        suite.random("dear routes that cost almost the same", 30, Tests::closeCosts);
        suite.scale("long line with detours", sizesUpTo(150_000), Tests::line);
        suite.scale("busy hub", sizesUpTo(75_000), Tests::hub);
    }

    private static Input network(Rand r, int nodes, int costMax) {
        int[][] edges = new int[r.between(nodes, 3 * nodes)][];
        for (int i = 0; i < edges.length; i++) {
            edges[i] =
                    ints(r.between(0, nodes - 1), r.between(0, nodes - 1), r.between(0, costMax));
        }
        return input(nodes, edges, r.between(0, nodes - 1), r.between(0, nodes - 1));
    }

    /// A third of n are nodes, which form a line from source to target; the other links skip one or
    /// two nodes, or lead back. The links nearest to the target are listed first. What is near on
    /// the line is near in memory, so that time grows with n and not with the misses of a cache.
    private static Input line(Rand r, int n) {
        int nodes = n / 3;
        int[][] edges = new int[2 * (nodes - 1)][];
        for (int u = 0; u + 1 < nodes; u++) {
            int v =
                    r.chance(0.5) && u + 3 < nodes
                            ? u + r.between(2, 3)
                            : r.between(Math.max(0, u - 50), u);
            int at = edges.length - 2 - 2 * u;
            edges[at] = ints(u, u + 1, r.between(1, COST_MAX / 2));
            edges[at + 1] = ints(u, v, r.between(1, COST_MAX));
        }
        return input(nodes, edges, 0, nodes - 1);
    }

    /// A third of n are nodes. As many links lead from the source to one hub, each cheaper than the
    /// one before, and the rest from the hub to everything else.
    private static Input hub(Rand r, int n) {
        int nodes = n / 3;
        int[] at = r.permutation(nodes);
        int[][] edges = new int[2 * nodes - 2][];
        for (int i = 0; i < nodes; i++) {
            edges[i] = ints(at[0], at[1], COST_MAX - i * 1_000 - r.between(0, 999));
        }
        for (int i = nodes; i < edges.length; i++) {
            edges[i] = ints(at[1], at[i - nodes + 2], r.between(COST_MAX / 2, COST_MAX));
        }
        return input(nodes, edges, at[0], at[r.between(2, nodes - 1)]);
    }

    private static int[][] route(int... nodes) {
        int[][] edges = new int[nodes.length - 1][];
        Arrays.setAll(edges, i -> ints(nodes[i], nodes[i + 1], COST_MAX - i));
        return edges;
    }

    /// Two free ways lead through each diamond, and a dear link from the last one to the target.
    private static Input diamonds(int n) {
        int[][] edges = new int[4 * n + 1][];
        for (int i = 0; i < 2 * n; i++) {
            int start = i / 2 * 3;
            edges[2 * i] = ints(start, start + 1 + i % 2, 0);
            edges[2 * i + 1] = ints(start + 1 + i % 2, start + 3, 0);
        }
        edges[4 * n] = ints(3 * n, 3 * n + 1, 5);
        return input(3 * n + 2, edges, 0, 3 * n + 1);
    }

    /// A cheap line, and a link from the source to each of its nodes, the farthest first.
    private static Input shortcuts(int nodes) {
        int[][] edges = new int[2 * (nodes - 1)][];
        for (int i = 0; i < nodes - 1; i++) {
            int v = nodes - 1 - i;
            edges[2 * i] = ints(0, v, 2 * v);
            edges[2 * i + 1] = ints(v - 1, v, 1);
        }
        return input(nodes, edges, 0, nodes - 1);
    }

    /// Layers of two nodes, each linked to both of the next layer.
    private static Input closeCosts(Rand r) {
        int layers = r.between(4, 9);
        int[][] edges = new int[4 * (layers - 1)][];
        Arrays.setAll(edges, i -> ints(i / 2, i / 4 * 2 + 2 + i % 2, COST_MAX - r.between(0, 3)));
        r.shuffle(edges);
        return input(2 * layers, edges, 0, 2 * layers - 1);
    }

    static void valid(int nodes, int[][] edges, int source, int target) {
        require(nodes >= 1 && nodes <= NODES_MAX, "nodes lies between 1 and 100,000, not " + nodes);
        require(edges.length <= EDGES_MAX, "edges has up to 200,000 links, not " + edges.length);
        for (int[] edge : edges) {
            require(
                    edge.length == 3,
                    "each link is written [u, v, cost], not " + Arrays.toString(edge));
            requireNode(edge[0], nodes, "the start of a link");
            requireNode(edge[1], nodes, "the end of a link");
            require(
                    edge[2] >= 0 && edge[2] <= COST_MAX,
                    "each cost lies between 0 and 1,000,000,000, not " + edge[2]);
        }
        requireNode(source, nodes, "source");
        requireNode(target, nodes, "target");
    }

    private static void requireNode(int node, int nodes, String what) {
        require(
                node >= 0 && node < nodes,
                what + " lies between 0 and " + (nodes - 1) + ", not " + node);
    }

    static void check(
            int nodes, int[][] edges, int source, int target, int[] expected, int[] actual) {
        if (expected.length == 0) {
            require(
                    actual.length == 0,
                    "the target can't be reached, so the answer is an empty list");
            return;
        }
        require(actual.length > 0, "the target can be reached, but the answer is an empty list");
        require(actual[0] == source, "the route starts at " + actual[0] + ", not at " + source);
        int end = actual[actual.length - 1];
        require(end == target, "the route ends at " + end + ", not at " + target);
        requireNoneTwice(nodes, actual);

        Map<Long, Integer> cheapestLink = new HashMap<>();
        for (int[] edge : edges) {
            cheapestLink.merge((long) edge[0] * nodes + edge[1], edge[2], Math::min);
        }
        long best = cost(nodes, cheapestLink, expected);
        long cost = cost(nodes, cheapestLink, actual);
        require(cost <= best, "the route costs " + cost + ", but there is one for " + best);
        if (cost < best) {
            throw new IllegalStateException(
                    "the reference's route costs " + best + ", but there is one for " + cost);
        }
    }

    private static void requireNoneTwice(int nodes, int[] route) {
        boolean[] passed = new boolean[nodes];
        for (int node : route) {
            require(node >= 0 && node < nodes, "there is no data centre " + node);
            require(!passed[node], "the route passes data centre " + node + " twice");
            passed[node] = true;
        }
    }

    private static long cost(int nodes, Map<Long, Integer> cheapestLink, int[] route) {
        long cost = 0;
        for (int i = 1; i < route.length; i++) {
            Integer link = cheapestLink.get((long) route[i - 1] * nodes + route[i]);
            require(link != null, "no link leads from " + route[i - 1] + " to " + route[i]);
            cost += link;
        }
        return cost;
    }
}
