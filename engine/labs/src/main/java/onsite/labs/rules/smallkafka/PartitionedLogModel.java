package onsite.labs.rules.smallkafka;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.exercise.text.HumanFormat;
import onsite.labs.rules.smallkafka.ConsumerGroup.Member;
import onsite.labs.rules.toolkit.PossibleStatesChecker.Next;
import onsite.labs.rules.toolkit.ServerCrashes;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.JsonValues;
import onsite.labs.world.RuleViolation;

/// The model of a correct broker, which defines the allowed replies. The broker chooses the partition of each key and
/// of each consumer, so the model learns both from its replies.
record PartitionedLogModel(ServerCrashes downtime, int stage) {
    /// The session timeout: the milliseconds for which a poll keeps a consumer in its group.
    static final int SESSION = 2_000;

    /// How many milliseconds n1 may be late in expiring a session.
    static final int SLACK = 250;

    static final State EMPTY = new State(Collections.nCopies(PartitionReply.PARTITIONS, List.of()), Map.of(), Map.of());

    private static final int BATCH = 5;

    /// @param keys the partition of each
    record State(List<List<String>> partitions, Map<String, Integer> keys, Map<String, ConsumerGroup> groups) {
        State appended(int partition, String key, String value) {
            var values = new ArrayList<>(partitions.get(partition));
            values.add(value);
            var longer = new ArrayList<>(partitions);
            longer.set(partition, values);
            var known = new TreeMap<>(keys);
            known.put(key, partition);
            return new State(longer, known, groups);
        }

        ConsumerGroup group(CompletedRequest answer) {
            return groups.getOrDefault(answer.argument(0), ConsumerGroup.NEW);
        }

        State with(CompletedRequest answer, ConsumerGroup group) {
            var all = new TreeMap<>(groups);
            all.put(answer.argument(0), group);
            return new State(partitions, keys, all);
        }
    }

    Next<State> next(State state, CompletedRequest answer) {
        return switch (answer.method()) {
            case SmallKafkaRules.PUBLISH -> publish(state, answer);
            case SmallKafkaRules.POLL -> answer.isOk() ? poll(state, answer) : leave(state, answer);
            case SmallKafkaRules.DONE -> done(state, answer);
            default -> leave(state, answer);
        };
    }

    private static Next<State> publish(State state, CompletedRequest answer) {
        String key = answer.argument(0);
        String value = answer.argument(1);
        Integer home = state.keys.get(key);
        if (!answer.isOk()) {
            return Next.anyOf(IntStream.range(0, PartitionReply.PARTITIONS)
                    .filter(it -> home == null || home == it)
                    .mapToObj(it -> state.appended(it, key, value))
                    .toList());
        }
        PartitionReply position = PartitionReply.position(answer).orElseThrow();
        int partition = position.partition();
        if (home != null && home != partition) {
            return Next.wrong(
                    "The key %s goes to partition %d, although its earlier values are in partition %d.",
                    JsonValues.text(key), partition, home);
        }
        int length = state.partitions.get(partition).size();
        return position.offset() == length
                ? Next.of(state.appended(partition, key, value))
                : Next.wrong(
                        "%s gets offset %d, although partition %d had %s before it.",
                        JsonValues.text(value), position.offset(), partition, HumanFormat.count(length, "value"));
    }

    /// Removes a consumer from its group. Also used for a poll that a crash interrupts, which may have revoked the
    /// consumer's partitions.
    private static Next<State> leave(State state, CompletedRequest answer) {
        String consumer = answer.argument(1);
        return Next.of(state.with(answer, state.group(answer).without(consumer)));
    }

    private boolean mayBeOut(Member member, CompletedRequest answer) {
        return (stage > 2 && answer.end() >= member.start() + SESSION)
                || downtime.firstCrash(member.start(), answer.end()).isPresent();
    }

    private boolean isOut(Member member, CompletedRequest answer) {
        return (stage > 2 && answer.start() > member.end() + SESSION + SLACK) || hasCrashedSince(member, answer);
    }

    /// Whether n1 crashed since the member's last poll. Requests and replies each take a millisecond.
    private boolean hasCrashedSince(Member member, CompletedRequest answer) {
        return downtime.firstCrash(member.end() - 1, answer.start()).isPresent();
    }

