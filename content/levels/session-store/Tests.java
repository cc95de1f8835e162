import static onsite.tests.Values.*;

import java.util.*;
import java.util.function.IntFunction;
import onsite.tests.*;

/// Two sessions, names that start with each other, and short lifetimes, so that calls meet
/// deadlines.
public final class Tests implements TestSuite {
    /// One row for each level. A method that appears twice is called twice as often.
    private static final String[] METHODS = {
        "write write write write write read read erase logOut",
        "listFields listFields findSessions findSessions",
        "expireIn expireIn expireIn expireIn expireIn timeLeft timeLeft keepAlive keepAlive",
        "saveBackup saveBackup saveBackup restoreBackup restoreBackup changedSince changedSince",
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
        suite.edge("an unknown session", calls("read 1 A a; erase 2 A a; logOut 3 A"));
        suite.edge(
                "back after logging out",
                calls("write 1 A a x; write 2 B a y; logOut 3 A; write 4 A a z; read 5 B a"));
        suite.edge(
                "a field counts once",
                calls(
                        "write 1 A a x; write 2 A a x; write 3 A a y; write 4 A b x; erase 5 A b; "
                                + "erase 6 A b; read 7 A c; logOut 8 A; logOut 9 A"));
        suite.edge(
                "the last field is erased",
                calls(
                        "write 1 A a x; write 2 B a y; erase 3 A a; read 4 B a; write 5 A a z; "
                                + "logOut 6 A"));
        suite.edge(
                "long names and the last time",
                calls(
                        "write 1 ABCDEFGHIJ abcdefghij klmnopqrst; "
                                + "write 2 ABCDEFGHIZ abcdefghij uvwxyz; write 3 ABCDEFGHIJ abcdefghiz x; "
                                + "logOut 4 ABCDEFGHI; read 1000000 ABCDEFGHIJ abcdefghij"));
        suite.edge(
                "many fields",
                calls(
                        repeat(190, i -> "write %s A %s x".formatted(i, name(i)))
                                + "read 200 A ha; logOut 201 A"));
        suite.random("random fields", 20, r -> random(r, 1));
    }

    private static void level2(Suite suite) {
        suite.edge(
                "a prefix isn't a substring",
                calls(
                        "write 1 A ba yx; write 2 A ab x; write 3 A a x; listFields 4 A a; "
                                + "findSessions 5 ba x"));
        suite.edge(
                "the empty prefix",
                calls(
                        "write 1 C a x; write 2 B b x; write 3 A a y; findSessions 4 a _; "
                                + "listFields 5 B _"));
        suite.edge(
                "names decide the order",
                calls(
                        "write 1 B b x; write 2 B ab y; write 3 B aaz z; write 4 B a z; "
                                + "listFields 5 B _; write 6 AB b y; write 7 AAZ b z; write 8 A b z; "
                                + "findSessions 9 b _"));
        suite.edge(
                "a prefix of the name or of the value",
                calls(
                        "write 1 A a b; write 2 A b a; write 3 B ab a; listFields 4 A a; "
                                + "findSessions 5 a a; findSessions 6 a b; listFields 7 A ab; "
                                + "findSessions 8 a ba; listFields 9 C _"));
        suite.edge(
                "the end of the alphabet",
                calls(
                        "write 1 Z zzzzzzzzzz zzzzzzzzzz; write 2 Z yz yz; write 3 Z z z; "
                                + "listFields 4 Z z; listFields 5 Z y; listFields 6 Z zzzzzzzzzz; "
                                + "findSessions 7 zzzzzzzzzz zzzzzzzzzz; findSessions 8 zzzzzzzzzz zzzzzzzzzy"));
        suite.edge(
                "searches forget old values",
                calls(
                        "write 1 A a x; write 2 B a x; write 3 C a x; write 4 A a y; erase 5 B a; "
                                + "logOut 6 C; findSessions 7 a x; findSessions 8 a _; listFields 9 C _"));
        suite.edge(
                "long lists",
                calls(
                        repeat(95, i -> "write %s A %s x".formatted(i, name(i)))
                                + repeat(
                                        95,
                                        i -> "write %s %s a x".formatted(100 + i, capitalName(i)))
                                + "listFields 200 A _; findSessions 201 a x"));
        suite.random("random searches", 40, r -> random(r, 2));
    }

