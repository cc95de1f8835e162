package onsite.simulation.design;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;

/// A system as people draw it in an interview: boxes, arrows and numbers. See [ArchitectureFile].
///
/// @param warmup seconds before anything is measured
/// @param duration seconds to measure
/// @param budget dollars per month
/// @param slice the share of the traffic that a run simulates. Its results are for the whole
public record Architecture(
        List<RequestKind> requests,
        SequencedMap<String, Component> components,
        List<ScheduledChange> events,
        double warmup,
        double duration,
        long seed,
        Optional<Double> budget,
        double slice) {
    public Architecture {
        requests = List.copyOf(requests);
        components = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(components));
        events = List.copyOf(events);
    }

    public Component component(String name) {
        return Optional.ofNullable(components.get(name))
                .orElseThrow(() -> new IllegalArgumentException("There is no component " + name));
    }

    /// Replaces the component of the same name.
    public Architecture with(Component changed) {
        var all = new LinkedHashMap<>(components);
        all.put(changed.name(), changed);
        return new Architecture(requests, all, events, warmup, duration, seed, budget, slice);
    }

    /// The same components and load in another run.
    public Architecture during(List<ScheduledChange> other, double warmup, double duration) {
        return new Architecture(requests, components, other, warmup, duration, seed, budget, slice);
    }

    public Architecture withRequests(UnaryOperator<RequestKind> change) {
        List<RequestKind> changed = requests.stream().map(change).toList();
        return new Architecture(changed, components, events, warmup, duration, seed, budget, slice);
    }

    public Architecture withSlice(double changed) {
        return new Architecture(requests, components, events, warmup, duration, seed, budget, changed);
    }

    /// A copy with each component changed.
    public Architecture withComponents(UnaryOperator<Component> change) {
        var all = new LinkedHashMap<>(components);
        all.replaceAll((_, each) -> change.apply(each));
        return new Architecture(requests, all, events, warmup, duration, seed, budget, slice);
    }

    /// The scheduled jobs, by the name of their component.
    public SequencedMap<String, Deployment.Scheduled> schedules() {
        var schedules = new LinkedHashMap<String, Deployment.Scheduled>();
        for (Component each : components.values()) {
            if (each.deployment() instanceof Deployment.Scheduled schedule) {
                schedules.put(each.name(), schedule);
            }
        }
        return schedules;
    }

    public Architecture withSeed(long changed) {
        return new Architecture(requests, components, events, warmup, duration, changed, budget, slice);
    }

    public Architecture withoutBudget() {
        return new Architecture(requests, components, events, warmup, duration, seed, Optional.empty(), slice);
    }

    /// A copy with the timeout and retry policy of every client and call changed.
    public Architecture withPatience(UnaryOperator<RetryPolicy> change) {
        var changed = new LinkedHashMap<>(components);
        changed.replaceAll((_, each) -> each.withPatience(change));
        return new Architecture(
                requests.stream()
                        .map(each -> each.with(change.apply(each.patience())))
                        .toList(),
                changed,
                events,
                warmup,
                duration,
                seed,
                budget,
                slice);
    }

    /// A snapshot with the events applied that are active at that time.
    ///
    /// @param seconds after the warm-up
    public Architecture at(double seconds) {
        var now = new LinkedHashMap<>(components);
        List<RequestKind> traffic = new ArrayList<>(requests);
        for (ScheduledChange each : events) {
            if (each.at() > seconds || each.at() + each.lasts() <= seconds) {
                continue;
            }
            switch (each) {
                case ScheduledChange.Setting setting ->
                    now.computeIfPresent(
                            setting.component(), (_, old) -> setting.settings().appliedTo(old));
                case ScheduledChange.Traffic load ->
                    traffic.replaceAll(kind -> load.isFor(kind.name()) ? kind.times(load.factor()) : kind);
                case ScheduledChange.Flush _, ScheduledChange.Jobs _ -> {
                    // These are instantaneous.
                }
            }
        }
        return new Architecture(traffic, now, List.of(), warmup, duration, seed, budget, slice);
    }

    /// Whether it's stationary: no events, no waves, and no cache that fills up.
    public boolean isSteady() {
        return events.isEmpty() && schedules().isEmpty() && canBeSliced();
    }

    /// Whether its load and hit rates are known beforehand, which a slice relies on.
    public boolean canBeSliced() {
        return requests.stream().allMatch(kind -> kind.load() instanceof LoadPattern.Open open && open.isSteady())
                && components.values().stream().noneMatch(each -> each.cache().orElse(null) instanceof CacheModel.Keys);
    }

    /// Dollars per month for all machines; empty if the price of any component isn't known.
    public Optional<Double> cost() {
        double sum = 0;
        for (Component each : components.values()) {
            Optional<Double> cost = each.cost();
            if (cost.isEmpty()) {
                return Optional.empty();
            }
            sum += cost.get();
        }
        return Optional.of(sum);
    }

    /// The same load and run, with these components instead.
    public Architecture withParts(SequencedMap<String, Component> parts) {
        return new Architecture(requests, parts, events, warmup, duration, seed, budget, slice);
    }
}
