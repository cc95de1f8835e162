import static onsite.tests.Values.*;

import java.util.*;
import java.util.function.IntFunction;
import onsite.tests.*;

/// A few jobs, two workers and short leases, so that jobs come back and old workers report.
public final class Tests implements TestSuite {
    /// One row for each level. A method that appears twice is called twice as often.
    private static final String[] METHODS = {
        "submit submit submit take finish finish statusOf statusOf",
        "setPriority setPriority findWaiting findWaiting",
        "lease lease lease lease renew renew renew finish",
        "addDependency addDependency addDependency addDependency addDependency addDependency cancel statusOf",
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
        suite.edge("an empty queue", calls("take 1 X; finish 2 X a; statusOf 3 a"));
        suite.edge(
                "who can finish a job",
                calls(
                        "submit 1 a; finish 2 X a; take 3 X; finish 4 Y a; finish 5 X a; "
                                + "finish 6 X a; submit 7 a; statusOf 8 a"));
        suite.edge(
                "a worker with several jobs",
                calls(
                        "submit 1 c; submit 2 a; submit 3 b; take 4 X; take 5 X; take 6 XY; "
                                + "finish 7 X b; finish 8 XY a; finish 9 X a; statusOf 10 c; finish 11 X c; "
                                + "statusOf 12 b"));
        suite.edge(
                "a name is submitted again",
                calls(
                        "submit 1 b; submit 2 a; submit 3 b; take 4 X; submit 5 b; statusOf 6 b; "
                                + "take 7 Y; take 8 Y; finish 9 X b; submit 10 b; take 11 X"));
        suite.edge(
                "refused calls leave nothing behind",
                calls(
                        "take 1 X; finish 2 X a; statusOf 3 a; submit 4 a; statusOf 5 a; take 6 Y; "
                                + "finish 7 X a; finish 8 X a; statusOf 9 a"));
        suite.edge(
                "long names and the last time",
                calls(
                        "submit 1 abcdefghij; submit 2 abcdefghiz; take 3 ABCDEFGHIJ; "
                                + "finish 4 ABCDEFGHIZ abcdefghij; statusOf 5 abcdefghiz; "
                                + "statusOf 999999 abcdefghij; finish 1000000 ABCDEFGHIJ abcdefghij"));
        suite.edge(
                "a long queue",
                calls(
                        repeat(110, i -> "submit %s %s".formatted(i, name(i)))
                                + repeat(85, i -> "take %s X".formatted(110 + i))
                                + "finish 200 X ha; submit 201 ha"));
        suite.random("random jobs", 20, r -> random(r, 1));
    }

    private static void level2(Suite suite) {
        suite.edge(
                "a priority changes back",
                calls(
                        "submit 1 b; submit 2 a; setPriority 3 b -1; findWaiting 4 _ 5; "
                                + "setPriority 5 b 0; take 6 X; take 7 X; take 8 X"));
        suite.edge(
                "the limit applies after the search",
                calls("submit 1 a; submit 2 abc; submit 3 b; findWaiting 4 b 1"));
        suite.edge(
                "priorities of jobs that aren't waiting",
                calls(
                        "setPriority 1 a 5; submit 2 b; submit 3 a; take 4 X; setPriority 5 b 9; "
                                + "statusOf 6 b; findWaiting 7 _ 5; finish 8 X b; setPriority 9 b 9; "
                                + "take 10 X; take 11 X"));
        suite.edge(
                "a priority is replaced",
                calls(
                        "submit 1 a; submit 2 b; setPriority 3 a 3; setPriority 4 b 5; "
                                + "setPriority 5 b 2; findWaiting 6 _ 5; take 7 X; take 8 X; take 9 X"));
        suite.edge(
                "the same priority again",
                calls(
                        "submit 1 b; submit 2 a; setPriority 3 a 1; setPriority 4 b 1; "
                                + "setPriority 5 b 1; submit 6 b; findWaiting 7 _ 5; take 8 X; take 9 X; "
                                + "take 10 X"));
        suite.edge(
                "the highest and lowest priorities",
                calls(
                        "submit 1 a; submit 2 b; submit 3 c; setPriority 4 a -1000; "
                                + "setPriority 5 b -999; setPriority 6 c 999; submit 999990 d; "
                                + "setPriority 999991 d 1000; findWaiting 999992 _ 5; take 999993 X; "
                                + "take 999994 X; take 999995 X; take 999996 X"));
        suite.edge(
                "where the text can be",
                calls(
                        "submit 1 abx; submit 2 axb; submit 3 xaabx; submit 4 ba; submit 5 abab; "
                                + "submit 6 xxxxxxxxab; submit 7 ab; submit 8 a; findWaiting 9 ab 9; "
                                + "findWaiting 10 xxxxxxxxab 9; take 11 X"));
        suite.edge(
                "the limit applies after sorting",
                calls(
                        "submit 1 a; submit 2 ab; submit 3 ac; setPriority 4 ab 9; "
                                + "setPriority 5 ac 10; findWaiting 6 a 1; take 7 X; findWaiting 8 a 1"));
        suite.edge(
                "a long list of jobs",
                calls(
                        repeat(120, i -> "submit %s %s".formatted(i, name(i)))
                                + repeat(
                                        70,
                                        i ->
                                                "setPriority %s %s %s"
                                                        .formatted(120 + i, name(i), i % 3 - 1))
                                + "findWaiting 200 _ 1000; findWaiting 201 b 11"));
        suite.random("random priorities", 40, r -> random(r, 2));
    }

