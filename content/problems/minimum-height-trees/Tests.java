import static onsite.tests.Values.*;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("one node", 1, rows());
        suite.edge("two nodes", 2, rows(ints(1, 0)));
        suite.edge("three nodes", 3, rows(ints(0, 2), ints(2, 1)));
        suite.edge("a star", 5, rows(ints(3, 0), ints(3, 1), ints(2, 3), ints(4, 3)));
        suite.edge(
                "most nodes are at one end",
                9,
                rows(
                        ints(0, 1),
                        ints(0, 2),
                        ints(0, 3),
                        ints(0, 4),
                        ints(0, 5),
                        ints(5, 6),
                        ints(6, 7),
                        ints(7, 8)));
        suite.random("bushy trees", 40, r -> tree(r, r.between(2, 14), 14));
        suite.random("thin trees", 30, r -> tree(r, r.between(5, 25), 3));
        suite.random("long legs and a tuft of leaves", 40, Tests::legs);
        suite.scale("a path", including(20_000, sizesUpTo(100_000)), (r, n) -> tree(r, n, 1));
        suite.scale("a bushy tree", including(20_000, sizesUpTo(50_000)), (r, n) -> tree(r, n, n));
        suite.extreme("257 leaves at one end of a path", broom(257, 6));
        suite.extreme("34,000 leaves at one end of a path", broom(34_000, 5));
        suite.extreme("almost 20,000 leaves at one end of a path", broom(19_994, 5));
    }

    /// Each node is attached to one of the `reach` nodes before it.
    private static Input tree(Rand r, int n, int reach) {
        int[][] edges = new int[n - 1][];
        Arrays.setAll(edges, i -> ints(i + 1, r.between(Math.max(0, i + 1 - reach), i)));
        for (int[] edge : edges) {
            r.shuffle(edge);
        }
        return input(n, r.renamed(edges, n));
    }

    /// Paths of similar length from one node, and many leaves at any node.
    private static Input legs(Rand r) {
        var edges = new ArrayList<int[]>();
        int length = r.between(2, 7);
        for (int leg = r.between(2, 4); leg > 0; leg--) {
            int last = 0;
            for (int i = length + r.between(0, 2); i > 0; i--) {
                edges.add(ints(last, edges.size() + 1));
                last = edges.size();
            }
        }
        int tuft = r.between(0, edges.size());
        for (int i = r.between(0, 15); i > 0; i--) {
            edges.add(ints(tuft, edges.size() + 1));
        }
        int n = edges.size() + 1;
        return input(n, r.renamed(edges.toArray(int[][]::new), n));
    }

    private static Input broom(int leaves, int handle) {
        int[][] edges = new int[leaves + handle][];
        Arrays.setAll(edges, i -> ints(i <= leaves ? 0 : i, i + 1));
        return input(edges.length + 1, edges);
    }

    static void valid(int n, int[][] edges) {
        require(n >= 1 && n <= 100_000, "n is between 1 and 100,000");
        require(edges.length == n - 1, "there are n - 1 edges");
        int[] parent = IntStream.range(0, n).toArray();
        for (int[] edge : edges) {
            require(edge.length == 2, "an edge has two nodes");
            requireAll(edge, 0, n - 1, "edges");
            int a = root(parent, edge[0]);
            int b = root(parent, edge[1]);
            require(a != b, "the edges form no cycle");
            parent[a] = b;
        }
    }

    static void known(int n, int[][] edges) {
        require(n <= 20_000, "What if the tree has 100,000 nodes?");
    }

    private static int root(int[] parent, int node) {
        while (parent[node] != node) {
            parent[node] = parent[parent[node]];
            node = parent[node];
        }
        return node;
    }
}
