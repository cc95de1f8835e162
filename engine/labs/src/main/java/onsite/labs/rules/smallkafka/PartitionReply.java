package onsite.labs.rules.smallkafka;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import onsite.labs.world.CompletedRequest;

/// One partition's entry in a broker's reply.
record PartitionReply(int partition, int offset, List<String> values) {
    static final int PARTITIONS = 4;

    private static final int OFFSET_MAX = 1 << 30;

    /// Parses the reply to a poll, sorted by partition. Empty if it's malformed.
    static Optional<List<PartitionReply>> all(CompletedRequest poll) {
        if (!(poll.result() instanceof List<?> entries)) {
            return Optional.empty();
        }
        var all = new TreeMap<Integer, PartitionReply>();
        for (Object each : entries) {
            if (each instanceof List<?> entry && entry.size() == 3) {
                values(entry).flatMap(values -> of(entry, values)).ifPresent(it -> all.put(it.partition, it));
            }
        }
        return Optional.of(List.copyOf(all.values())).filter(it -> it.size() == entries.size());
    }

    /// Parses the reply to a publish, which has no values. Empty if it's malformed.
    static Optional<PartitionReply> position(CompletedRequest publish) {
        return publish.result() instanceof List<?> pair && pair.size() == 2 ? of(pair, List.of()) : Optional.empty();
    }

    /// Inside another slice, Go's empty slice can become null.
    private static Optional<List<String>> values(List<?> entry) {
        if (entry.get(2) instanceof List<?> all && all.stream().allMatch(String.class::isInstance)) {
            return Optional.of(all.stream().map(String::valueOf).toList());
        }
        return entry.get(2) == null ? Optional.of(List.of()) : Optional.empty();
    }

    private static Optional<PartitionReply> of(List<?> entry, List<String> values) {
        return entry.get(0) instanceof Long partition
                        && entry.get(1) instanceof Long offset
                        && partition >= 0
                        && partition < PARTITIONS
                        && offset > -OFFSET_MAX
                        && offset < OFFSET_MAX
                ? Optional.of(new PartitionReply(partition.intValue(), offset.intValue(), values))
                : Optional.empty();
    }
}
