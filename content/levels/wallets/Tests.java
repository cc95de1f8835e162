import static onsite.tests.Values.*;

import java.util.*;
import java.util.function.IntFunction;
import onsite.tests.*;

/// Three wallets and small amounts, so that money runs out, totals tie, and orders are due
/// together.
public final class Tests implements TestSuite {
    /// One row for each level. A method that appears twice is called twice as often.
    private static final String[] METHODS = {
        "topUp send send send funds",
        "bestCustomers bestCustomers",
        "startOrder startOrder startOrder stopOrder funds",
        "reverse reverse reverse fundsAt fundsAt fundsAt",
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
        suite.edge(
                "the last coin", calls("topUp 1 a 2; send 2 1 a b 2; send 3 2 a b 1; funds 4 b"));
        suite.edge("paying yourself", calls("topUp 1 a 2; send 2 1 a a 1; funds 3 a; funds 4 b"));
        suite.edge(
                "an ID after a refusal",
                calls("send 1 1 a b 1; topUp 2 a 5; send 3 1 a b 1; send 4 1 b a 1"));
        suite.edge(
                "refused payments change nothing",
                calls(
                        "topUp 1 a 5; send 2 1 a a 1; send 3 1 a b 6; funds 4 b; send 5 1 a b 2; "
                                + "send 6 1 a c 1; send 7 1 a b 9; send 8 1 a b 1; funds 9 a; funds 10 c"));
        suite.edge(
                "the same payment with a new ID",
                calls("topUp 1 a 5; send 2 9 a b 2; send 3 1 a b 2; topUp 4 b 1; send 5 2 b a 5"));
        suite.edge(
                "long names and large numbers",
                calls(
                        "topUp 1 abcdefghij 1000; topUp 2 abcdefghij 1000; "
                                + "send 3 1000 abcdefghij abcdefghiz 1000; "
                                + "send 1999 1000 abcdefghij abcdefghiz 1000; funds 2000 abcdefghiz"));
        suite.edge(
                "an ID from long ago",
                calls(
                        "topUp 1 a 1000; "
                                + repeat(190, i -> "send %s %s a b 1".formatted(1 + i, i))
                                + "send 1999 1 a b 1; funds 2000 b"));
        suite.random("random payments", 20, r -> random(r, 1));
    }

    private static void level2(Suite suite) {
        suite.edge(
                "the older customer wins a tie",
                calls(
                        "topUp 1 a 9; topUp 2 b 9; send 3 1 b c 1; send 4 2 a c 2; "
                                + "send 5 3 b c 1; bestCustomers 6 c 5"));
        suite.edge(
                "ten and nine",
                calls(
                        "topUp 1 a 9; topUp 2 b 10; send 3 1 a c 9; send 4 2 b c 10; "
                                + "bestCustomers 5 c 1"));
        suite.edge(
                "money in both directions",
                calls("topUp 1 a 2; send 2 1 a b 2; send 3 2 b a 1; bestCustomers 4 b 5"));
        suite.edge(
                "a refused payment isn't a first payment",
                calls(
                        "send 1 1 a c 1; topUp 2 a 9; topUp 3 b 9; topUp 4 c 9; send 5 2 c c 1; "
                                + "bestCustomers 6 c 5; send 7 3 b c 1; send 8 3 a c 1; send 9 1 a c 1; "
                                + "bestCustomers 10 c 5"));
        suite.edge(
                "only payments to this payee break a tie",
                calls(
                        "topUp 1 a 9; topUp 2 b 9; send 3 1 a d 5; send 4 9 b c 1; send 5 2 a c 1; "
                                + "bestCustomers 6 c 1; bestCustomers 7 a 5"));
        suite.edge(
                "a customer falls behind and catches up",
                calls(
                        "topUp 1 a 9; topUp 2 b 9; send 3 1 b c 1; send 4 2 a c 2; "
                                + "bestCustomers 5 c 1; send 6 3 b c 1; bestCustomers 7 c 1"));
        suite.edge(
                "names that join alike",
                calls(
                        "topUp 1 a 9; topUp 2 ab 9; send 3 1 a bc 1; send 4 2 ab c 2; "
                                + "bestCustomers 5 c 5; bestCustomers 6 bc 5"));
        suite.edge(
                "totals above a thousand",
                calls(
                        "topUp 1 a 999; topUp 2 b 1000; topUp 3 b 1000; send 4 1 a c 999; "
                                + "send 5 2 b c 600; send 1999 3 b c 600; bestCustomers 2000 c 5"));
        suite.edge(
                "a long list of customers",
                calls(
                        repeat(95, i -> "topUp %s %s 20".formatted(i, name(i)))
                                + repeat(
                                        95,
                                        i ->
                                                "send %s %s %s z %s"
                                                        .formatted(100 + i, i, name(i), i % 12 + 1))
                                + "bestCustomers 200 z 1000; bestCustomers 201 z 11"));
        suite.random("random rankings", 40, r -> random(r, 2));
    }

