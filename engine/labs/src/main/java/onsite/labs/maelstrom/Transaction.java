package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// A transaction of `txn-rw-register`.
///
/// @param steps only its writes, unless it succeeded
/// @param name such as `client 2's transaction on n1`
record Transaction(RequestResponsePair.Outcome outcome, List<Step> steps, int call, int end, String name, String line) {
    /// The result of reading a missing key.
    static final long NOTHING = Long.MIN_VALUE;

    record Step(boolean write, int key, long value) {
        /// Returns the write that this read observed.
        Step source() {
            return new Step(true, key, value);
        }

        @Override
        public String toString() {
            return "key " + key + " = " + (value == NOTHING ? "null" : String.valueOf(value));
        }
    }

    /// @throws RunAbortedException unless the response is the request with its reads filled in
    static Transaction of(RequestResponsePair exchange) {
        JsonNode asked = exchange.request().path("txn");
        JsonNode done = exchange.isOk() ? exchange.list(exchange.field("txn")) : asked;
        if (done.size() != asked.size()) {
            throw exchange.wrong("%s answered a transaction of length %d with one of length %d."
                    .formatted(exchange.node(), asked.size(), done.size()));
        }
        var steps = new ArrayList<Step>();
        for (int i = 0; i < asked.size(); i++) {
            Step wanted = step(exchange, asked.path(i));
            Step got = step(exchange, done.path(i));
            if (wanted.write() ? !got.equals(wanted) : got.write() || got.key() != wanted.key()) {
                throw exchange.wrong(
                        "%s turned the operation %s into %s.".formatted(exchange.node(), asked.path(i), done.path(i)));
            }
            if (got.write() || exchange.isOk()) {
                steps.add(got);
            }
        }
        String name = "Client %d's transaction on %s".formatted(exchange.client(), exchange.node());
        return new Transaction(
                exchange.outcome(), List.copyOf(steps), exchange.call(), exchange.end(), name, exchange.line());
    }

    private static Step step(RequestResponsePair exchange, JsonNode json) {
        String function = json.path(0).asText();
        exchange.require(
                json.size() == 3 && (function.equals("r") || function.equals("w")),
                json,
                "an operation such as [\"r\",1,5]");
        return new Step(
                function.equals("w"),
                (int) exchange.integer(json.path(1)),
                json.path(2).isNull() ? NOTHING : exchange.integer(json.path(2)));
    }

    boolean isOk() {
        return outcome == RequestResponsePair.Outcome.OK;
    }

    /// Whether it had committed when the other one started.
    boolean precedes(Transaction other) {
        return isOk() && end < other.call;
    }

    /// Returns the last value written to a key in the first `stepCount` steps.
    long written(int key, int stepCount) {
        long value = NOTHING;
        for (Step step : steps.subList(0, stepCount)) {
            value = step.write() && step.key() == key ? step.value() : value;
        }
        return value;
    }

    long written(int key) {
        return written(key, steps.size());
    }

    /// Its reads of keys that it hadn't written yet.
    List<Step> externalReads() {
        return IntStream.range(0, steps.size())
                .filter(i -> !steps.get(i).write() && written(steps.get(i).key(), i) == NOTHING)
                .mapToObj(steps::get)
                .toList();
    }
}