    private static void level3(Suite suite) {
        suite.edge(
                "a job keeps its place",
                calls("submit 1 b; submit 2 a; lease 3 X 5; statusOf 4 b; take 5 Y"));
        suite.edge(
                "an old worker reports",
                calls(
                        "submit 1 a; lease 2 X 3; lease 3 Y 9; renew 4 X a 9; finish 5 X a; "
                                + "renew 6 Y a 20; finish 7 Y a; statusOf 9 a"));
        suite.edge(
                "a waiting job is finished",
                calls("submit 1 a; lease 2 X 3; finish 4 X a; take 5 Y"));
        suite.edge(
                "a lease gets longer and shorter",
                calls(
                        "submit 1 a; lease 2 X 4; renew 3 X a 9; renew 5 X a 6; renew 6 X a 9; "
                                + "statusOf 7 a"));
        suite.edge(
                "a job without a lease",
                calls("submit 1 a; lease 2 X 3; take 3 X; renew 4 X a 5; statusOf 1000000 a"));
        suite.edge(
                "a priority changes during a lease",
                calls(
                        "submit 1 a; submit 2 b; lease 3 X 5; setPriority 4 a -1; "
                                + "findWaiting 5 _ 5"));
        suite.edge(
                "nothing to lease",
                calls(
                        "lease 1 X 4; submit 2 a; renew 3 X a 9; renew 4 X b 9; take 5 Y; finish 6 X a"));
        suite.edge(
                "a lease follows priorities",
                calls(
                        "submit 1 a; submit 2 b; setPriority 3 b 1; lease 4 X 6; findWaiting 5 _ 5; "
                                + "lease 6 Y 9; take 9 X"));
        suite.edge(
                "leases end in another order",
                calls(
                        "submit 1 c; submit 2 b; submit 3 a; submit 4 d; lease 5 X 20; lease 6 X 10; "
                                + "lease 7 Y 10; findWaiting 10 _ 5; findWaiting 20 _ 5"));
        suite.edge(
                "done before the lease ends",
                calls(
                        "submit 1 a; lease 2 X 5; finish 3 X a; renew 4 X a 9; take 5 Y; statusOf 9 a"));
        suite.edge(
                "a renewal moves only one lease",
                calls(
                        "submit 1 a; submit 2 b; lease 3 X 8; lease 4 X 8; renew 5 X b 20; "
                                + "renew 6 Y a 20; finish 7 Y a; findWaiting 8 _ 5; findWaiting 20 _ 5"));
        suite.edge(
                "renewed to the same end",
                calls(
                        "submit 1 a; lease 2 X 9; renew 3 X a 9; renew 4 X a 20; renew 5 X a 9; "
                                + "findWaiting 9 _ 5; take 10 Y; take 11 Y; statusOf 20 a"));
        suite.edge(
                "an old end meets a new lease",
                calls(
                        "submit 1 a; lease 2 X 9; renew 3 X a 4; lease 4 X 20; statusOf 9 a; "
                                + "renew 10 X a 11; take 11 X; statusOf 20 a; renew 21 X a 30"));
        suite.edge(
                "the first of many workers reports",
                calls(
                        "submit 1 a; "
                                + repeat(
                                        12,
                                        i ->
                                                "lease %s %s %s"
                                                        .formatted(1 + i, capitalName(i), 2 + i))
                                + "take 20 X; finish 21 H a; finish 22 HA a; finish 23 X a"));
        suite.edge(
                "a worker in the middle reports",
                calls(
                        "submit 1 a; lease 2 X 3; lease 3 Y 4; lease 4 Z 9; finish 5 Y a; "
                                + "finish 6 X a; take 9 X"));
        suite.edge(
                "a worker of another job reports",
                calls(
                        "submit 1 a; submit 2 b; lease 3 X 5; lease 4 Y 5; finish 5 X b; finish 6 Y a; "
                                + "findWaiting 7 _ 5"));
        suite.edge(
                "a lease until the last time",
                calls(
                        "submit 1 a; submit 2 b; lease 3 X 1000000; lease 4 X 1000000; "
                                + "renew 5 X a 1000000; findWaiting 999999 _ 5; findWaiting 1000000 _ 5"));
        suite.edge(
                "many leases end at once",
                calls(
                        repeat(60, i -> "submit %s %s".formatted(i, name(i)))
                                + repeat(60, i -> "lease %s X %s".formatted(60 + i, 300 - i))
                                + "findWaiting 300 _ 1000"));
        suite.random("random leases", 80, r -> random(r, 3));
        suite.random("workers compete for one job", 30, Tests::oneJob);
    }

