package onsite.design;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.exercise.Identified;
import onsite.simulation.design.Kind;

/// Something a design has to do for a request, and the parts that do it.
///
/// @param says the requirement, such as `A click finds its link`
/// @param path the kinds of part that a request passes, in this order, such as `service` and
///   `database or storage`. Other parts may be in between. Gateways and workers are services, too
/// @param share of the requests that have to get there
/// @param machines a formula for how many machines the last part needs
/// @param costs the deep dive that a design fails without this, or `peak`. If empty, the design
///   doesn't work at all
/// @param missing the headline of the debrief
/// @param hint what the interviewer says while it's missing
public record Need(
        String says,
        List<String> path,
        Timing timing,
        Optional<Double> share,
        Optional<String> machines,
        Optional<String> costs,
        Optional<String> missing,
        String hint) {
    static final String PEAK = "peak";

    public enum Timing implements Identified {
        /// The request waits, and fails without it.
        WAITS,
        /// The same, but a queue on the way is enough.
        STORED,
        /// The request waits, but may give up.
        OPTIONAL,
        /// It may happen in the background.
        LATER
    }

    public Need {
        path = List.copyOf(path);
        path.forEach(Need::kinds);
    }

    /// Whether a design doesn't work without it.
    public boolean isVital() {
        return costs.isEmpty();
    }

    /// @param words such as `database or storage`
    static Set<Kind> kinds(String words) {
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        Stream.of(words.split(" or ", -1)).map(Need::kind).forEach(kinds::add);
        if (kinds.contains(Kind.SERVICE)) {
            kinds.addAll(List.of(Kind.SOCKETS, Kind.WORKER));
        }
        return kinds;
    }

    static Kind kind(String word) {
        return Stream.of(Kind.values())
                .filter(kind -> kind.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "write a kind of component, such as database, instead of " + word));
    }
}
