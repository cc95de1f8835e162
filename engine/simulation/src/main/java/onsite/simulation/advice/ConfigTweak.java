package onsite.simulation.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.CacheModel;
import onsite.simulation.design.Call;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.ComponentOverrides;
import onsite.simulation.design.RetryPolicy;
import onsite.simulation.run.ObjectiveViolation;
import onsite.simulation.run.SimulationResult;

/// A configuration change that costs no money.
///
/// @param words the description, which names the affected components
record ConfigTweak(String words, UnaryOperator<Architecture> change) {
    /// Seconds.
    private static final double SHORT = 0.1;

    private static final int RETRIES = 2;
    private static final int QUEUE = 100;

    /// Tweaks that reduce load.
    static List<ConfigTweak> relieving(Architecture old) {
        return Stream.of(noRetries(old), loadingOnce(old), shorterTimeouts(old))
                .flatMap(Optional::stream)
                .toList();
    }

    /// Tweaks that rescue requests which failed despite spare capacity.
    static List<ConfigTweak> forgiving(SimulationResult run) {
        return run.misses().stream()
                .filter(miss -> miss.measure() == ObjectiveViolation.Measure.ERRORS)
                .limit(1)
                .flatMap(miss -> {
                    Architecture now = run.architecture().at(miss.phase().from());
                    return Stream.of(longerQueues(now, miss), longerTimeouts(now, miss), retries(now));
                })
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<ConfigTweak> noRetries(Architecture old) {
        List<String> who = new ArrayList<>();
        if (old.requests().stream().anyMatch(kind -> kind.patience().retries() > 0)) {
            who.add("clients");
        }
        who.addAll(names(
                old, each -> each.allCalls().anyMatch(it -> it.patience().retries() > 0)));
        return naming(who, "no retries by %s", it -> it.withPatience(RetryPolicy::withoutRetries));
    }

    private static Optional<ConfigTweak> loadingOnce(Architecture old) {
        return ofParts(
                names(old, each -> !coalesced(each).equals(each)),
                "coalesce: true for %s, so that each missing value is loaded once",
                ConfigTweak::coalesced);
    }

    private static Component coalesced(Component old) {
        return old.cache().orElse(null) instanceof CacheModel.Keys keys ? old.with(keys.coalesced()) : old;
    }

    /// Shortens the timeouts of optional calls.
    private static Optional<ConfigTweak> shorterTimeouts(Architecture old) {
        return ofCalls(
                old,
                call -> !call.patience().required() && call.patience().timeout() > SHORT,
                "a timeout of 100 ms for calls to %s that aren't required",
                patience -> patience.within(SHORT));
    }

    /// Nobody can change a third party's queue.
    private static Optional<ConfigTweak> longerQueues(Architecture now, ObjectiveViolation miss) {
        var longer = new ComponentOverrides(
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(QUEUE), Optional.empty());
        return ofParts(
                names(
                        now,
                        each -> each.queue() < QUEUE
                                && !each.kind().equals(Optional.of(ComponentKind.EXTERNAL))
                                && miss.phase().component(each.name()).rejected() > 0
                                && hasRoom(now, miss, each.name())),
                "queue: " + QUEUE + " for %s, so that requests can wait for a server",
                longer::appliedTo);
    }

    /// Raises timeouts to the objective's latency limit, or to a second if it has none.
    private static Optional<ConfigTweak> longerTimeouts(Architecture now, ObjectiveViolation miss) {
        double allowed = miss.request().objective().slowest();
        double seconds = Double.isInfinite(allowed) ? 1 : allowed;
        return ofCalls(
                now,
                call -> call.patience().required()
                        && call.patience().timeout() < seconds
                        && miss.phase().component(call.to()).timedOut() > 0
                        && hasRoom(now, miss, call.to()),
                String.format(Locale.ROOT, "a timeout of %.0f ms for calls to %%s", 1000 * seconds),
                patience -> patience.within(seconds));
    }

    private static Optional<ConfigTweak> retries(Architecture now) {
        return ofCalls(
                now,
                call -> call.patience().required()
                        && call.patience().retries() < RETRIES
                        && now.component(call.to()).errors() > 0,
                "retries: " + RETRIES + " for calls to %s, if they're safe to repeat",
                patience -> patience.withRetries(RETRIES));
    }

    private static boolean hasRoom(Architecture now, ObjectiveViolation miss, String name) {
        return LoadBalancedGroup.of(now, miss.phase(), name).offered() < Bottleneck.FULL;
    }

    private static List<String> names(Architecture in, Predicate<Component> which) {
        return in.components().values().stream()
                .filter(which)
                .map(Component::name)
                .toList();
    }

    private static Optional<ConfigTweak> ofParts(List<String> names, String words, UnaryOperator<Component> change) {
        return naming(names, words, old -> changed(old, names, change));
    }

    private static Optional<ConfigTweak> ofCalls(
            Architecture in, Predicate<Call> which, String words, UnaryOperator<RetryPolicy> change) {
        List<String> called = in.components().values().stream()
                .flatMap(Component::allCalls)
                .filter(which)
                .map(Call::to)
                .distinct()
                .toList();
        List<String> callers = names(in, each -> each.allCalls().anyMatch(which));
        UnaryOperator<Call> each = call -> which.test(call) ? call.with(change.apply(call.patience())) : call;
        return naming(called, words, old -> changed(old, callers, it -> it.withCalls(each)));
    }

    private static Architecture changed(Architecture old, List<String> names, UnaryOperator<Component> change) {
        Architecture now = old;
        for (String name : names) {
            now = now.with(change.apply(now.component(name)));
        }
        return now;
    }

    /// @param words with `%s` for the names
    /// @return empty if there's nothing to change
    private static Optional<ConfigTweak> naming(List<String> names, String words, UnaryOperator<Architecture> change) {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(new ConfigTweak(words.replace("%s", LoadBalancedGroup.listed(names)), change));
    }
}
