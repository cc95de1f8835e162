import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("an empty tree", tree());
        suite.edge("one node", tree(0));
        suite.edge("only a left child", tree(50_000, 50_000));
        for (int n : ints(4, 6, 7, 8, 11, 12, 14, 15, 16, 1_023, 1_024, 1_535, 1_536)) {
            suite.edge(n + " equal values", Shapes.filledTree(n, i -> 0));
        }
        suite.extreme("one node on the last of 16 levels", Shapes.filledTree(32_768, i -> 1));
        suite.random("small trees", 40, r -> complete(r, r.between(1, 32)));
        suite.random("larger trees", 30, r -> complete(r, r.between(33, 260)));
        suite.scale("any values", sizesUpTo(50_000), Tests::complete);
        suite.extreme("100,000 nodes", Shapes.filledTree(100_000, i -> 1));
    }

    private static Input complete(Rand r, int n) {
        return input(Shapes.filledTree(n, i -> r.between(0, n)));
    }

    static void valid(TreeValue root) {
        require(root.size() <= 100_000, "the tree has at most 100,000 nodes");
        require(root.size() == root.levels().size(), "the tree is complete");
        require(allBetween(root, 0, 50_000), "values are between 0 and 50,000");
    }

    static void known(TreeValue root) {
        require(
                root.size() <= 50_000,
                "Linear time is too slow to count 100,000 nodes many times."
                        + " Can you do it in O(log² n)?");
    }
}
