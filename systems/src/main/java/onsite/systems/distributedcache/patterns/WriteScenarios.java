package onsite.systems.distributedcache.patterns;

import static onsite.systems.distributedcache.patterns.ReadScenarios.change;
import static onsite.systems.distributedcache.patterns.ReadScenarios.reads;

import java.util.List;

/// Scenarios for the patterns that write to both the cache and the database.
final class WriteScenarios {
    private WriteScenarios() {}

    static List<Scenario> writeThrough() {
        return List.of(
                new Scenario("After a save, both have the value, and loading it needs no database.", stage -> {
                    for (String value : List.of("dark", "light")) {
                        stage.call("save", "ada", value);
                        stage.call("save", "grace", "blue");
                        stored(stage, "ada", value);
                        int before = stage.reads;
                        stage.expect(value, "load", "ada");
                        reads(stage, before);
                    }
                }),
                new Scenario("If the cache loses a value, one database read brings it back.", stage -> {
                    stage.call("save", "ada", "dark");
                    stage.note("The cache evicts everything.");
                    stage.keys.deleteAll();
                    stage.reads = 0;
                    stage.expect("dark", "load", "ada");
                    stage.expect("dark", "load", "ada");
                    reads(stage, 1);
                    stage.expect("false", "load", "nobody");
                }),
                new Scenario("Nobody sees a value that the database doesn't have yet, or has rejected.", stage -> {
                    stage.call("save", "ada", "dark");
                    stage.writesFail = true;
                    stage.call("save", "ada", "light");
                    stage.writesFail = false;
                    stage.expect("dark", "load", "ada");
                    stage.atEveryStep(() -> startSecondSave(stage), _ -> {
                        if ("dark".equals(stage.database.get("ada"))) {
                            stage.expect("dark", "load", "ada");
                        }
                    });
                }));
    }

    private static LuaClient startSecondSave(ScenarioRunner stage) {
        stage.call("save", "ada", "dark");
        return stage.start("save", "ada", "light");
    }

    static List<Scenario> writeBehind() {
        return List.of(
                new Scenario("A save doesn't touch the database, and a load sees it at once.", stage -> {
                    change(stage, "alan", "blue");
                    saveThree(stage);
                    stage.expect("light", "load", "ada");
                    stage.check(stage.writes + stage.reads == 0, "Your code used the database before the flush.");
                    stage.expect("blue", "load", "alan");
                    stage.expect("false", "load", "nobody");
                }),
                new Scenario(
                        "A flush writes the latest values, even a day late, and the next one does nothing.", stage -> {
                            saveThree(stage);
                            stage.pass(86_400);
                            flushed(stage);
                            int before = stage.writes;
                            stage.call("flush");
                            stage.check(stage.writes == before, "The second flush wrote to the database again.");
                        }),
                new Scenario(
                        "If a flush crashes, the next one finishes the job.",
                        stage -> stage.atEveryStep(
                                () -> {
                                    saveThree(stage);
                                    return stage.start("flush");
                                },
                                client -> {
                                    stage.crash(client);
                                    flushed(stage);
                                })),
                new Scenario("A save that overlaps a flush still reaches the database.", WriteScenarios::overlap),
                new Scenario(
                        "If a save crashes, the cache and the database agree after the next flush.",
                        stage -> stage.atEveryStep(() -> startSaveAfterFlush(stage), client -> {
                            stage.crash(client);
                            stage.call("flush");
                            stage.expect(stage.database.getOrDefault("ada", ""), "load", "ada");
                        })));
    }

    private static void overlap(ScenarioRunner stage) {
        stage.atEveryStep(
                () -> {
                    stage.call("save", "ada", "dark");
                    return stage.start("flush");
                },
                flush -> {
                    stage.call("save", "ada", "light");
                    stage.call("save", "grace", "green");
                    stage.finish(List.of(flush));
                    flushed(stage);
                });
        stage.atEveryStep(() -> startSaveAfterFlush(stage), save -> {
            stage.call("flush");
            stage.finish(List.of(save));
            stage.call("flush");
            stored(stage, "ada", "light");
        });
    }

    private static LuaClient startSaveAfterFlush(ScenarioRunner stage) {
        stage.call("save", "ada", "dark");
        stage.call("flush");
        return stage.start("save", "ada", "light");
    }

    private static void saveThree(ScenarioRunner stage) {
        stage.call("save", "ada", "dark");
        stage.call("save", "grace", "green");
        stage.call("save", "ada", "light");
    }

    private static void flushed(ScenarioRunner stage) {
        stage.call("flush");
        stored(stage, "ada", "light");
        stored(stage, "grace", "green");
        stage.expect("light", "load", "ada");
    }

    static void stored(ScenarioRunner stage, String id, String expected) {
        String found = stage.database.getOrDefault(id, "nothing");
        stage.check(
                found.equals(expected), "For %s, the database has %s instead of %s.".formatted(id, found, expected));
    }
}
