package onsite.systems.distributedcache.patterns;

import static onsite.systems.distributedcache.patterns.ScenarioRunner.MARGIN_SECONDS;

import java.util.List;
import java.util.stream.IntStream;

/// Scenarios for the read patterns: expiry, cache-aside, refresh-ahead and stampede protection.
final class ReadScenarios {
    private static final int HALF_HOUR = 1_800;
    private static final int HOUR = 3_600;

    private ReadScenarios() {}

    static List<Scenario> expiry() {
        return List.of(
                new Scenario("Each token finds its own user.", stage -> {
                    stage.call("sign_in", "t1", "Ada");
                    stage.call("sign_in", "t2", "Grace");
                    stage.expect("Ada", "user_of", "t1");
                    stage.expect("Grace", "user_of", "t2");
                    stage.expect("false", "user_of", "t3");
                    stage.check(stage.writes == 0, "Sessions belong in the cache, not in the database.");
                }),
                new Scenario("A session lasts 30 minutes after its last use.", stage -> {
                    stage.call("sign_in", "t1", "Ada");
                    stage.call("sign_in", "t2", "Grace");
                    stage.pass(HALF_HOUR - MARGIN_SECONDS);
                    stage.expect("Ada", "user_of", "t1");
                    stage.pass(2 * MARGIN_SECONDS);
                    stage.expect("false", "user_of", "t2");
                    stage.pass(HALF_HOUR - 3 * MARGIN_SECONDS);
                    stage.expect("Ada", "user_of", "t1");
                    stage.pass(HALF_HOUR + MARGIN_SECONDS);
                    stage.expect("false", "user_of", "t1");
                    // A use counts even while the session is still young.
                    stage.call("sign_in", "t3", "Alan");
                    stage.pass(3 * MARGIN_SECONDS);
                    stage.expect("Alan", "user_of", "t3");
                    stage.pass(HALF_HOUR - MARGIN_SECONDS);
                    stage.expect("Alan", "user_of", "t3");
                }),
                new Scenario("A crash never leaves a session that lasts forever.", stage -> {
                    stage.atEveryStep(
                            () -> stage.start("sign_in", "t1", "Ada"), client -> expiresAfterCrash(stage, client));
                    stage.atEveryStep(
                            () -> {
                                stage.call("sign_in", "t1", "Ada");
                                return stage.start("user_of", "t1");
                            },
                            client -> expiresAfterCrash(stage, client));
                }));
    }

    private static void expiresAfterCrash(ScenarioRunner stage, LuaClient client) {
        stage.crash(client);
        stage.pass(HALF_HOUR + MARGIN_SECONDS);
        stage.expect("false", "user_of", "t1");
    }

    static List<Scenario> cacheAside() {
        return List.of(
                new Scenario("Only the first read of a name reaches the database.", stage -> {
                    change(stage, "7", "Ada");
                    change(stage, "8", "Grace");
                    for (int i = 0; i < 2; i++) {
                        stage.expect("Ada", "name_of", "7");
                        stage.expect("Grace", "name_of", "8");
                    }
                    reads(stage, 2);
                    stage.expect("false", "name_of", "9");
                    stage.expect("false", "name_of", "9");
                }),
                new Scenario("A name stays in the cache for an hour, and no longer, even after a crash.", stage -> {
                    change(stage, "7", "Ada");
                    stage.call("name_of", "7");
                    change(stage, "7", "Grace");
                    stage.pass(HOUR - MARGIN_SECONDS);
                    stage.call("name_of", "7");
                    reads(stage, 1);
                    stage.pass(2 * MARGIN_SECONDS);
                    stage.expect("Grace", "name_of", "7");
                    stage.atEveryStep(
                            () -> {
                                change(stage, "7", "Ada");
                                return stage.start("name_of", "7");
                            },
                            client -> {
                                stage.crash(client);
                                change(stage, "7", "Grace");
                                stage.pass(HOUR + MARGIN_SECONDS);
                                stage.expect("Grace", "name_of", "7");
                            });
                }),
                new Scenario(
                        "After a rename, readers get the new name, even if someone read in the middle of it.",
                        stage -> stage.atEveryStep(() -> startRename(stage), client -> {
                            stage.call("name_of", "7");
                            stage.finish(List.of(client));
                            stage.expect("Grace", "name_of", "7");
                            WriteScenarios.stored(stage, "7", "Grace");
                        })),
                new Scenario(
                        "After two overlapping renames, the cache agrees with the database.",
                        stage -> stage.atEveryStep(() -> startRename(stage), client -> {
                            stage.call("rename", "7", "Barbara");
                            stage.finish(List.of(client));
                            stage.expect(stage.database.getOrDefault("7", ""), "name_of", "7");
                        })));
    }

    private static LuaClient startRename(ScenarioRunner stage) {
        change(stage, "7", "Ada");
        stage.call("name_of", "7");
        return stage.start("rename", "7", "Grace");
    }