    private static void level3(Suite suite) {
        suite.edge(
                "exactly at the deadline",
                calls("write 1 A a x; expireIn 2 A a 2; read 3 A a; read 4 A a"));
        suite.edge(
                "a write keeps the deadline",
                calls("write 1 A a x; expireIn 2 A a 5; write 3 A a y; timeLeft 4 A a"));
        suite.edge(
                "a write after the deadline",
                calls("write 1 A a x; expireIn 2 A a 1; write 3 A a y; timeLeft 4 A a"));
        suite.edge(
                "a write after erasing",
                calls(
                        "write 1 A a x; expireIn 2 A a 5; erase 3 A a; write 4 A a y; "
                                + "read 9 A a"));
        suite.edge(
                "too late to keep alive",
                calls(
                        "write 1 A a x; write 2 A b x; expireIn 3 A a 1; keepAlive 4 A 9; "
                                + "logOut 5 A"));
        suite.edge(
                "a shorter lifetime",
                calls("write 1 A a x; expireIn 2 A a 9; expireIn 3 A a 1; findSessions 4 a _"));
        suite.edge(
                "no deadline for a missing field",
                calls(
                        "expireIn 1 A a 5; timeLeft 2 A a; keepAlive 3 A 5; write 4 A a x; "
                                + "timeLeft 5 A a; read 20 A a"));
        suite.edge(
                "every method notices a deadline",
                calls(
                        "write 1 A a x; expireIn 2 A a 1; erase 3 A a; write 4 A a x; "
                                + "expireIn 5 A a 1; logOut 6 A; write 7 A a x; expireIn 8 A a 1; "
                                + "listFields 9 A _; write 10 A a x; expireIn 11 A a 1; expireIn 12 A a 5; "
                                + "write 13 A a x; expireIn 14 A a 1; timeLeft 15 A a"));
        suite.edge(
                "a longer lifetime",
                calls(
                        "write 1 A a x; expireIn 2 A a 3; expireIn 3 A a 9; timeLeft 5 A a; "
                                + "write 6 A a x; timeLeft 11 A a; timeLeft 12 A a"));
        suite.edge(
                "only this session's deadlines move",
                calls(
                        "write 1 A a x; write 2 A b x; write 3 A c x; write 4 B a x; expireIn 5 A a 9; "
                                + "expireIn 6 A b 20; expireIn 7 B a 9; keepAlive 8 A 2; keepAlive 9 A 3; "
                                + "timeLeft 10 A a; timeLeft 11 A b; timeLeft 12 A c; timeLeft 13 B a"));
        suite.edge(
                "a new deadline after keeping alive",
                calls(
                        "write 1 A a x; expireIn 2 A a 5; keepAlive 3 A 9; expireIn 4 A a 3; "
                                + "timeLeft 5 A a; read 7 A a"));
        suite.edge(
                "an old deadline after logging out",
                calls(
                        "write 1 A a x; expireIn 2 A a 5; logOut 3 A; keepAlive 4 A 1; write 5 A a x; "
                                + "timeLeft 6 A a; read 9 A a"));
        suite.edge(
                "deadlines come together and out of order",
                calls(
                        "write 1 A a x; write 2 A b x; write 3 A c x; expireIn 4 A a 20; "
                                + "expireIn 5 A b 4; expireIn 6 A c 3; listFields 9 A _"));
        suite.edge(
                "a deadline after the last time",
                calls(
                        "write 1 A a x; write 2 A b x; expireIn 999000 A a 1000; timeLeft 999001 A a; "
                                + "keepAlive 999002 A 1000; keepAlive 999003 A 1000; timeLeft 999999 A b; "
                                + "timeLeft 1000000 A a"));
        suite.edge(
                "many fields expire at once",
                calls(
                        repeat(90, i -> "write %s A %s x".formatted(i, name(i)))
                                + repeat(
                                        90, i -> "expireIn %s A %s 200".formatted(100 + i, name(i)))
                                + "keepAlive 200 A 1; logOut 390 A"));
        suite.random("random deadlines", 80, r -> random(r, 3));
        suite.random("one field comes and goes", 30, Tests::oneField);
    }

