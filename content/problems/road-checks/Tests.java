import static onsite.tests.Values.*;

import java.util.ArrayList;
import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int SIZE_MAX = 100_000;

    @Override
    public void define(Suite suite) {
        suite.edge("no roads", 2, rows(ask(0, 1)));
        suite.edge("a check in each direction", 2, rows(road(0, 1), ask(0, 1), ask(1, 0)));
        suite.edge("the road comes too late", 2, rows(ask(0, 1), road(0, 1)));
        suite.edge("the same check twice", 2, rows(ask(0, 1), ask(0, 1)));
        suite.edge("the same road twice", 3, rows(road(0, 1), road(1, 0), ask(0, 1), ask(0, 2)));
        suite.edge("two roads from one town", 3, rows(road(0, 1), road(0, 2), ask(1, 2)));
        suite.edge("two roads to one town", 3, rows(road(1, 0), road(2, 0), ask(1, 2)));
        suite.edge("two groups merge", 4, rows(road(0, 1), road(2, 3), road(1, 3), ask(0, 3)));
        suite.edge("the most towns", SIZE_MAX, rows(road(0, SIZE_MAX - 1), ask(SIZE_MAX - 1, 0)));
        suite.random("few towns", 50, r -> any(r, r.between(2, 8)));
        suite.random("more towns", 30, r -> any(r, r.between(12, 30)));
        suite.random("groups of equal size", 20, Tests::pairwise);
        suite.scale(
                "all roads start at one town",
                sizesUpTo(2 * SIZE_MAX),
                (r, size) -> star(r, size / 2, false));
        suite.scale(
                "all roads end at one town",
                sizesUpTo(2 * SIZE_MAX),
                (r, size) -> star(r, size / 2, true));
    }

    private static int[] road(int a, int b) {
        return ints(0, a, b);
    }

    private static int[] ask(int a, int b) {
        return ints(1, a, b);
    }

    private static int[] anyEvent(Rand r, int kind, int n) {
        int[] towns = r.distinctInts(2, 0, n - 1);
        return ints(kind, towns[0], towns[1]);
    }

    private static Input any(Rand r, int n) {
        int[][] events = new int[r.between(n, 3 * n)][];
        Arrays.setAll(events, i -> anyEvent(r, i == events.length - 1 ? 1 : r.between(0, 1), n));
        return input(n, events);
    }

    /// Joins groups of 1, 2, 4, and 8, which makes deep trees even with union by size.
    private static Input pairwise(Rand r) {
        int[] name = r.permutation(20);
        var events = new ArrayList<int[]>();
        for (int size = 1; size < 16; size *= 2) {
            for (int first = 0; first < 16; first += 2 * size) {
                int a = name[first + r.between(0, size - 1)];
                events.add(road(a, name[first + size + r.between(0, size - 1)]));
            }
        }
        for (int i = 0; i < 10; i++) {
            events.add(anyEvent(r, 1, 20));
        }
        return input(20, events.toArray(int[][]::new));
    }

    /// Roads at one hub, and a check as every fourth event. A fixed rule for which root wins builds
    /// a long chain, either on this input or on its mirror image.
    private static Input star(Rand r, int n, boolean mirrored) {
        int[][] events = new int[n][];
        int town = 1;
        for (int i = 0; i < n; i++) {
            if (i % 4 == 3) {
                events[i] = anyEvent(r, 1, n);
            } else {
                events[i] = mirrored ? road(n - 1 - town, n - 1) : road(0, town);
                town++;
            }
        }
        return input(n, events);
    }

    static void valid(int n, int[][] events) {
        require(n >= 2 && n <= SIZE_MAX, "n is between 2 and 100,000, not " + n);
        require(events.length <= SIZE_MAX, "events has at most 100,000 entries");
        for (int[] event : events) {
            require(event.length == 3, "each event has three numbers");
            require(event[0] == 0 || event[0] == 1, "each event starts with 0 or 1");
            requireAll(ints(event[1], event[2]), 0, n - 1, "events");
            require(event[1] != event[2], "the two towns of an event are different");
        }
        require(
                Arrays.stream(events).anyMatch(event -> event[0] == 1),
                "there's at least one check");
    }
}
