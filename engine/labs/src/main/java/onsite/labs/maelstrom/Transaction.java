package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A transaction of `txn-rw-register` or `txn-list-append`.
///
/// @param steps only its writes, unless it succeeded
/// @param name such as `client 2's transaction on n1`
record Transaction(
        RequestResponsePair.Outcome outcome,
        List<Step> steps,
        int call,
        int end,
        String node,
        String name,
        String line) {
    /// The result of reading a missing key.
    static final long NOTHING = Long.MIN_VALUE;

    /// @param write also true for an append
    /// @param value for a read of a list, its last element
    /// @param list empty unless it's a read of a list
    record Step(boolean write, int key, long value, List<Long> list) {
        static Step write(int key, long value) {
            return new Step(true, key, value, List.of());
        }

        /// Returns the last write that this read observed.
        Step source() {
            return write(key, value);
        }

        /// Returns all writes that it observed.
        Stream<Step> observed() {
            return write || value == NOTHING
                    ? Stream.empty()
                    : list.isEmpty() ? Stream.of(source()) : list.stream().map(element -> write(key, element));
        }

        @Override
        public String toString() {
            return "key " + key + " = "
                    + (value == NOTHING ? "null" : MessageJson.shown(list.isEmpty() ? value : list));
        }
    }

    /// @throws RunAbortedException unless the response is the request with its reads filled in
    static Transaction of(RequestResponsePair exchange, boolean lists) {
        JsonNode asked = exchange.request().path("txn");
        JsonNode done = exchange.isOk() ? exchange.list(exchange.field("txn")) : asked;
        if (done.size() != asked.size()) {
            throw exchange.wrong("%s answered a transaction of length %d with one of length %d."
                    .formatted(exchange.node(), asked.size(), done.size()));
        }
        var steps = new ArrayList<Step>();
        for (int i = 0; i < asked.size(); i++) {
            Step wanted = step(exchange, asked.path(i), lists);
            Step got = step(exchange, done.path(i), lists);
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
                exchange.outcome(),
                List.copyOf(steps),
                exchange.call(),
                exchange.end(),
                exchange.node(),
                name,
                exchange.line());
    }

    private static Step step(RequestResponsePair exchange, JsonNode json, boolean lists) {
        String function = json.path(0).asText();
        boolean write = function.equals(lists ? "append" : "w");
        exchange.require(
                json.size() == 3 && (write || function.equals("r")),
                json,
                lists ? "an operation such as [\"r\",1,[5]]" : "an operation such as [\"r\",1,5]");
        int key = (int) exchange.integer(json.path(1));
        JsonNode value = json.path(2);
        if (lists && !write) {
            List<Long> list =
                    exchange.list(value).valueStream().map(exchange::integer).toList();
            if (Set.copyOf(list).size() < list.size()) {
                throw exchange.wrong("%s returned key %d = %s, which has an element twice."
                        .formatted(exchange.node(), key, MessageJson.shown(list)));
            }
            return new Step(false, key, list.isEmpty() ? NOTHING : list.getLast(), list);
        }
        return new Step(write, key, value.isNull() ? NOTHING : exchange.integer(value), List.of());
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
