import static onsite.tests.Values.*;

import onsite.tests.*;

/// Random tests use few keys and a small capacity, so that hits, misses and evictions mix.
public final class Tests implements TestSuite {
    private static final int CAPACITY_MAX = 100_000;
    private static final int CALLS_MAX = 200_000;
    private static final int NUMBER_MAX = 1_000_000_000;
    private static final int KEY_MAX = 10_000;
    private static final int VALUE_MAX = 100_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a read of the empty cache", construct(1).call("get", 7));
        suite.edge(
                "capacity 1: each new key evicts the last",
                cache(1, "put 1 10", "get 1", "put 2 20", "get 1", "get 2"));
        suite.edge(
                "capacity 1: the only key is written again",
                cache(1, "put 1 10", "put 1 11", "get 1", "put 2 20", "get 1", "get 2"));
        suite.edge(
                "the cache is exactly full",
                cache(3, "put 1 10", "put 2 20", "put 3 30", "get 1", "get 2", "get 3"));
        suite.edge(
                "the oldest entry was read before the cache overflows",
                cache(2, "put 1 10", "put 2 20", "get 1", "put 3 30", "get 1", "get 2", "get 3"));
        suite.edge(
                "the oldest entry was written again before the cache overflows",
                cache(
                        2,
                        "put 1 10",
                        "put 2 20",
                        "put 1 11",
                        "put 3 30",
                        "get 1",
                        "get 2",
                        "get 3"));
        suite.edge(
                "the full cache is written to under a key that it keeps",
                cache(2, "put 1 10", "put 2 20", "put 2 21", "get 1", "get 2"));
        suite.edge(
                "the same value is written again",
                cache(2, "put 1 10", "put 2 20", "put 1 10", "put 3 30", "get 1", "get 2"));
        suite.edge(
                "a read that finds nothing",
                cache(2, "put 1 10", "put 2 20", "get 9", "put 3 30", "get 9", "get 1", "get 2"));
        suite.edge(
                "key 0 and value 0",
                cache(2, "put 0 5", "put 1 0", "get 0", "get 1", "put 2 2", "get 1"));
        suite.edge(
                "an evicted key comes back with another value",
                cache(1, "put 1 10", "put 2 20", "put 1 11", "get 1", "get 2"));
        suite.edge(
                "an evicted key is read, then written",
                cache(
                        2,
                        "put 1 10",
                        "put 2 20",
                        "put 3 30",
                        "get 1",
                        "put 1 12",
                        "get 1",
                        "get 2",
                        "get 3"));
        suite.edge(
                "the middle entry of three is read",
                cache(
                        3, "put 1 1", "put 2 2", "put 3 3", "get 2", "put 4 4", "put 5 5", "get 1",
                        "get 2", "get 3"));
        suite.edge(
                "the newest entry of three is read",
                cache(
                        3, "put 1 1", "put 2 2", "put 3 3", "get 3", "put 4 4", "get 1", "get 2",
                        "get 3", "get 4"));
        suite.edge(
                "reads turn the order around",
                cache(
                        3, "put 1 1", "put 2 2", "put 3 3", "get 3", "get 2", "get 1", "put 4 4",
                        "put 5 5", "get 1", "get 2", "get 3"));
        suite.edge(
                "one entry is read often, the others once but later",
                cache(
                        3, "put 1 1", "get 1", "get 1", "get 1", "put 2 2", "put 3 3", "get 2",
                        "put 4 4", "get 1", "get 2"));
        suite.edge(
                "a key that was read many times is evicted",
                cache(
                        2, "put 1 1", "get 1", "get 1", "put 2 2", "put 3 3", "get 1", "get 2",
                        "get 3"));
        suite.edge(
                "the largest key and value",
                cache(
                        1,
                        "put 1000000000 1000000000",
                        "get 1000000000",
                        "put 999999999 1",
                        "get 1000000000"));
        suite.edge(
                "the capacity is larger than the number of calls",
                cache(10_000, "put 1 10", "put 2 20", "get 1", "get 2", "get 3"));
        suite.edge("key 10,000 and value 100,000", cache(1, "put 10000 100000", "get 10000"));
        suite.edge("the largest capacity", cache(CAPACITY_MAX, "put 1 10", "get 1"));
        suite.edge("one entry is read 1,000 times before an eviction", readOften());
        suite.random("few keys", 60, r -> calls(r, r.between(1, 4), r.between(5, 40), 6));
        suite.random("more keys", 20, r -> calls(r, r.between(5, 12), r.between(60, 150), 20));
        suite.random("a larger cache, with every key read at the end", 20, Tests::readBack);
        suite.scale("hits all over the cache", including(60_000, sizesUpTo(200_000)), Tests::hits);
        suite.scale(
                "an eviction at every write",
                including(96_000, sizesUpTo(200_000)),
                Tests::evictions);
        suite.extreme("a cache of 10,000 entries overflows by one", overflow(KEY_MAX));
        suite.extreme("a cache of 3,000 entries overflows by one", overflow(3_000));
    }

    /// Calls written as `put 1 10` and `get 1`.
    private static Calls cache(int capacity, String... calls) {
        var cache = constructed(capacity);
        for (String call : calls) {
            String[] words = call.split(" ");
            if (words[0].equals("put")) {
                cache.call("put", Integer.parseInt(words[1]), Integer.parseInt(words[2]));
            } else {
                cache.call("get", Integer.parseInt(words[1]));
            }
        }
        return cache.build();
    }

    private static Input calls(Rand r, int capacity, int n, int keyMax) {
        var cache = constructed(capacity);
        for (int i = 0; i < n; i++) {
            int key = r.between(0, keyMax);
            if (r.chance(0.5)) {
                cache.call("put", key, r.between(0, 99));
            } else {
                cache.call("get", key);
            }
        }
        return input(cache.build());
    }

    /// One call in twenty fills the cache, and the others read from it at random.
    private static Input hits(Rand r, int n) {
        int capacity = n / 20;
        int[] keys = r.distinctInts(capacity, 0, KEY_MAX);
        var cache = constructed(capacity);
        for (int key : keys) {
            cache.call("put", key, r.between(0, VALUE_MAX));
        }
        for (int i = capacity; i < n; i++) {
            cache.call("get", keys[r.between(0, capacity - 1)]);
        }
        return input(cache.build());
    }

    /// Writes all keys in turn, more than the cache holds, with a read now and then.
    private static Input evictions(Rand r, int n) {
        int capacity = n / 32;
        int[] keys = r.permutation(KEY_MAX + 1);
        var cache = constructed(capacity);
        for (int i = 0; i < n; i++) {
            if (i >= capacity && i % 4 == 0) {
                cache.call("get", keys[(i - r.between(1, capacity)) % keys.length]);
            } else {
                cache.call("put", keys[i % keys.length], r.between(0, VALUE_MAX));
            }
        }
        return input(cache.build());
    }

    private static Calls readOften() {
        var cache = constructed(3).call("put", 1, 1).call("put", 2, 2).call("put", 3, 3);
        for (int i = 0; i < 1_000; i++) {
            cache.call("get", 1);
        }
        cache.call("get", 3).call("get", 2).call("put", 4, 4);
        return cache.call("get", 1).call("get", 2).call("get", 3).build();
    }

    private static Input readBack(Rand r) {
        int capacity = r.between(16, 40);
        int[] keys = r.distinctInts(capacity + r.between(1, 9), 0, KEY_MAX);
        var cache = constructed(capacity);
        for (int key : keys) {
            cache.call("put", key, r.pick(0, 65_535, 65_536, VALUE_MAX));
            cache.call("get", r.pick(keys)).call("put", r.pick(keys), r.between(0, VALUE_MAX));
        }
        for (int key : keys) {
            cache.call("get", key);
        }
        return input(cache.build());
    }

    /// The oldest entry is read just before the last key arrives.
    private static Calls overflow(int capacity) {
        var cache = constructed(capacity);
        for (int key = 0; key < capacity; key++) {
            cache.call("put", key, key % 10);
        }
        cache.call("get", 0).call("put", KEY_MAX, 7);
        return cache.call("get", 1).call("get", 0).call("get", 2).call("get", KEY_MAX).build();
    }

    static void valid(Calls cache) {
        int capacity = ((Number) cache.constructor().getFirst()).intValue();
        require(
                capacity >= 1 && capacity <= CAPACITY_MAX,
                "capacity lies between 1 and 100,000, not " + capacity);
        int calls = cache.calls().size();
        require(
                calls >= 1 && calls <= CALLS_MAX,
                "after the constructor there are 1 to 200,000 calls, not " + calls);
        for (Calls.Call call : cache.calls()) {
            for (int i = 0; i < call.arguments().size(); i++) {
                int number = call.intAt(i);
                require(
                        number >= 0 && number <= NUMBER_MAX,
                        "keys and values lie between 0 and 1,000,000,000, not " + number);
            }
        }
    }

    static void known(Calls cache) {
        int capacity = ((Number) cache.constructor().getFirst()).intValue();
        require(capacity <= 3_000, "What if the cache holds 100,000 entries?");
        for (Calls.Call call : cache.calls()) {
            require(
                    call.intAt(0) <= KEY_MAX
                            && (call.method().equals("get") || call.intAt(1) <= VALUE_MAX),
                    "What if keys and values go up to a billion?");
        }
    }
}
