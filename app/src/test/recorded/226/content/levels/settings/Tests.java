import static onsite.tests.Values.*;

import java.util.*;
import java.util.function.IntFunction;
import onsite.tests.*;

/// Three keys and three values, so that transactions write the same keys and values come back.
public final class Tests implements TestSuite {
    /// One row for each level. A method that appears twice is called twice as often.
    private static final String[] METHODS = {
        "assign assign assign assign lookup unset unset",
        "countWith commonValues replaceValue",
        "begin begin begin commit commit rollback changedKeys changedKeys",
        "switchTo switchTo switchTo switchTo switchTo conflicts conflicts commit",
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
                "a key that isn't set",
                calls("lookup a; unset a; assign a x; unset a; assign a y"));
        suite.edge(
                "the same value again",
                calls("assign a x; assign a x; assign b x; unset a; lookup b; lookup a"));
        suite.edge(
                "long keys and values",
                calls(
                        "assign abcdefghij klmnopqrst; assign abcdefghiz uvwxyz; lookup abcdefghi; "
                                + "lookup abcdefghij"));
        suite.edge(
                "values that sound like nothing",
                calls(
                        "assign a null; assign b none; assign c false; lookup a; unset a; assign b x; "
                                + "unset c"));
        suite.random("random keys", 20, r -> random(r, 1));
    }

    private static void level2(Suite suite) {
        suite.edge(
                "a value that's gone",
                calls(
                        "assign a x; assign a y; assign b z; unset b; countWith x; "
                                + "commonValues 5"));
        suite.edge(
                "replaced with itself",
                calls(
                        "assign a y; assign b x; replaceValue y y; replaceValue z x; "
                                + "commonValues 5"));
        suite.edge(
                "a key counts once",
                calls(
                        "assign a x; assign a x; countWith x; unset b; unset a; unset a; countWith x; "
                                + "assign a x; commonValues 5"));
        suite.edge(
                "only whole values match",
                calls(
                        "assign a x; assign b xy; assign x yx; countWith x; replaceValue x z; "
                                + "lookup b; lookup x"));
        suite.edge(
                "a replacement joins another value",
                calls(
                        "assign a x; assign b x; assign c y; replaceValue x y; countWith x; "
                                + "countWith y; replaceValue y z; assign a x; commonValues 5"));
        suite.edge(
                "a tie at the limit",
                calls(
                        "assign a y; assign b xy; assign c xxz; assign d x; commonValues 3; "
                                + "assign e y; commonValues 1"));
        suite.edge(
                "ten keys and nine",
                calls(
                        repeat(19, i -> "assign %s %s".formatted(name(i), i < 10 ? "x" : "y"))
                                + "commonValues 2; replaceValue y x; countWith x"));
        suite.edge(
                "a long list of values",
                calls(
                        repeat(190, i -> "assign %s %s".formatted(name(i), name(i % 120)))
                                + "commonValues 1000; commonValues 11"));
        suite.random("random values", 40, r -> random(r, 2));
    }

    private static void level3(Suite suite) {
        suite.edge("nothing is open", calls("assign a x; commit; rollback; changedKeys; lookup a"));
        suite.edge(
                "an inner commit is rolled back",
                calls("begin; begin; assign a x; commit; lookup a; rollback; lookup a"));
        suite.edge(
                "an inner transaction removes a key",
                calls(
                        "assign a x; begin; begin; unset a; countWith x; commit; lookup a; "
                                + "commit; lookup a"));
        suite.edge(
                "a key is changed back",
                calls(
                        "assign a x; begin; assign a y; assign b y; begin; assign a x; unset b; "
                                + "changedKeys; commit; changedKeys"));
        suite.edge(
                "a replacement is rolled back",
                calls(
                        "assign a x; assign b y; begin; replaceValue x y; assign a z; rollback; "
                                + "commonValues 5"));
        suite.edge(
                "refused calls open nothing",
                calls("commit; rollback; begin; begin; commit; begin; rollback; rollback; begin"));
        suite.edge(
                "only the inner transaction is rolled back",
                calls(
                        "assign a x; begin; assign a y; begin; assign a z; unset a; assign b z; "
                                + "rollback; lookup a; changedKeys; commit; commonValues 5"));
        suite.edge(
                "both transactions change a key",
                calls(
                        "assign a x; begin; assign a y; begin; assign a z; commit; changedKeys; "
                                + "rollback; lookup a"));
        suite.edge(
                "a removed key in an inner transaction",
                calls(
                        "assign a x; begin; unset a; begin; lookup a; unset a; replaceValue x y; "
                                + "commonValues 5; assign a x; changedKeys; commit; changedKeys; commit; "
                                + "lookup a"));
        suite.edge(
                "a new key is removed further in",
                calls(
                        "begin; assign a x; begin; unset a; changedKeys; commit; changedKeys; commit; "
                                + "lookup a"));
        suite.edge(
                "an inner transaction starts unchanged",
                calls(
                        "begin; assign a x; begin; changedKeys; assign a x; replaceValue x x; unset b; "
                                + "changedKeys"));
        suite.edge(
                "a replacement sees every depth",
                calls(
                        "assign c x; assign d x; begin; assign b x; assign d y; begin; assign ab x; "
                                + "replaceValue x z; changedKeys; commonValues 5; rollback; countWith x"));
        suite.edge(
                "committed changes are permanent",
                calls(
                        "begin; assign a x; commit; changedKeys; rollback; begin; changedKeys; "
                                + "assign a y; rollback; lookup a"));
        suite.edge(
                "deep transactions",
                calls(
                        repeat(60, i -> "begin; assign %s x".formatted(name(i)))
                                + repeat(58, i -> "commit")
                                + "changedKeys; rollback; countWith x; begin"));
        suite.random("random transactions", 80, r -> random(r, 3));
    }

    private static void level4(Suite suite) {
        suite.edge(
                "a key that came and went in an inner transaction",
                calls(
                        "begin; begin; assign b z; unset b; commit; switchTo B; assign b x; "
                                + "switchTo MAIN; conflicts; commit"));
        suite.edge(
                "an uncommitted value",
                calls(
                        "begin; assign a x; switchTo B; lookup a; countWith x; rollback; "
                                + "switchTo MAIN"));
        suite.edge(
                "one snapshot for all depths",
                calls(
                        "begin; switchTo B; assign a x; switchTo MAIN; begin; lookup a; "
                                + "changedKeys; assign a y; conflicts; commit; commit; lookup a"));
        suite.edge(
                "different keys",
                calls(
                        "begin; lookup b; assign a x; switchTo B; assign b y; switchTo MAIN; "
                                + "commit; commonValues 5"));
        suite.edge(
                "the other session changes a key back",
                calls(
                        "begin; assign a x; switchTo B; assign a y; unset a; switchTo MAIN; "
                                + "commit; rollback"));
        suite.edge(
                "a write of the same value",
                calls(
                        "assign a x; begin; replaceValue x x; switchTo B; assign a x; "
                                + "switchTo MAIN; begin; conflicts"));
        suite.edge(
                "a write that's canceled out",
                calls(
                        "begin; assign a x; unset a; switchTo B; assign a y; switchTo MAIN; "
                                + "commit; lookup a"));
        suite.edge(
                "writes that don't count",
                calls(
                        "begin; unset a; begin; assign b x; rollback; switchTo B; assign a y; "
                                + "assign b y; switchTo MAIN; commit; countWith y"));
        suite.edge(
                "the first commit wins",
                calls(
                        "begin; assign a x; switchTo B; begin; assign a y; conflicts; commit; "
                                + "switchTo MAIN; commit; begin; assign a z; commit"));
        suite.edge(
                "a failed commit writes nothing",
                calls(
                        "begin; assign a x; assign b x; switchTo B; assign a y; begin; "
                                + "assign b y; switchTo MAIN; commit; switchTo B; commit"));
        suite.edge(
                "switching to the current session",
                calls(
                        "begin; assign a x; switchTo MAIN; begin; switchTo MAINS; switchTo M; commit; "
                                + "begin; switchTo MAIN; lookup a"));
        suite.edge(
                "every method reads the snapshot",
                calls(
                        "assign a x; assign b x; begin; switchTo B; unset a; assign b y; assign c x; "
                                + "switchTo MAIN; countWith x; commonValues 5; changedKeys; unset c; "
                                + "replaceValue x z; conflicts"));
        suite.edge(
                "the snapshot starts at begin",
                calls(
                        "switchTo B; switchTo MAIN; assign a x; switchTo B; lookup a; begin; "
                                + "assign a y; conflicts; commit; switchTo MAIN; lookup a"));
        suite.edge(
                "an inner rollback keeps the snapshot",
                calls(
                        "begin; begin; switchTo B; assign a x; switchTo MAIN; rollback; lookup a; "
                                + "assign a y; commit"));
        suite.edge(
                "a commit leaves other keys alone",
                calls(
                        "assign a x; assign b x; begin; lookup a; assign c x; switchTo B; unset a; "
                                + "assign b y; switchTo MAIN; commit; lookup a; lookup b"));
        suite.edge(
                "an inner commit isn't permanent",
                calls(
                        "begin; assign a x; switchTo B; begin; begin; assign a y; commit; "
                                + "switchTo MAIN; conflicts; switchTo B; rollback; switchTo MAIN; commit"));
        suite.edge(
                "both sessions remove a key",
                calls(
                        "assign a x; begin; unset a; switchTo B; unset a; switchTo MAIN; conflicts; "
                                + "commit"));
        suite.edge(
                "both sessions write the same value",
                calls("begin; assign a x; switchTo B; assign a x; switchTo MAIN; commit"));
        suite.edge(
                "the other session removes nothing",
                calls(
                        "begin; assign a x; switchTo B; unset a; replaceValue x y; switchTo MAIN; "
                                + "conflicts; commit"));
        suite.edge(
                "the other session replaces a value with itself",
                calls(
                        "assign a x; assign b x; begin; assign b y; assign a x; switchTo B; "
                                + "replaceValue x x; switchTo MAIN; conflicts; commit"));
        suite.edge(
                "the other session commits no difference",
                calls(
                        "assign a x; begin; assign a z; assign b z; switchTo B; begin; assign a x; "
                                + "assign b y; unset b; commit; switchTo MAIN; conflicts"));
        suite.edge(
                "the other session commits no difference from further in",
                calls(
                        "assign a x; begin; assign a z; assign b z; switchTo B; begin; begin; "
                                + "replaceValue x x; assign b y; commit; begin; unset b; commit; commit; "
                                + "switchTo MAIN; conflicts"));
        suite.edge(
                "the other session rolls back a part",
                calls(
                        "begin; assign a x; assign b x; switchTo B; begin; assign a y; begin; "
                                + "assign b y; rollback; commit; switchTo MAIN; conflicts"));
        suite.edge(
                "an inner rollback keeps an outer write",
                calls(
                        "begin; assign a x; begin; assign a y; rollback; switchTo B; assign a z; "
                                + "switchTo MAIN; conflicts; commit"));
        suite.edge(
                "an inner rollback ends a conflict",
                calls(
                        "begin; assign b x; begin; assign a x; switchTo B; assign a y; switchTo MAIN; "
                                + "conflicts; rollback; conflicts; commit; commonValues 5"));
        suite.edge(
                "conflicts at every depth",
                calls(
                        "begin; assign c x; begin; assign ab x; assign c y; begin; assign b x; "
                                + "switchTo B; assign b z; assign c z; assign ab z; switchTo MAIN; conflicts; "
                                + "commit; commit; commit; conflicts; switchTo MAIN"));
        suite.edge(
                "a conflict ends with its transaction",
                calls(
                        "begin; assign a x; switchTo B; assign a y; switchTo MAIN; rollback; "
                                + "conflicts; begin; lookup a; assign a z; conflicts; commit"));
        suite.edge(
                "an earlier transaction's writes don't count",
                calls(
                        "begin; assign a x; commit; begin; assign b x; switchTo B; assign a y; "
                                + "switchTo MAIN; commit; lookup a"));
        suite.edge(
                "a write counts from its commit",
                calls(
                        "begin; assign a x; switchTo B; begin; assign a y; switchTo MAIN; commit; "
                                + "switchTo B; conflicts; commit; lookup a"));
        suite.edge(
                "three sessions began at different times",
                calls(
                        "begin; assign a x; switchTo B; assign a y; begin; assign a z; switchTo C; "
                                + "begin; assign a w; switchTo B; commit; switchTo C; conflicts; "
                                + "switchTo MAIN; conflicts"));
        suite.edge(
                "a conflict from long ago",
                calls(
                        "begin; assign a x; switchTo B; assign a y; "
                                + repeat(150, i -> "assign %s y".formatted(name(i)))
                                + "switchTo MAIN; countWith y; conflicts; commit"));
        suite.edge(
                "many sessions",
                calls(
                        repeat(40, i -> "switchTo %s; begin; assign a x".formatted(capitalName(i)))
                                + "commit; switchTo HA; conflicts; commit"));
        suite.random("random sessions", 120, r -> random(r, 4));
        suite.random("two sessions race", 30, Tests::race);
        suite.random("three sessions share one key", 30, Tests::oneKey);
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
        var calls = constructed();
        for (int left = r.between(20, 70); left > 0; left--) {
            String method = r.pick(methods(level));
            String key = r.pick("a", "b", "c");
            String value = r.pick("x", "y", "z");
            switch (method) {
                case "assign" -> calls.call(method, key, value);
                case "lookup", "unset" -> calls.call(method, key);
                case "countWith" -> calls.call(method, value);
                case "commonValues" -> calls.call(method, r.between(1, 3));
                case "replaceValue" -> calls.call(method, value, r.pick("x", "y", "z"));
                case "switchTo" -> calls.call(method, r.pick("MAIN", "MAIN", "B", "B", "C"));
                default -> calls.call(method);
            }
        }
        return input(calls.call("lookup", "a").build());
    }

    /// Two sessions open transactions, take turns writing, and then end all of them.
    private static Input race(Rand r) {
        var calls = constructed().call("assign", "a", "x").call("begin");
        for (int turn = r.between(3, 6); turn > 0; turn--) {
            calls.call("switchTo", turn % 2 == 0 ? "B" : "MAIN");
            for (int left = r.between(1, 4); left > 0; left--) {
                switch (r.between(0, 5)) {
                    case 0 -> calls.call("begin");
                    case 1 -> calls.call("unset", r.pick("a", "b"));
                    case 2 -> calls.call("replaceValue", "x", r.pick("x", "y"));
                    default -> calls.call("assign", r.pick("a", "b", "c"), r.pick("x", "x", "y"));
                }
            }
        }
        for (String session : List.of("B", "MAIN")) {
            calls.call("switchTo", session);
            for (int left = 3; left > 0; left--) {
                calls.call("conflicts").call(r.pick("commit", "commit", "commit", "rollback"));
            }
        }
        return input(calls.call("commonValues", 2).build());
    }

    /// Writes to one key in short transactions, with a look at the key after each call.
    private static Input oneKey(Rand r) {
        var calls = constructed().call("begin");
        for (int left = r.between(20, 50); left > 0; left--) {
            switch (r.between(0, 9)) {
                case 0, 1 -> calls.call("switchTo", r.pick("MAIN", "MAIN", "B", "B", "C"));
                case 2, 3 -> calls.call("begin");
                case 4, 5 -> calls.call(r.pick("commit", "commit", "commit", "rollback"));
                case 6 -> calls.call("unset", "a");
                case 7 -> calls.call("replaceValue", "x", r.pick("x", "y"));
                default -> calls.call("assign", "a", r.pick("x", "x", "y"));
            }
            calls.call("conflicts").call("changedKeys").call("lookup", "a");
        }
        return input(calls.build());
    }

    static void valid(Calls settings) {
        within(settings.calls().size(), 1, 200, "the number of calls");
        for (Calls.Call call : settings.calls()) {
            for (int i = 0; i < call.arguments().size(); i++) {
                if (call.arguments().get(i) instanceof String name) {
                    require(
                            name.matches(
                                    call.method().equals("switchTo")
                                            ? "[A-Z]{1,10}"
                                            : "[a-z]{1,10}"),
                            "names have 1 to 10 letters: capital for sessions, lowercase for the rest");
                } else {
                    within(call.intAt(i), 1, 1_000, "limit");
                }
            }
        }
    }

    private static void within(int value, int low, int high, String name) {
        require(low <= value && value <= high, name + " is between " + low + " and " + high);
    }
}