    private static void level4(Suite suite) {
        suite.edge(
                "an empty backup and an empty slot",
                calls(
                        "saveBackup 1 1; write 2 A a x; restoreBackup 3 2; changedSince 4 2; "
                                + "changedSince 5 1; restoreBackup 6 1; read 7 A a"));
        suite.edge(
                "a write after saving",
                calls(
                        "write 1 A a x; saveBackup 2 1; write 3 A a y; restoreBackup 4 1; "
                                + "read 5 A a"));
        suite.edge(
                "restored twice",
                calls(
                        "write 1 A a x; expireIn 2 A a 4; saveBackup 3 1; restoreBackup 10 1; "
                                + "write 11 A a y; keepAlive 12 A 5; restoreBackup 20 1; timeLeft 22 A a; "
                                + "read 23 A a"));
        suite.edge(
                "expired when it's saved",
                calls("write 1 A a x; expireIn 2 A a 1; saveBackup 3 1; changedSince 4 1"));
        suite.edge(
                "nothing expires in a backup",
                calls("write 1 A a x; expireIn 2 A a 2; saveBackup 3 1; changedSince 4 1"));
        suite.edge(
                "changed and changed back",
                calls(
                        "write 1 A a x; saveBackup 2 1; logOut 3 A; changedSince 4 1; "
                                + "write 5 A a x; expireIn 6 A a 9; write 7 B a x; erase 8 B a; "
                                + "changedSince 9 1"));
        suite.edge(
                "a slot is replaced",
                calls(
                        "write 1 A a x; saveBackup 2 1000; saveBackup 3 1; logOut 4 A; write 5 B a x; "
                                + "write 6 B b x; saveBackup 7 1000; restoreBackup 8 1; findSessions 9 a _; "
                                + "restoreBackup 10 1000; findSessions 11 a _"));
        suite.edge(
                "an empty backup replaces a full one",
                calls(
                        "write 1 A a x; saveBackup 2 1; logOut 3 A; saveBackup 4 1; write 5 B a x; "
                                + "restoreBackup 6 1; findSessions 7 a _"));
        suite.edge(
                "asking doesn't create a backup",
                calls(
                        "write 1 A a x; changedSince 2 1; restoreBackup 3 1; restoreBackup 4 1; "
                                + "changedSince 5 1; read 6 A a"));
        suite.edge(
                "a restore removes newer fields and deadlines",
                calls(
                        "write 1 A a x; saveBackup 2 1; write 3 A b x; expireIn 4 A a 5; "
                                + "restoreBackup 5 1; timeLeft 6 A a; write 7 A c x; listFields 20 A _; "
                                + "keepAlive 21 A 1"));
        suite.edge(
                "deadlines change after saving",
                calls(
                        "write 1 A a x; expireIn 2 A a 9; keepAlive 3 A 5; saveBackup 4 1; "
                                + "timeLeft 5 A a; keepAlive 6 A 20; expireIn 7 A a 1; restoreBackup 9 1; "
                                + "timeLeft 16 A a; timeLeft 21 A a"));
        suite.edge(
                "saved just before the deadline",
                calls(
                        "write 1 A a x; expireIn 2 A a 2; saveBackup 3 1; restoreBackup 10 1; "
                                + "read 11 A a; restoreBackup 12 1; changedSince 13 1"));
        suite.edge(
                "an expired field isn't restored",
                calls(
                        "write 1 A a x; expireIn 2 A a 1; saveBackup 3 1; restoreBackup 4 1; "
                                + "timeLeft 5 A a; write 6 A a y; timeLeft 7 A a"));
        suite.edge(
                "a backup of a restored store",
                calls(
                        "write 1 A a x; expireIn 2 A a 9; saveBackup 3 1; restoreBackup 20 1; "
                                + "saveBackup 22 1; restoreBackup 40 1; write 41 A a y; keepAlive 42 A 1; "
                                + "timeLeft 43 A a"));
        suite.edge(
                "a restored field is removed",
                calls(
                        "write 1 A a x; write 2 A b x; saveBackup 3 1; restoreBackup 4 1; erase 5 A a; "
                                + "changedSince 6 1; logOut 7 A; restoreBackup 8 1; listFields 9 A _; "
                                + "changedSince 10 1"));
        suite.edge(
                "every kind of difference",
                calls(
                        "write 1 D a x; write 2 C a x; write 3 C b x; write 4 B a x; write 5 AB a x; "
                                + "write 6 AB b y; write 7 E a x; saveBackup 8 1; write 9 D b x; erase 10 C b; "
                                + "erase 11 B a; write 12 B b x; write 13 AB a y; write 14 AB b x; "
                                + "write 15 A a x; changedSince 16 1"));
        suite.edge(
                "the same fields in another order",
                calls(
                        "write 1 A a x; write 2 A b y; expireIn 3 A b 20; saveBackup 4 1; logOut 5 A; "
                                + "write 6 A b y; write 7 A a x; changedSince 8 1"));
        suite.edge(
                "names and values that join alike",
                calls(
                        "write 1 A a bc; saveBackup 2 1; erase 3 A a; write 4 A ab c; changedSince 5 1"));
        suite.edge(
                "empty sessions don't differ",
                calls(
                        "write 1 A a x; erase 2 A a; saveBackup 3 1; logOut 4 A; read 5 B a; "
                                + "write 6 C a x; expireIn 7 C a 1; changedSince 8 1"));
        suite.edge(
                "restored much later",
                calls(
                        "write 1 A a x; write 2 A b x; expireIn 3 A a 1000; saveBackup 4 1; "
                                + "restoreBackup 999998 1; timeLeft 999999 A a; timeLeft 1000000 A b"));
        suite.edge(
                "many slots",
                calls(
                        repeat(
                                        90,
                                        i ->
                                                "write %s %s a x; saveBackup %s %s"
                                                        .formatted(
                                                                2 * i,
                                                                capitalName(i),
                                                                2 * i + 1,
                                                                i))
                                + "changedSince 200 1; restoreBackup 201 1; findSessions 202 a _"));
        suite.random("random backups", 120, r -> random(r, 4));
        suite.random("one field and two slots", 30, Tests::twoSlots);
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
        var calls = constructed().call("write", 1, "B", "ab", "x").call("write", 2, "A", "a", "xy");
        int time = 2;
        for (int left = r.between(15, 50); left > 0; left--) {
            time += r.pick(1, 1, 2);
            String method = r.pick(methods(level));
            String session = r.pick("A", "A", "B");
            String field = r.pick("a", "a", "ab", "ba");
            switch (method) {
                case "write" -> calls.call(method, time, session, field, r.pick("x", "xy", "yx"));
                case "logOut" -> calls.call(method, time, session);
                case "listFields" -> calls.call(method, time, session, r.pick("", "a", "ab", "b"));
                case "findSessions" -> calls.call(method, time, field, r.pick("", "x", "xy"));
                case "expireIn" -> calls.call(method, time, session, field, r.between(1, 12));
                case "keepAlive" -> calls.call(method, time, session, r.between(1, 5));
                case "read", "erase", "timeLeft" -> calls.call(method, time, session, field);
                default -> calls.call(method, time, r.pick(1, 1, 2));
            }
        }
        return input(calls.build());
    }