    static List<Scenario> refreshAhead() {
        return List.of(
                new Scenario("A price that nobody reads expires after 100 seconds.", stage -> {
                    change(stage, "tea", "3");
                    change(stage, "milk", "2");
                    stage.expect("3", "price", "tea");
                    stage.expect("2", "price", "milk");
                    noRefresh(stage);
                    change(stage, "tea", "4");
                    change(stage, "milk", "5");
                    stage.pass(100 - MARGIN_SECONDS);
                    stage.expect("2", "price", "milk");
                    stage.pass(2 * MARGIN_SECONDS);
                    stage.expect("4", "price", "tea");
                }),
                new Scenario(
                        "A popular price is refreshed in its last 25 seconds, and no reader waits for that.",
                        ReadScenarios::popularPrice));
    }

    private static void popularPrice(ScenarioRunner stage) {
        change(stage, "tea", "10");
        stage.call("price", "tea");
        for (int price = 10; price < 13; price++) {
            int reads = stage.reads;
            change(stage, "tea", String.valueOf(price + 1));
            stage.pass(75 - MARGIN_SECONDS - 1);
            stage.expect(String.valueOf(price), "price", "tea");
            noRefresh(stage);
            stage.pass(2 * MARGIN_SECONDS + 2);
            stage.expect(String.valueOf(price), "price", "tea");
            stage.check(stage.reads == reads, "The reader had to wait for the database.");
            stage.check(
                    stage.later.contains("tea"), "The price expires in 20 seconds, but nobody called later('tea').");
            stage.later.clear();
            stage.call("refresh", "tea");
        }
        change(stage, "tea", "20");
        stage.pass(100 + MARGIN_SECONDS);
        stage.expect("20", "price", "tea");
    }

    private static void noRefresh(ScenarioRunner stage) {
        stage.check(stage.later.isEmpty(), "Your code asked for a refresh with more than 25 seconds left.");
    }

    static List<Scenario> stampede() {
        return List.of(
                new Scenario("Five requests at once cause one database read.", stage -> {
                    stage.inManyOrders(() -> crowd(stage, 0));
                    stage.inManyOrders(() -> crowd(stage, 200));
                }),
                new Scenario("If the cache evicts a page, the next request loads it right away.", stage -> {
                    change(stage, "home", "Hello");
                    stage.call("page", "home");
                    stage.check(stage.keys.existing().contains("page:home"), "The cache has no key page:home.");
                    stage.note("The cache evicts page:home.");
                    stage.keys.delete("page:home");
                    promptly(stage, "Hello", "home");
                }),
                new Scenario(
                        "Loading one page never blocks another.",
                        stage -> stage.atEveryStep(() -> startPage(stage), _ -> {
                            change(stage, "help", "Ask us");
                            promptly(stage, "Ask us", "help");
                        })),
                new Scenario(
                        "A lock outlasts a slow read, but a crash blocks a page for 10 seconds at most.", stage -> {
                            change(stage, "home", "Hello");
                            stage.readMillis = (10 - MARGIN_SECONDS - 1) * 1_000 + 200;
                            LuaClient slow = stage.start("page", "home");
                            stage.runUntil(slow, () -> stage.reads > 0);
                            stage.pass(10 - MARGIN_SECONDS - 1);
                            stage.finish(List.of(slow, stage.start("page", "home")));
                            reads(stage, 1);
                            stage.atEveryStep(() -> startPage(stage), client -> {
                                stage.crash(client);
                                stage.pass(10 + MARGIN_SECONDS);
                                promptly(stage, "Hello", "home");
                            });
                        }));
    }

    private static void crowd(ScenarioRunner stage, int readMillis) {
        change(stage, "home", "Hello");
        stage.readMillis = readMillis;
        List<LuaClient> crowd =
                IntStream.range(0, 5).mapToObj(_ -> stage.start("page", "home")).toList();
        stage.finish(crowd);
        crowd.forEach(client -> stage.expect("Hello", client));
        reads(stage, 1);
    }

    private static LuaClient startPage(ScenarioRunner stage) {
        change(stage, "home", "Hello");
        return stage.start("page", "home");
    }

    private static void promptly(ScenarioRunner stage, String expected, String page) {
        long before = stage.now();
        stage.expect(expected, "page", page);
        stage.check(stage.now() - before < 1_000, "The request waited although nobody was loading its page.");
    }

    /// Writes to the database from outside the candidate's program.
    static void change(ScenarioRunner stage, String id, String value) {
        stage.note("The database has %s = %s.".formatted(id, value));
        stage.database.put(id, value);
    }

    static void reads(ScenarioRunner stage, int expected) {
        stage.check(
                stage.reads == expected,
                "Expected %d database %s, but your code made %d."
                        .formatted(expected, expected == 1 ? "read" : "reads", stage.reads));
    }
}
