import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("no points", constructed().call("count", ints(0, 0)).build());
        suite.edge("only copies of the query", around(5, 5, 5, 5, 5, 5, 5, 5));
        suite.edge("a rectangle", around(0, 0, 0, 2, 3, 0, 3, 2));
        suite.edge("a rotated square", around(1, 0, 0, 1, 2, 1, 1, 2));
        suite.edge("the largest square", around(0, 1000, 0, 0, 1000, 0, 1000, 1000));
        suite.edge("the query is stored twice", around(0, 0, 0, 0, 0, 0, 0, 1, 1, 0, 1, 1));
        suite.edge("coordinates whose digits run together", around(1, 1, 11, 1, 11, 11, 11, 1));
        suite.edge("points that collide as 1000x + y", around(0, 0, 1, 0, 1000, 0, 1000, 1000));
        suite.random("a tiny area", 40, r -> mixed(r, r.between(8, 25), 2));
        suite.random("a small area", 20, r -> mixed(r, r.between(30, 60), 4));
        suite.random("points along the border", 15, r -> among(r, 0, 1, 999, 1000));
        suite.random("coordinates with similar digits", 15, r -> among(r, 1, 11, 101, 111));
        suite.random(
                "evenly spaced points",
                30,
                r -> {
                    int step = r.pick(10, 31, 32, 100, 128, 256, 333);
                    int low = r.pick(0, 1, 1000 - 3 * step);
                    return among(r, low, low + 1, low + step, low + 2 * step);
                });
        suite.scale("a crowded row and column", doubling(186, 5), Tests::crowded);
        suite.extreme("many copies of three corners", copies());
    }

    /// Adds the points, given as x and y in turn, and then asks for one.
    private static Calls around(int x, int y, int... points) {
        var calls = constructed();
        for (int i = 0; i < points.length; i += 2) {
            calls.call("add", ints(points[i], points[i + 1]));
        }
        return calls.call("count", ints(x, y)).build();
    }

    private static Input mixed(Rand r, int n, int high) {
        var calls = constructed();
        for (int i = 0; i < n; i++) {
            calls.call(r.between(0, n) > i ? "add" : "count", r.ints(2, 0, high));
        }
        return input(calls.build());
    }

    /// Points keep arriving between the queries, so that cached answers don't help.
    private static Input crowded(Rand r, int n) {
        var calls = constructed();
        for (int i = 0; i < n; i++) {
            int far = i / 3 + 1;
            if (i > n / 2 && i % 2 == 0) {
                calls.call("count", ints(0, 0));
            } else {
                calls.call("add", ints(i % 3 == 0 ? 0 : far, i % 3 == 1 ? 0 : far));
            }
        }
        return input(calls.build());
    }

    private static Calls copies() {
        var calls = constructed();
        for (int i = 0; i < 990; i++) {
            calls.call("add", ints(3, 3)).call("add", ints(3, 9)).call("add", ints(9, 3));
            if (i % 33 == 32) {
                calls.call("count", ints(9, 9));
            }
        }
        return calls.build();
    }

    private static Input among(Rand r, int... coordinates) {
        var calls = constructed();
        for (int i = 0; i < 50; i++) {
            int[] point = ints(r.pick(coordinates), r.pick(coordinates));
            calls.call(r.between(0, 50) > i ? "add" : "count", point);
        }
        return input(calls.build());
    }

    static void valid(Calls squares) {
        require(
                !squares.calls().isEmpty() && squares.calls().size() <= 3000,
                "there are 1 to 3,000 calls");
        for (Calls.Call call : squares.calls()) {
            int[] point = (int[]) call.arguments().get(0);
            require(point.length == 2, "a point has two coordinates");
            requireAll(point, 0, 1000, "point");
        }
    }
}
