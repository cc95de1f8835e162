package onsite.simulation.design;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/// The offered load on each component if nothing fails: the back-of-the-envelope arithmetic of an interview. It ignores
/// retries, and caches with keys count as empty.
public final class OfferedLoad {
    private final Architecture architecture;
    private final List<Component> order;
    private final SequencedMap<String, Double> rates = new LinkedHashMap<>();

    /// Keyed by identity, because different callers may make equal calls.
    private final IdentityHashMap<Call, Double> calls = new IdentityHashMap<>();

    private OfferedLoad(Architecture architecture) {
        this.architecture = architecture;
        order = sorted();
        for (RequestKind kind : architecture.requests()) {
            add(kind);
        }
    }

    public static OfferedLoad of(Architecture architecture) {
        return new OfferedLoad(architecture);
    }

    /// Requests per second.
    public double rate(String component) {
        return rates.getOrDefault(component, 0.0);
    }

    /// How often this call is made, per second.
    public double rate(Call call) {
        return calls.getOrDefault(call, 0.0);
    }

    /// Every component that gets requests, in topological order.
    public List<Component> callersFirst() {
        return order;
    }

    /// Requests per second of all components together.
    public double total() {
        return rates.values().stream().mapToDouble(rate -> rate).sum();
    }

    /// The offered load: how many servers would be busy if there were enough. More than it has means overload.
    public double busyServers(Component component) {
        return rate(component.name()) * component.service().mean();
    }

    private void add(RequestKind kind) {
        Map<String, Double> reads = new HashMap<>();
        Map<String, Double> writes = new HashMap<>();
        reads.put(kind.entry(), rate(kind));
        for (Component each : order) {
            double read = reads.getOrDefault(each.name(), 0.0);
            double written = writes.getOrDefault(each.name(), 0.0);
            rates.merge(each.name(), read + written, Double::sum);
            double missed = each.cache().orElse(null) instanceof CacheModel.Hits hits
                    ? written + read * (1 - hits.share())
                    : read + written;
            call(kind, each.calls(), read + written, reads, writes);
            call(kind, each.misses(), missed, reads, writes);
        }
    }

    private void call(
            RequestKind kind,
            List<CallStep> steps,
            double rate,
            Map<String, Double> reads,
            Map<String, Double> writes) {
        for (CallStep step : steps) {
            for (Call call : step.calls()) {
                if (call.isFor(kind.name())) {
                    double often = rate * call.share() * call.times();
                    calls.merge(call, often, Double::sum);
                    (call.write() ? writes : reads).merge(call.to(), often, Double::sum);
                }
            }
        }
    }

    private double rate(RequestKind kind) {
        return switch (kind.load()) {
            case LoadPattern.Open open -> open.rateMax();
            case LoadPattern.Closed(int users, Distribution think) -> {
                Component entry = architecture.component(kind.entry());
                yield users / Math.max(1e-3, think.mean() + entry.service().mean());
            }
        };
    }

    private List<Component> sorted() {
        List<Component> calleesFirst = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        architecture.requests().forEach(kind -> visit(kind.entry(), seen, calleesFirst));
        return calleesFirst.reversed();
    }

    private void visit(String name, Set<String> seen, List<Component> calleesFirst) {
        if (seen.add(name)) {
            Component component = architecture.component(name);
            component.allCalls().forEach(call -> visit(call.to(), seen, calleesFirst));
            calleesFirst.add(component);
        }
    }
}
