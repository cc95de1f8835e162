import static onsite.tests.Shapes.*;
import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 5_000;
    private static final int EDGES_MAX = 50_000;

    @Override
    public void define(Suite suite) {
        suite.edge("no nodes", graph());
        suite.edge("one node", graph(ints()));
        suite.edge("two nodes", graph(ints(1), ints(0)));
        suite.edge("a path", joined(4, chain(4)));
        suite.edge("a triangle", joined(3, ring(3)));
        suite.edge("a square", joined(4, ring(4)));
        suite.edge("a star", joined(6, star(6)));
        suite.edge("every node is a neighbor of every other", joined(5, complete(5)));
        suite.edge(
                "two cycles that share a node",
                joined(
                        5,
                        rows(
                                ints(0, 1),
                                ints(1, 2),
                                ints(2, 0),
                                ints(2, 3),
                                ints(3, 4),
                                ints(4, 2))));
        suite.edge("many ways lead to each node", joined(61, pairs(30)));
        suite.edge("a grid", joined(9, grid(3, 3)));
        suite.edge("a path of 100 nodes", joined(100, chain(100)));
        suite.edge("a ring of 100 nodes", joined(100, ring(100)));
        suite.edge("a star of 100 nodes", joined(100, star(100)));
        suite.random("small graphs", 30, r -> connected(r, r.between(2, 7)));
        suite.random("larger graphs", 15, r -> connected(r, r.between(15, 40)));
        suite.random("long, thin graphs", 10, r -> joined(100, r.renamed(caterpillar(100), 100)));
        suite.scale("100 nodes", doubling(300, 5), (r, n) -> joined(100, r.connectedEdges(100, n)));
        suite.scale("many neighbors", sizesUpTo(EDGES_MAX), Tests::dense);
        suite.extreme("100 nodes with all possible edges", joined(100, complete(100)));
    }

    /// Node 0, then pairs of nodes. Each node is joined to both nodes of the next pair.
    private static int[][] pairs(int count) {
        int[][] edges = new int[4 * count - 2][];
        edges[0] = ints(0, 1);
        edges[1] = ints(0, 2);
        for (int i = 2; i < edges.length; i++) {
            int pair = (i - 2) / 4;
            edges[i] = ints(2 * pair + 1 + i % 2, 2 * pair + 3 + i / 2 % 2);
        }
        return edges;
    }

    private static Input connected(Rand r, int n) {
        int edges = r.between(n - 1, Math.min(n * (n - 1) / 2, 2 * n));
        return joined(n, r.connectedEdges(n, edges));
    }

    /// n edges, ten for each node.
    private static Input dense(Rand r, int n) {
        return joined(n / 10, r.connectedEdges(n / 10, n));
    }

    private static Input joined(int nodes, int[][] edges) {
        int[] degrees = new int[nodes];
        for (int[] edge : edges) {
            degrees[edge[0]]++;
            degrees[edge[1]]++;
        }
        int[][] neighbors = new int[nodes][];
        Arrays.setAll(neighbors, i -> new int[degrees[i]]);
        for (int[] edge : edges) {
            neighbors[edge[0]][--degrees[edge[0]]] = edge[1];
            neighbors[edge[1]][--degrees[edge[1]]] = edge[0];
        }
        return input(graph(neighbors));
    }

    static void valid(GraphValue node) {
        int[][] neighbors = node.neighbors();
        require(neighbors.length <= NODES_MAX, "the graph has 0 to 5,000 nodes");
        int ends = 0;
        for (int i = 0; i < neighbors.length; i++) {
            int[] sorted = neighbors[i].clone();
            Arrays.sort(sorted);
            for (int j = 0; j < sorted.length; j++) {
                require(sorted[j] != i, "no edge leads from a node to itself");
                require(j == 0 || sorted[j] != sorted[j - 1], "two nodes have at most one edge");
                int other = i;
                require(
                        Arrays.stream(neighbors[sorted[j]]).anyMatch(back -> back == other),
                        "edges lead in both directions");
            }
            ends += sorted.length;
        }
        require(ends / 2 <= EDGES_MAX, "the graph has up to 50,000 edges");
        boolean[] seen = new boolean[neighbors.length];
        require(
                neighbors.length == 0 || reach(neighbors, 0, seen) == neighbors.length,
                "the graph is connected");
    }

    private static int reach(int[][] neighbors, int node, boolean[] seen) {
        seen[node] = true;
        int count = 1;
        for (int next : neighbors[node]) {
            count += seen[next] ? 0 : reach(neighbors, next, seen);
        }
        return count;
    }

    static void check(GraphValue node, GraphValue expected, GraphValue actual) {
        int[][] neighbors = actual.neighbors();
        require(
                neighbors.length == node.neighbors().length,
                "the copy has " + neighbors.length + " nodes, not " + node.neighbors().length);
        for (int i = 0; i < neighbors.length; i++) {
            require(
                    Arrays.equals(sorted(neighbors[i]), sorted(node.neighbors()[i])),
                    "node " + i + " has other neighbors in the copy");
        }
    }

    private static int[] sorted(int[] values) {
        int[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted;
    }

    static void known(GraphValue node) {
        require(node.neighbors().length <= 100, "What if the graph has 5,000 nodes?");
    }
}