    private static void level3(Suite suite) {
        suite.edge(
                "stopped when it's due",
                calls("topUp 1 a 5; startOrder 2 X a b 1 2; stopOrder 4 X; funds 9 b"));
        suite.edge(
                "a top-up comes too late",
                calls("startOrder 1 X a b 1 2; topUp 3 a 1; funds 4 b; funds 5 b"));
        suite.edge(
                "one order funds another",
                calls(
                        "topUp 1 a 9; startOrder 2 X b c 1 2; startOrder 3 Y a b 1 2; "
                                + "funds 10 c"));
        suite.edge(
                "money goes around",
                calls(
                        "topUp 1 a 1; startOrder 2 X a b 1 2; startOrder 3 Y b a 1 2; "
                                + "stopOrder 12 X"));
        suite.edge(
                "two orders are due together",
                calls("topUp 1 a 1; startOrder 2 Y a c 1 3; startOrder 3 X a b 1 2; funds 5 c"));
        suite.edge(
                "an older order is due again",
                calls("topUp 1 a 2; startOrder 2 Y a c 1 2; startOrder 3 X a b 1 3; funds 6 c"));
        suite.edge(
                "a name is used again",
                calls(
                        "topUp 1 a 1; startOrder 2 X a b 1 8; startOrder 3 Y a c 1 7; "
                                + "stopOrder 4 X; startOrder 5 X a b 1 5; stopOrder 10 X; funds 11 c"));
        suite.edge(
                "an order outlives those before it",
                calls(
                        "topUp 1 a 1; startOrder 2 X b c 1 99; startOrder 3 Y b c 1 99; "
                                + "startOrder 4 Z a b 1 6; stopOrder 5 X; stopOrder 6 Y; "
                                + "startOrder 7 X a c 1 3; funds 10 b"));
        suite.edge(
                "an order makes a customer",
                calls("topUp 1 a 5; startOrder 2 X a b 2 1; bestCustomers 9 b 1"));
        suite.edge(
                "refused orders change nothing",
                calls(
                        "topUp 1 a 9; startOrder 2 X a a 1 1; stopOrder 3 X; startOrder 4 X a b 1 3; "
                                + "startOrder 5 X a c 2 1; startOrder 6 X a a 1 1; funds 7 b; funds 8 c; "
                                + "stopOrder 10 X; stopOrder 11 X"));
        suite.edge(
                "an order that never paid",
                calls(
                        "startOrder 1 X a b 1 1; bestCustomers 5 b 5; stopOrder 6 X; topUp 7 a 5; "
                                + "startOrder 8 X a b 1 5; stopOrder 9 X; funds 20 a"));
        suite.edge(
                "skipped payments keep the schedule",
                calls(
                        "topUp 1 a 1; startOrder 2 X a b 2 3; topUp 12 a 5; funds 13 b; funds 14 b; "
                                + "stopOrder 30 X"));
        suite.edge(
                "an order runs before a payment",
                calls(
                        "topUp 1 a 2; startOrder 2 X a b 2 2; send 4 1 a c 1; send 5 1 b a 2; "
                                + "send 6 2 b c 2; topUp 7 a 3; topUp 8 a 1"));
        suite.edge(
                "the same order starts again",
                calls(
                        "topUp 1 a 9; startOrder 2 X a b 1 2; stopOrder 5 X; startOrder 6 X a b 1 2; "
                                + "funds 7 b; stopOrder 10 X"));
        suite.edge(
                "a stopped order was due at the same time",
                calls(
                        "topUp 1 a 9; startOrder 2 X a b 1 8; stopOrder 3 X; startOrder 4 X a c 2 6; "
                                + "funds 10 a; funds 11 b; stopOrder 12 X"));
        suite.edge(
                "a skipped order doesn't try again",
                calls(
                        "topUp 1 a 1; startOrder 2 X b c 1 3; startOrder 3 Y a b 1 2; funds 5 c; "
                                + "funds 6 c; funds 8 c"));
        suite.edge(
                "a skipped order doesn't stop the next",
                calls("topUp 1 a 1; startOrder 2 X a b 2 3; startOrder 3 Y a c 1 2; funds 5 c"));
        suite.edge(
                "two orders between the same wallets",
                calls(
                        "topUp 1 a 9; startOrder 2 ABCDEFGHIJ a b 1 3; "
                                + "startOrder 3 ABCDEFGHIZ a b 1 2; stopOrder 5 ABCDEFGHIJ; "
                                + "stopOrder 7 ABCDEFGHIZ; bestCustomers 8 b 5"));
        suite.edge(
                "first payments at the same time",
                calls(
                        "topUp 1 a 1; topUp 2 b 1; topUp 3 c 1; startOrder 4 Y c z 1 3; "
                                + "startOrder 5 X b z 1 2; send 7 1 a z 1; bestCustomers 8 z 5"));
        suite.edge(
                "a first payment between two calls",
                calls(
                        "topUp 1 a 1; topUp 2 b 1; startOrder 3 X a c 1 6; startOrder 4 Y b c 1 3; "
                                + "bestCustomers 12 c 5"));
        suite.edge(
                "a skipped payment isn't a first payment",
                calls(
                        "topUp 1 b 1; startOrder 2 X a c 1 2; send 5 1 b c 1; topUp 7 a 1; "
                                + "bestCustomers 8 c 5"));
        suite.edge(
                "an order uses no ID",
                calls(
                        "topUp 1 a 9; startOrder 2 X a b 1 2; send 5 1 a b 1; send 7 2 a b 1; "
                                + "send 9 1000 a b 1; stopOrder 10 X"));
        suite.edge(
                "the longest interval",
                calls(
                        "topUp 1 a 1000; startOrder 1000 X a b 1000 1000; funds 1999 b; funds 2000 b"));
        suite.edge(
                "due 500 times between two calls",
                calls("topUp 1 a 1000; startOrder 2 X a b 2 1; stopOrder 502 X"));
        suite.edge(
                "many orders are due together",
                calls(
                        "topUp 1 z 11; "
                                + repeat(
                                        15,
                                        i ->
                                                "startOrder %s %s z %s 1 %s"
                                                        .formatted(
                                                                1 + i,
                                                                capitalName(i),
                                                                name(i),
                                                                29 - i))
                                + repeat(15, i -> "funds %s %s".formatted(29 + i, name(i)))));
        suite.random("random orders", 80, r -> random(r, 3));
        suite.random("orders that fund each other", 30, Tests::circle);
    }

