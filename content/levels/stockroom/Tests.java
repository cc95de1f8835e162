import static onsite.tests.Values.*;

import java.util.*;
import java.util.function.IntFunction;
import onsite.tests.*;

/// Few names and small numbers, so that calls meet: holds end at the time of a call, counts tie,
/// and names come back. A test belongs to the level of the newest method that it calls.
public final class Tests implements TestSuite {
    private static final String[] METHODS = {
        "receive",
        "receive",
        "ship",
        "ship",
        "available",
        "bestSellers",
        "hold",
        "hold",
        "hold",
        "confirm",
        "release",
        "merge",
        "availableAt",
        "availableAt"
    };

    @Override
    public void define(Suite suite) {
        level1(suite);
        level2(suite);
        level3(suite);
        level4(suite);
        suite.fuzz(1_000);
    }

    private static void level1(Suite suite) {
        suite.edge("the last unit", calls("receive 1 a 2; ship 2 a 2; ship 3 a 1; available 4 a"));
        suite.edge("an unknown item", calls("ship 1 a 1; available 2 a"));
        suite.edge(
                "a refused shipment takes nothing",
                calls(
                        "receive 1 a 2; ship 2 a 3; available 3 a; ship 4 a 2; receive 5 a 1; "
                                + "ship 6 a 1"));
        suite.edge(
                "long names and the last time",
                calls(
                        "receive 1 abcdefghij 1000; receive 2 abcdefghiz 999; available 3 abcdefghi; "
                                + "ship 4 abcdefghiz 1000; ship 999999 abcdefghij 1000; "
                                + "available 1000000 abcdefghiz"));
        suite.edge(
                "as many units as possible",
                calls(repeat(499, i -> "receive %s a 1000".formatted(i)) + "ship 500 a 1000"));
        suite.random("random shipments", 20, r -> random(r, 5));
    }

    private static void level2(Suite suite) {
        suite.edge("a refused shipment", calls("receive 1 a 1; ship 2 a 2; bestSellers 3 1 5"));
        suite.edge(
                "ten units and nine",
                calls("receive 1 a 9; receive 2 b 10; ship 3 a 9; ship 4 b 10; bestSellers 5 3 2"));
        suite.edge(
                "the start of the period",
                calls(
                        "receive 1 a 9; ship 2 a 1; ship 3 a 2; bestSellers 4 4 5; bestSellers 5 3 5; "
                                + "bestSellers 6 2 5; available 7 a"));
        suite.edge(
                "a tie at the limit",
                calls(
                        "receive 1 b 1; receive 2 ab 1; receive 3 a 1; receive 4 aaz 1; ship 5 b 1; "
                                + "ship 6 ab 1; ship 7 a 1; ship 8 aaz 1; bestSellers 9 1 3; bestSellers 10 1 4"));
        suite.edge(
                "small shipments add up",
                calls(
                        "receive 1 a 1000; receive 2 b 1000; receive 3 b 1000; ship 4 b 600; "
                                + "ship 5 a 999; ship 6 b 600; receive 7 b 1; bestSellers 999999 1 1; "
                                + "bestSellers 1000000 5 2"));
        suite.edge(
                "a long list of items",
                calls(
                        repeat(120, i -> "receive %s %s 1000".formatted(i, name(i)))
                                + repeat(
                                        120,
                                        i ->
                                                "ship %s %s %s"
                                                        .formatted(200 + i, name(i), i % 12 + 1))
                                + "bestSellers 400 1 1000; bestSellers 401 250 11"));
        suite.edge(
                "a long list of shipments",
                calls(
                        "receive 1 a 1000; "
                                + repeat(300, i -> "ship %s a 1".formatted(1 + i))
                                + "bestSellers 400 1 1; bestSellers 401 150 1"));
        suite.random("random reports", 40, r -> random(r, 6));
    }

