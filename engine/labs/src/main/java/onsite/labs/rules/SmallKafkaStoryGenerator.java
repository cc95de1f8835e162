package onsite.labs.rules;

import static onsite.labs.rules.PartitionedLogModel.SESSION;
import static onsite.labs.rules.PartitionedLogModel.SLACK;
import static onsite.labs.rules.SmallKafkaRules.DONE;
import static onsite.labs.rules.SmallKafkaRules.LEAVE;
import static onsite.labs.rules.SmallKafkaRules.MANY_KEYS;
import static onsite.labs.rules.SmallKafkaRules.POLL;
import static onsite.labs.rules.SmallKafkaRules.PUBLISH;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Story;

/// Generates one story (test scenario) for [SmallKafkaRules]: values arrive while consumers join and leave.
final class SmallKafkaStoryGenerator {
    static final List<String> CONSUMERS = List.of("ann", "ben", "cat", "dan", "eve", "fay");

    private static final List<String> GROUPS = List.of("billing", "shipping");
    private static final List<String> EVENTS = List.of("placed", "paid", "packed", "canceled");
    private static final int PRODUCER = 1;

    /// Time for a response, with a sync or two.
    private static final int RESPONSE = 25;

    private record Consumer(String group, String name) {}

    private final Random random;
    private final int stage;
    private final List<ClientRequest> requests = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    private final List<Consumer> active = new ArrayList<>();
    private final List<Consumer> gone = new ArrayList<>();
    private int at = 10;
    private int keys;

    SmallKafkaStoryGenerator(Random random, int stage) {
        this.random = random;
        this.stage = stage;
    }

    Story of(int size) {
        keys = RandomRequests.logUniform(random, 1, 14);
        if (size == 13 && random.nextInt(3) > 0) {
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
        if (active.isEmpty()) {
            join();
        }
        rounds(stage == 1 ? 1 : ConsumerGroup.ROUNDS + 1);
        return new Story(1, RandomRequests.seed(random), requests, faults, List.of());
    }

    private void step() {
        if (active.isEmpty()) {
            join();
        }
        Consumer consumer = FaultGenerators.any(random, active);
        switch (random.nextInt(stage == 1 ? 6 : stage == 2 ? 10 : stage == 3 ? 12 : 14)) {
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
            case 7 -> done(gone.isEmpty() ? consumer : FaultGenerators.any(random, gone));
            case 8 -> rounds(1 + random.nextInt(ConsumerGroup.ROUNDS + 1));
            case 9 -> handOver(consumer);
            case 10, 11 -> fallSilent(consumer);
            default -> crash();
        }
    }

    private void publish(int count) {
        for (int i = 0; i < count; i++) {
            int key = 1 + random.nextInt(keys);
            ask(PRODUCER, PUBLISH, "order-" + key, FaultGenerators.any(random, EVENTS) + "-" + key);
        }
    }

    private void join() {
        String group = GROUPS.get(random.nextInt(stage == 1 ? 2 : 5) == 0 ? 1 : 0);
        var names = new ArrayList<>(stage == 1 ? CONSUMERS.subList(0, 1) : CONSUMERS);
        Collections.shuffle(names, random);
        names.stream()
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
        if (random.nextInt(4) == 0) {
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
        int polled = requests.getLast().at();
        active.remove(sleeper);
        gone.add(sleeper);
        if (!active.isEmpty() && random.nextInt(4) == 0) {
            gone.add(active.removeLast());
        }
        boolean unnoticed = random.nextInt(4) == 0;
        if (!unnoticed) {
            at = polled + SESSION / 2;
            rounds(1);
            at = polled + SESSION - RESPONSE * (active.size() + 1) - RandomRequests.logUniform(random, 15, 200);
            rounds(1);
            done(sleeper);
        }
        if (!unnoticed && random.nextInt(4) == 0) {
            join(sleeper);
            return;
        }
        at = Math.max(at, polled + SESSION + SLACK + RESPONSE);
        rounds(random.nextInt(3) == 0 ? 0 : random.nextInt(ConsumerGroup.ROUNDS + 3));
        if (random.nextInt(3) == 0) {
            join(sleeper);
        }
        done(sleeper);
    }

    /// Adds a crash during a request that changes state, or right after it.
    private void crash() {
        if (active.isEmpty() || random.nextBoolean()) {
            publish(1);
        } else {
            Consumer consumer = FaultGenerators.any(random, active);
            poll(consumer);
            done(consumer);
        }
        int crash = FaultGenerators.moment(random, requests.getLast().at(), 30);
        int until = crash + RandomRequests.logUniform(random, 1, 600);
        faults.add(FaultGenerators.crash(random, crash, until, Downtime.SERVER));
        at = until + RandomRequests.pause(random);
        if (!active.isEmpty() && random.nextBoolean()) {
            done(FaultGenerators.any(random, active));
        }
        if (!active.isEmpty() && random.nextInt(3) == 0) {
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
        int back = random.nextInt(4) == 0 ? 1 + random.nextInt(2) : 0;
        ask(consumer, DONE, consumer.group, consumer.name, back, random.nextInt(20));
    }

    private void ask(Consumer consumer, String method, Object... arguments) {
        int place = GROUPS.indexOf(consumer.group) * CONSUMERS.size() + CONSUMERS.indexOf(consumer.name);
        ask(PRODUCER + 1 + place, method, arguments);
    }

    /// Adds a request, occasionally concurrent with the next one.
    private void ask(int client, String method, Object... arguments) {
        requests.add(ClientRequest.of(at, client, Downtime.SERVER, method, arguments));
        at += random.nextInt(8) == 0 ? random.nextInt(3) : RESPONSE;
    }
}