    private static void level4(Suite suite) {
        suite.edge(
                "cycles",
                calls(
                        "submit 1 a; submit 2 b; submit 3 c; submit 4 d; addDependency 5 a a; "
                                + "addDependency 6 a b; addDependency 7 c d; addDependency 8 b c; "
                                + "addDependency 9 d a; addDependency 10 a d"));
        suite.edge(
                "two prerequisites",
                calls(
                        "submit 1 a; submit 2 b; submit 3 c; submit 4 d; addDependency 5 a b; "
                                + "addDependency 6 a b; addDependency 7 a c; take 8 X; finish 9 X b; "
                                + "take 10 X; finish 11 X c; take 12 X"));
        suite.edge(
                "a prerequisite that's done",
                calls(
                        "submit 1 a; submit 2 b; take 3 X; finish 4 X a; addDependency 5 b a; "
                                + "cancel 6 a; statusOf 7 b"));
        suite.edge(
                "an old worker reports a blocked job",
                calls(
                        "submit 1 a; submit 2 b; lease 3 X 5; addDependency 4 a b; "
                                + "addDependency 5 a b; finish 6 X a; take 7 Y; finish 8 Y b; "
                                + "finish 9 X a"));
        suite.edge(
                "canceled during a lease",
                calls(
                        "submit 1 a; lease 2 X 7; cancel 3 a; renew 4 X a 9; finish 5 X a; "
                                + "setPriority 6 a 1; statusOf 7 a; submit 8 a"));
        suite.edge(
                "a dependent was canceled before",
                calls(
                        "submit 1 c; submit 2 b; submit 3 a; addDependency 4 a b; "
                                + "addDependency 5 b c; cancel 6 a; addDependency 7 c a; cancel 8 c"));
        suite.edge(
                "a canceled job's prerequisite finishes",
                calls(
                        "submit 1 a; submit 2 b; addDependency 3 b a; cancel 4 b; take 5 X; "
                                + "finish 6 X a; statusOf 7 b"));
        suite.edge(
                "a diamond is canceled",
                calls(
                        "submit 1 d; submit 2 c; submit 3 b; submit 4 a; addDependency 5 a b; "
                                + "addDependency 6 a c; addDependency 7 b d; addDependency 8 c d; "
                                + "cancel 9 d"));
        suite.edge(
                "unknown jobs have no dependencies",
                calls(
                        "submit 1 a; addDependency 2 a b; addDependency 3 b a; cancel 4 b; submit 5 b; "
                                + "findWaiting 6 _ 5; cancel 7 a"));
        suite.edge(
                "too late for a dependency",
                calls(
                        "submit 1 a; submit 2 b; submit 3 c; take 4 X; addDependency 5 a c; "
                                + "finish 6 X a; addDependency 7 a c; cancel 8 b; addDependency 9 b c; "
                                + "addDependency 10 c b; statusOf 11 c; cancel 12 c"));
        suite.edge(
                "a prerequisite's lease ends",
                calls(
                        "submit 1 a; submit 2 b; lease 3 X 6; addDependency 4 b a; statusOf 5 b; "
                                + "findWaiting 6 _ 5; finish 7 Y a; statusOf 8 b; finish 9 X a; take 10 Y"));
        suite.edge(
                "a blocked job is skipped",
                calls(
                        "submit 1 a; submit 2 b; submit 3 c; addDependency 4 a c; setPriority 5 a 1; "
                                + "findWaiting 6 _ 1; lease 7 X 12; take 8 X; lease 9 X 20; submit 10 a; "
                                + "finish 11 X c; findWaiting 12 _ 5"));
        suite.edge(
                "a blocked job's priority changes",
                calls(
                        "submit 1 a; submit 2 b; submit 3 c; addDependency 4 c a; setPriority 5 c 1; "
                                + "statusOf 6 c; take 7 X; finish 8 X a; take 9 X"));
        suite.edge(
                "blocked jobs keep their places",
                calls(
                        "submit 1 d; submit 2 c; submit 3 b; submit 4 a; take 5 X; "
                                + "addDependency 6 b d; addDependency 7 c d; finish 8 X d; findWaiting 9 _ 5"));
        suite.edge(
                "blocked a second time",
                calls(
                        "submit 1 a; submit 2 b; submit 3 c; addDependency 4 c a; take 5 X; "
                                + "finish 6 X a; addDependency 7 c a; statusOf 8 c; addDependency 9 c b; "
                                + "addDependency 10 c a; statusOf 11 c; take 12 X; finish 13 X b; take 14 X; "
                                + "addDependency 15 c a; take 16 X"));
        suite.edge(
                "a refused cycle leaves nothing behind",
                calls(
                        "submit 1 a; submit 2 b; addDependency 3 a b; addDependency 4 b a; "
                                + "addDependency 5 b a; addDependency 6 b b; statusOf 7 b; cancel 8 a; take 9 X"));
        suite.edge(
                "a cycle through a second prerequisite",
                calls(
                        "submit 1 a; submit 2 b; submit 3 c; submit 4 d; submit 5 e; "
                                + "addDependency 6 a b; addDependency 7 a c; addDependency 8 a d; "
                                + "addDependency 9 c e; addDependency 10 e a; addDependency 11 b e; "
                                + "addDependency 12 d c; cancel 13 e"));
        suite.edge(
                "canceled twice",
                calls(
                        "submit 1 a; submit 2 b; submit 3 c; take 4 X; addDependency 5 b a; "
                                + "cancel 6 a; cancel 7 a; cancel 8 b; finish 9 X a; setPriority 10 b 1; "
                                + "submit 11 b; addDependency 12 c b; findWaiting 13 _ 5"));
        suite.edge(
                "canceled after its lease has ended",
                calls(
                        "submit 1 a; lease 2 X 3; cancel 3 a; finish 4 X a; lease 5 Y 9; statusOf 6 a"));
        suite.edge(
                "only one of two prerequisites is canceled",
                calls(
                        "submit 1 a; submit 2 b; submit 3 c; addDependency 4 c a; addDependency 5 c b; "
                                + "cancel 6 b; take 7 X; finish 8 X a; statusOf 9 c; take 10 X"));
        suite.edge(
                "a done job cancels nothing",
                calls(
                        "submit 1 a; submit 2 b; addDependency 3 b a; take 4 X; finish 5 X a; "
                                + "cancel 6 a; statusOf 7 a; cancel 8 b; statusOf 9 a"));
        suite.edge(
                "a long chain of dependencies",
                calls(
                        repeat(60, i -> "submit %s %s".formatted(i, name(i)))
                                + repeat(
                                        59,
                                        i ->
                                                "addDependency %s %s %s"
                                                        .formatted(60 + i, name(i + 1), name(i)))
                                + "addDependency 200 ha ec; addDependency 201 ec ha; cancel 202 ha"));
        suite.random("random dependencies", 120, r -> random(r, 4));
        suite.random("a graph of jobs is built", 30, Tests::graph);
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
        String[] jobs = {"a", "b", "c", "ab", "ba", "cab"};
        r.shuffle(jobs);
        var calls = constructed();
        int time = 0;
        while (time < 3) {
            calls.call("submit", time + 1, jobs[time]);
            time++;
        }
        for (int left = r.between(10, 45); left > 0; left--) {
            time += r.between(1, 2);
            String method = r.pick(methods(level));
            // Mostly the jobs that were submitted first.
            String job = jobs[r.between(0, r.pick(1, 2, 5))];
            String worker = r.pick("X", "X", "Y");
            int until = time + r.between(1, 10);
            switch (method) {
                case "submit" -> calls.call(method, time, r.pick(jobs));
                case "take" -> calls.call(method, time, worker);
                case "finish" -> calls.call(method, time, worker, job);
                case "setPriority" -> calls.call(method, time, job, r.between(-1, 1));
                case "findWaiting" ->
                        calls.call(method, time, r.pick("", "a", "ab"), r.between(1, 4));
                case "lease" -> calls.call(method, time, worker, until);
                case "renew" -> calls.call(method, time, worker, job, until);
                case "addDependency" -> calls.call(method, time, job, jobs[r.between(0, 3)]);
                default -> calls.call(method, time, job);
            }
        }
        return input(calls.build());
    }