    private static void level3(Suite suite) {
        suite.edge("just too late", calls("receive 1 a 1; hold 2 X a 1 3; confirm 3 X"));
        suite.edge(
                "a delivery after a hold has ended",
                calls("receive 1 a 1; hold 2 X a 1 3; receive 4 a 1"));
        suite.edge(
                "an order holds again",
                calls("receive 1 a 1; hold 2 X a 1 5; release 3 X; hold 4 X a 1 9; confirm 6 X"));
        suite.edge(
                "just in time",
                calls("receive 1 a 2; hold 2 X a 2 4; confirm 3 X; available 4 a; confirm 5 X"));
        suite.edge(
                "too few to hold",
                calls(
                        "receive 1 a 2; hold 2 X a 3 5; release 3 X; hold 4 X a 2 9; hold 5 Y a 1 7; "
                                + "hold 6 Y b 1 7; available 7 a; confirm 8 X"));
        suite.edge(
                "a refused second hold",
                calls(
                        "receive 1 a 5; receive 2 b 5; hold 3 X a 1 8; hold 4 X b 2 6; "
                                + "hold 5 X a 1 20; available 6 b; available 7 a; available 8 a"));
        suite.edge(
                "every method notices an ended hold",
                calls(
                        "receive 1 a 2; hold 2 X a 2 3; hold 3 X a 2 4; hold 4 Y a 2 5; release 5 Y; "
                                + "hold 6 X a 2 7; ship 7 a 1; hold 8 X a 1 9; receive 9 a 1"));
        suite.edge(
                "only confirmed holds are sales",
                calls(
                        "receive 1 a 9; hold 2 X a 1 20; hold 3 Y a 2 20; hold 4 Z a 4 6; "
                                + "bestSellers 5 1 5; release 6 Y; confirm 7 Z; confirm 8 X; "
                                + "bestSellers 9 8 5; bestSellers 10 9 5; bestSellers 20 1 5"));
        suite.edge(
                "a hold ends only once",
                calls(
                        "receive 1 a 7; hold 2 X a 1 10; hold 3 Y a 2 10; release 4 X; release 5 X; "
                                + "confirm 6 X; confirm 7 Y; confirm 8 Y; release 9 Y; available 10 a"));
        suite.edge(
                "a new hold with the same end",
                calls(
                        "receive 1 a 5; receive 2 b 5; hold 3 X a 1 9; release 4 X; hold 5 X a 2 9; "
                                + "confirm 6 X; hold 7 X b 4 9; available 9 a; available 10 b"));
        suite.edge(
                "the same hold twice",
                calls("receive 1 a 5; hold 2 X a 2 9; release 3 X; hold 4 X a 2 9; available 9 a"));
        suite.edge(
                "a shorter hold after a confirmed one",
                calls(
                        "receive 1 a 5; hold 2 X a 1 9; confirm 3 X; hold 4 X a 2 6; available 6 a; "
                                + "hold 7 X a 3 20; available 9 a; release 10 X"));
        suite.edge(
                "holds end together and out of order",
                calls(
                        "receive 1 a 15; hold 2 W a 1 100; hold 3 X a 2 9; hold 4 Y a 4 9; "
                                + "hold 5 Z a 8 7; available 7 a; available 9 a; available 100 a"));
        suite.edge(
                "a hold until the last time",
                calls(
                        "receive 1 a 1000; hold 2 ABCDEFGHIJ a 1000 1000000; release 3 ABCDEFGHIZ; "
                                + "available 999999 a; available 1000000 a"));
        suite.edge(
                "many holds end at once",
                calls(
                        "receive 1 a 1000; "
                                + repeat(
                                        120,
                                        i ->
                                                "hold %s %s a 2 %s"
                                                        .formatted(1 + i, capitalName(i), 400 - i))
                                + "available 290 a; available 400 a"));
        suite.random("random holds", 80, r -> random(r, 11));
    }

