package onsite.labs.rules.smallkafka;

import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The modeled state of one consumer group, based on the broker's replies.
///
/// @param offsets by partition; 0 if it's missing
/// @param polled the consumers that have polled in the current round
/// @param rounds since the membership last changed, up to [#ROUNDS]
record ConsumerGroup(Map<Integer, Integer> offsets, Map<String, Member> members, Set<String> polled, int rounds) {
    static final ConsumerGroup NEW = new ConsumerGroup(Map.of(), Map.of(), Set.of(), 0);

    /// The polling rounds after which the partition assignment must be balanced.
    static final int ROUNDS = 3;

    /// @param start with `end`: the time span of its latest poll
    record Member(int start, int end, Set<Integer> partitions) {
        Member without(int partition) {
            var rest = new TreeSet<>(partitions);
            rest.remove(partition);
            return new Member(start, end, rest);
        }
    }

    int offset(int partition) {
        return offsets.getOrDefault(partition, 0);
    }

    ConsumerGroup movedTo(int partition, int offset) {
        var moved = new TreeMap<>(offsets);
        moved.merge(partition, offset, Math::max);
        return new ConsumerGroup(moved, members, polled, rounds);
    }

    Optional<Map.Entry<String, Member>> owner(int partition) {
        return members.entrySet().stream()
                .filter(it -> it.getValue().partitions.contains(partition))
                .findFirst();
    }

    ConsumerGroup with(String consumer, Member member) {
        var all = new TreeMap<>(members);
        all.put(consumer, member);
        return new ConsumerGroup(offsets, all, polled, rounds);
    }

    ConsumerGroup without(String consumer) {
        var rest = new TreeMap<>(members);
        rest.remove(consumer);
        return new ConsumerGroup(offsets, rest, polled, rounds).unsettled();
    }

    /// Restarts the round count, as after a rebalance.
    ConsumerGroup unsettled() {
        return new ConsumerGroup(offsets, members, Set.of(), 0);
    }

    ConsumerGroup polledBy(String consumer) {
        var all = new TreeSet<>(polled);
        all.add(consumer);
        return all.containsAll(members.keySet())
                ? new ConsumerGroup(offsets, members, Set.of(), Math.min(ROUNDS, rounds + 1))
                : new ConsumerGroup(offsets, members, all, rounds);
    }

    /// Describes an unbalanced assignment, once the group has had time to rebalance.
    Optional<String> unfairness() {
        if (rounds < ROUNDS) {
            return Optional.empty();
        }
        Comparator<Map.Entry<String, Member>> share = Comparator.comparingInt(ConsumerGroup::share);
        var most = Collections.max(members.entrySet(), share);
        var least = Collections.min(members.entrySet(), share);
        for (int partition = 0; partition < PartitionReply.PARTITIONS; partition++) {
            if (owner(partition).isEmpty()) {
                return Optional.of("no member owns partition " + partition);
            }
        }
        if (share(most) <= share(least) + 1) {
            return Optional.empty();
        }
        return Optional.of("%s owns %d partitions, and %s owns %d"
                .formatted(most.getKey(), share(most), least.getKey(), share(least)));
    }

    private static int share(Map.Entry<String, Member> member) {
        return member.getValue().partitions.size();
    }
}