    private static void level4(Suite suite) {
        suite.edge(
                "reversed twice",
                calls(
                        "topUp 1 a 1; topUp 2 b 5; send 3 1 a b 1; reverse 4 1; reverse 5 1; "
                                + "send 6 1 a b 1; reverse 7 2"));
        suite.edge(
                "an order has spent the money",
                calls(
                        "topUp 1 a 1; send 2 1 a b 1; startOrder 3 X b c 1 2; reverse 5 1; "
                                + "topUp 6 b 1; reverse 7 1"));
        suite.edge(
                "a payment between two calls",
                calls("topUp 1 a 1; startOrder 2 X a b 1 3; fundsAt 9 b 4; fundsAt 10 b 5"));
        suite.edge(
                "a first payment is reversed",
                calls(
                        "topUp 1 a 9; topUp 2 b 9; send 3 1 a c 1; send 4 2 b c 1; "
                                + "send 5 3 a c 1; reverse 6 1; bestCustomers 7 c 5"));
        suite.edge(
                "a later payment is reversed",
                calls(
                        "topUp 1 a 9; topUp 2 b 9; send 3 1 a c 1; send 4 2 b c 1; "
                                + "send 5 3 a c 1; reverse 6 3; bestCustomers 7 c 5"));
        suite.edge(
                "a refused payment can't be reversed",
                calls(
                        "topUp 1 b 5; send 2 1 a b 1; reverse 3 1; send 4 1 b a 2; send 5 1 b a 1; "
                                + "reverse 6 1; funds 7 b; send 8 1 b a 1"));
        suite.edge(
                "a refused reversal changes nothing",
                calls(
                        "topUp 1 a 3; send 2 1 a b 3; send 3 2 b c 1; reverse 4 1; "
                                + "bestCustomers 5 b 5; fundsAt 6 b 4; reverse 7 2; reverse 8 1; funds 9 a"));
        suite.edge(
                "an order pays for a reversal",
                calls(
                        "topUp 1 a 1; send 2 1 a b 1; send 3 2 b c 1; startOrder 4 X c b 1 2; "
                                + "reverse 6 1; fundsAt 7 b 6; fundsAt 8 a 6"));
        suite.edge(
                "a reversal comes too late for an order",
                calls(
                        "topUp 1 a 1; send 2 1 a b 1; startOrder 3 X a c 1 2; reverse 5 1; funds 6 c; "
                                + "funds 7 c"));
        suite.edge(
                "an order's payment can't be reversed",
                calls("topUp 1 a 9; startOrder 2 X a b 1 2; reverse 5 1; reverse 7 2; funds 8 b"));
        suite.edge(
                "a reversal isn't a payment",
                calls(
                        "topUp 1 a 2; send 2 1 a b 2; reverse 3 1; bestCustomers 4 a 5; "
                                + "bestCustomers 5 b 5"));
        suite.edge(
                "a reversed customer comes back",
                calls(
                        "topUp 1 a 9; topUp 2 b 9; send 3 1 a c 1; send 4 2 b c 1; reverse 5 1; "
                                + "bestCustomers 6 c 1; send 7 3 a c 1; bestCustomers 8 c 5"));
        suite.edge(
                "an order becomes the first payment",
                calls(
                        "topUp 1 a 2; topUp 2 b 1; topUp 3 d 1; send 4 1 a c 1; send 5 2 b c 1; "
                                + "startOrder 6 X a c 1 2; send 8 3 d c 1; stopOrder 9 X; reverse 10 1; "
                                + "bestCustomers 11 c 5"));
        suite.edge(
                "an order stays the first payment",
                calls(
                        "topUp 1 a 1; topUp 2 b 1; startOrder 3 X a c 1 1; stopOrder 4 X; "
                                + "send 5 1 b c 1; topUp 6 a 1; send 7 2 a c 1; reverse 8 2; "
                                + "bestCustomers 9 c 5"));
        suite.edge(
                "the history of a reversal",
                calls(
                        "topUp 2 a 3; send 4 1 a b 2; reverse 6 1; fundsAt 7 a 1; fundsAt 8 a 2; "
                                + "fundsAt 9 a 5; fundsAt 10 a 6; fundsAt 11 b 3; fundsAt 12 b 4; "
                                + "fundsAt 13 b 6; fundsAt 14 c 9"));
        suite.edge(
                "several changes at one moment",
                calls(
                        "topUp 1 a 9; startOrder 2 X a b 4 3; startOrder 3 Y b c 1 2; topUp 5 b 8; "
                                + "fundsAt 6 b 5; fundsAt 7 b 7; fundsAt 8 a 4"));
        suite.edge(
                "a long history",
                calls(
                        "topUp 1 a 1000; startOrder 2 X a b 1 4; fundsAt 1998 a 1; "
                                + "fundsAt 1999 b 1001; fundsAt 2000 b 2000"));
        suite.edge(
                "an old payment is reversed",
                calls(
                        "topUp 1 a 1000; send 2 1000 a b 500; "
                                + repeat(150, i -> "send %s %s a b 1".formatted(2 + i, i))
                                + "reverse 1999 1000; bestCustomers 2000 b 1"));
        suite.random("random reversals", 120, r -> random(r, 4));
        suite.random("reversals among equal customers", 30, Tests::ties);
    }