    private static void level4(Suite suite) {
        suite.edge("the same name twice", calls("receive 1 a 1; merge 2 a a; available 3 a"));
        suite.edge(
                "a hold ends between two calls",
                calls("receive 1 a 1; hold 2 X a 1 4; availableAt 9 a 3; availableAt 10 a 4"));
        suite.edge(
                "a merge during a hold",
                calls("receive 1 a 1; hold 2 X a 1 5; merge 3 a b; available 5 a; available 6 b"));
        suite.edge(
                "a name comes back after a merge",
                calls("receive 1 a 2; ship 2 a 1; merge 3 a b; receive 4 a 5; bestSellers 5 1 5"));
        suite.edge(
                "the same name with holds and sales",
                calls(
                        "receive 1 a 7; ship 2 a 1; hold 3 X a 2 8; merge 4 a a; bestSellers 5 1 5; "
                                + "availableAt 6 a 4; available 8 a"));
        suite.edge(
                "merges with new names",
                calls(
                        "receive 1 a 2; merge 2 b a; merge 3 c d; merge 4 a e; availableAt 5 e 3; "
                                + "availableAt 6 e 4; availableAt 7 z 1; bestSellers 8 1 5"));
        suite.edge(
                "nothing is available to merge",
                calls(
                        "receive 1 a 3; ship 2 a 1; hold 3 X a 2 9; merge 4 a b; bestSellers 5 1 5; "
                                + "release 6 X; available 7 a; available 8 b"));
        suite.edge(
                "merged shipments keep their times",
                calls(
                        "receive 1 a 9; receive 2 b 9; ship 3 a 1; ship 4 b 2; ship 5 a 4; "
                                + "merge 6 a b; bestSellers 7 3 5; bestSellers 8 4 5; bestSellers 9 5 5; "
                                + "bestSellers 10 6 5"));
        suite.edge(
                "holds follow two merges",
                calls(
                        "receive 1 a 15; ship 2 a 8; hold 3 X a 1 20; hold 4 Y a 2 20; "
                                + "hold 5 Z a 4 12; merge 6 a b; merge 7 b c; confirm 8 X; release 9 Y; "
                                + "bestSellers 10 1 5; available 11 c; available 12 c; availableAt 13 b 12"));
        suite.edge(
                "merged there and back",
                calls(
                        "receive 1 a 7; ship 2 a 1; hold 3 X a 2 9; merge 4 a b; merge 5 b a; "
                                + "bestSellers 6 1 5; available 9 a; availableAt 10 a 4; availableAt 11 b 4; "
                                + "availableAt 12 b 9"));
        suite.edge(
                "old and new holds of one name",
                calls(
                        "receive 1 a 3; hold 2 X a 1 10; merge 3 a b; receive 4 a 8; ship 5 a 2; "
                                + "hold 6 Y a 4 10; merge 7 a c; bestSellers 8 1 5; available 10 a; "
                                + "available 11 b; available 12 c; availableAt 13 a 1; availableAt 14 a 4"));
        suite.edge(
                "the same merge twice",
                calls(
                        "receive 1 a 3; ship 2 a 1; merge 3 a b; merge 4 a b; receive 5 a 5; "
                                + "ship 6 a 2; merge 7 a b; bestSellers 8 1 5"));
        suite.edge(
                "holds end just before a merge",
                calls(
                        "receive 1 a 3; receive 2 b 4; hold 3 X a 1 6; hold 4 Y a 2 8; hold 5 Z b 4 8; "
                                + "merge 8 a b; availableAt 9 a 7; availableAt 10 b 7; availableAt 11 a 8; "
                                + "availableAt 12 b 8"));
        suite.edge(
                "a question about the present",
                calls(
                        "receive 2 a 3; hold 3 X a 1 4; availableAt 4 a 4; availableAt 5 a 1; "
                                + "availableAt 6 a 2"));
        suite.edge(
                "several changes at one moment",
                calls(
                        "receive 1 a 7; hold 2 X a 1 5; hold 3 Y a 2 5; ship 5 a 6; availableAt 6 a 4; "
                                + "availableAt 7 a 5"));
        suite.edge(
                "the history of holds that end out of order",
                calls(
                        "receive 1 a 7; hold 2 X a 1 9; hold 3 Y a 2 6; availableAt 20 a 5; "
                                + "availableAt 21 a 6; availableAt 22 a 8; availableAt 23 a 9"));
        suite.edge(
                "the history of holds that end early",
                calls(
                        "receive 1 a 7; hold 2 X a 1 9; hold 3 Y a 2 9; release 5 X; confirm 7 Y; "
                                + "availableAt 20 a 4; availableAt 21 a 5; availableAt 22 a 7; "
                                + "availableAt 23 a 9"));
        suite.edge(
                "a refused call notices an ended hold",
                calls(
                        "receive 1 a 2; hold 2 X a 1 4; confirm 6 X; ship 7 a 3; availableAt 8 a 4; "
                                + "availableAt 9 a 7"));
        suite.edge(
                "a long history",
                calls(
                        repeat(300, i -> "receive %s a 1".formatted(i))
                                + "availableAt 999998 a 1; availableAt 999999 a 150; "
                                + "availableAt 1000000 a 1000000"));
        suite.edge(
                "a long chain of merges",
                calls(
                        "receive 1 ha 7; ship 2 ha 1; hold 3 X ha 2 200; "
                                + repeat(
                                        60,
                                        i ->
                                                "merge %s %s %s"
                                                        .formatted(3 + i, name(i), name(i + 1)))
                                + "confirm 100 X; bestSellers 101 1 5; availableAt 102 ha 3"));
        suite.random("random merges", 120, r -> random(r, METHODS.length));
        suite.random("an audit of every moment", 30, Tests::audit);
    }

