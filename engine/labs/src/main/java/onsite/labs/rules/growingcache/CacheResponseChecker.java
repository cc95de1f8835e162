package onsite.labs.rules.growingcache;

import static onsite.labs.rules.growingcache.CacheRebalancingStoryGenerator.GET;
import static onsite.labs.rules.growingcache.CacheRebalancingStoryGenerator.PUT;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import onsite.labs.rules.toolkit.ConsistencyChecks;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.JsonValues;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.linearizability.Operation;

/// Checks the responses to puts and gets for [CacheRebalancingRules]. No two puts have the same value.
///
/// @param answers the puts and gets
/// @param loaded the keys that the admin stored before all of them
record CacheResponseChecker(List<CompletedRequest> answers, Set<String> loaded) {
    /// The first mistake that has a simple explanation. [#outOfOrder] finds the rest.
    Optional<RuleViolation> wrong() {
        return RuleViolation.first(answers, this::wrong);
    }

    private Optional<RuleViolation> wrong(CompletedRequest answer) {
        String key = key(answer);
        String server = answer.server();
        if (!answer.isOk()) {
            String method = answer.method();
            String sentence = answer.isRefused()
                    ? "%s refuses a %s of %s.".formatted(server, method, key)
                    : "%s doesn't respond to a %s of %s within two seconds.".formatted(server, method, key);
            return RuleViolation.in(answer).because(sentence);
        }
        if (answer.is(PUT)) {
            return Optional.empty();
        }
        List<CompletedRequest> same =
                answers.stream().filter(it -> key(it).equals(key)).toList();
        Object found = value(answer);
        if (found.equals("") && loaded.contains(key)) {
            return RuleViolation.in(answer)
                    .because("%s was loaded into the cache, but %s doesn't find it.", key, server);
        }
        Optional<CompletedRequest> source = same.stream()
                .filter(it -> it.is(PUT) && value(it).equals(found))
                .findFirst();
        if (source.isEmpty() && !found.equals(loaded.contains(key) ? CacheAdmin.FIRST_VALUE : "")) {
            return RuleViolation.in(answer)
                    .because("%s returns %s for %s, but nobody stored that.", server, JsonValues.text(found), key);
        }
        List<CompletedRequest> earlier = same.stream()
                .filter(it -> it.isOk() && it.before(answer))
                .toList()
                .reversed();
        return stale(answer, source, earlier).or(() -> backward(answer, earlier));
    }

    /// Finds a stale read.
    ///
    /// @param source the put whose value the get returns; empty if it returns the initial value
    private static Optional<RuleViolation> stale(
            CompletedRequest get, Optional<CompletedRequest> source, List<CompletedRequest> earlier) {
        String does = value(get).equals("") ? "doesn't find the key" : "returns the older " + text(get);
        return earlier.stream()
                .filter(put -> put.is(PUT) && source.map(it -> it.before(put)).orElse(true))
                .findFirst()
                .flatMap(put -> RuleViolation.in(put, get)
                        .because(
                                "%s confirmed %s for %s, but then %s %s.",
                                put.server(), text(put), key(get), get.server(), does));
    }

    /// Finds a value that reappears after another one replaced it.
    private static Optional<RuleViolation> backward(CompletedRequest get, List<CompletedRequest> earlier) {
        for (CompletedRequest first : earlier) {
            for (CompletedRequest other : earlier) {
                if (first.before(other)
                        && value(first).equals(value(get))
                        && !value(other).equals(value(get))) {
                    return RuleViolation.in(first, other, get)
                            .because(
                                    "%s changed from %s to %s, but then %s returns %s again.",
                                    key(get), text(first), text(other), get.server(), text(get));
                }
            }
        }
        return Optional.empty();
    }

    /// Checks linearizability. The model starts empty, so a preloaded value counts as absent.
    Optional<RuleViolation> outOfOrder(SimulatedRun run) {
        return ConsistencyChecks.linearizable(run, answers, "kv", CacheResponseChecker::operation)
                .flatMap(it -> RuleViolation.in(it.answers())
                        .because(
                                "Clients see the values of %s in an order that one server couldn't produce.",
                                key(it.answers().getLast())));
    }

    private static Operation operation(CompletedRequest answer) {
        Object value = value(answer);
        return answer.is(PUT)
                ? ConsistencyChecks.operation(answer, PUT, key(answer), value, null)
                : ConsistencyChecks.operation(
                        answer, GET, key(answer), null, value.equals(CacheAdmin.FIRST_VALUE) ? "" : value);
    }

    static String key(CompletedRequest answer) {
        return answer.argument(0);
    }

    /// Returns the value that a put stores or a get returns; an empty string for none.
    private static Object value(CompletedRequest answer) {
        return Objects.requireNonNullElse(
                answer.is(PUT) ? answer.request().arguments().get(1) : answer.result(), "");
    }

    private static String text(CompletedRequest answer) {
        return JsonValues.text(value(answer));
    }
}
