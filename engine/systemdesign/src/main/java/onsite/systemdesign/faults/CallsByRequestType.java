package onsite.systemdesign.faults;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Call;
import onsite.simulation.design.CallStep;
import onsite.simulation.design.Component;
import onsite.simulation.design.OfferedLoad;
import onsite.simulation.design.RequestKind;

/// Splits a design's calls by request type. Candidates who write 99% and 1% mean reads and writes, so call shares that
/// match the request mix are treated as those types.
public final class CallsByRequestType {
    /// The maximum total difference between the branches' shares and the request mix.
    private static final double BRANCHES_OFF = 0.25;

    /// The maximum relative difference between one call's share and a request type's.
    private static final double SINGLE_OFF = 0.1;

    private final Map<String, Double> rates;

    /// The request types that reach each component.
    private final Map<String, Set<String>> arriving = new HashMap<>();

    private CallsByRequestType(Map<String, Double> rates) {
        this.rates = rates;
    }

    /// @param rates requests per second, by type
    /// @return an architecture in which every call is for exactly one type
    public static Architecture split(Architecture drawn, Map<String, Double> rates) {
        var routing = new CallsByRequestType(rates);
        drawn.requests().forEach(kind -> routing.arrives(kind.entry(), kind.name()));
        drawn.schedules().keySet().forEach(name -> routing.arrives(name, RequestKind.SCHEDULED));
        var order = new LinkedHashSet<>(OfferedLoad.of(drawn).callersFirst());
        order.addAll(drawn.components().values());
        Architecture split = drawn;
        for (Component each : order) {
            List<String> kinds = List.copyOf(routing.arriving.getOrDefault(each.name(), rates.keySet()));
            split = split.with(each.withSteps(routing.split(each.calls(), kinds), routing.split(each.misses(), kinds)));
        }
        return split;
    }

    private void arrives(String component, String kind) {
        arriving.computeIfAbsent(component, _ -> new LinkedHashSet<>()).add(kind);
    }

    private List<CallStep> split(List<CallStep> steps, List<String> kinds) {
        IdentityHashMap<Call, Set<String>> meant = new IdentityHashMap<>();
        List<Call> shared = new ArrayList<>();
        for (CallStep step : steps) {
            switch (step) {
                case Call call when call.share() < 1 && call.kinds().isEmpty() -> shared.add(call);
                case Call _ -> {}
                case CallStep.Choice choice -> branches(choice.calls(), kinds, meant);
            }
        }
        if (!branches(shared, kinds, meant)) {
            shared.forEach(call -> single(call, kinds).ifPresent(some -> meant.put(call, some)));
        }
        List<CallStep> split = new ArrayList<>();
        for (String kind : kinds) {
            steps.forEach(step -> only(step, kind, meant).ifPresent(split::add));
        }
        return split;
    }

    private Optional<CallStep> only(CallStep step, String kind, IdentityHashMap<Call, Set<String>> meant) {
        List<Call> calls = step.calls().stream()
                .filter(call -> call.isFor(kind) && call.share() > 0)
                .filter(call -> meant.getOrDefault(call, Set.of(kind)).contains(kind))
                .map(call -> (meant.containsKey(call) ? call.withShare(1) : call).only(kind))
                .toList();
        for (Call call : calls) {
            Stream.concat(Stream.of(call.to()), call.patience().fallback().stream())
                    .forEach(to -> arrives(to, kind));
        }
        if (calls.isEmpty() || !(step instanceof CallStep.Choice choice)) {
            return calls.stream().<CallStep>map(call -> call).findFirst();
        }
        double sum = calls.stream().mapToDouble(Call::share).sum();
        List<Call> all =
                calls.stream().map(call -> call.withShare(call.share() / sum)).toList();
        return Optional.of(all.size() == 1 ? all.getFirst() : new CallStep.Choice(all, choice.leastBusy()));
    }

    /// Tries every assignment of request types to branches. Branches with equal shares are shards, and stay as they
    /// are.
    ///
    /// @return whether an assignment matches the shares
    private boolean branches(List<Call> calls, List<String> kinds, IdentityHashMap<Call, Set<String>> meant) {
        if (calls.size() > kinds.size()
                || calls.stream().map(Call::share).distinct().count() < 2
                || calls.stream().anyMatch(call -> !call.kinds().isEmpty())
                || Math.abs(calls.stream().mapToDouble(Call::share).sum() - 1) > 0.02) {
            return false;
        }
        double least = BRANCHES_OFF;
        for (int way = 0; way < Math.pow(calls.size(), kinds.size()); way++) {
            List<Set<String>> sets = new ArrayList<>();
            calls.forEach(_ -> sets.add(new LinkedHashSet<>()));
            int rest = way;
            for (String kind : kinds) {
                sets.get(rest % calls.size()).add(kind);
                rest /= calls.size();
            }
            double off = 0;
            for (int i = 0; i < calls.size(); i++) {
                Set<String> some = sets.get(i);
                off += some.isEmpty() ? 1 : Math.abs(calls.get(i).share() - share(some, kinds));
            }
            if (off < least) {
                least = off;
                for (int i = 0; i < calls.size(); i++) {
                    meant.put(calls.get(i), sets.get(i));
                }
            }
        }
        return least < BRANCHES_OFF;
    }

    private Optional<Set<String>> single(Call call, List<String> kinds) {
        return kinds.stream()
                .map(Set::of)
                .filter(one -> kinds.size() > 1)
                .filter(one -> Math.abs(call.share() / share(one, kinds) - 1) < SINGLE_OFF)
                .findFirst();
    }

    private double share(Set<String> some, List<String> all) {
        return some.stream().mapToDouble(kind -> rates.getOrDefault(kind, 0.0)).sum()
                / all.stream()
                        .mapToDouble(kind -> rates.getOrDefault(kind, 0.0))
                        .sum();
    }
}
