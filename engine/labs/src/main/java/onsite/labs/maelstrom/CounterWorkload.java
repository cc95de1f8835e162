package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import onsite.linearizability.SearchBudget;

/// `g-counter` and `pn-counter`: in the end, every node has the sum of the acknowledged deltas, plus any subset of the
/// indefinite ones. Earlier reads may return anything.
final class CounterWorkload implements Workload {
    static final int DELTA_MAX = 5;

    private final int deltaMin;
    private final Random random;
    private final List<Integer> open = new ArrayList<>();
    private final Map<String, RequestResponsePair> finalReads = new TreeMap<>();
    private long sum;
    private boolean changed;

    CounterWorkload(int deltaMin, Random random) {
        this.deltaMin = deltaMin;
        this.random = random;
    }

    @Override
    public ObjectNode request(int client) {
        return random.nextBoolean()
                ? MessageJson.of("add").put("delta", random.nextInt(deltaMin, DELTA_MAX + 1))
                : MessageJson.of("read");
    }

    @Override
    public void see(RequestResponsePair exchange) {
        int delta = exchange.request().path("delta").asInt();
        if (exchange.type().equals("read")) {
            if (exchange.isOk()) {
                var _ = exchange.integer(exchange.field("value"));
            }
        } else if (exchange.isOk()) {
            sum += delta;
            changed |= delta != 0;
        } else if (exchange.outcome() == RequestResponsePair.Outcome.INDEFINITE) {
            open.add(delta);
        }
    }

    @Override
    public boolean mayLag() {
        return true;
    }

    @Override
    public List<ObjectNode> finalReads(String node) {
        return finalReads.containsKey(node) ? List.of() : List.of(MessageJson.of("read"));
    }

    @Override
    public boolean seeFinal(RequestResponsePair read) {
        if (read.isOk()) {
            finalReads.put(read.node(), read);
        }
        return read.isOk();
    }

    @Override
    public RunVerdict check(SearchBudget budget) {
        long lowest = sum + open.stream().mapToLong(delta -> Math.min(delta, 0)).sum();
        // Bit i says whether lowest + i is possible. Leaving out a negative delta adds its size.
        BigInteger possible = BigInteger.ONE;
        for (int delta : open) {
            possible = possible.or(possible.shiftLeft(Math.abs(delta)));
        }
        for (RequestResponsePair read : finalReads.values()) {
            long value = read.integer(read.field("value"));
            if (value < lowest || value >= lowest + possible.bitLength() || !possible.testBit((int) (value - lowest))) {
                String others =
                        open.isEmpty() ? "" : ", and the adds with an unknown outcome can't explain the difference";
                return RunVerdict.invalid(
                        "%s's final read returned %d, but the acknowledged deltas add up to %d%s."
                                .formatted(read.node(), value, sum, others),
                        read.line());
            }
        }
        if (!changed) {
            return RunVerdict.unknown("No add changed the counter. Raise --rate or --time-limit.");
        }
        return RunVerdict.valid(
                open.isEmpty()
                        ? "In the end, every node returned the sum of all deltas, %d.".formatted(sum)
                        : "In the end, every node returned a sum that fits the deltas.");
    }
}
