import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int SIZE_MAX = 50_000;
    private static final int CALLS_MAX = 400_000;
    private static final int VALUE_MAX = 1_000_000_000;

    @Override
    public void define(Suite suite) {
        suite.edge("nothing is ever set", script(1, "snap snap 0@0 0@1"));
        suite.edge("the last write before a snapshot wins", script(1, "0=5 0=9 0=2 snap 0@0"));
        suite.edge("a snapshot before the first write", script(1, "snap 0=4 0@0 snap 0@0 0@1"));
        suite.edge("a value goes back to zero", script(1, "0=4 snap 0=0 snap 0@1 0@0"));
        suite.edge("a write is undone before the snapshot", script(1, "0=4 snap 0=6 0=4 snap 0@1"));
        suite.edge(
                "snapshots without changes",
                script(2, "1=3 snap snap snap 1=5 snap snap 1@2 1@4 0@4"));
        suite.edge(
                "indices and IDs with the same digits",
                script(12, "snap 11=5 " + "snap ".repeat(10) + "1=7 snap 11@1 1@11"));
        suite.edge("IDs above 255", script(1, "snap ".repeat(260) + "0=2 0=1 snap 0@259 0@260"));
        suite.edge("the largest value", script(1, "0=1000000000 snap 0=1 snap 0@0 0@1"));
        suite.extreme(
                "the last index of the longest array",
                script(SIZE_MAX, "49999=8 snap 49999@0 0@0"));
        suite.random("tiny arrays", 50, r -> mixed(r, r.between(1, 3), r.between(5, 30), 3));
        suite.random("longer histories", 25, r -> mixed(r, r.between(1, 12), 150, VALUE_MAX));
        suite.scale("one index changes in every snapshot", sizesUpTo(SIZE_MAX), Tests::busyIndex);
        suite.extreme("a very long history", busyIndex(Rand.seeded(1), CALLS_MAX));
        suite.scale(
                "scattered writes in a long array",
                sizesUpTo(SIZE_MAX),
                (r, n) -> mixed(r, n, n, 999));
    }

    /// `2=8` sets index 2 to 8, and `2@1` reads it from snapshot 1.
    private static Input script(int length, String steps) {
        var array = constructed(length);
        for (String step : steps.split(" ")) {
            if (step.equals("snap")) {
                array.call("snap");
            } else {
                String[] numbers = step.split("[=@]");
                array.call(
                        step.contains("=") ? "set" : "get",
                        Integer.parseInt(numbers[0]),
                        Integer.parseInt(numbers[1]));
            }
        }
        return input(array.build());
    }

    private static Input mixed(Rand r, int length, int calls, int largest) {
        var array = constructed(length);
        int snapshots = 0;
        for (int i = 0; i < calls; i++) {
            int index = r.between(0, length - 1);
            if (r.chance(0.4)) {
                array.call("set", index, r.between(0, largest));
            } else if (snapshots == 0 || r.chance(0.4)) {
                array.call("snap");
                snapshots++;
            } else {
                array.call("get", index, r.between(0, snapshots - 1));
            }
        }
        return input(array.build());
    }

    private static Input busyIndex(Rand r, int n) {
        var array = constructed(1);
        for (int i = 0; i < n / 4; i++) {
            array.call("set", 0, r.between(0, 999)).call("snap");
        }
        for (int i = 0; i < n / 2; i++) {
            array.call("get", 0, r.between(0, n / 4 - 1));
        }
        return input(array.build());
    }

    static void valid(Calls array) {
        int length = ((Number) array.constructor().getFirst()).intValue();
        require(length >= 1 && length <= SIZE_MAX, "length is between 1 and 50,000");
        require(array.calls().size() <= CALLS_MAX, "there are at most 400,000 calls");
        int snapshots = 0;
        for (Calls.Call call : array.calls()) {
            if (call.method().equals("snap")) {
                snapshots++;
                continue;
            }
            require(call.intAt(0) >= 0 && call.intAt(0) < length, "index is inside the array");
            if (call.method().equals("set")) {
                require(
                        call.intAt(1) >= 0 && call.intAt(1) <= VALUE_MAX,
                        "val is between 0 and 1,000,000,000");
            } else {
                require(
                        call.intAt(1) >= 0 && call.intAt(1) < snapshots,
                        "snapId is an ID that snap has already returned");
            }
        }
    }

    static void known(Calls array) {
        require(
                array.calls().size() <= SIZE_MAX,
                "What if there are 400,000 calls? Can get take logarithmic time?");
    }
}
