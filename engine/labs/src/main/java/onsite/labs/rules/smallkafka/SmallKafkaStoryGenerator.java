package onsite.labs.rules.smallkafka;

import static onsite.labs.rules.smallkafka.PartitionedLogModel.SESSION;
import static onsite.labs.rules.smallkafka.PartitionedLogModel.SLACK;
import static onsite.labs.rules.smallkafka.SmallKafkaRules.DONE;
import static onsite.labs.rules.smallkafka.SmallKafkaRules.LEAVE;
import static onsite.labs.rules.smallkafka.SmallKafkaRules.MANY_KEYS;
import static onsite.labs.rules.smallkafka.SmallKafkaRules.POLL;
import static onsite.labs.rules.smallkafka.SmallKafkaRules.PUBLISH;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import onsite.labs.rules.toolkit.ScenarioSelector;
import onsite.labs.rules.toolkit.ServerCrashes;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Generates one story (test scenario) for [SmallKafkaRules]: values arrive while consumers join and leave.
final class SmallKafkaStoryGenerator {
    static final List<String> CONSUMERS = List.of("ann", "ben", "cat", "dan", "eve", "fay");

    private static final List<String> GROUPS = List.of("billing", "shipping");
    private static final List<String> EVENTS = List.of("placed", "paid", "packed", "canceled");
    private static final int PRODUCER = 1;

    /// A longer burst has no restarts, and no consumers that come and go.
    private static final int EVENTFUL_MAX = 130;

    /// Time for a response, with a sync or two.
    private static final int RESPONSE = 25;

    private enum Scenario {
        FEW_KEYS,
        MANY_KEYS
    }

    private record Consumer(String group, String name) {}

    private final StoryRandom random;
    private final int stage;
    private final WorkloadAndFaultBuilder story = new WorkloadAndFaultBuilder();
    private final List<Consumer> active = new ArrayList<>();
    private final List<Consumer> gone = new ArrayList<>();
    private List<String> groups = GROUPS;
    private int at = 10;
    private int keys;

    SmallKafkaStoryGenerator(StoryRandom random, int stage) {
        this.random = random;
        this.stage = stage;
    }

    Story of(int size) {
        keys = random.logUniform(1, 14);
        if (ScenarioSelector.forSize(size, Scenario.values()) == Scenario.MANY_KEYS && random.nextInt(3) > 0) {
            for (int key = 1; key <= MANY_KEYS; key++) {
                ask(PRODUCER, PUBLISH, "order-" + key, "placed-" + key);
            }
        }
        publish(1 + random.nextInt(size));
        for (int i = stage > 1 && size > 8 ? random.nextInt(6) : 0; i >= 0; i--) {
            join();
        }
        for (int i = 0; i < size; i++) {
            step();
        }
        if (stage == 4 && random.nextInt(3) > 0) {
            crash();
            publish(random.nextInt(4));
        }
        if (random.oneIn(16)) {
            // Offsets and values outlast a quiet period, even in a group without members.
            active.forEach(this::consume);
            for (var member : List.copyOf(active)) {
                if (stage > 1 && random.nextBoolean()) {
                    leave(member);
                }
            }
            at += random.logUniform(3_000, 30_000);
            publish(random.nextInt(3));
        }
        settle();
        return story.build(1, random.storySeed());
    }

    /// Inserts many values, and in some stories as many keys, groups, calls of `done`, restarts or membership changes.
    /// Its groups are new, so they stay within the limit on consumers.
    Story burst(Story other, int start, int count) {
        at = start;
        groups = List.of("billing-0", "billing-1");
        keys = random.pick(List.of(1, 1, 8, count + 1));
        int style = random.nextInt(count > EVENTFUL_MAX ? 3 : stage == 4 ? 5 : 4);
        var first = new Consumer(groups.getFirst(), CONSUMERS.getFirst());
        join(first);
        for (int i = 0; i <= count; i++) {
            ask(PRODUCER, PUBLISH, "order-" + (1 + i % keys), "paid-" + i);
            switch (style) {
                case 1 -> consume(first);
                case 2 -> consume(new Consumer("billing-" + i, first.name));
                case 3 -> step();
                case 4 -> crash();
                default -> {}
            }
        }
        for (int left = style == 0 ? count / 5 + 4 : 0; left > 0; left--) {
            consume(first);
        }
        for (int pass = stage == 4 ? 2 : 1; pass > 0; pass--) {
            ask(PRODUCER, PUBLISH, "order-1", "packed-1");
            done(first);
            List.of(0, 1, count, count + 1).forEach(it -> consume(new Consumer("billing-" + it, first.name)));
            if (pass > 1) {
                crash();
            }
        }
        settle();
        Story longer = other.withBurst(start, at - start, story.requests());
        story.addAll(longer.faults());
        return longer.with(longer.requests(), story.faults());
    }

    private void consume(Consumer consumer) {
        poll(consumer);
        ask(consumer, DONE, consumer.group, consumer.name, 0, -1);
    }

    private void settle() {
        if (active.isEmpty()) {
            join();
        }
        rounds(stage == 1 ? 1 : ConsumerGroup.ROUNDS + 1);
    }

