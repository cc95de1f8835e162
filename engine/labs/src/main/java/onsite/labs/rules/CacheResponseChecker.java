package onsite.labs.rules;

import static onsite.labs.rules.GrowingCacheStoryGenerator.GET;
import static onsite.labs.rules.GrowingCacheStoryGenerator.PUT;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.JsonValues;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;

/// Checks the responses to puts and gets for [GrowingCacheRules]. No two puts have the same value.
///
/// @param answers the puts and gets
/// @param loaded the keys that the admin stored before all of them
record CacheResponseChecker(List<CompletedRequest> answers, Set<String> loaded) {
    /// The first mistake that has a simple explanation. [#outOfOrder] finds the rest.
    Optional<RuleViolation> wrong() {
        return answers.stream().flatMap(it -> wrong(it).stream()).findFirst();
    }

    private Optional<RuleViolation> wrong(CompletedRequest answer) {
        String key = key(answer);
        String server = answer.server();
        if (!answer.isOk()) {
            String method = answer.request().method();
            String sentence = answer.outcome() == CompletedRequest.Outcome.REFUSED
                    ? "%s refuses a %s of %s.".formatted(server, method, key)
                    : "%s doesn't respond to a %s of %s within two seconds.".formatted(server, method, key);
            return Optional.of(RuleViolation.in(answer, sentence));
        }
        if (answer.is(PUT)) {
            return Optional.empty();
        }
        List<CompletedRequest> same =
                answers.stream().filter(it -> key(it).equals(key)).toList();
        Object found = value(answer);
        if (found.equals("") && loaded.contains(key)) {
            return Optional.of(RuleViolation.in(
                    answer, "%s was loaded into the cache, but %s doesn't find it.".formatted(key, server)));
        }
        Optional<CompletedRequest> source = same.stream()
                .filter(it -> it.is(PUT) && value(it).equals(found))
                .findFirst();
        if (source.isEmpty() && !found.equals(loaded.contains(key) ? CacheAdmin.FIRST_VALUE : "")) {
            return Optional.of(RuleViolation.in(
                    answer,
                    "%s returns %s for %s, but nobody stored that.".formatted(server, JsonValues.text(found), key)));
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
                .map(put -> RuleViolation.in(
                        List.of(put, get),
                        "%s confirmed %s for %s, but then %s %s."
                                .formatted(put.server(), text(put), key(get), get.server(), does)));
    }

    /// Finds a value that reappears after another one replaced it.
    private static Optional<RuleViolation> backward(CompletedRequest get, List<CompletedRequest> earlier) {
        for (CompletedRequest first : earlier) {
            for (CompletedRequest other : earlier) {
                if (first.before(other)
                        && value(first).equals(value(get))
                        && !value(other).equals(value(get))) {
                    return Optional.of(RuleViolation.in(
                            List.of(first, other, get),
                            "%s changed from %s to %s, but then %s returns %s again."
                                    .formatted(key(get), text(first), text(other), get.server(), text(get))));
                }
            }
        }
        return Optional.empty();
    }

    /// Checks linearizability. The model starts empty, so a preloaded value counts as absent.
    Optional<RuleViolation> outOfOrder(SimulatedRun run) {
        return ConsistencyChecks.linearizable(
                        run,
                        answers,
                        "kv",
                        answer -> answer.is(PUT)
                                ? ConsistencyChecks.operation(answer, PUT, key(answer), value(answer), null)
                                : ConsistencyChecks.operation(
                                        answer,
                                        GET,
                                        key(answer),
                                        null,
                                        value(answer).equals(CacheAdmin.FIRST_VALUE) ? "" : value(answer)))
                .map(it -> RuleViolation.in(
                        it.answers(),
                        "Clients see the values of %s in an order that one server couldn't produce."
                                .formatted(key(it.answers().getLast()))));
    }

    static String key(CompletedRequest answer) {
        return String.valueOf(answer.request().arguments().getFirst());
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
