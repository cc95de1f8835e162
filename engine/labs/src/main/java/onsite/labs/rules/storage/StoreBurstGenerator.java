package onsite.labs.rules.storage;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Probe;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Generates the bursts of the storage labs.
///
/// @param tree whether the store holds many keys, and has `scan`
/// @param removes whether clients remove keys
record StoreBurstGenerator(StoryRandom random, boolean tree, boolean removes) {
    private static final int COUNT_MAX = 1_200;

    /// In a longer burst of short keys, a log's overhead would far exceed the data that a store counts.
    private static final int SHORT_KEYS_MAX = 250;

    /// Each restart may leave a small file, which a store without compaction has to read.
    private static final int RESTARTS_MAX = 42;

    private enum Kind {
        OVERWRITES,
        RESTARTS,
        GROWTH,
        NO_OPS,
        QUEUE,
        DRAIN
    }

    Optional<Story> insert(Story story, int at, int count) {
        Kind kind = random.pick(Stream.of(Kind.values())
                .filter(it -> tree || (it != Kind.GROWTH && it != Kind.DRAIN))
                .filter(it -> removes || it.compareTo(Kind.NO_OPS) < 0)
                .filter(it -> it != Kind.RESTARTS || count <= RESTARTS_MAX)
                .toList());
        return count > COUNT_MAX ? Optional.empty() : Optional.of(insert(story, at, count, kind));
    }

    /// Crashes interrupt the cleanups of a small store, whose space limit leaves little room for leftovers.
    static List<Probe> crashLoops(int keys, int writes) {
        var story = new StoreStoryBuilder(new StoryRandom(1));
        IntStream.range(0, writes).forEach(it -> story.put("account-" + (100_000_000_000L + it % keys), 95, 100));
        story.rest();
        story.restart();
        story.keys().forEach(it -> story.ask("get", it));
        return Probe.crashLoops(story.story());
    }

    /// Reads a store that nobody has written to, and then puts words that could pass for markers, bounds or numbers.
    static Story oddWords(boolean tree) {
        var story = new StoreStoryBuilder(new StoryRandom(1));
        List<String> words = List.of(
                "-", "-1", "0", "007", "1e3", "commit", "del", "end", "nil", "none", "tombstone", "z".repeat(20));
        for (int round = 0; round < 3; round++) {
            words.forEach(it -> story.ask("get", it));
            if (tree) {
                story.scanAll();
            }
            if (round == 0) {
                words.forEach(it -> story.ask("put", it, it));
            } else if (round == 1) {
                IntStream.range(0, 60).forEach(it -> story.put("k" + (tree ? it : 0), 95, 100));
            }
            story.restart();
        }
        return story.story();
    }

    /// The log fills with removes alone, and the store is empty whenever it cleans up.
    Story onlyRemoves() {
        return insert(new StoreStoryBuilder(random).story(), 1, 790, Kind.NO_OPS);
    }

    private Story insert(Story story, int at, int count, Kind kind) {
        var burst = new StoreStoryBuilder(random);
        write(burst, kind, count);
        // A write that changes nothing needn't clean up, so the restart excuses the space until there are others.
        if (kind == Kind.NO_OPS || random.nextBoolean()) {
            burst.restart();
        }
        read(burst);
        burst.rest();
        burst.restart();
        read(burst);
        boolean backToBack = kind != Kind.RESTARTS && random.nextBoolean();
        List<ClientRequest> requests = burst.story().requests().stream()
                .map(it -> it.at(backToBack ? at : at + it.at()))
                .toList();
        Story longer = story.withBurst(at, burst.now(), requests);
        var last = new ArrayList<>(story.last());
        last.addAll(burst.story().last());
        return new Story(1, story.seed(), longer.requests(), longer.faults(), last);
    }

    private void write(StoreStoryBuilder burst, Kind kind, int count) {
        // Some keys sort before or after all others.
        String prefix = random.pick(List.of("-", "k", "z")).repeat(count > SHORT_KEYS_MAX || random.oneIn(2) ? 16 : 1);
        int length = kind == Kind.RESTARTS ? 8 : random.pick(List.of(4, 30, 100));
        boolean descends = random.nextBoolean();
        burst.put(prefix + 0, length, length);
        for (int i = 0; i <= count; i++) {
            int number = descends ? count + 1 - i : i + 1;
            switch (kind) {
                case OVERWRITES -> burst.put(prefix + (1 + i % 2), length, length);
                case GROWTH, DRAIN -> burst.put(prefix + number, length, length);
                case NO_OPS -> burst.ask("remove", prefix + (i == 0 && count % 2 == 0 ? 0 : 1));
                case QUEUE -> {
                    burst.put(prefix + number, length, length);
                    burst.ask("remove", prefix + (descends ? number + 1 : number - 1));
                }
                case RESTARTS -> {
                    burst.next(1, tree ? StoreRules.REST : StoreStoryBuilder.AFTER_A_WRITE); // so that timers run
                    burst.put(prefix + (1 + i % 2), length, length);
                    burst.restart();
                    burst.getAny();
                }
            }
        }
        if (kind == Kind.DRAIN) {
            burst.keys().stream().skip(1).forEach(it -> burst.ask("remove", it));
        }
    }

    private void read(StoreStoryBuilder burst) {
        List<String> keys = burst.keys();
        List.of(keys.getFirst(), keys.getLast(), burst.anyKey()).forEach(it -> burst.ask("get", it));
        if (tree) {
            burst.ask("scan", "-", "z".repeat(20));
        }
    }

    /// Whether a story stays within the limits of the tree labs.
    ///
    /// @param unmerged whether the store may skip compaction, so that every write takes space
    static boolean fits(Story story, boolean unmerged) {
        List<ClientRequest> writes =
                story.requests().stream().filter(StoreRules::writes).toList();
        var sizes = new HashMap<String, Integer>();
        writes.forEach(
                it -> sizes.merge(it.argument(0), DiskCostChecker.size(it), unmerged ? Integer::sum : Math::max));
        return writes.size() <= (unmerged ? 800 : 2_000)
                && sizes.size() <= TreeStoryGenerator.KEYS_MAX
                && sizes.values().stream().mapToInt(it -> it).sum() <= (unmerged ? 60_000 : 85_000);
    }
}
