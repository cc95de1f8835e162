import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 150_000;
    private static final int VALUE_MAX = 1_000_000_000;
    private static final int KNOWN_MAX = 10_000;

    @Override
    public void define(Suite suite) {
        suite.edge("one empty list", lists(list()));
        suite.edge("only empty lists", lists(list(), list(), list()));
        suite.edge("one list", lists(list(3, 3, 9)));
        suite.edge("one node with the value zero", lists(list(0)));
        suite.edge("two lists", lists(list(1, 4), list(2, 3)));
        suite.edge("two lists, the first is empty", lists(list(), list(1)));
        suite.edge("two lists, the last is empty", lists(list(1), list()));
        suite.edge("three lists of one node in descending order", lists(list(3), list(2), list(1)));
        suite.edge("all values are equal", lists(list(5, 5), list(5), list(5, 5, 5)));
        suite.edge("all lists are equal", lists(list(1, 2), list(1, 2), list(1, 2)));
        suite.edge("one list after the other", lists(list(1, 2), list(3, 4), list(5, 6)));
        suite.edge("the last list comes first", lists(list(5, 6), list(3, 4), list(1, 2)));
        suite.edge("taken in turn", lists(list(1, 4, 7), list(2, 5, 8), list(3, 6, 9)));
        suite.edge("ranges inside each other", lists(list(1, 100), list(2, 99), list(3, 98)));
        suite.edge("the smallest front leads a late list", lists(list(1, 90, 95), list(20, 30)));
        suite.edge("one long list among short ones", lists(list(4), list(1, 2, 6, 8, 9), list(7)));
        suite.edge("five lists", lists(list(5), list(4), list(1), list(3), list(2)));
        suite.edge("six lists", lists(list(6), list(5), list(4), list(1), list(3), list(2)));
        suite.edge(
                "seven lists",
                lists(list(7), list(6), list(5), list(4), list(1), list(3), list(2)));
        suite.edge("10 comes after 9", lists(list(9, 100), list(10)));
        suite.edge("negative values", lists(list(-3, -1, 2), list(-2, -1, 0)));
        suite.edge("0 and 10,000", lists(list(0, KNOWN_MAX), list(0, KNOWN_MAX)));
        suite.edge(
                "the smallest and largest values",
                lists(list(-VALUE_MAX, VALUE_MAX), list(0, VALUE_MAX)));
        suite.edge(
                "100 lists of one node",
                lists(
                        IntStream.range(0, 100)
                                .mapToObj(i -> list(i * 37 % 100))
                                .toArray(ListValue[]::new)));
        suite.random("few short lists", 40, r -> logs(r, r.between(0, 5), r.between(0, 8), 9));
        suite.random("more lists", 20, r -> logs(r, r.between(1, 12), r.between(5, 50), 60));
        suite.random("many lists with equal values", 20, r -> logs(r, r.between(13, 70), 120, 3));
        suite.scale(
                "lists of two nodes on average",
                including(10_000, sizesUpTo(37_500)),
                (r, n) -> logs(r, n / 2, n, KNOWN_MAX));
        suite.scale(
                "nine lists",
                including(4_200, sizesUpTo(37_500)),
                (r, n) -> logs(r, 9, n, KNOWN_MAX));
        suite.extreme("very many equal lists", equalLists(120_000, 0, 0));
        suite.extreme("very many equal lists, then a smaller value", equalLists(120_000, 7, 1));
        suite.extreme("9,999 equal lists, then a smaller value", equalLists(10_000, 7, 1));
    }

    private static Input lists(ListValue... lists) {
        return input((Object) lists);
    }

    /// n nodes, each in one of k lists.
    private static Input logs(Rand r, int k, int n, int bound) {
        int[][] logs = new int[k][0];
        if (k > 0) {
            int[] values = r.sortedInts(n, 0, bound);
            int[] owners = r.ints(n, 0, k - 1);
            int[] lengths = new int[k];
            for (int owner : owners) {
                lengths[owner]++;
            }
            Arrays.setAll(logs, i -> new int[lengths[i]]);
            for (int i = n - 1; i >= 0; i--) {
                logs[owners[i]][--lengths[owners[i]]] = values[i];
            }
        }
        return lists(Arrays.stream(logs).map(Values::list).toArray(ListValue[]::new));
    }

    private static Input equalLists(int n, int value, int last) {
        ListValue[] lists = new ListValue[n];
        Arrays.fill(lists, list(value));
        lists[lists.length - 1] = list(last);
        return lists(lists);
    }

    static void valid(ListValue[] lists) {
        require(lists.length <= NODES_MAX, "there are 0 to 150,000 lists");
        int n = 0;
        for (ListValue list : lists) {
            int[] values = list.values();
            n += values.length;
            require(n <= NODES_MAX, "the lists have 0 to 150,000 nodes in all");
            require(list.cycle() < 0, "no list has a cycle");
            requireAll(values, -VALUE_MAX, VALUE_MAX, "lists");
            for (int i = 1; i < values.length; i++) {
                require(
                        values[i - 1] <= values[i],
                        "each list ascends, but " + values[i] + " follows " + values[i - 1]);
            }
        }
    }

    static void known(ListValue[] lists) {
        require(
                lists.length <= 10_000
                        && Arrays.stream(lists).mapToInt(list -> list.values().length).sum()
                                <= 10_000,
                "What if there are 150,000 lists or nodes?");
        require(
                Arrays.stream(lists).allMatch(list -> list.values().length <= 500),
                "What if a single list has thousands of nodes?");
        for (ListValue list : lists) {
            require(
                    Arrays.stream(list.values()).allMatch(value -> value >= 0),
                    "What if a value is negative?");
            require(
                    Arrays.stream(list.values()).allMatch(value -> value <= KNOWN_MAX),
                    "What if the values go up to a billion?");
        }
    }
}
