package onsite.labs.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.DiskEvent;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.Measurement;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;

/// The write-ahead log lab. Stage 1 has crashes, stage 2 torn writes, stage 3 a space limit, stage 4 a full disk, and
/// stage 5 many clients and a slow disk.
record PowerFailureRules(int stage) implements StoreRules {
    private static final int KEYS = 12;
    private static final int FEW_CLIENTS = 3;
    private static final int CROWD = 40;

    /// The extra latency that makes a sync take 100 ms.
    private static final int SLOWEST = 100 - SimulatedRun.SYNC_MILLISECONDS;

    @Override
    public Story story(Random random, int size) {
        var story = new StoreStoryBuilder(random);
        boolean crowded = stage >= 5 && size % 5 == 1;
        if (crowded) {
            crowd(story, random, 1 + size / 6);
        } else if (size == 13 && stage >= 3 && random.nextInt(4) == 0) {
            sessions(story, random);
        } else if (size == 8 && stage >= 3) {
            turnover(story, random);
        } else if (size > (stage >= 3 ? 8 : 12)) {
            mixed(story, random, RandomRequests.logUniform(random, 50, 160), true);
        } else {
            mixed(story, random, size, random.nextInt(4) == 0);
        }
        int end = story.now();
        if (crowded || random.nextInt(5) == 0) {
            int extra = crowded ? SLOWEST : RandomRequests.logUniform(random, 10, SLOWEST);
            story.add(Kind.SLOW_DISK, 1, end + PATIENCE, extra);
        }
        if (stage >= 4 && random.nextInt(3) > 0) {
            fill(story, random, end);
        }
        story.rest();
        story.restart();
        List<String> keys = story.keys();
        keys.stream().skip(Math.max(0, keys.size() - 2 * KEYS)).forEach(it -> story.ask("get", it));
        return story.story();
    }

    /// Adds periods with a full disk, often with room for some more records, but not for a copy of everything.
    private static void fill(StoreStoryBuilder story, Random random, int end) {
        int at = 1 + random.nextInt(end);
        while (at < end) {
            int until = at + RandomRequests.logUniform(random, 30, 2_000);
            int room = random.nextInt(3) == 0 ? random.nextInt(30) : random.nextInt(1_200);
            story.add(Kind.FULL_DISK, at, until, room);
            at = until + 1 + random.nextInt(end);
        }
    }

    private static String key(int number, boolean large) {
        return (large ? "account-100000000" : "k") + number;
    }

    private static void mixed(StoreStoryBuilder story, Random random, int count, boolean large) {
        int keys = count > 20 ? random.nextInt(KEYS / 2, KEYS + 1) : 1 + random.nextInt(3);
        int clients = random.nextBoolean() ? 1 : FEW_CLIENTS;
        for (int i = 0; i < count; i++) {
            if (i > 0 && random.nextInt(Math.max(12, 2 * count)) == 0) {
                story.restart();
            }
            if (clients > 1) {
                story.next(1 + random.nextInt(clients), RandomRequests.logUniform(random, 1, 80));
            }
            any(story, random, key(1 + random.nextInt(keys), large), large);
        }
    }

    private static void any(StoreStoryBuilder story, Random random, String key, boolean large) {
        int roll = random.nextInt(large ? 12 : 7);
        if (roll == 0) {
            story.ask("remove", key);
        } else if (roll <= 2) {
            story.ask("get", key);
        } else {
            story.put(key, large ? 80 : 4, large ? 100 : 8);
        }
    }

    /// Puts and removes many short-lived keys, so that leftovers of removed ones add up.
    private static void sessions(StoreStoryBuilder story, Random random) {
        int open = 2 + random.nextInt(6);
        for (int i = 100; i < 400; i++) {
            story.put(key(i, true), 4, 40);
            story.ask("remove", key(i - open, true));
        }
    }

    /// Removes keys for good, and reads each soon after a restart, to catch a cleanup that reuses an interrupted
    /// one's leftovers. The end is long enough to check space.
    private static void turnover(StoreStoryBuilder story, Random random) {
        int batch = FaultGenerators.any(random, List.of(1, 2, 3, 6, 6));
        int keys = 5 * KEYS;
        story.put(key(0, true), 90, 100);
        for (int next = batch; next <= keys; next += batch) {
            IntStream.range(next - batch, next).forEach(it -> story.put(key(it + 1, true), 90, 100));
            IntStream.range(next - batch, next).forEach(it -> story.ask("remove", key(it, true)));
            if (next % KEYS == 0 && next < keys) {
                story.restart();
                IntStream.range(next - KEYS, next).forEach(it -> story.ask("get", key(it, true)));
            }
        }
    }

    private static void crowd(StoreStoryBuilder story, Random random, int rounds) {
        boolean large = random.nextBoolean();
        for (int i = 0; i < rounds * CROWD; i++) {
            story.next(1 + i % CROWD, random.nextInt(3));
            any(story, random, key(1 + random.nextInt(KEYS), large), large);
        }
    }

    @Override
    public Set<Kind> faults() {
        return stage == 1 ? Set.of(Kind.CRASH) : Set.of(Kind.CRASH, Kind.TORN, Kind.REORDERED);
    }

    @Override
    public boolean allows(Fault fault) {
        return faults().contains(fault.kind())
                || (fault.kind() == Kind.SLOW_DISK && fault.amount() <= SLOWEST)
                || (fault.kind() == Kind.FULL_DISK && stage >= 4);
    }

    @Override
    public boolean allows(ClientRequest request) {
        return !request.method().equals("scan") && request.client() <= (stage >= 5 ? CROWD : FEW_CLIENTS);
    }

    @Override
    public Stream<Optional<RuleViolation>> excesses(DiskCostChecker costs) {
        return Stream.of(
                costs.writes(600, 4_000), costs.files(8), stage >= 3 ? costs.spaceByBytes(2, 4_000) : Optional.empty());
    }

    @Override
    public int stories() {
        return stage >= 3 ? 720 : 1_200;
    }

    @Override
    public List<Measurement> measurements() {
        Story story = steady();
        var all = new ArrayList<Measurement>();
        all.add(AmplificationBenchmark.ofWrites(story));
        all.add(new Measurement(
                "Syncs per 100 writes",
                "",
                story,
                run -> 100.0
                        * new DiskCostChecker(run).uses(DiskEvent.Kind.SYNC).count()
                        / run.answers().size()));
        all.add(StandardMeasurements.responseTime(story));
        return all;
    }

    /// Returns a workload in which each client writes as fast as it gets replies.
    private Story steady() {
        var story = new StoreStoryBuilder(new Random(1));
        int clients = stage >= 5 ? CROWD : FEW_CLIENTS;
        for (int i = 0; i < 240; i++) {
            story.next(1 + i % clients, 0);
            story.put(key(i % KEYS, true), 50, 50);
        }
        return story.story();
    }
}
