import static onsite.tests.Values.*;

import java.util.*;
import java.util.function.IntFunction;
import onsite.tests.*;

/// Short shifts around the end of a week, with periods, rates and corrections that cut through
/// them.
public final class Tests implements TestSuite {
    /// One row for each level. A method that appears twice is called twice as often.
    private static final String[] METHODS = {
        "clockIn clockIn clockIn clockOut clockOut clockOut hoursWorked",
        "longestHours longestHours",
        "setRate setRate payFor payFor payFor",
        "setWeeklyHours setWeeklyHours correctShift correctShift correctShift payFor",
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
                "clocking in and out twice",
                calls("clockIn 1 a; clockIn 2 a; clockOut 5 a; clockOut 6 a; hoursWorked 7 a"));
        suite.edge("an unfinished shift", calls("hoursWorked 1 a; clockIn 2 a; hoursWorked 5 a"));
        suite.edge(
                "shifts of two workers overlap",
                calls(
                        "clockOut 1 a; clockIn 2 a; clockIn 3 b; clockOut 4 b; clockOut 7 a; "
                                + "clockIn 8 a; hoursWorked 9 a; clockOut 10 a; hoursWorked 11 a; "
                                + "hoursWorked 12 b"));
        suite.edge(
                "long names and the longest shift",
                calls(
                        "clockIn 1 abcdefghij; clockOut 2 abcdefghiz; clockOut 1999 abcdefghij; "
                                + "hoursWorked 2000 abcdefghij"));
        suite.edge(
                "many shifts",
                calls(
                        repeat(99, i -> "clockIn %s a; clockOut %s a".formatted(3 * i, 3 * i + 2))
                                + "hoursWorked 300 a"));
        suite.random("random shifts", 20, r -> random(r, 1));
    }

    private static void level2(Suite suite) {
        suite.edge(
                "a shift outside the period",
                calls(
                        "clockIn 1 a; clockOut 2 a; clockIn 6 a; clockOut 9 a; "
                                + "longestHours 10 5 8 5; longestHours 11 2 6 5"));
        suite.edge(
                "ten hours and nine",
                calls(
                        "clockIn 1 b; clockIn 3 a; clockOut 11 b; clockOut 12 a; clockIn 13 a; "
                                + "longestHours 20 0 30 5; longestHours 21 2 30 5"));
        suite.edge(
                "both ends of the period",
                calls(
                        "clockIn 3 a; clockOut 8 a; longestHours 9 0 3 5; longestHours 10 0 4 5; "
                                + "longestHours 11 7 2000 5; longestHours 12 8 9 5; longestHours 13 5 6 5; "
                                + "hoursWorked 14 a"));
        suite.edge(
                "an unfinished shift isn't listed",
                calls(
                        "clockIn 1 a; clockIn 2 b; clockOut 3 b; clockIn 4 b; longestHours 9 0 20 5; "
                                + "clockOut 10 a; longestHours 11 0 20 5"));
        suite.edge(
                "a tie at the limit",
                calls(
                        "clockIn 1 b; clockIn 2 ab; clockIn 3 aaz; clockIn 4 a; clockOut 6 a; "
                                + "clockOut 7 ab; clockOut 8 aaz; clockOut 9 b; longestHours 10 4 6 3"));
        suite.edge(
                "the last hours",
                calls(
                        "clockIn 1 a; clockIn 1000 b; clockOut 1998 a; clockOut 1999 b; "
                                + "longestHours 2000 0 2000 5"));
        suite.edge(
                "a long list of workers",
                calls(
                        repeat(95, i -> "clockIn %s %s".formatted(i, name(i)))
                                + repeat(95, i -> "clockOut %s %s".formatted(100 + i, name(i)))
                                + "longestHours 200 0 2000 1000; longestHours 201 50 150 11"));
        suite.random("random rankings", 40, r -> random(r, 2));
    }

    private static void level3(Suite suite) {
        suite.edge(
                "a raise during a shift",
                calls(
                        "clockIn 1 a; setRate 2 a 20 3; payFor 4 a 0 9; clockOut 5 a; "
                                + "payFor 6 a 0 9"));
        suite.edge(
                "a raise after the shift",
                calls(
                        "clockIn 1 a; clockOut 3 a; payFor 4 a 0 9; setRate 5 a 20 0; "
                                + "payFor 6 a 0 9"));
        suite.edge(
                "rates out of order",
                calls(
                        "setRate 1 a 30 6; setRate 2 a 20 5; setRate 3 a 7 6; clockIn 4 a; "
                                + "clockOut 8 a; payFor 9 a 0 9"));
        suite.edge(
                "no overtime without regular hours",
                calls("clockIn 1 a; clockOut 400 a; payFor 401 a 0 2000; payFor 402 b 0 9"));
        suite.edge(
                "a rate for somebody who hasn't worked",
                calls(
                        "setRate 1 a 20 0; longestHours 2 0 9 5; clockOut 3 a; clockIn 4 a; "
                                + "clockIn 5 b; clockOut 6 a; clockOut 7 b; payFor 8 a 0 9; payFor 9 b 0 9"));
        suite.edge(
                "rates at the ends of a shift",
                calls(
                        "clockIn 3 a; clockOut 6 a; setRate 7 a 100 6; payFor 8 a 0 9; "
                                + "setRate 9 a 1 3; setRate 10 a 1000 5; payFor 11 a 0 9; payFor 12 a 4 5; "
                                + "payFor 13 a 5 6; payFor 14 a 6 9"));
        suite.edge(
                "the same rate with a later start",
                calls(
                        "setRate 1 a 20 4; setRate 2 a 20 8; setRate 3 a 30 6; clockIn 4 a; "
                                + "clockOut 10 a; payFor 11 a 0 20"));
        suite.edge(
                "the starting rate is set again",
                calls(
                        "setRate 1 a 10 5; setRate 2 a 20 0; clockIn 3 a; clockOut 7 a; "
                                + "payFor 8 a 0 9; setRate 9 a 10 0; payFor 10 a 0 9"));
        suite.edge(
                "rates from hours 9 and 10",
                calls(
                        "setRate 1 a 30 10; setRate 2 a 20 9; setRate 3 a 40 100; clockIn 8 a; "
                                + "clockOut 12 a; payFor 13 a 0 200; payFor 14 a 0 200; payFor 15 a 11 12"));
        suite.edge(
                "several rates start between shifts",
                calls(
                        "clockIn 1 a; clockOut 2 a; setRate 3 a 20 5; setRate 4 a 30 6; "
                                + "setRate 5 a 40 4; clockIn 8 a; clockOut 9 a; clockIn 10 a; payFor 12 a 0 20"));
        suite.edge(
                "the highest pay",
                calls(
                        "clockIn 1 a; setRate 2 a 1000 0; setRate 3 a 1 2000; clockOut 1999 a; "
                                + "payFor 2000 a 0 2000"));
        suite.edge(
                "many rates",
                calls(
                        "clockIn 1 a; "
                                + repeat(
                                        150,
                                        i -> "setRate %s a %s %s".formatted(1 + i, i, i * 37 % 151))
                                + "clockOut 200 a; payFor 201 a 0 2000"));
        suite.random("random rates", 80, r -> random(r, 3));
    }

    private static void level4(Suite suite) {
        suite.edge(
                "hours before the period",
                calls(
                        "clockIn 1 a; clockOut 3 a; clockIn 4 a; clockOut 7 a; "
                                + "setWeeklyHours 8 a 3; payFor 9 a 4 7"));
        suite.edge(
                "a shift through several weeks",
                calls(
                        "setWeeklyHours 1 a 2; clockIn 165 a; clockOut 340 a; "
                                + "payFor 341 a 167 168; payFor 342 a 168 170; payFor 343 a 335 339"));
        suite.edge(
                "a correction makes later overtime",
                calls(
                        "setWeeklyHours 1 a 3; clockIn 2 a; clockOut 3 a; clockIn 6 a; "
                                + "clockOut 8 a; payFor 9 a 6 8; correctShift 10 a 2 0 3; payFor 11 a 6 8"));
        suite.edge(
                "a shift moves past another",
                calls(
                        "setWeeklyHours 1 a 1; clockIn 2 a; clockOut 3 a; clockIn 4 a; "
                                + "clockOut 5 a; correctShift 9 a 2 7 8; payFor 10 a 4 5; "
                                + "correctShift 11 a 2 1 2"));
        suite.edge(
                "shifts that touch",
                calls(
                        "clockIn 1 a; clockOut 2 a; clockIn 4 a; clockOut 5 a; "
                                + "correctShift 6 a 1 1 5; correctShift 7 a 1 1 4; correctShift 8 a 4 4 8; "
                                + "hoursWorked 9 a"));
        suite.edge(
                "a correction meets an unfinished shift",
                calls(
                        "clockIn 1 a; clockOut 2 a; clockIn 4 a; correctShift 6 a 1 1 5; "
                                + "correctShift 7 a 1 5 6; correctShift 8 a 4 2 3; correctShift 9 a 1 1 4; "
                                + "clockOut 10 a; hoursWorked 11 a"));
        suite.edge(
                "a shift moves to hour zero",
                calls(
                        "clockIn 1 a; clockOut 2 a; correctShift 3 a 1 0 2; setRate 4 a 5 0; "
                                + "payFor 5 a 0 1; correctShift 6 a 0 1 6; longestHours 7 0 9 1"));
        suite.edge(
                "regular hours are replaced",
                calls(
                        "clockIn 1 a; clockIn 2 b; clockOut 5 a; clockOut 6 b; setWeeklyHours 7 a 4; "
                                + "payFor 8 a 0 9; setWeeklyHours 9 a 1; payFor 10 a 0 9; "
                                + "setWeeklyHours 11 a 3; payFor 12 a 0 9; payFor 13 b 0 9"));
        suite.edge(
                "overtime doubles each hour's rate",
                calls(
                        "setWeeklyHours 1 a 2; clockIn 2 a; clockOut 6 a; setRate 7 a 100 3; "
                                + "setRate 8 a 1 5; payFor 9 a 0 9; payFor 10 a 0 4"));
        suite.edge(
                "a whole week of regular hours",
                calls(
                        "clockIn 1 a; clockOut 600 a; setWeeklyHours 601 a 168; payFor 602 a 0 2000; "
                                + "setWeeklyHours 603 a 167; payFor 604 a 0 168; payFor 605 a 0 2000"));
        suite.edge(
                "the same hours in different weeks",
                calls(
                        "setWeeklyHours 1 a 3; clockIn 2 a; clockOut 4 a; clockIn 168 a; "
                                + "clockOut 172 a; clockIn 506 a; clockOut 510 a; payFor 511 a 0 2000; "
                                + "payFor 512 a 508 510"));
        suite.edge(
                "overtime in the last week",
                calls(
                        "setWeeklyHours 1 a 1; setRate 2 a 1000 0; clockIn 3 a; clockOut 1998 a; "
                                + "payFor 1999 a 1847 1850; payFor 2000 a 0 2000"));
        suite.edge(
                "no shift starts there",
                calls(
                        "clockIn 1 a; clockOut 4 a; correctShift 5 a 2 1 2; correctShift 6 a 4 1 2; "
                                + "correctShift 7 a 0 1 2; correctShift 8 b 1 1 2; hoursWorked 9 a; "
                                + "hoursWorked 10 b"));
        suite.edge(
                "a refused correction keeps the shift",
                calls(
                        "clockIn 1 a; clockOut 2 a; clockIn 5 a; clockOut 8 a; "
                                + "correctShift 10 a 1 4 9; correctShift 11 a 1 6 7; correctShift 12 a 1 7 9; "
                                + "correctShift 13 a 1 5 8; correctShift 14 a 5 1 3; payFor 15 a 0 20; "
                                + "correctShift 16 a 1 8 9"));
        suite.edge(
                "a correction that changes nothing",
                calls(
                        "clockIn 1 a; clockOut 4 a; correctShift 5 a 1 1 4; correctShift 6 a 1 2 3; "
                                + "correctShift 7 a 1 1 4; correctShift 8 a 2 0 8; hoursWorked 9 a"));
        suite.edge(
                "a correction meets a distant shift",
                calls(
                        "clockIn 1 a; clockOut 2 a; clockIn 4 a; clockOut 5 a; clockIn 7 a; "
                                + "clockOut 9 a; correctShift 10 a 1 8 10; correctShift 11 a 7 0 2; "
                                + "correctShift 12 a 7 2 4; correctShift 13 a 1 3 4; correctShift 14 a 4 7 9"));
        suite.edge(
                "other workers' shifts don't matter",
                calls(
                        "clockIn 1 a; clockOut 2 a; clockIn 3 b; clockOut 5 b; clockIn 6 b; "
                                + "correctShift 8 a 1 3 8; longestHours 9 0 9 5; correctShift 10 b 3 0 1; "
                                + "hoursWorked 11 a"));
        suite.edge(
                "touching shifts are corrected separately",
                calls(
                        "clockIn 1 a; clockOut 2 a; clockIn 4 a; correctShift 5 a 1 1 4; clockOut 6 a; "
                                + "correctShift 7 a 1 1 2; hoursWorked 8 a; correctShift 9 a 4 2 4; "
                                + "correctShift 10 a 2 8 9; hoursWorked 11 a"));
        suite.edge(
                "a shift moves to another week",
                calls(
                        "setWeeklyHours 1 a 2; clockIn 2 a; clockOut 4 a; clockIn 5 a; clockOut 7 a; "
                                + "setRate 8 a 100 168; payFor 9 a 5 7; correctShift 200 a 2 168 171; "
                                + "payFor 201 a 5 7; payFor 202 a 0 2000; longestHours 203 0 5 5"));
        suite.edge(
                "a shift moves before another",
                calls(
                        "setWeeklyHours 1 a 1; clockIn 4 a; clockOut 5 a; clockIn 10 a; clockOut 11 a; "
                                + "correctShift 12 a 10 0 1; payFor 13 a 4 5; payFor 14 a 0 1"));
        suite.edge(
                "a correction up to the last time",
                calls(
                        "clockIn 1 a; clockOut 2 a; setWeeklyHours 3 b 1; longestHours 4 0 9 5; "
                                + "correctShift 2000 a 1 0 2000"));
        suite.random("random corrections", 120, r -> random(r, 4));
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
        int first = r.pick(0, 140, 155, 315);
        int time = first + r.between(3, 6);
        var calls = constructed().call("clockIn", first + 1, "a").call("clockOut", time, "a");
        // Where shifts of worker "a" may start.
        var starts = new ArrayList<>(List.of(first + 1));
        for (int left = r.between(15, 45); left > 0; left--) {
            time += r.between(1, 3);
            String method = r.pick(methods(level));
            String worker = level < 3 ? r.pick("a", "b", "c") : r.pick("a", "a", "a", "b");
            int start = r.between(first, time);
            int end = r.between(start + 1, time + 9);
            switch (method) {
                case "clockIn" -> {
                    calls.call(method, time, worker);
                    if (worker.equals("a")) {
                        starts.add(time);
                    }
                }
                case "longestHours" -> calls.call(method, time, start, end, r.between(1, 3));
                case "setRate" ->
                        calls.call(method, time, worker, r.between(1, 30), r.pick(start, end));
                case "payFor" -> calls.call(method, time, worker, r.pick(first, start), end);
                case "setWeeklyHours" -> calls.call(method, time, worker, r.between(1, 6));
                case "correctShift" -> {
                    int old = starts.get(r.between(0, starts.size() - 1));
                    int near = Math.max(0, old + r.between(-4, 2));
                    int from = Math.min(time - 1, r.pick(old, near, start));
                    calls.call(
                            method,
                            time,
                            worker,
                            old,
                            from,
                            Math.min(time, from + r.between(1, 9)));
                    starts.add(from);
                }
                default -> calls.call(method, time, worker);
            }
        }
        return input(calls.call("hoursWorked", time + 1, "a").build());
    }

    static void valid(Calls clock) {
        within(clock.calls().size(), 1, 200, "the number of calls");
        int before = 0;
        for (Calls.Call call : clock.calls()) {
            int time = call.intAt(0);
            require(time > before && time <= 2_000, "times increase, up to 2,000");
            before = time;
            if (call.arguments().get(1) instanceof String name) {
                require(name.matches("[a-z]{1,10}"), "names have 1 to 10 lowercase letters");
            }
            switch (call.method()) {
                case "longestHours" -> {
                    period(call, 1, 2_000);
                    within(call.intAt(3), 1, 1_000, "limit");
                }
                case "setRate" -> {
                    within(call.intAt(2), 1, 1_000, "rate");
                    within(call.intAt(3), 0, 2_000, "start");
                }
                case "payFor" -> period(call, 2, 2_000);
                case "setWeeklyHours" -> within(call.intAt(2), 1, 168, "hours");
                case "correctShift" -> {
                    within(call.intAt(2), 0, time, "oldStart");
                    period(call, 3, time);
                }
                default -> {}
            }
        }
    }

    private static void period(Calls.Call call, int at, int latest) {
        within(call.intAt(at), 0, latest - 1, "start");
        within(call.intAt(at + 1), call.intAt(at) + 1, latest, "end");
    }

    private static void within(int value, int low, int high, String name) {
        require(low <= value && value <= high, name + " is between " + low + " and " + high);
    }
}
