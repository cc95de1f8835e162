package onsite.systemdesign;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.exercise.KebabCaseEnum;
import onsite.simulation.design.ComponentKind;

/// A functional requirement for a request type, expressed as the components that a request must pass through.
///
/// @param says the requirement, such as `A click finds its link`
/// @param path the component kinds, in order, such as `service` and `database or storage`. Others may be in between.
///     Gateways and workers count as services
/// @param readBy a request type that has to use the same last component
/// @param before kinds of component that the request mustn't call until it has got there
/// @param share the fraction of requests that must get there
/// @param machines a formula for the minimum machine count of the last component
/// @param costs the deep dive that a design fails without this, or `peak`. If empty, the design doesn't work at all
/// @param missing the debrief's headline if it's unmet
/// @param hint the interviewer's hint while it's unmet
public record RequestPathRequirement(
        String says,
        List<String> path,
        Timing timing,
        Optional<String> readBy,
        Optional<String> before,
        Optional<Double> share,
        Optional<String> machines,
        Optional<String> costs,
        Optional<String> missing,
        String hint) {
    public static final String PEAK = "peak";
    public static final String ONCE = "Nothing takes effect twice";

    public enum Timing implements KebabCaseEnum {
        /// Synchronous and required: the request fails without it.
        WAITS,
        /// Like `WAITS`, but handing the work to a queue is enough.
        STORED,
        /// Synchronous, but the request may succeed without it.
        OPTIONAL,
        /// May be asynchronous.
        LATER
    }

    public RequestPathRequirement {
        path = List.copyOf(path);
        path.forEach(RequestPathRequirement::kinds);
        before.ifPresent(RequestPathRequirement::kinds);
    }

    /// The implicit requirement that nothing takes effect twice, for a design that misses it.
    public static RequestPathRequirement once(String fault, String missing, String hint) {
        Optional<String> none = Optional.empty();
        return new RequestPathRequirement(
                ONCE,
                List.of(),
                Timing.LATER,
                none,
                none,
                Optional.empty(),
                none,
                Optional.of(fault),
                Optional.of(missing),
                hint);
    }

    /// Whether a design doesn't work without it.
    public boolean isVital() {
        return costs.isEmpty();
    }

    /// @param words such as `database or storage`
    public static Set<ComponentKind> kinds(String words) {
        Set<ComponentKind> kinds = EnumSet.noneOf(ComponentKind.class);
        Stream.of(words.split(" or ", -1)).map(RequestPathRequirement::kind).forEach(kinds::add);
        if (kinds.contains(ComponentKind.SERVICE)) {
            kinds.addAll(List.of(ComponentKind.SOCKETS, ComponentKind.WORKER));
        }
        return kinds;
    }

    static ComponentKind kind(String word) {
        return KebabCaseEnum.of(ComponentKind.class, word)
                .orElseThrow(() -> new IllegalArgumentException(
                        "write a kind of component, such as database, instead of " + word));
    }

    /// A requirement that follows from a design's own data, for a design that misses it.
    public static RequestPathRequirement vital(String says, String missing, String hint) {
        Optional<String> none = Optional.empty();
        return new RequestPathRequirement(
                says, List.of(), Timing.LATER, none, none, Optional.empty(), none, none, Optional.of(missing), hint);
    }
}
