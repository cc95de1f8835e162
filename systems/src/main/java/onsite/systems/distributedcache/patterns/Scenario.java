package onsite.systems.distributedcache.patterns;

import java.util.List;
import java.util.function.Consumer;

/// One thing that a solution has to get right.
///
/// @param claim what we can say about a solution that passes, and no more
record Scenario(String claim, Consumer<ScenarioRunner> play) {
    static List<Scenario> of(String slug) {
        return switch (slug) {
            case "expiry" -> ReadScenarios.expiry();
            case "cache-aside" -> ReadScenarios.cacheAside();
            case "refresh-ahead" -> ReadScenarios.refreshAhead();
            case "stampede" -> ReadScenarios.stampede();
            case "write-through" -> WriteScenarios.writeThrough();
            case "write-behind" -> WriteScenarios.writeBehind();
            case "counter" -> CoordinationScenarios.counter();
            case "leaderboard" -> CoordinationScenarios.leaderboard();
            case "rate-limit" -> CoordinationScenarios.rateLimit();
            case "lock" -> CoordinationScenarios.lock();
            default -> throw new IllegalArgumentException("no scenarios for " + slug);
        };
    }
}