    private static Calls calls(String text) {
        var calls = constructed();
        for (String call : text.split("; ")) {
            String[] words = call.split(" ");
            var arguments = new Object[words.length - 1];
            for (int i = 1; i < words.length; i++) {
                arguments[i - 1] = words[i].matches("\\d+") ? Integer.valueOf(words[i]) : words[i];
            }
            calls.call(words[0], arguments);
        }
        return calls.build();
    }

    /// The calls that `text` gives for 1 to `count`, each followed by a separator.
    private static String repeat(int count, IntFunction<String> text) {
        var all = new StringBuilder();
        for (int i = 1; i <= count; i++) {
            all.append(text.apply(i)).append("; ");
        }
        return all.toString();
    }

    /// A different name for each number, out of order: `ha`, `oa`, `va`, `ca`, and so on.
    private static String name(int number) {
        return "" + (char) ('a' + number * 7 % 26) + (char) ('a' + number / 26);
    }

    private static String capitalName(int number) {
        return name(number).toUpperCase(Locale.ROOT);
    }

    /// Calls of the first `methods` entries of [#METHODS].
    private static Input random(Rand r, int methods) {
        var calls = constructed();
        int time = 0;
        for (int left = r.between(10, 60); left > 0; left--) {
            time += r.between(1, 2);
            String method = METHODS[r.between(0, methods - 1)];
            String item = r.pick("a", "b", "c");
            String order = r.pick("X", "Y");
            int count = r.between(1, 3);
            switch (method) {
                case "receive" -> calls.call(method, time, item, count + r.between(0, 2));
                case "ship" -> calls.call(method, time, item, count);
                case "available" -> calls.call(method, time, item);
                case "bestSellers" -> calls.call(method, time, r.between(1, time), count);
                case "hold" ->
                        calls.call(method, time, order, item, count, time + r.between(1, 20));
                case "merge" -> calls.call(method, time, item, r.pick("a", "b", "c"));
                case "availableAt" -> calls.call(method, time, item, r.between(1, time));
                default -> calls.call(method, time, order);
            }
        }
        return input(calls.build());
    }

    /// Long gaps between calls, in which holds end, and then a question about each moment.
    private static Input audit(Rand r) {
        var calls = constructed().call("receive", 1, "a", 4).call("receive", 2, "b", 4);
        int time = 2;
        for (int left = r.between(3, 6); left > 0; left--) {
            time += r.between(1, 5);
            String item = r.pick("a", "b");
            String order = r.pick("X", "Y");
            switch (r.between(0, 4)) {
                case 0 -> calls.call("merge", time, item, r.pick("a", "b"));
                case 1 -> calls.call(r.pick("confirm", "release"), time, order);
                default -> calls.call("hold", time, order, item, 1, time + r.between(1, 8));
            }
        }
        String item = r.pick("a", "b");
        for (int moment = 1; moment <= time + 8; moment++) {
            calls.call("availableAt", time + 9 + moment, item, moment);
        }
        return input(calls.build());
    }

    static void valid(Calls room) {
        require(!room.calls().isEmpty() && room.calls().size() <= 500, "there are 1 to 500 calls");
        int before = 0;
        for (Calls.Call call : room.calls()) {
            int time = call.intAt(0);
            require(time > before && time <= 1_000_000, "times increase, up to 1,000,000");
            before = time;
            // Orders and items have different letters, or shrinking would call both "a".
            boolean hasOrder = call.method().matches("hold|confirm|release");
            for (int i = 1; i < call.arguments().size(); i++) {
                if (call.arguments().get(i) instanceof String name) {
                    require(
                            name.matches(hasOrder && i == 1 ? "[A-Z]{1,10}" : "[a-z]{1,10}"),
                            "names have 1 to 10 letters: capital for orders, lowercase for items");
                }
            }
            switch (call.method()) {
                case "receive", "ship" -> within(call.intAt(2), 1, 1_000, "count");
                case "availableAt" -> within(call.intAt(2), 1, time, "moment");
                case "bestSellers" -> {
                    within(call.intAt(1), 1, time, "since");
                    within(call.intAt(2), 1, 1_000, "limit");
                }
                case "hold" -> {
                    within(call.intAt(3), 1, 1_000, "count");
                    within(call.intAt(4), time + 1, 1_000_000, "until");
                }
                default -> {}
            }
        }
    }

    private static void within(int value, int low, int high, String name) {
        require(low <= value && value <= high, name + " is between " + low + " and " + high);
    }
}
