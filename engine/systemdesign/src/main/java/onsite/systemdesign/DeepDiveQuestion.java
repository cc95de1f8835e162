package onsite.systemdesign;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.interview.Level;
import onsite.systemdesign.estimates.UnitCalculator;

/// A question about a failure or load scenario. The candidate predicts the effect, then simulates it.
///
/// @param when a clause to follow "when": `the cache died`
/// @param after only ask this if the design failed another deep dive
/// @param event the event to inject; empty if there's nothing to simulate
/// @param replies ignored, so that older files still load
/// @param missed the follow-up question if the design failed
/// @param headline for the debrief if the design failed. Leave it out unless the cause is known, because a design can
///     fail in many ways
/// @param strong a model answer
public record DeepDiveQuestion(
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

    /// @param says ignored: free text earns no points
    /// @param within the tolerance: `2x` or `10 points`
    public record Prediction(
            Measure measure,
            Optional<String> ask,
            Optional<String> unit,
            Optional<String> within,
            Optional<List<String>> says) {}

    public enum Measure implements KebabCaseEnum {
        ERRORS("Failed requests", "an error rate of"),
        LATENCY("p99 latency", "a p99 of"),
        FRESHNESS("Time to finish", "a delay of"),
        BOTTLENECK("Maxes out first", ""),
        CAPACITY("Maxes out at", ""),
        LOAD("Requests sent", "a load of"),
        TWICE("Done twice", "duplicates at"),
        WORDS("", "");

        private final String label;
        private final String noun;

        Measure(String label, String noun) {
            this.label = label;
            this.noun = noun;
        }

        /// The phrase that precedes the value in a sentence, such as "an error rate of".
        public String noun() {
            return noun;
        }

        public String label() {
            return label;
        }
    }

    /// An event to inject into the simulation. `InjectedFault` applies it to a design.
    ///
    /// @param at ignored: runs are as short as possible
    /// @param component a component of the reference design; other designs are matched by its kind
    /// @param also other kinds that can do the component's job, such as `memory or storage`
    /// @param share the fraction of reads that go to a hot key, half if empty; or of calls that get slower
    /// @param add a formula for the size of a burst of requests
    /// @param of the request type of that burst; or the one whose parts hang or get slower
    /// @param bulk whether the burst's request type may take any time to finish
    /// @param unless the component of the reference design that avoids the burst by merging at read time. In other
    ///     designs, any second source of reads does
    /// @param start the fraction of the peak load before the event; all of it if empty
    /// @param load the traffic growth, such as `10x`
    /// @param retries the number of client retries
    /// @param lasts how long until `set` is undone, such as `10s`; for the rest of the run if empty
    /// @param done the freshness objective during this fault, if it's more lenient than usual
    public record Event(
            Optional<String> at,
            Optional<String> component,
            Optional<String> also,
            Optional<Setting> set,
            Optional<Double> share,
            Optional<String> add,
            Optional<String> of,
            boolean bulk,
            Optional<String> unless,
            Optional<Double> start,
            Optional<String> load,
            Optional<Integer> retries,
            Optional<String> lasts,
            Optional<String> done) {
        /// Seconds.
        public double duration() {
            return lasts.map(Event::seconds).orElse(Double.POSITIVE_INFINITY);
        }

        /// Seconds that a design gets to catch up after a fault that ends.
        public double recovery() {
            return Math.max(duration(), done.map(Event::seconds).orElse(0.0));
        }

        static double seconds(String text) {
            return UnitCalculator.calculate(text, Map.of()).inBaseUnits();
        }
    }

    /// The change that an event makes to a component.
    ///
    /// @param hits 0 to flush the cache
    /// @param servers 0 if it hangs, 1 if one of its servers has a hot key
    /// @param errors the fraction of its keys that a cache loses. With `hits`, caches without a backing store fail
    /// @param slower how many times as long each request takes
    public record Setting(
            Optional<Double> hits, Optional<Integer> servers, Optional<Double> errors, Optional<Double> slower) {}

    public record Reply(List<String> to, String say) {
        public Reply {
            to = List.copyOf(to);
        }
    }

    public DeepDiveQuestion {
        levels = Set.copyOf(levels);
        predict = List.copyOf(predict);
        replies = List.copyOf(replies);
    }

    /// Whether it asks what maxes out first as traffic grows.
    public boolean isGrowth() {
        return predicts(Measure.BOTTLENECK);
    }

    /// Whether a part hangs or gets slower.
    public boolean stalls() {
        return event.flatMap(Event::set)
                .filter(set -> set.slower().isPresent() || set.servers().equals(Optional.of(0)))
                .isPresent();
    }

    /// Rewords the dead-cache question for a design without a cache.
    ///
    /// @param part the name of the component that fails instead; see `FallbackFaultTarget`
    public DeepDiveQuestion withoutCache(String part) {
        return new DeepDiveQuestion(
                id,
                levels,
                "You have no cache, so %s loses a machine instead. What happens?".formatted(part),
                Optional.of(part + " lost a machine"),
                after,
                predict,
                event,
                List.of(),
                Optional.of("{result} What would you change?"),
                Optional.empty(),
                "Without a cache, %s has to handle every request with one fewer machine.".formatted(part));
    }

    public DeepDiveQuestion reworded(
            String question, Optional<String> followUp, Optional<String> title, String answer) {
        return new DeepDiveQuestion(
                id, levels, question, when, after, predict, event, replies, followUp, title, answer);
    }

    /// Whether the candidate must predict this metric.
    public boolean predicts(Measure measure) {
        return predict.stream().anyMatch(each -> each.measure() == measure);
    }

    public String happened() {
        return when.orElse("we tried “" + id.replace('-', ' ') + "”");
    }
}
