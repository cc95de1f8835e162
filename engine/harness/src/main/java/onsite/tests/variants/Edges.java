package onsite.tests.variants;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.function.IntUnaryOperator;
import onsite.tests.Rand;

/// Variants of a graph input with the same number of nodes and edges, and the same weights.
final class Edges {
    private Edges() {}

    static List<Variant<int[][]>> all() {
        return List.of(
                new Variant<>("one long chain, the far end first", edges -> backwards(joined(edges, i -> i - 1))),
                new Variant<>("one long chain in any order", edges -> renamed(joined(edges, i -> i - 1))),
                new Variant<>("a star around the last node", Edges::lateStar),
                new Variant<>("a chain that ends in a star", edges -> {
                    int half = nodes(edges) / 2;
                    return renamed(joined(edges, i -> Math.min(i - 1, half)));
                }),
                new Variant<>("a chain with shortcuts", Edges::shortcuts),
                new Variant<>(
                        "a chain with a leaf on each node",
                        edges -> renamed(joined(edges, i -> i % 2 == 1 ? i - 1 : i - 2))),
                new Variant<>("a broad tree", edges -> renamed(joined(edges, i -> (i - 1) / 2))),
                new Variant<>("one long chain against its direction", edges -> turned(joined(edges, i -> i - 1))));
    }

    private static int least(int[][] edges) {
        return Arrays.stream(edges)
                .mapToInt(edge -> Math.min(edge[0], edge[1]))
                .min()
                .orElse(Integer.MAX_VALUE);
    }

    /// The number of nodes from the smallest label to the largest.
    private static int nodes(int[][] edges) {
        if (edges.length < 2) {
            throw new Variant.Misfit("fewer than two edges have no shape");
        }
        int most = 0;
        for (int[] edge : edges) {
            most = Math.max(most, Math.max(edge[0], edge[1]));
        }
        return most - least(edges) + 1;
    }

    /// Connects each node to an earlier one. Any remaining edges skip two, three, … nodes ahead.
    private static int[][] joined(int[][] edges, IntUnaryOperator earlier) {
        int nodes = nodes(edges);
        var joined = new ArrayList<int[]>(edges.length);
        for (int i = 1; i < nodes && joined.size() < edges.length; i++) {
            joined.add(new int[] {earlier.applyAsInt(i), i});
        }
        if (joined.size() < edges.length) {
            var seen = new HashSet<Long>();
            joined.forEach(edge -> seen.add((long) edge[0] * nodes + edge[1]));
            for (int ahead = 2; ahead < nodes && joined.size() < edges.length; ahead++) {
                for (int i = 0; i + ahead < nodes && joined.size() < edges.length; i++) {
                    if (seen.add((long) i * nodes + i + ahead)) {
                        joined.add(new int[] {i, i + ahead});
                    }
                }
            }
        }
        return withWeights(joined, edges);
    }

    /// Connects each node to the next two, which gives exponentially many paths.
    private static int[][] shortcuts(int[][] edges) {
        int nodes = Math.min(nodes(edges), edges.length / 2 + 1);
        var joined = new ArrayList<int[]>(edges.length);
        for (int i = 0; i < nodes; i++) {
            for (int ahead = 1; ahead <= 2 && i + ahead < nodes; ahead++) {
                joined.add(new int[] {i, i + ahead});
            }
        }
        return withWeights(joined, edges);
    }

    private static int[][] lateStar(int[][] edges) {
        int last = nodes(edges) - 1;
        var joined = new ArrayList<int[]>(edges.length);
        for (int i = 0; i < last && joined.size() < edges.length; i++) {
            joined.add(new int[] {i, last});
        }
        return withWeights(joined, edges);
    }

    private static int[][] withWeights(List<int[]> joined, int[][] edges) {
        int least = least(edges);
        int[][] weighted = new int[joined.size()][];
        for (int i = 0; i < weighted.length; i++) {
            weighted[i] = edges[i].clone();
            weighted[i][0] = joined.get(i)[0] + least;
            weighted[i][1] = joined.get(i)[1] + least;
        }
        return weighted;
    }

    private static int[][] backwards(int[][] edges) {
        Collections.reverse(Arrays.asList(edges));
        return edges;
    }

    private static int[][] turned(int[][] edges) {
        for (int[] edge : edges) {
            int from = edge[0];
            edge[0] = edge[1];
            edge[1] = from;
        }
        return edges;
    }

    /// Randomly relabels the nodes within the same range of labels.
    private static int[][] renamed(int[][] edges) {
        int least = least(edges);
        for (int[] edge : edges) {
            edge[0] -= least;
            edge[1] -= least;
        }
        int[][] renamed = Rand.seeded(edges.length).renamed(edges, nodes(edges));
        for (int[] edge : renamed) {
            edge[0] += least;
            edge[1] += least;
        }
        return renamed;
    }
}