    private static Input oneJob(Rand r) {
        var calls = constructed().call("submit", 1, "a");
        int time = 1;
        for (int left = r.between(3, 8); left > 0; left--) {
            String worker = r.pick("X", "Y");
            calls.call("lease", ++time, worker, time + r.between(1, 4));
            time += r.between(1, 2);
            calls.call("renew", time, r.pick(worker, "X"), "a", time + r.between(1, 4));
            time += r.between(1, 3);
            calls.call("statusOf", time, "a");
        }
        return input(calls.call("finish", time + 1, r.pick("X", "Y"), "a").build());
    }

    /// Many dependencies, then perhaps a cancellation, and then one worker builds the rest.
    private static Input graph(Rand r) {
        String[] jobs = {"a", "b", "c", "d", "e"};
        r.shuffle(jobs);
        var calls = constructed();
        int time = 0;
        for (String job : jobs) {
            calls.call("submit", ++time, job);
        }
        for (int left = r.between(5, 12); left > 0; left--) {
            calls.call("addDependency", ++time, r.pick(jobs), r.pick(jobs));
        }
        calls.call(r.pick("cancel", "cancel", "statusOf"), ++time, r.pick(jobs));
        for (int round = 0; round < 3; round++) {
            calls.call("take", ++time, "X").call("take", ++time, "X");
            for (String job : jobs) {
                calls.call("finish", ++time, "X", job);
            }
            calls.call("findWaiting", ++time, "", 5);
        }
        return input(calls.build());
    }