    /// Parses calls such as `first 1 a; second 2 _`, where `_` is the empty string.
    private static Calls calls(String text) {
        var calls = constructed();
        for (String call : text.split("; ")) {
            String[] words = call.split(" ");
            var arguments = new Object[words.length - 1];
            for (int i = 1; i < words.length; i++) {
                String word = words[i].replace("_", "");
                arguments[i - 1] = word.matches("-?\\d+") ? Integer.valueOf(word) : word;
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

    /// The methods up to a level.
    private static String[] methods(int level) {
        return String.join(" ", Arrays.copyOf(METHODS, level)).split(" ");
    }

    private static Input random(Rand r, int level) {
        var calls = constructed().call("topUp", 1, "a", 6).call("topUp", 2, "b", 4);
        int time = 2;
        int lastId = 1;
        for (int left = r.between(10, 40); left > 0; left--) {
            time += r.pick(1, 1, 1, 2, 5);
            String method = r.pick(methods(level));
            String wallet = r.pick("a", "b", "c");
            String payee = r.pick("a", "b", "c", "c");
            String order = r.pick("X", "Y", "Z");
            int amount = r.between(1, 3);
            int oldId = r.between(1, lastId);
            switch (method) {
                case "topUp" -> calls.call(method, time, wallet, amount);
                case "send" ->
                        calls.call(
                                method,
                                time,
                                r.chance(0.2) ? oldId : ++lastId,
                                wallet,
                                payee,
                                amount);
                case "funds" -> calls.call(method, time, wallet);
                case "bestCustomers" -> calls.call(method, time, payee, amount);
                case "startOrder" ->
                        calls.call(method, time, order, wallet, payee, amount, r.between(2, 6));
                case "stopOrder" -> calls.call(method, time, order);
                case "reverse" -> calls.call(method, time, oldId);
                default -> calls.call(method, time, wallet, r.between(1, time));
            }
        }
        return input(calls.build());
    }

    /// Orders that pass a little money around a circle, with long gaps between the calls.
    private static Input circle(Rand r) {
        String[] wallets = {"a", "b", "c"};
        var calls = constructed().call("topUp", 1, r.pick(wallets), r.between(2, 5));
        int time = 1;
        for (int i : r.permutation(3)) {
            String order = "ZYX".substring(i, i + 1);
            String payee = wallets[(i + 1) % 3];
            int amount = r.between(1, 2);
            calls.call("startOrder", ++time, order, wallets[i], payee, amount, r.between(1, 4));
        }
        for (String order : List.of("X", "Y", "Z")) {
            time += r.between(3, 12);
            calls.call("funds", time, r.pick(wallets)).call("stopOrder", ++time, order);
        }
        return input(calls.build());
    }

    /// Equal payments to one shop, which are then reversed one by one.
    private static Input ties(Rand r) {
        var calls = constructed().call("topUp", 1, "a", 9).call("topUp", 2, "b", 9);
        int time = 2;
        for (int id = 1; id <= 6; id++) {
            calls.call("send", ++time, id, r.pick("a", "b"), "c", 1);
        }
        for (int i : r.permutation(6)) {
            calls.call("reverse", ++time, i + 1).call("bestCustomers", ++time, "c", 2);
        }
        return input(calls.build());
    }

    static void valid(Calls app) {
        within(app.calls().size(), 1, 200, "the number of calls");
        int end = app.calls().getLast().intAt(0);
        int before = 0;
        int due = 0;
        for (Calls.Call call : app.calls()) {
            int time = call.intAt(0);
            require(time > before && time <= 2_000, "times increase, up to 2,000");
            before = time;
            for (int i = 1; i < call.arguments().size(); i++) {
                if (call.arguments().get(i) instanceof String name) {
                    boolean isOrder = call.method().endsWith("Order") && i == 1;
                    require(
                            name.matches(isOrder ? "[A-Z]{1,10}" : "[a-z]{1,10}"),
                            "names have 1 to 10 letters: capital for orders, lowercase for wallets");
                } else if (call.method().equals("fundsAt")) {
                    within(call.intAt(i), 1, time, "moment");
                } else {
                    within(call.intAt(i), 1, 1_000, "every ID, amount, limit and interval");
                }
            }
            if (call.method().equals("startOrder")) {
                due += (end - time) / call.intAt(5);
            }
        }
        require(due <= 500, "orders come due at most 500 times, even if none is stopped");
    }

    private static void within(int value, int low, int high, String name) {
        require(low <= value && value <= high, name + " is between " + low + " and " + high);
    }
}
