package onsite.labs.rules.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.DiskEvent;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.LabSettings;
import onsite.labs.world.Measurement;
import onsite.labs.world.Probe;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// The write-ahead log lab. Stage 1 has crashes, stage 2 torn writes, stage 3 a space limit, stage 4 a full disk, and
/// stage 5 many clients and a slow disk.
public record PowerFailureRules(int stage) implements StoreRules {
    private static final int KEYS = 12;
    private static final int FEW_CLIENTS = 3;
    private static final int CROWD = 40;

    /// The extra latency that makes a sync take 100 ms.
    private static final int SLOWEST = 100 - SimulatedRun.SYNC_MILLISECONDS;

    private enum Scenario {
        SHORT,
        LONG,
        TURNOVER,
        SESSIONS,
        CROWD
    }

    private Scenario scenario(StoryRandom random, int size) {
        if (stage < 3) {
            return size == SIZE_MAX ? Scenario.LONG : Scenario.SHORT;
        }
        return switch (size) {
            case 6 -> stage >= 5 ? Scenario.CROWD : Scenario.SHORT;
            case 8 -> Scenario.TURNOVER;
            case 9, 10, 12 -> Scenario.LONG;
            case 11 -> stage >= 5 ? Scenario.CROWD : Scenario.LONG;
            case SIZE_MAX -> random.oneIn(4) ? Scenario.SESSIONS : Scenario.LONG;
            default -> Scenario.SHORT;
        };
    }