    static void valid(Calls queue) {
        within(queue.calls().size(), 1, 200, "the number of calls");
        int before = 0;
        for (Calls.Call call : queue.calls()) {
            int time = call.intAt(0);
            require(time > before && time <= 1_000_000, "times increase, up to 1,000,000");
            before = time;
            for (int i = 1; i < call.arguments().size(); i++) {
                if (!(call.arguments().get(i) instanceof String name)) {
                    switch (call.method()) {
                        case "setPriority" -> within(call.intAt(i), -1_000, 1_000, "priority");
                        case "findWaiting" -> within(call.intAt(i), 1, 1_000, "limit");
                        default -> within(call.intAt(i), time + 1, 1_000_000, "until");
                    }
                } else if (i == 1 && call.method().matches("take|finish|lease|renew")) {
                    require(name.matches("[A-Z]{1,10}"), "a worker has 1 to 10 capital letters");
                } else if (call.method().equals("findWaiting")) {
                    require(name.matches("[a-z]{0,10}"), "text has 0 to 10 lowercase letters");
                } else {
                    require(name.matches("[a-z]{1,10}"), "a job has 1 to 10 lowercase letters");
                }
            }
        }
    }

    private static void within(int value, int low, int high, String name) {
        require(low <= value && value <= high, name + " is between " + low + " and " + high);
    }
}
