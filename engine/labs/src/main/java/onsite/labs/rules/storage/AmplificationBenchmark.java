package onsite.labs.rules.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import onsite.catalog.file.TextResource;
import onsite.labs.world.BaselineResult;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.JsonValues;
import onsite.labs.world.Measurement;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Measures a store's write, read and space amplification.
///
/// The LSM tree and the B-tree get the same workload. `bench/amplification.py` runs it on RocksDB and SQLite, and
/// writes `amplification.json`.
final class AmplificationBenchmark {
    /// Results from real storage engines.
    ///
    /// @param load the CRC-32 of the requests that the `systems` got, one per line
    record Real(long load, List<BaselineResult> systems) {}

    static final Real REAL = real();

    private static final int KEYS = 1_000;
    private static final int KEY_DIGITS = 12;
    private static final int VALUE_DIGITS = 50;
    private static final String PREFIX = "key-";
    private static final int PAIR_BYTES = PREFIX.length() + KEY_DIGITS + VALUE_DIGITS;

    /// The state of a Lehmer random number generator, which is easy to reproduce in any language.
    private long state = 1;

    private AmplificationBenchmark() {}

    private static Real real() {
        return JsonValues.read(TextResource.read(AmplificationBenchmark.class, "amplification.json"), Real.class);
    }

    static List<Measurement> all() {
        Story load = load();
        return List.of(
                ofWrites(load),
                new Measurement("Read amplification", "×", load, AmplificationBenchmark::read),
                new Measurement(
                        "Space amplification",
                        "×",
                        load,
                        run -> (double) new DiskCostChecker(run).storedAtRest() / (KEYS * PAIR_BYTES)));
    }

    static Measurement ofWrites(Story story) {
        long given = story.requests().stream()
                .filter(StoreRules::writes)
                .mapToLong(DiskCostChecker::size)
                .sum();
        return new Measurement(
                "Write amplification", "×", story, run -> (double) new DiskCostChecker(run).written() / given);
    }

    private static double read(SimulatedRun run) {
        Map<String, Long> read = new DiskCostChecker(run).readByRequest();
        return run.answers("get").stream()
                        .map(CompletedRequest::address)
                        .mapToLong(it -> read.getOrDefault(it, 0L))
                        .average()
                        .orElse(0)
                / PAIR_BYTES;
    }

    /// Puts random keys, overwrites as many, and gets some. Restarts keep the caches small.
    static Story load() {
        var numbers = new AmplificationBenchmark();
        var story = new StoreStoryBuilder(new StoryRandom(0));
        var keys = new ArrayList<String>();
        for (int i = 0; i < 2 * KEYS; i++) {
            if (i < KEYS) {
                keys.add(PREFIX + numbers.digits(KEY_DIGITS));
            }
            story.next(1, 25);
            story.ask("put", keys.get(i < KEYS ? i : numbers.below(KEYS)), numbers.digits(VALUE_DIGITS));
        }
        story.rest();
        for (int i = 0; i < 100; i++) {
            if (i % 20 == 0) {
                story.restart();
            }
            story.ask("get", keys.get(numbers.below(KEYS)));
        }
        return story.story();
    }

    private int below(int bound) {
        state = state * 48_271 % Integer.MAX_VALUE;
        return (int) (state % bound);
    }

    private String digits(int count) {
        var digits = new StringBuilder();
        while (digits.length() < count) {
            digits.append(below(10));
        }
        return digits.toString();
    }
}