    @Override
    public Story story(StoryRandom random, int size) {
        var story = new StoreStoryBuilder(random);
        Scenario scenario = scenario(random, size);
        boolean crowded = scenario == Scenario.CROWD;
        switch (scenario) {
            case SHORT -> mixed(story, random, size, random.oneIn(4));
            case LONG -> mixed(story, random, random.logUniform(50, 160), true);
            case TURNOVER -> turnover(story, random);
            case SESSIONS -> sessions(story, random);
            case CROWD -> crowd(story, random, 1 + size / 6);
        }
        int end = story.now();
        if (crowded || random.oneIn(5)) {
            int extra = crowded ? SLOWEST : random.logUniform(10, SLOWEST);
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
    private static void fill(StoreStoryBuilder story, StoryRandom random, int end) {
        int at = 1 + random.nextInt(end);
        while (at < end) {
            int until = at + random.logUniform(30, 2_000);
            int room = random.oneIn(3) ? random.nextInt(30) : random.nextInt(1_200);
            story.add(Kind.FULL_DISK, at, until, room);
            at = until + 1 + random.nextInt(end);
        }
    }

    private static String key(int number, boolean large) {
        return (large ? "account-100000000" : "k") + number;
    }

    private static void mixed(StoreStoryBuilder story, StoryRandom random, int count, boolean large) {
        int keys = count > 20 ? random.nextInt(KEYS / 2, KEYS + 1) : 1 + random.nextInt(3);
        int clients = random.nextBoolean() ? 1 : FEW_CLIENTS;
        for (int i = 0; i < count; i++) {
            if (i > 0 && random.nextInt(Math.max(12, 2 * count)) == 0) {
                story.restart();
            }
            if (clients > 1) {
                story.next(1 + random.nextInt(clients), random.logUniform(1, 80));
            }
            any(story, random, key(1 + random.nextInt(keys), large), large);
        }
    }

    private static void any(StoreStoryBuilder story, StoryRandom random, String key, boolean large) {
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
    private static void sessions(StoreStoryBuilder story, StoryRandom random) {
        int open = 2 + random.nextInt(6);
        for (int i = 100; i < 400; i++) {
            story.put(key(i, true), 4, 40);
            story.ask("remove", key(i - open, true));
        }
    }

    /// Removes keys for good, and reads each soon after a restart, to catch a cleanup that reuses an interrupted
    /// one's leftovers. The end is long enough to check space.
    private static void turnover(StoreStoryBuilder story, StoryRandom random) {
        int batch = random.pick(List.of(1, 2, 3, 6, 6));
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

    private static void crowd(StoreStoryBuilder story, StoryRandom random, int rounds) {
        boolean large = random.nextBoolean();
        for (int i = 0; i < rounds * CROWD; i++) {
            story.next(1 + i % CROWD, random.nextInt(3));
            any(story, random, key(1 + random.nextInt(KEYS), large), large);
        }
    }

    @Override
    public List<ClientRequest> repeats(ClientRequest first) {
        return StoreRules.writes(first) ? List.of(first, first, first.calling("get", first.argument(0))) : List.of();
    }

    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        return new StoreBurstGenerator(random, false, true).insert(story, at, count);
    }

    @Override
    public List<Probe> extremes(SimulatedRun calm) {
        var probes = new ArrayList<>(stage < 3 ? List.of() : StoreBurstGenerator.crashLoops(KEYS / 2, 400));
        probes.add(Probe.of(StoreBurstGenerator.oddWords(false)));
        probes.add(Probe.of(new StoreBurstGenerator(new StoryRandom(1), false, true).onlyRemoves()));
        if (stage > 3) {
            Stream.of(300, 700, 1_200).map(PowerFailureRules::squeezed).forEach(probes::add);
            probes.add(uneven());
        }
        if (stage > 4) {
            Stream.of("put", "get", "remove", "put get", "put remove").forEach(it -> probes.add(rush(it, false)));
            probes.add(rush("put", true));
        }
        return probes;
    }

    /// A crowd sends the same requests for one key. In a mixed one, a kind that has its own sync is too rare to hurt.
    ///
    /// @param methods the clients take turns with them
    private static Probe rush(String methods, boolean full) {
        var story = new StoreStoryBuilder(new StoryRandom(1));
        IntStream.range(0, KEYS).forEach(it -> story.put(key(it, true), 95, 100));
        story.add(Kind.SLOW_DISK, story.now(), story.now() + 3 * PATIENCE, SLOWEST);
        if (full) {
            story.add(Kind.FULL_DISK, story.now(), story.now() + 3 * PATIENCE, 0);
        }
        String[] turns = methods.split(" ");
        for (int i = 0; i < 2 * CROWD; i++) {
            story.next(1 + i % CROWD, 1);
            if (turns[i % turns.length].equals("put")) {
                story.put(key(0, true), 95, 100);
            } else {
                story.ask(turns[i % turns.length], key(0, true));
            }
        }
        return Probe.of(story.story());
    }

    /// The room left is often enough for the short records of a cleanup, but not for the two long ones.
    private static Probe uneven() {
        var random = new StoryRandom(1);
        var story = new StoreStoryBuilder(random);
        IntStream.range(0, KEYS).forEach(it -> story.put("k" + it, it == 5 ? 100 : 4, it == 5 ? 100 : 8));
        for (int i = 1; i <= 240; i++) {
            int room = random.nextInt(130, 450);
            story.add(Kind.FULL_DISK, story.now(), story.now() + StoreStoryBuilder.AFTER_A_WRITE - 1, room);
            story.put("k2", 95, 100);
            if (i % 15 == 0) {
                story.restart();
                story.keys().forEach(it -> story.ask("get", it));
            }
        }
        return Probe.of(story.story());
    }

    /// Each put finds room for itself, but not for a cleanup. Then a key is removed, and the log has to shrink again.
    private static Probe squeezed(int room) {
        var story = new StoreStoryBuilder(new StoryRandom(room));
        for (int i = 0; i < 8 * KEYS; i++) {
            if (i >= KEYS && i < 6 * KEYS) {
                story.add(Kind.FULL_DISK, story.now(), story.now() + StoreStoryBuilder.AFTER_A_WRITE - 1, room);
            } else if (i == 6 * KEYS) {
                story.ask("remove", key(0, true));
                story.restart();
                story.keys().forEach(it -> story.ask("get", it));
            }
            story.put(key(i % KEYS, true), 95, 100);
        }
        return Probe.of(story.story());
    }

    @Override
    public LabSettings settings() {
        return StoreRules.settings(stage >= 3 ? 720 : 1_200, stage == 1 ? Set.of(Kind.CRASH) : POWER_FAILURES);
    }

    @Override
    public boolean allows(Fault fault) {
        return StoreRules.super.allows(fault)
                || (fault.kind() == Kind.SLOW_DISK && fault.amount() <= SLOWEST)
                || (fault.kind() == Kind.FULL_DISK && stage >= 4);
    }

    @Override
    public boolean allows(ClientRequest request) {
        return !request.is("scan") && request.client() <= (stage >= 5 ? CROWD : FEW_CLIENTS);
    }

    @Override
    public Stream<Optional<RuleViolation>> excesses(DiskCostChecker costs) {
        return Stream.of(
                costs.writes(600, 4_000), costs.files(8), stage >= 3 ? costs.spaceByBytes(2, 4_000) : Optional.empty());
    }

    @Override
    public List<Measurement> measurements() {
        Story story = steady();
        var syncs = new Measurement("Syncs per 100 writes", "", story, PowerFailureRules::syncs);
        return List.of(AmplificationBenchmark.ofWrites(story), syncs, Measurement.responseTime(story));
    }

    private static double syncs(SimulatedRun run) {
        long syncs = new DiskCostChecker(run).uses(DiskEvent.Kind.SYNC).count();
        return 100.0 * syncs / run.answers().size();
    }

    /// Returns a workload in which each client writes as fast as it gets replies.
    private Story steady() {
        var story = new StoreStoryBuilder(new StoryRandom(1));
        int clients = stage >= 5 ? CROWD : FEW_CLIENTS;
        for (int i = 0; i < 240; i++) {
            story.next(1 + i % clients, 0);
            story.put(key(i % KEYS, true), 50, 50);
        }
        return story.story();
    }
}