    private static Input oneField(Rand r) {
        var calls = constructed();
        int time = 0;
        for (int left = r.between(3, 8); left > 0; left--) {
            calls.call("write", ++time, "A", "a", r.pick("x", "y"));
            if (r.chance(0.7)) {
                calls.call("expireIn", ++time, "A", "a", r.between(1, 8));
            }
            time += r.between(1, 3);
            switch (r.between(0, 3)) {
                case 0 -> calls.call("erase", time, "A", "a");
                case 1 -> calls.call("logOut", time, "A");
                default -> calls.call("keepAlive", time, "A", r.between(1, 3));
            }
            calls.call("timeLeft", ++time, "A", "a");
        }
        return input(calls.build());
    }

    /// One field is saved and restored throughout its life, with a look after each call.
    private static Input twoSlots(Rand r) {
        var calls = constructed().call("write", 1, "A", "a", "x").call("saveBackup", 2, 1);
        int time = 2;
        for (int left = r.between(15, 35); left > 0; left--) {
            time += r.between(1, 3);
            switch (r.between(0, 8)) {
                case 0, 1 -> calls.call("write", time, "A", "a", r.pick("x", "y"));
                case 2, 3 -> calls.call("expireIn", time, "A", "a", r.between(3, 15));
                case 4 -> calls.call("keepAlive", time, "A", r.between(1, 5));
                case 5 -> calls.call("logOut", time, "A");
                default -> calls.call(r.pick("saveBackup", "restoreBackup"), time, r.pick(1, 2));
            }
            calls.call("changedSince", ++time, r.pick(1, 2)).call("timeLeft", ++time, "A", "a");
        }
        return input(calls.build());
    }

    static void valid(Calls store) {
        within(store.calls().size(), 1, 200, "the number of calls");
        int before = 0;
        for (Calls.Call call : store.calls()) {
            int time = call.intAt(0);
            require(time > before && time <= 1_000_000, "times increase, up to 1,000,000");
            before = time;
            for (int i = 1; i < call.arguments().size(); i++) {
                if (!(call.arguments().get(i) instanceof String text)) {
                    within(call.intAt(i), 1, 1_000, "every lifetime, extension and slot");
                } else if (i == 1 && !call.method().equals("findSessions")) {
                    require(text.matches("[A-Z]{1,10}"), "a session has 1 to 10 capital letters");
                } else if (i == 2 && call.method().matches("listFields|findSessions")) {
                    require(text.matches("[a-z]{0,10}"), "a prefix has 0 to 10 lowercase letters");
                } else {
                    require(
                            text.matches("[a-z]{1,10}"),
                            "fields and values have 1 to 10 lowercase letters");
                }
            }
        }
    }

    private static void within(int value, int low, int high, String name) {
        require(low <= value && value <= high, name + " is between " + low + " and " + high);
    }
}
