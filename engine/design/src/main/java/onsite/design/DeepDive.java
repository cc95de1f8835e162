package onsite.design;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.exercise.Identified;
import onsite.exercise.interview.Level;

/// A question about what a design should fear. The candidate predicts the effect, then runs it.
///
/// @param when what happened, to follow "when": `the cache died`
/// @param after only ask this if the design failed another deep dive
/// @param event what happens in the run; empty if there's nothing to run
/// @param replies what the interviewer says to the easy ways out
/// @param missed what the interviewer asks if the design failed
/// @param headline of the debrief if the design failed, such as `No plan for a dead cache.`
/// @param strong what a strong candidate says
public record DeepDive(
        String id,
        Set<Level> levels,
        String ask,
        Optional<String> when,
        Optional<After> after,
        List<Prediction> predict,
        Optional<Event> event,
        List<Reply> replies,
        Optional<String> missed,
        Optional<String> headline,
        String strong) {

    /// @param failed the id of another deep dive
    public record After(String failed) {}

    /// @param says ignored: words earn nothing
    /// @param within how close a prediction has to be: `2x` or `10 points`
    public record Prediction(
            Measure measure,
            Optional<String> ask,
            Optional<String> unit,
            Optional<String> within,
            Optional<List<String>> says) {}

    public enum Measure implements Identified {
        ERRORS("Failed requests", "an error rate of"),
        LATENCY("p99 latency", "a p99 of"),
        FRESHNESS("Time to finish", "a delay of"),
        BOTTLENECK("Maxes out first", ""),
        CAPACITY("Maxes out at", ""),
        LOAD("Requests sent", "a load of"),
        WORDS("", "");

        private final String label;
        private final String noun;

        Measure(String label, String noun) {
            this.label = label;
            this.noun = noun;
        }

        /// What comes before its value in a sentence.
        String noun() {
            return noun;
        }

        public String label() {
            return label;
        }
    }

    /// [Fault] applies it to a design.
    ///
    /// @param at ignored: runs are as short as they can be
    /// @param component of the reference design; the same kind of component is meant in others
    /// @param also other kinds of cache that are emptied, such as `memory`
    /// @param share of the reads that a hot key gets; half if empty
    /// @param add a formula for additional requests
    /// @param of their kind
    /// @param unless the component of the reference design that makes them unnecessary, because
    ///   reads merge it in. In other designs, that's any second source of reads
    /// @param start the share of the peak load until the event; all of it if empty
    /// @param load how much traffic grows, such as `10x`
    /// @param retries how often clients try again
    public record Event(
            Optional<String> at,
            Optional<String> component,
            Optional<String> also,
            Optional<Setting> set,
            Optional<Double> share,
            Optional<String> add,
            Optional<String> of,
            Optional<String> unless,
            Optional<Double> start,
            Optional<String> load,
            Optional<Integer> retries) {}

    /// What changes about a component.
    ///
    /// @param hits 0 if it's emptied
    /// @param servers 0 if it hangs, 1 if one of its servers has a hot key
    /// @param errors the share of its keys that a cache loses. With `hits`, caches that have
    ///   nothing behind them fail
    public record Setting(Optional<Double> hits, Optional<Integer> servers, Optional<Double> errors) {}

    public record Reply(List<String> to, String say) {
        public Reply {
            to = List.copyOf(to);
        }
    }

    public DeepDive {
        levels = Set.copyOf(levels);
        predict = List.copyOf(predict);
        replies = List.copyOf(replies);
    }

    /// Whether it asks what maxes out first as traffic grows.
    public boolean isGrowth() {
        return predicts(Measure.BOTTLENECK);
    }

    /// What becomes of a dead cache in a design that has none.
    ///
    /// @param part the name of its [StandIn]
    DeepDive withoutCache(String part) {
        return new DeepDive(
                id,
                levels,
                "You have no cache, so %s does that job. It loses a machine. What happens?".formatted(part),
                Optional.of(part + " lost a machine"),
                after,
                predict,
                event,
                List.of(),
                Optional.of("{result} What would you change?"),
                Optional.empty(),
                "Without a cache, %s has to handle every request with one fewer machine.".formatted(part));
    }

    /// Whether it asks for this.
    public boolean predicts(Measure measure) {
        return predict.stream().anyMatch(each -> each.measure() == measure);
    }

    String happened() {
        return when.orElse("we tried “" + id.replace('-', ' ') + "”");
    }
}
