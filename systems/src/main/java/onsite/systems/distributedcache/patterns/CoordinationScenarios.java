package onsite.systems.distributedcache.patterns;

import static onsite.systems.distributedcache.patterns.ScenarioRunner.MARGIN_SECONDS;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// Scenarios for the patterns in which servers share a number, a ranking or a lock.
final class CoordinationScenarios {
    private CoordinationScenarios() {}

    private static List<LuaClient> together(ScenarioRunner stage, int count, IntFunction<LuaClient> start) {
        List<LuaClient> clients = IntStream.range(0, count).mapToObj(start).toList();
        stage.finish(clients);
        return clients;
    }

    private static void winners(ScenarioRunner stage, List<LuaClient> clients, int expected) {
        long count = clients.stream().filter(LuaClient::saidYes).count();
        stage.check(
                count == expected,
                "%d of the %d requests returned true, but exactly %d should."
                        .formatted(count, clients.size(), expected));
    }

    static List<Scenario> counter() {
        return List.of(
                new Scenario("Each post counts its own views, in the cache.", stage -> {
                    stage.expect("1", "view", "a");
                    stage.expect("2", "view", "a");
                    stage.expect("1", "view", "b");
                    stage.pass(86_400);
                    stage.expect("3", "view", "a");
                    stage.check(stage.reads + stage.writes == 0, "Your code used the database.");
                }),
                new Scenario(
                        "Five views at once get the numbers 1 to 5.",
                        stage -> stage.inManyOrders(() -> {
                            List<String> numbers = together(stage, 5, _ -> stage.start("view", "a")).stream()
                                    .map(LuaClient::result)
                                    .sorted()
                                    .toList();
                            stage.check(
                                    numbers.equals(List.of("1", "2", "3", "4", "5")),
                                    "They got the numbers " + String.join(", ", numbers) + ".");
                        })));
    }

    static List<Scenario> leaderboard() {
        return List.of(
                new Scenario("The top list and the ranks start with the highest score.", stage -> {
                    stage.expect("{}", "top", 3);
                    stage.call("record", "Ada", 90);
                    stage.call("record", "Grace", 200);
                    stage.call("record", "Alan", 0);
                    stage.call("record", "Barbara", 1000);
                    stage.expect("{Barbara}", "top", 1);
                    stage.expect("{Barbara, Grace, Ada}", "top", 3);
                    stage.expect("{Barbara, Grace, Ada, Alan}", "top", 10);
                    stage.expect("1", "rank", "Barbara");
                    stage.expect("4", "rank", "Alan");
                    stage.expect("false", "rank", "Edsger");
                }),
                new Scenario("Only a player's best score counts.", stage -> {
                    stage.call("record", "Grace", 50);
                    stage.call("record", "Ada", 40);
                    stage.call("record", "Ada", 30);
                    stage.expect("{Grace, Ada}", "top", 3);
                    stage.call("record", "Ada", 60);
                    stage.call("record", "Ada", 10);
                    stage.expect("{Ada, Grace}", "top", 3);
                }),
                new Scenario(
                        "The best score also wins when several arrive at once.",
                        stage -> stage.inManyOrders(() -> {
                            stage.call("record", "Grace", 35);
                            together(stage, 4, i -> stage.start("record", "Ada", 10 + 10 * i));
                            stage.expect("{Ada, Grace}", "top", 2);
                        })));
    }

    static List<Scenario> rateLimit() {
        return List.of(
                new Scenario("Each user gets three requests, even in the same millisecond.", stage -> {
                    allow(stage, "ada", true, true, true, false);
                    allow(stage, "grace", true);
                }),
                new Scenario("The window slides, and rejected requests don't count.", stage -> {
                    allow(stage, "ada", true);
                    stage.pass(30);
                    allow(stage, "ada", true, true, false);
                    stage.pass(30 - MARGIN_SECONDS);
                    allow(stage, "ada", false, false);
                    stage.pass(2 * MARGIN_SECONDS);
                    allow(stage, "ada", true, false);
                    stage.pass(30 - 2 * MARGIN_SECONDS);
                    allow(stage, "ada", false);
                    stage.pass(2 * MARGIN_SECONDS);
                    allow(stage, "ada", true, true, false);
                    // A user who stays busy outlasts any time to live that is set once.
                    stage.reset();
                    allow(stage, "ada", true);
                    stage.pass(25);
                    allow(stage, "ada", true);
                    for (int seconds = 50; seconds <= 325; seconds += 25) {
                        stage.pass(25);
                        allow(stage, "ada", true, false);
                    }
                }),
                new Scenario(
                        "Of six requests at once, exactly three get through.",
                        stage -> stage.inManyOrders(() -> winners(
                                stage, together(stage, 6, i -> stage.start("allow", "ada", stage.now(), "r" + i)), 3))),
                new Scenario(
                        "An idle user takes up no memory, even after a crash.",
                        stage -> stage.atEveryStep(() -> stage.start("allow", "ada", stage.now(), "r1"), client -> {
                            stage.crash(client);
                            stage.pass(300);
                            List<String> left = stage.keys.existing();
                            stage.check(left.isEmpty(), "The cache still has " + String.join(", ", left) + ".");
                        })));
    }

    private static void allow(ScenarioRunner stage, String user, boolean... expected) {
        for (boolean each : expected) {
            stage.expect(each, "allow", user, stage.now(), "r" + stage.nextNumber());
        }
    }

    static List<Scenario> lock() {
        return List.of(
                new Scenario("A lock has one holder, and only the holder can release it.", stage -> {
                    stage.expect(true, "acquire", "report", "A");
                    stage.expect(false, "acquire", "report", "B");
                    stage.expect(true, "acquire", "backup", "B");
                    stage.call("release", "report", "B");
                    stage.expect(false, "acquire", "report", "C");
                    stage.call("release", "report", "A");
                    stage.expect(true, "acquire", "report", "C");
                    stage.atEveryStep(
                            () -> {
                                stage.call("acquire", "report", "A");
                                return stage.start("release", "report", "B");
                            },
                            _ -> stage.expect(false, "acquire", "report", "C"));
                }),
                new Scenario(
                        "Of five requests at once, exactly one gets the lock.",
                        stage -> stage.inManyOrders(() ->
                                winners(stage, together(stage, 5, i -> stage.start("acquire", "report", "T" + i)), 1))),
                new Scenario("A lock lasts 10 seconds, even if its holder crashes while taking it.", stage -> {
                    stage.call("acquire", "report", "A");
                    stage.pass(10 - MARGIN_SECONDS);
                    stage.expect(false, "acquire", "report", "B");
                    stage.pass(2 * MARGIN_SECONDS);
                    stage.expect(true, "acquire", "report", "B");
                    stage.atEveryStep(() -> stage.start("acquire", "report", "A"), client -> {
                        stage.crash(client);
                        stage.pass(10 + MARGIN_SECONDS);
                        stage.expect(true, "acquire", "report", "B");
                    });
                }),
                new Scenario(
                        "A holder that stalls while releasing never frees the next holder's lock.",
                        stage -> stage.atEveryStep(
                                () -> {
                                    stage.call("acquire", "report", "A");
                                    return stage.start("release", "report", "A");
                                },
                                client -> {
                                    stage.pass(10 + MARGIN_SECONDS);
                                    stage.expect(true, "acquire", "report", "B");
                                    stage.finish(List.of(client));
                                    stage.expect(false, "acquire", "report", "C");
                                })));
    }
}