    private void step() {
        if (active.isEmpty()) {
            join();
        }
        Consumer consumer = random.pick(active);
        // Each stage unlocks more of the cases below.
        int choices = switch (stage) {
            case 1 -> 6;
            case 2 -> 10;
            case 3 -> 12;
            default -> 14;
        };
        switch (random.nextInt(choices)) {
            case 0 -> publish(1 + random.nextInt(4));
            case 1 -> join();
            case 2 -> poll(consumer);
            case 3, 4, 5 -> {
                poll(consumer);
                for (int i = random.nextInt(3); i >= 0; i--) {
                    done(consumer);
                }
            }
            case 6 -> leave(random.nextInt(5) > 0 || gone.isEmpty() ? consumer : gone.getLast());
            case 7 -> done(gone.isEmpty() ? consumer : random.pick(gone));
            case 8 -> rounds(1 + random.nextInt(ConsumerGroup.ROUNDS + 1));
            case 9 -> handOver(consumer);
            case 10, 11 -> fallSilent(consumer);
            default -> crash();
        }
    }

    private void publish(int count) {
        for (int i = 0; i < count; i++) {
            int key = 1 + random.nextInt(keys);
            ask(PRODUCER, PUBLISH, "order-" + key, random.pick(EVENTS) + "-" + key);
        }
    }

    private void join() {
        String group = groups.get(random.oneIn(stage == 1 ? 2 : 5) ? 1 : 0);
        random.shuffled(stage == 1 ? CONSUMERS.subList(0, 1) : CONSUMERS).stream()
                .map(name -> new Consumer(group, name))
                .filter(it -> !active.contains(it))
                .findFirst()
                .ifPresent(this::join);
    }

    private void join(Consumer consumer) {
        gone.remove(consumer);
        active.add(consumer);
        poll(consumer);
    }

    private void leave(Consumer consumer) {
        active.remove(consumer);
        gone.add(consumer);
        ask(consumer, LEAVE, consumer.group, consumer.name);
        if (random.oneIn(4)) {
            join(consumer);
        }
    }

    /// The owner commits offsets just before its partitions move, and after they have.
    private void handOver(Consumer owner) {
        poll(owner);
        join();
        done(owner);
        rounds(1 + random.nextInt(2));
        ask(owner, DONE, owner.group, owner.name, 1 + random.nextInt(2), random.nextInt(20));
    }

    /// A consumer stops polling. Others poll just before and just after its session expires. Several may stop at
    /// once.
    private void fallSilent(Consumer sleeper) {
        rounds(random.nextInt(3));
        poll(sleeper);
        int polled = story.requests().getLast().at();
        active.remove(sleeper);
        gone.add(sleeper);
        if (!active.isEmpty() && random.oneIn(4)) {
            gone.add(active.removeLast());
        }
        boolean unnoticed = random.oneIn(4);
        if (!unnoticed) {
            at = polled + SESSION / 2;
            rounds(1);
            at = polled + SESSION - RESPONSE * (active.size() + 1) - random.logUniform(15, 200);
            rounds(1);
            done(sleeper);
        }
        if (!unnoticed && random.oneIn(4)) {
            join(sleeper);
            return;
        }
        at = Math.max(at, polled + SESSION + SLACK + RESPONSE);
        rounds(random.oneIn(3) ? 0 : random.nextInt(ConsumerGroup.ROUNDS + 3));
        if (random.oneIn(3)) {
            join(sleeper);
        }
        done(sleeper);
    }

    /// Adds a crash during a request that changes state, or right after it.
    private void crash() {
        if (active.isEmpty() || random.nextBoolean()) {
            publish(1);
        } else {
            Consumer consumer = random.pick(active);
            poll(consumer);
            done(consumer);
        }
        int crash = random.moment(story.requests().getLast().at(), 30);
        int until = crash + random.logUniform(1, 600);
        story.add(random.crash(crash, until, ServerCrashes.SERVER));
        at = until + random.pause();
        if (!active.isEmpty() && random.nextBoolean()) {
            done(random.pick(active));
        }
        if (!active.isEmpty() && random.oneIn(3)) {
            gone.add(active.removeFirst());
        }
    }

    private void rounds(int count) {
        for (int i = 0; i < count; i++) {
            Collections.shuffle(active, random);
            active.forEach(this::poll);
        }
    }

    private void poll(Consumer consumer) {
        ask(consumer, POLL, consumer.group, consumer.name);
    }

    /// [SmallKafkaRules#completed] turns the numbers into a partition and an offset.
    private void done(Consumer consumer) {
        int back = random.oneIn(4) ? 1 + random.nextInt(2) : 0;
        ask(consumer, DONE, consumer.group, consumer.name, back, random.nextInt(20));
    }

    private void ask(Consumer consumer, String method, Object... arguments) {
        int place = GROUPS.indexOf(consumer.group) * CONSUMERS.size() + CONSUMERS.indexOf(consumer.name);
        ask(GROUPS.contains(consumer.group) ? PRODUCER + 1 + place : PRODUCER, method, arguments);
    }

    /// Adds a request, occasionally concurrent with the next one.
    private void ask(int client, String method, Object... arguments) {
        story.request(at, client, ServerCrashes.SERVER, method, arguments);
        at += random.oneIn(8) ? random.nextInt(3) : RESPONSE;
    }
}
