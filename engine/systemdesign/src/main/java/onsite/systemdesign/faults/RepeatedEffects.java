package onsite.systemdesign.faults;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Call;
import onsite.simulation.design.Component;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.RequestPathRequirement;

/// Finds calls that can repeat an effect, such as a charge. A run may be too short or too lucky to show them.
/// It needs a design after [CallsByRequestType#split].
public final class RepeatedEffects {
    private RepeatedEffects() {}

    /// Finds a timeout after which a second part repeats the first one's effect.
    static Optional<RequestPathRequirement> failover(Architecture design, DesignInterview interview) {
        for (Call call : writes(design, interview)) {
            List<Component> first = effectsFrom(design, call.to());
            Optional<Component> second = call.patience().fallback().stream()
                    .flatMap(name -> effectsFrom(design, name).stream())
                    .filter(part -> !first.isEmpty() && !first.contains(part))
                    .findFirst();
            if (second.isPresent() && Double.isFinite(call.patience().timeout())) {
                return Optional.of(RequestPathRequirement.once(
                        fault(interview),
                        "Its fallback can do the same work twice.",
                        "A call to %s can still go through after its timeout, and %s has never seen its idempotency key."
                                .formatted(
                                        MetricFormat.label(first.getFirst().name()),
                                        MetricFormat.label(second.get().name()))));
            }
        }
        return Optional.empty();
    }

    /// Finds a write that's retried without an idempotency key.
    public static Optional<RequestPathRequirement> unkeyedRetry(Architecture design, DesignInterview interview) {
        return writes(design, interview).stream()
                .filter(call -> isUnkeyedRetry(design, call))
                .findFirst()
                .map(call -> RequestPathRequirement.once(
                        fault(interview),
                        "Its retries can do the same work twice.",
                        "A call to %s can go through although it seems to fail, and in the simulation, its retries have no idempotency key in common."
                                .formatted(MetricFormat.label(call.to()))));
    }

    public static boolean isUnkeyedRetry(Architecture design, Call call) {
        return call.patience().retries() > 0 && isUnkeyed(design, call, new HashSet<>());
    }

    /// Whether a call leads to an effect, with no key on the way.
    private static boolean isUnkeyed(Architecture design, Call call, Set<String> seen) {
        if (call.keyed() || !seen.add(call.to())) {
            return false;
        }
        Component callee = design.component(call.to());
        return callee.effect().isPresent()
                || callee.allCalls()
                        .anyMatch(next -> next.kinds().equals(call.kinds()) && isUnkeyed(design, next, seen));
    }

    /// The fault that asks about duplicates, or else the first.
    private static String fault(DesignInterview interview) {
        return interview.faults().stream()
                .filter(dive -> dive.predicts(DeepDiveQuestion.Measure.TWICE))
                .findFirst()
                .or(() -> interview.faults().stream().findFirst())
                .map(DeepDiveQuestion::id)
                .orElse(RequestPathRequirement.PEAK);
    }

    private static List<Call> writes(Architecture design, DesignInterview interview) {
        return design.components().values().stream()
                .flatMap(Component::allCalls)
                .filter(call -> isWrite(call, interview))
                .toList();
    }

    private static boolean isWrite(Call call, DesignInterview interview) {
        return interview.requests().stream().anyMatch(type -> type.writes() && call.isFor(type.id()));
    }

    /// Each part has an effect of its own, because two in a row do different things. A fallback does the same
    /// thing as the part that it stands in for. Reads are safe to repeat.
    static Architecture assigned(Architecture drawn, DesignInterview interview) {
        Architecture design = drawn;
        for (Component each : drawn.components().values()) {
            design = design.with(each.withCalls(call -> call.withKey(call.keyed() || !isWrite(call, interview))));
        }
        for (Call call : writes(drawn, interview)) {
            Optional<String> effect =
                    effectsFrom(design, call.to()).stream().findFirst().flatMap(Component::effect);
            Optional<String> fallback = call.patience().fallback();
            if (effect.isEmpty() || fallback.isEmpty()) {
                continue;
            }
            for (Component other : effectsFrom(design, fallback.get())) {
                design = design.with(other.withEffect(effect));
            }
        }
        return design;
    }

    /// The parts with an effect that a call to this one can reach, callers first.
    private static List<Component> effectsFrom(Architecture design, String name) {
        return CandidateDesign.reachable(design, name).stream()
                .filter(each -> each.effect().isPresent())
                .toList();
    }
}
