import static onsite.tests.Values.*;

import java.util.*;
import java.util.function.IntFunction;
import onsite.tests.*;

/// Small limits and short windows, so that requests are refused and leave windows at the time of a
/// call.
public final class Tests implements TestSuite {
    /// One row for each level. A method that appears twice is called twice as often.
    private static final String[] METHODS = {
        "spend spend spend spend totalUsed",
        "heaviestUsers heaviestUsers",
        "limitUser limitUser remaining remaining retryAt retryAt",
        "reserve reserve reserve reserve settle settle settle settle joinTeam joinTeam limitTeam remaining retryAt",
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
                "two users send the same ID",
                calls("spend 1 1 a 2; spend 2 1 b 3; totalUsed 3 a; totalUsed 4 b"));
        suite.edge(
                "only the ID makes a duplicate",
                calls("spend 1 9 a 2; spend 2 1 a 2; spend 3 9 a 5; spend 4 9 a 2; totalUsed 5 a"));
        suite.edge(
                "long names and large numbers",
                calls(
                        "spend 1 1000 abcdefghij 1000; spend 2 999 abcdefghiz 1000; "
                                + "spend 999999 1000 abcdefghij 1; totalUsed 1000000 abcdefghij"));
        suite.edge(
                "an ID from long ago",
                calls(
                        repeat(198, i -> "spend %s %s a 1000".formatted(i, i))
                                + "spend 200 1 b 1; totalUsed 201 a"));
        suite.random("random requests", 20, r -> random(r, 1));
    }

    private static void level2(Suite suite) {
        suite.edge(
                "the edge of the window",
                calls(
                        "spend 1 1 a 2; heaviestUsers 2 2 5; heaviestUsers 3 2 5; "
                                + "heaviestUsers 4 9 5"));
        suite.edge(
                "ten tokens and nine",
                calls("spend 1 1 c 9; spend 2 2 b 10; spend 3 3 a 9; heaviestUsers 4 9 2"));
        suite.edge(
                "the shortest and longest windows",
                calls(
                        "spend 1 1 a 2; heaviestUsers 2 1 5; heaviestUsers 1000 1000 5; "
                                + "heaviestUsers 1001 1000 5; totalUsed 1002 a"));
        suite.edge(
                "a duplicate doesn't renew a request",
                calls(
                        "spend 1 1 a 2; spend 3 1 a 2; spend 4 1 b 2; heaviestUsers 5 4 5; "
                                + "heaviestUsers 6 9 5"));
        suite.edge(
                "a tie at the limit",
                calls(
                        "spend 1 1 b 2; spend 2 2 ab 1; spend 3 3 aaz 2; spend 4 4 a 2; "
                                + "spend 5 5 ab 1; heaviestUsers 6 9 3"));
        suite.edge(
                "only the window decides the order",
                calls(
                        "spend 1 1 b 1000; spend 5 2 b 600; spend 6 3 a 600; heaviestUsers 7 3 1; "
                                + "heaviestUsers 8 9 2"));
        suite.edge(
                "a long list of users",
                calls(
                        repeat(
                                        190,
                                        i ->
                                                "spend %s %s %s %s"
                                                        .formatted(i, i, name(i % 120), i % 12 + 1))
                                + "heaviestUsers 200 1000 1000; heaviestUsers 201 100 11"));
        suite.random("random rankings", 40, r -> random(r, 2));
    }

    private static void level3(Suite suite) {
        suite.edge(
                "the limit is reached exactly",
                calls(
                        "limitUser 1 a 3 3; spend 2 1 a 3; spend 4 2 a 1; spend 5 2 a 3; "
                                + "totalUsed 6 a"));
        suite.edge("no limit", calls("remaining 1 a; retryAt 2 a 1000"));
        suite.edge(
                "over a new limit",
                calls(
                        "spend 1 1 a 5; limitUser 2 a 4 9; remaining 3 a; retryAt 4 a 4; "
                                + "retryAt 5 a 5"));
        suite.edge(
                "a longer window",
                calls(
                        "limitUser 1 a 5 2; spend 2 1 a 3; spend 5 2 a 1; limitUser 6 a 5 9; "
                                + "remaining 7 a"));
        suite.edge(
                "two requests have to leave",
                calls(
                        "limitUser 1 a 3 9; spend 2 1 a 1; spend 3 2 a 1; spend 4 3 a 1; "
                                + "retryAt 5 a 2; retryAt 20 a 3"));
        suite.edge(
                "a refused request leaves nothing behind",
                calls(
                        "limitUser 1 a 3 9; spend 2 1 a 4; remaining 3 a; heaviestUsers 4 9 5; "
                                + "spend 5 1 b 4; spend 6 1 a 1; remaining 7 a; totalUsed 8 a"));
        suite.edge(
                "an ID stays used after its window",
                calls(
                        "limitUser 1 a 3 2; spend 2 1 a 3; spend 3 1 a 3; spend 9 1 a 1; "
                                + "heaviestUsers 10 9 5; totalUsed 11 a"));
        suite.edge(
                "a limit is replaced",
                calls(
                        "limitUser 1 a 5 20; spend 2 1 a 3; limitUser 3 a 5 20; remaining 4 a; "
                                + "limitUser 5 a 2 20; spend 6 2 a 1; limitUser 7 a 9 20; remaining 8 a; "
                                + "limitUser 9 a 9 8; remaining 10 a; remaining 11 b"));
        suite.edge(
                "asking about a retry changes nothing",
                calls(
                        "limitUser 1 a 3 9; spend 2 1 a 3; retryAt 3 a 3; remaining 4 a; "
                                + "retryAt 10 a 1; retryAt 11 a 3; retryAt 12 a 4"));
        suite.edge(
                "a retry far over a new limit",
                calls(
                        "spend 1 1 a 9; spend 20 2 a 3; spend 21 3 a 3; spend 22 4 a 3; "
                                + "spend 23 5 b 3; limitUser 24 a 4 10; retryAt 25 a 1; retryAt 26 a 2"));
        suite.edge(
                "a window of one",
                calls(
                        "limitUser 1 a 1 1; spend 2 1 a 1; spend 3 2 a 1; remaining 4 a; "
                                + "retryAt 5 a 1; spend 6 3 a 2"));
        suite.edge(
                "the longest wait",
                calls(
                        "limitUser 1 a 1000 1000; spend 2 1 a 1000; retryAt 3 a 1000; "
                                + "remaining 1001 a; remaining 1002 a"));
        suite.edge(
                "a retry after the last time",
                calls("limitUser 1 a 1000 1000; spend 999999 1 a 1; retryAt 1000000 a 1000"));
        suite.edge(
                "no limit however much is spent",
                calls(
                        "spend 1 1 a 1000; spend 2 2 a 1000; limitUser 3 b 1 9; spend 4 3 a 1000; "
                                + "remaining 5 a; retryAt 6 a 1000"));
        suite.edge(
                "many requests have to leave",
                calls(
                        repeat(150, i -> "spend %s %s a 1".formatted(i, i))
                                + "limitUser 151 a 160 200; remaining 152 a; retryAt 153 a 150"));
        suite.random("random limits", 80, r -> random(r, 3));
    }

    private static void level4(Suite suite) {
        suite.edge(
                "settled after leaving the window",
                calls(
                        "limitUser 1 a 5 3; reserve 2 1 a 4; spend 4 2 a 1; settle 5 1 2; "
                                + "remaining 6 a; totalUsed 7 a"));
        suite.edge(
                "settled over the limit",
                calls(
                        "limitUser 1 a 5 5; reserve 2 1 a 1; settle 4 1 9; remaining 5 a; "
                                + "retryAt 6 a 5; remaining 7 a"));
        suite.edge(
                "settled with no tokens",
                calls(
                        "reserve 1 1 a 3; settle 2 1 0; heaviestUsers 3 9 5; settle 4 1 2; "
                                + "spend 5 1 a 1"));
        suite.edge(
                "nothing to settle",
                calls(
                        "spend 1 1 a 1; reserve 2 1 a 2; settle 3 1 5; limitUser 4 a 1 9; "
                                + "reserve 5 2 a 1; settle 6 2 1"));
        suite.edge(
                "tokens from before joining",
                calls(
                        "spend 1 1 a 2; joinTeam 2 a X; remaining 3 a; spend 4 2 a 1; "
                                + "limitTeam 5 X 5 9; remaining 6 a"));
        suite.edge(
                "settled after changing teams",
                calls(
                        "limitTeam 1 X 5 20; limitTeam 2 Y 5 20; joinTeam 3 a X; joinTeam 4 b X; "
                                + "reserve 5 1 a 1; joinTeam 6 a Y; settle 7 1 3; remaining 8 a; "
                                + "remaining 9 b"));
        suite.edge(
                "two limits with different windows",
                calls(
                        "limitUser 1 a 2 5; limitTeam 2 X 3 9; joinTeam 3 a X; spend 4 1 a 2; "
                                + "retryAt 5 a 1; retryAt 6 a 2; retryAt 7 a 3; remaining 9 a"));
        suite.edge(
                "an estimate counts everywhere",
                calls(
                        "limitUser 1 a 5 9; reserve 2 1 a 4; totalUsed 3 a; heaviestUsers 4 9 5; "
                                + "spend 5 2 a 2; retryAt 6 a 2; spend 7 1 b 1; reserve 8 1 b 1; settle 9 1 1; "
                                + "reserve 10 2 a 4"));
        suite.edge(
                "settled at the estimate",
                calls(
                        "reserve 1 1 a 3; settle 2 1 3; settle 3 1 5; reserve 4 1 a 1; settle 5 1 7; "
                                + "totalUsed 6 a"));
        suite.edge(
                "settled before it's reserved",
                calls(
                        "settle 1 1 5; reserve 2 1 a 2; reserve 3 1 b 4; settle 4 1 1; totalUsed 5 a; "
                                + "totalUsed 6 b"));
        suite.edge(
                "a refused reservation's ID is spent",
                calls(
                        "limitUser 1 a 1 9; reserve 2 1 a 2; spend 3 1 a 1; settle 4 1 0; totalUsed 5 a"));
        suite.edge(
                "settled out of order",
                calls(
                        "limitUser 1 a 9 10; reserve 2 1 a 3; reserve 3 2 a 3; spend 4 3 a 3; "
                                + "settle 5 2 5; settle 6 1 0; retryAt 7 a 2; heaviestUsers 8 5 5; "
                                + "retryAt 9 a 7"));
        suite.edge(
                "settled long afterward",
                calls(
                        "limitTeam 1 X 5 9; joinTeam 2 a X; reserve 3 1000 a 1; remaining 999997 a; "
                                + "settle 999998 1000 1000; remaining 999999 a; totalUsed 1000000 a"));
        suite.edge(
                "a settled request returns to a longer window",
                calls(
                        "joinTeam 1 a X; limitTeam 2 X 9 2; reserve 3 1 a 1; remaining 6 a; "
                                + "settle 7 1 4; limitTeam 8 X 8 20; remaining 9 a; limitUser 10 a 6 20; "
                                + "remaining 11 a"));
        suite.edge(
                "reserved before joining",
                calls(
                        "limitTeam 1 X 5 20; reserve 2 1 a 1; joinTeam 3 a X; settle 4 1 4; "
                                + "remaining 5 a"));
        suite.edge(
                "joining the same team again",
                calls(
                        "limitTeam 1 X 9 20; joinTeam 2 a X; spend 3 1 a 2; joinTeam 4 a X; "
                                + "remaining 5 a; joinTeam 6 a Y; remaining 7 a; spend 8 2 a 20; "
                                + "joinTeam 9 a X; remaining 10 a; retryAt 11 a 8"));
        suite.edge(
                "a user's limit follows them",
                calls(
                        "limitUser 1 a 5 20; spend 2 1 a 1; joinTeam 3 a X; spend 4 2 a 2; "
                                + "joinTeam 5 a Y; remaining 6 a; spend 7 3 a 3"));
        suite.edge(
                "a refusal by one limit uses neither",
                calls(
                        "limitUser 1 a 3 20; limitTeam 2 X 5 20; joinTeam 3 a X; joinTeam 4 b X; "
                                + "spend 5 1 a 4; spend 6 1 b 4; reserve 7 2 a 2; spend 8 2 a 2; "
                                + "joinTeam 9 a Y; remaining 10 a; remaining 11 b"));
        suite.edge(
                "waiting for somebody who has left",
                calls(
                        "limitTeam 1 X 5 20; joinTeam 2 a X; joinTeam 3 b X; spend 4 1 b 5; "
                                + "joinTeam 5 b Y; retryAt 6 a 1; retryAt 7 a 6; retryAt 8 b 6; remaining 9 a"));
        suite.edge(
                "the user has the longer wait",
                calls(
                        "limitUser 1 a 4 20; limitTeam 2 X 3 5; joinTeam 3 a X; spend 4 1 a 3; "
                                + "retryAt 5 a 1; retryAt 6 a 2; retryAt 7 a 4; remaining 8 a; remaining 9 a"));
        suite.edge(
                "a team is over its limit",
                calls(
                        "joinTeam 1 a X; joinTeam 2 b X; spend 3 1 a 4; limitTeam 4 X 3 9; "
                                + "remaining 5 b; limitUser 6 b 9 9; remaining 7 b; reserve 8 2 b 1; "
                                + "retryAt 9 b 3"));
        suite.edge(
                "teams and users with similar names",
                calls(
                        "limitTeam 1 A 1 9; remaining 2 a; joinTeam 3 a ABCDEFGHIJ; "
                                + "limitTeam 4 ABCDEFGHIZ 1 9; spend 5 1 a 2; heaviestUsers 6 9 5"));
        suite.edge(
                "a large team",
                calls(
                        "limitTeam 1 X 1000 1000; "
                                + repeat(60, i -> "joinTeam %s %s X".formatted(1 + i, name(i)))
                                + repeat(
                                        60,
                                        i -> "reserve %s %s %s 17".formatted(100 + i, i, name(i)))
                                + "remaining 200 ha; retryAt 201 ha 1000"));
        suite.random("random reservations", 120, r -> random(r, 4));
        suite.random("two users change teams", 30, Tests::changingTeams);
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

    /// The methods up to a level.
    private static String[] methods(int level) {
        return String.join(" ", Arrays.copyOf(METHODS, level)).split(" ");
    }

    private static Input random(Rand r, int level) {
        var calls = constructed();
        if (level == 4) {
            calls.call("limitTeam", 1, "X", r.between(4, 9), r.between(5, 20));
            calls.call("joinTeam", 2, "a", "X").call("joinTeam", 3, "b", "X");
        }
        int time = 3;
        int lastId = 1;
        for (int left = r.between(15, 55); left > 0; left--) {
            time += r.between(1, 2);
            String method = r.pick(methods(level));
            String user = r.pick("a", "a", "a", "b", "b", "c");
            String team = r.pick("X", "X", "Y");
            int tokens = r.between(1, 4);
            int window = r.between(2, 24);
            int oldId = r.between(Math.max(1, lastId - 2), lastId);
            switch (method) {
                case "spend", "reserve" ->
                        calls.call(method, time, r.chance(0.15) ? oldId : ++lastId, user, tokens);
                case "heaviestUsers" -> calls.call(method, time, window, r.between(1, 3));
                case "limitUser" -> calls.call(method, time, user, r.between(3, 8), window);
                case "retryAt" -> calls.call(method, time, user, r.between(1, 6));
                case "settle" -> calls.call(method, time, oldId, r.between(0, 6));
                case "joinTeam" -> calls.call(method, time, user, team);
                case "limitTeam" -> calls.call(method, time, team, r.between(4, 9), window);
                default -> calls.call(method, time, user);
            }
        }
        return input(calls.build());
    }

    /// Reservations are settled while teams and limits change, with a look after each call.
    private static Input changingTeams(Rand r) {
        var calls = constructed().call("limitTeam", 1, "X", 9, 60).call("limitTeam", 2, "Y", 7, 40);
        int time = 2;
        int lastId = 1;
        for (int left = r.between(15, 35); left > 0; left--) {
            time += r.between(1, 3);
            String user = r.pick("a", "b");
            String team = r.pick("X", "Y");
            int window = r.between(10, 70);
            switch (r.between(0, 8)) {
                case 0, 1 -> calls.call("joinTeam", time, user, team);
                case 2 -> calls.call("limitUser", time, user, r.between(4, 9), window);
                case 3 -> calls.call("limitTeam", time, team, r.between(4, 9), window);
                case 4, 5 -> calls.call("settle", time, r.between(1, lastId), r.between(0, 5));
                default -> calls.call("reserve", time, lastId++, user, r.between(1, 3));
            }
            calls.call("remaining", ++time, "a").call("remaining", ++time, "b");
            calls.call("retryAt", ++time, user, r.between(1, 8));
        }
        return input(calls.build());
    }

    static void valid(Calls quotas) {
        within(quotas.calls().size(), 1, 200, "the number of calls");
        int before = 0;
        for (Calls.Call call : quotas.calls()) {
            int time = call.intAt(0);
            require(time > before && time <= 1_000_000, "times increase, up to 1,000,000");
            before = time;
            int teamAt =
                    switch (call.method()) {
                        case "limitTeam" -> 1;
                        case "joinTeam" -> 2;
                        default -> -1;
                    };
            for (int i = 1; i < call.arguments().size(); i++) {
                if (call.arguments().get(i) instanceof String name) {
                    require(
                            name.matches(i == teamAt ? "[A-Z]{1,10}" : "[a-z]{1,10}"),
                            "names have 1 to 10 letters: capital for teams, lowercase for users");
                } else {
                    int least = call.method().equals("settle") && i == 2 ? 0 : 1;
                    within(call.intAt(i), least, 1_000, "every number but the time");
                }
            }
        }
    }

    private static void within(int value, int low, int high, String name) {
        require(low <= value && value <= high, name + " is between " + low + " and " + high);
    }
}
