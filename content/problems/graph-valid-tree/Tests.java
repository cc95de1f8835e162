import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 100_000;
    private static final int EDGES_MAX = 200_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single node", 1, rows());
        suite.edge("two separate nodes", 2, rows());
        suite.edge("two connected nodes", 2, rows(ints(1, 0)));
        suite.edge("a cycle of three nodes", 3, rows(ints(0, 1), ints(1, 2), ints(2, 0)));
        suite.edge("a cycle and a separate node", 4, rows(ints(0, 1), ints(1, 2), ints(2, 0)));
        suite.edge("a separate node 0 and a cycle", 4, rows(ints(1, 2), ints(2, 3), ints(3, 1)));
        suite.edge("two separate pairs", 4, rows(ints(0, 1), ints(2, 3)));
        suite.edge("the last node is separate", 4, rows(ints(0, 1), ints(1, 2)));
        suite.edge("a chain", 4, rows(ints(0, 1), ints(1, 2), ints(2, 3)));
        suite.edge(
                "a chain in random order", 5, rows(ints(3, 1), ints(0, 4), ints(4, 3), ints(2, 0)));
        suite.edge("a star", 4, rows(ints(0, 3), ints(1, 3), ints(2, 3)));
        suite.edge(
                "a star with edges from its center", 4, rows(ints(3, 0), ints(3, 1), ints(3, 2)));
        suite.edge("all edges lead to node 0", 4, rows(ints(1, 0), ints(2, 1), ints(3, 2)));
        suite.edge(
                "a tree with an extra edge",
                4,
                rows(ints(0, 1), ints(1, 2), ints(2, 3), ints(3, 1)));
        suite.edge(
                "a cycle of four nodes and a separate chain",
                7,
                rows(ints(0, 1), ints(1, 2), ints(2, 3), ints(3, 0), ints(4, 5), ints(5, 6)));
        suite.edge("every possible edge", 4, Shapes.complete(4));
        int[][] split = new int[299][];
        Arrays.setAll(split, i -> i == 296 ? ints(299, 297) : ints(i, i + 1));
        suite.edge("a chain and a separate cycle of nodes with large numbers", 300, split);
        suite.edge("the edges 1-112 and 11-12 have the same digits", sameDigits());
        suite.random("small trees", 30, r -> tree(r, r.between(2, 8)));
        suite.random("one edge moved", 40, r -> graph(r, r.between(3, 7), 0));
        suite.random("one extra edge", 15, r -> graph(r, r.between(4, 8), 1));
        suite.random("one edge fewer", 15, r -> graph(r, r.between(3, 8), -1));
        suite.random("larger trees", 15, r -> tree(r, r.between(15, 50)));
        suite.random("a larger tree with one edge moved", 40, r -> moved(r, r.between(8, 40)));
        suite.random("a ring and a separate chain", 15, r -> ringAndChain(r, r.between(8, 40)));
        suite.scale(
                "a chain",
                including(2_000, sizesUpTo(50_000)),
                (r, n) -> input(n, Shapes.chain(n)));
        // Union-find that doesn't shorten paths takes n²/2 steps for a star, and that's good
        // enough.
        suite.scale(
                "a star", including(2_000, sizesUpTo(5_000)), (r, n) -> input(n, Shapes.star(n)));
        suite.scale("a random tree", including(2_000, sizesUpTo(50_000)), Tests::tree);
        suite.extreme("100,000 nodes and a single edge", NODES_MAX, rows(ints(0, NODES_MAX - 1)));
        suite.extreme("a flat tree of 66,000 nodes", flat());
        suite.extreme("2,000 nodes and a single edge", 2_000, rows(ints(0, 1_999)));
    }

    private static Input tree(Rand r, int n) {
        return input(n, r.treeEdges(n));
    }

    /// A random graph with n - 1 edges, give or take a few.
    private static Input graph(Rand r, int n, int more) {
        return input(n, r.edges(n, n - 1 + more));
    }

    private static Input sameDigits() {
        int[][] edges = Shapes.chain(113);
        edges[111] = ints(1, 112);
        return input(113, edges);
    }

    /// For the edges 0-48,000 and 65,075-65,296, a · n + b is the same in 32 bits.
    private static Input flat() {
        int n = 66_000;
        int[][] edges = new int[n - 1][];
        for (int node = 1; node < n; node++) {
            int parent = node < 1_000 ? node / 2 : node % 1_000;
            edges[n - 1 - node] = ints(node == 65_296 ? 65_075 : parent, node);
        }
        return input(n, edges);
    }

    private static Input moved(Rand r, int n) {
        int[][] edges = r.treeEdges(n);
        int[] edge = r.distinctInts(2, 0, n - 1);
        int[] reversed = ints(edge[1], edge[0]);
        if (Arrays.stream(edges)
                .noneMatch(old -> Arrays.equals(old, edge) || Arrays.equals(old, reversed))) {
            edges[r.between(0, n - 2)] = edge;
        }
        return input(n, edges);
    }

    /// There are n - 1 edges, and every node has one.
    private static Input ringAndChain(Rand r, int n) {
        int[][] edges = Shapes.chain(n);
        int last = r.between(2, n - 3);
        edges[last] = ints(last, 0);
        return input(n, r.renamed(edges, n));
    }

    static void valid(int n, int[][] edges) {
        require(n >= 1 && n <= NODES_MAX, "n is between 1 and 100,000, not " + n);
        require(edges.length <= EDGES_MAX, "there are up to 200,000 edges, not " + edges.length);
        Set<Long> seen = new HashSet<>();
        for (int[] edge : edges) {
            require(edge.length == 2, "each edge has two nodes, not " + Arrays.toString(edge));
            requireAll(edge, 0, n - 1, "edges");
            int smaller = Math.min(edge[0], edge[1]);
            int larger = Math.max(edge[0], edge[1]);
            require(smaller < larger, "each edge connects two different nodes");
            require(
                    seen.add((long) smaller * n + larger),
                    "no edge is listed twice, but " + Arrays.toString(edge) + " is");
        }
    }

    static void known(int n, int[][] edges) {
        require(n <= 2_000, "What if there are 100,000 nodes?");
        require(edges.length <= 5_000, "What if there are 200,000 edges?");
    }
}