    private Next<State> poll(State state, CompletedRequest answer) {
        String consumer = answer.argument(1);
        List<PartitionReply> entries = PartitionReply.all(answer).orElseThrow();
        if (stage == 1 && entries.size() < PartitionReply.PARTITIONS) {
            return Next.wrong("%s's poll returns %d of the 4 partitions.", consumer, entries.size());
        }
        ConsumerGroup group = state.group(answer);
        boolean changes = !group.members().containsKey(consumer);
        for (var member : state.group(answer).members().entrySet()) {
            changes |= mayBeOut(member.getValue(), answer);
            group = isOut(member.getValue(), answer) ? group.without(member.getKey()) : group;
        }
        for (PartitionReply entry : entries) {
            var owner = group.owner(entry.partition()).filter(it -> !it.getKey().equals(consumer));
            if (owner.isPresent()) {
                Member former = owner.get().getValue();
                if (!mayBeOut(former, answer)) {
                    return Next.wrong(
                            "%s gets partition %d, although %s still owns it.",
                            consumer, entry.partition(), owner.get().getKey());
                }
                group = group.with(owner.get().getKey(), former.without(entry.partition()));
            }
            Optional<String> wrong = wrongValues(state, answer, entry);
            if (wrong.isPresent()) {
                return Next.wrong(wrong.get());
            }
        }
        Set<Integer> owned = entries.stream().map(PartitionReply::partition).collect(Collectors.toSet());
        group = group.with(consumer, new Member(answer.start(), answer.end(), owned));
        group = changes ? group.unsettled() : group.polledBy(consumer);
        return group.unfairness()
                .map(it -> Next.<State>wrong(
                        "The members of %s haven't changed for three rounds, but %s.", answer.argument(0), it))
                .orElse(Next.of(state.with(answer, group)));
    }

    private static Optional<String> wrongValues(State state, CompletedRequest answer, PartitionReply entry) {
        String consumer = answer.argument(1);
        int offset = state.group(answer).offset(entry.partition());
        if (entry.offset() != offset) {
            return Optional.of("%s gets partition %d starting at offset %d, although %s is at offset %d."
                    .formatted(consumer, entry.partition(), entry.offset(), answer.argument(0), offset));
        }
        List<String> next = state.partitions.get(entry.partition()).stream()
                .skip(offset)
                .limit(BATCH)
                .toList();
        if (next.equals(entry.values())) {
            return Optional.empty();
        }
        int same = 0;
        while (same < Math.min(next.size(), entry.values().size())
                && next.get(same).equals(entry.values().get(same))) {
            same++;
        }
        if (same == BATCH) {
            return Optional.of("%s gets %d values from partition %d, and the limit is 5."
                    .formatted(consumer, entry.values().size(), entry.partition()));
        }
        return Optional.of(RuleViolation.format(
                "At offset %d of partition %d, %s gets %s instead of %s.",
                offset + same, entry.partition(), consumer, valueAt(entry.values(), same), valueAt(next, same)));
    }

    private static String valueAt(List<String> values, int index) {
        return index < values.size() ? JsonValues.text(values.get(index)) : "nothing";
    }

    private Next<State> done(State state, CompletedRequest answer) {
        String consumer = answer.argument(1);
        int partition = answer.request().number(2);
        ConsumerGroup group = state.group(answer);
        Member member = group.members().get(consumer);
        String done = "%s's “done” for partition %d, although".formatted(consumer, partition);
        boolean counts = !answer.isOk() || answer.returned(true);
        if (member == null || !member.partitions().contains(partition)) {
            String why = group.owner(partition)
                    .filter(it -> !isOut(it.getValue(), answer))
                    .map(it -> it.getKey() + " owns it")
                    .orElse(consumer + " no longer owns it");
            return counts ? Next.wrong("n1 accepts " + done + " " + why + ".") : Next.of(state);
        }
        if (!counts) {
            return mayBeOut(member, answer)
                    ? Next.of(state)
                    : Next.wrong("n1 rejects " + done + " " + consumer + " owns it.");
        }
        if (isOut(member, answer)) {
            String since = hasCrashedSince(member, answer) ? "since the crash" : "for 2 seconds";
            return Next.wrong("n1 accepts %s %s hasn't polled %s.", done, consumer, since);
        }
        return Next.of(
                state.with(answer, group.movedTo(partition, answer.request().number(3))));
    }
}
