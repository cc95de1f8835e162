import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("an empty cache", cache(1, "g0"));
        suite.edge("a new key replaces a popular one", cache(1, "p1 g1 g1 p2 g1 g2"));
        suite.edge("an update evicts nothing", cache(2, "p1 p2 p2 g1 g2"));
        suite.edge("an update is a use", cache(2, "p1 p1 p2 p3 g1 g2"));
        suite.edge("a tie depends on the last use", cache(2, "p1 p2 g2 g1 p3 g1 g2"));
        suite.edge("a miss isn't a use", cache(2, "g1 g1 p1 p2 p3 g1 g2"));
        suite.edge("an evicted key starts over", cache(2, "p1 p2 p3 p1 p4 p5 g1 g4"));
        suite.edge("a gap between counts", cache(2, "p1 g1 g1 p2 g1 p3 g1 g2"));
        suite.edge("large counts", cache(2, "p1 p2 " + "g1 g2 ".repeat(300) + "g1 g1 g2 p3 g1 g2"));
        suite.edge(
                "the smallest and largest values",
                construct(10_000)
                        .call("put", 0, 0)
                        .call("put", 100_000, 1_000_000_000)
                        .call("get", 0)
                        .call("get", 100_000));
        suite.random("small caches", 70, r -> calls(r, r.between(8, 40), r.between(1, 3), 0));
        suite.random(
                "larger caches", 30, r -> calls(r, r.between(80, 200), r.between(4, 12), 1_000));
        suite.scale("many evictions", sizesUpTo(100_000), Tests::evictions);
        suite.scale("mostly hits", sizesUpTo(40_000), (r, n) -> calls(r, n, n / 10, 0));
    }

    /// Calls such as `p1` (put key 1 with a new value) and `g1` (get key 1).
    private static Calls cache(int capacity, String calls) {
        var cache = constructed(capacity);
        int value = 0;
        for (String call : calls.split(" ")) {
            int key = call.charAt(1) - '0';
            if (call.charAt(0) == 'p') {
                cache.call("put", key, value++);
            } else {
                cache.call("get", key);
            }
        }
        return cache.build();
    }

    private static Input calls(Rand r, int n, int capacity, int firstKey) {
        var cache = constructed(capacity);
        int lastKey = firstKey + capacity + r.between(0, 2);
        for (int i = 0; i < n; i++) {
            int key = r.between(firstKey, lastKey);
            if (r.chance(0.5)) {
                cache.call("put", key, r.between(0, 5));
            } else {
                cache.call("get", key);
            }
        }
        return input(cache.build());
    }

    private static Input evictions(Rand r, int n) {
        // A larger cache would punish JavaScript, whose Set steps over the keys that it deleted.
        var cache = constructed(n / 25);
        for (int i = 0; i < n; i++) {
            if (r.chance(0.6)) {
                cache.call("put", i, i % 100);
            } else {
                cache.call("get", r.between(0, i));
            }
        }
        return input(cache.build());
    }

    static void valid(Calls cache) {
        int capacity = ((Number) cache.constructor().getFirst()).intValue();
        require(capacity >= 1 && capacity <= 10_000, "capacity is between 1 and 10,000");
        require(cache.calls().size() <= 200_000, "there are at most 200,000 calls");
        for (Calls.Call call : cache.calls()) {
            require(
                    call.intAt(0) >= 0 && call.intAt(0) <= 100_000,
                    "keys are between 0 and 100,000");
            if (call.method().equals("put")) {
                require(
                        call.intAt(1) >= 0 && call.intAt(1) <= 1_000_000_000,
                        "values are between 0 and 1,000,000,000");
            }
        }
    }
}
