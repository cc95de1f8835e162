package onsite.integration.scenario;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.Verdict;
import org.jspecify.annotations.Nullable;

/// The record of one run of a scenario: its clock, every exchange, and the first rule that was broken.
///
/// The clock is the real one, unless a [Program] stops it. So rules can be served without a program, too.
public final class Books<T> {
    private final Scenario<T> scenario;
    private final List<Exchange> exchanges = new ArrayList<>();
    private final Map<List<Object>, Integer> struck = new HashMap<>();
    final ScenarioClock clock = new ScenarioClock();
    private Optional<Fault> fault = Optional.empty();

    /// A broken rule.
    ///
    /// @param rule such as `charged-twice`; it stays the same while a scenario shrinks
    /// @param thing the number of the thing to blame, or 0
    public record Fault(Verdict verdict, String rule, String message, int thing, List<Exchange> proof) {}

    public Books(Scenario<T> scenario) {
        this.scenario = scenario;
    }

    public Scenario<T> scenario() {
        return scenario;
    }

    public int part() {
        return scenario.part();
    }

    public List<Thing<T>> things() {
        return scenario.things();
    }

    /// Finds the thing whose id is a prefix and its number, such as `in_3`.
    public Optional<Thing<T>> thing(String prefix, String id) {
        return things().stream()
                .filter(thing -> id.equals(prefix + thing.number()))
                .findFirst();
    }

    /// Whether the trouble strikes now. It does so once for each time that the thing lists it.
    public boolean strikes(Thing<T> thing, Trouble trouble) {
        return struck.merge(List.of(thing.number(), trouble), 1, Integer::sum)
                <= Collections.frequency(thing.troubles(), trouble);
    }

    /// Whether the trouble of one of these things strikes now.
    public boolean strikes(List<Thing<T>> things, Trouble trouble) {
        return things.stream().anyMatch(thing -> strikes(thing, trouble));
    }

    public Instant now() {
        return Instant.ofEpochMilli(clock.now());
    }

    /// The time since the first exchange.
    public Duration elapsed() {
        return exchanges.isEmpty()
                ? Duration.ZERO
                : Duration.between(exchanges.getFirst().at(), now());
    }

    /// Adds a request to the books.
    ///
    /// @param incoming whether it goes to the program
    public Exchange enter(Request request, boolean incoming) {
        exchanges.add(new Exchange(exchanges.size() + 1, now(), incoming, request));
        return exchanges.getLast();
    }

    public List<Exchange> exchanges() {
        return Collections.unmodifiableList(exchanges);
    }

    /// Notes a broken rule, and returns. Only the first one counts, and the run ends before anything else is sent.
    ///
    /// @param message a sentence for the candidate
    /// @param proof the exchanges to point at; null for one that never happened
    public void fail(String rule, Thing<T> blamed, String message, @Nullable Exchange... proof) {
        List<Exchange> shown = Stream.of(proof).flatMap(Stream::ofNullable).toList();
        fail(new Fault(Verdict.WRONG_ANSWER, rule, message, blamed.number(), shown));
    }

    /// Notes a broken rule for which no single thing is to blame.
    public void fail(String rule, String message, Exchange... proof) {
        fail(new Fault(Verdict.WRONG_ANSWER, rule, message, 0, List.of(proof)));
    }

    void fail(Fault found) {
        fault = fault.or(() -> Optional.of(found));
    }

    public Optional<Fault> fault() {
        return fault;
    }
}
