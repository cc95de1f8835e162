package onsite.labs.rules.storage;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import onsite.labs.world.LabRules;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Generates stories (test scenarios) for the LSM tree and B-tree labs, with one request at a time.
final class TreeStoryGenerator {
    static final int KEYS_MAX = 1_200;

    /// The minimum writes between planned restarts. They outlast an idle period, so timers get to run.
    private static final int LIFE_MIN = 40;

    private enum Scenario {
        SMALL,
        SMALL_OR_UNEVEN,
        UNEVEN,
        PHASES,
        RESTARTS,
        OLD_FILES,
        LARGE;

        static Scenario forSize(int size) {
            return switch (size) {
                case 2, 3 -> SMALL;
                case 4 -> SMALL_OR_UNEVEN;
                case 5 -> UNEVEN;
                case 10 -> RESTARTS;
                case 12 -> OLD_FILES;
                case 13 -> LARGE;
                default -> PHASES;
            };
        }
    }

    private final StoryRandom random;
    private final StoreStoryBuilder story;
    private final boolean removes;
    private final int style;

    private TreeStoryGenerator(StoryRandom random, boolean removes) {
        this.random = random;
        this.story = new StoreStoryBuilder(random);
        this.removes = removes;
        this.style = random.nextInt(4);
    }

    /// @param removes whether clients remove keys
    /// @param unmerged whether the store may skip compaction, which requires shorter stories
    static Story of(StoryRandom random, int size, boolean removes, boolean unmerged) {
        var stories = new TreeStoryGenerator(random, removes);
        boolean reclaims = removes && !unmerged;
        Scenario scenario = Scenario.forSize(size);
        if (scenario == Scenario.UNEVEN || (scenario == Scenario.SMALL_OR_UNEVEN && random.nextBoolean())) {
            stories.uneven();
        } else if (scenario == Scenario.SMALL || scenario == Scenario.SMALL_OR_UNEVEN) {
            stories.small(3 * size - 3);
        } else if (scenario == Scenario.RESTARTS && reclaims && random.nextBoolean()) {
            stories.batches();
        } else if (scenario == Scenario.RESTARTS && random.nextBoolean()) {
            stories.shortLives(reclaims ? 640 : 400);
        } else if (scenario == Scenario.OLD_FILES && reclaims && random.nextBoolean()) {
            stories.thinOut(random.nextInt(150, 300));
        } else if (scenario == Scenario.OLD_FILES && unmerged) {
            stories.revisions();
        } else if (scenario == Scenario.LARGE) {
            switch (reclaims ? random.nextInt(4) : 0) {
                case 0 -> stories.large(unmerged ? 800 : KEYS_MAX);
                case 1 -> stories.overwrites();
                case 2 -> stories.queue();
                default -> stories.refill();
            }
        } else {
            stories.phases(random.logUniform(40, unmerged ? 300 : 50 * size));
        }
        return stories.checked(size);
    }

    /// The store writes so little between two restarts that it never seems time for a new file.
    static Story trickle() {
        var stories = new TreeStoryGenerator(new StoryRandom(1), false);
        for (int i = 0; i < 760; i++) {
            if (i > 0 && i % LIFE_MIN == 0) {
                stories.story.restart();
            }
            stories.story.put("k" + i, 20, 25);
        }
        return stories.checked(LabRules.SIZE_MIN);
    }

    /// A store of the largest size loses keys, and their tombstones pass through merges of every size.
    ///
    /// @param busy how many keys get new values meanwhile
    static Story aging(int busy) {
        var stories = new TreeStoryGenerator(new StoryRandom(busy), true);
        int keys = 700;
        for (int i = 0; i < 2_000; i++) {
            if (i >= keys && i % 32 == 0) {
                stories.story.ask("remove", job(busy + i / 32));
            } else {
                stories.story.put(job(i < keys ? i : i % busy), 95, 100);
            }
        }
        return stories.checked(LabRules.SIZE_MIN);
    }

    /// A store loses all its keys, and gets new ones. On the way, cold scans cover ranges that never had a key, and
    /// one that ends where the removed keys begin.
    ///
    /// @param removes if false, the store only fills
    static Story drained(int keys, boolean removes) {
        var stories = new TreeStoryGenerator(new StoryRandom(keys), removes);
        StoreStoryBuilder story = stories.story;
        IntStream.range(0, keys).forEach(it -> story.put(job(it), 95, 100));
        IntStream.range(2, removes ? keys : 0).forEach(it -> story.ask("remove", job(it)));
        for (String start : List.of("a", job(0).substring(0, 19), job(keys - 1), "x")) {
            story.restart();
            story.ask("scan", start, start.length() < 20 ? start + "2" : "k");
        }
        if (removes) {
            IntStream.range(0, 2).forEach(it -> story.ask("remove", job(it)));
            story.restart();
            story.scanAll();
            IntStream.range(0, keys / 3).forEach(it -> story.put(job(3 * it), 95, 100));
        }
        return stories.checked(LabRules.SIZE_MIN);
    }

    /// Returns a key. Depending on the style, keys share a long prefix, differ in length, or are unordered.
    private String key(int number) {
        return style == 0 ? "k" + number : longKey(number);
    }

    private String longKey(int number) {
        long scattered = (number + 1) * 0x9E3779B97F4A7C15L;
        return style == 1
                ? String.format(Locale.ROOT, "%020d", scattered >>> 1).substring(2) + "-x"
                : "customer-" + (10_000_000_000L + number);
    }

    private void small(int count) {
        for (int i = 0; i < count; i++) {
            String key = "k" + (8 + random.nextInt(4));
            if (removes && random.oneIn(4)) {
                story.ask("remove", key);
            } else {
                story.put(key, 4, 8);
            }
            sometimesRead(3);
        }
    }

    /// Each phase goes through the keys in its own order, and mostly puts or mostly removes.
    private void phases(int writes) {
        int keys = random.nextBoolean() ? writes : random.logUniform(12, writes);
        int phases = 1 + random.nextInt(3);
        int lengthMin = random.oneIn(4) ? 4 : 85;
        for (int phase = 0; phase < phases; phase++) {
            int order = random.nextInt(4);
            double removals = !removes ? 0 : phase == 1 && random.nextBoolean() ? 0.9 : 0.15;
            for (int i = 0; i < writes / phases; i++) {
                int place = order < 2 ? random.nextInt(keys) : i % keys;
                String key = key(order == 3 ? keys - 1 - place : place);
                if (random.nextDouble() < removals) {
                    story.ask("remove", removals > 0.5 ? key : story.anyKey());
                } else {
                    story.put(key, lengthMin, 100);
                }
                sometimesRead(7);
                if (random.oneIn(100)) {
                    story.restart();
                }
            }
        }
    }

    /// Puts tiny entries next to huge ones, so that half of a page's keys can be nearly all of its bytes. That
    /// takes about as many of each as huge ones fill a page, usually one of 1,024 bytes.
    private void uneven() {
        int count = random.oneIn(4) ? random.nextInt(4, 22) : random.nextInt(9, 13);
        List<String> tiny = "bcdefghijklmnopqrstuvwx"
                .chars()
                .limit(count)
                .mapToObj(Character::toString)
                .toList();
        tiny.forEach(key -> story.put(key, 1, 1));
        String side = random.nextBoolean() ? "a" : "y";
        int lengthMin = random.oneIn(4) ? 100 : 80;
        for (int i = 0; i < count + 2; i++) {
            story.put(side + (1_000_000_000_000_000_000L + i), lengthMin, 100);
        }
        if (random.nextBoolean()) {
            story.scanAll();
            tiny.forEach(key -> story.put(key, 100, 100));
        }
    }

    /// The store grows, and restarts too often to rely on in-memory counters.
    private void shortLives(int writes) {
        int life = random.nextBoolean() ? LIFE_MIN : 2 * LIFE_MIN;
        for (int i = 0; i < writes; i++) {
            if (i > 0 && i % life == 0) {
                story.restart();
            }
            story.put(longKey(i * 517 % writes), 90, 100);
            sometimesRead(25);
        }
    }

    /// The store fills, empties and restarts, so it has to rediscover which space it can reclaim.
    private void batches() {
        int batch = random.pick(List.of(LIFE_MIN / 2, 50, 100));
        for (int first = 0; first < 500; first += batch) {
            if (first > 0) {
                story.restart();
            }
            for (int i = 0; i < 2 * batch; i++) {
                String key = job(first + i % batch);
                if (i < batch) {
                    story.put(key, 90, 100);
                } else {
                    story.ask("remove", key);
                }
                sometimesRead(25);
            }
        }
    }

    private static String job(int number) {
        return "job-" + (1_000_000_000_000_000L + number);
    }

    /// Stores too much data to read after a restart, and too many keys to load just the keys.
    private void large(int keys) {
        int stride = random.nextBoolean() ? 1 : 517; // shares no factor with 800 or 1,200
        for (int i = 0; i < keys; i++) {
            story.put(longKey(i * stride % keys), 30, 70);
            sometimesRead(25);
        }
    }

    /// Tombstones pass through several compactions while the values they hide are still in old files.
    private void thinOut(int keys) {
        for (int i = 0; i < keys; i++) {
            story.put(key(i), 90, 100);
        }
        for (int i = 0; i < keys; i++) {
            if (random.oneIn(4)) {
                story.ask("remove", story.anyKey());
            } else {
                story.put(key(keys + random.nextInt(20)), 90, 100);
            }
            sometimesRead(15);
        }
    }

    /// Keys are overwritten or removed many files later: a dozen of the usual size, or a hundred small ones. The
    /// store has to recover the files' order after a restart, and continue it.
    private void revisions() {
        int writes = 640;
        int restart = random.nextBoolean() ? writes : random.nextInt(520, 580);
        for (int i = 0; i < writes; i++) {
            if (i == restart) {
                story.restart();
            }
            if (i % 8 == 7) {
                story.ask("remove", story.anyKey());
            } else {
                story.put(i % 2 == 0 ? longKey(i) : story.anyKey(), 70, 95);
            }
            sometimesRead(25);
        }
    }

    /// Old values add up unless the store drops them.
    private void overwrites() {
        int keys = 10 + random.nextInt(50);
        for (int i = 0; i < 900; i++) {
            story.put(key(random.nextInt(keys)), 90, 100);
            sometimesRead(25);
        }
    }

    /// New keys never land where old ones were removed.
    private void queue() {
        int length = 4 + random.nextInt(20);
        for (int i = 0; i < 700; i++) {
            story.put(job(i), 90, 100);
            story.ask("remove", job(i - length));
            sometimesRead(25);
        }
    }

    /// A tall tree loses whole branches, and then gets keys in their place.
    private void refill() {
        int keys = 400;
        for (int i = 0; i < keys; i++) {
            story.put(longKey(i), 90, 100);
        }
        int count = random.oneIn(4) ? keys : 200;
        int first = random.nextInt(keys - count + 1);
        boolean upward = random.nextBoolean();
        for (int i = 0; i < count; i++) {
            story.ask("remove", longKey(first + (upward ? i : count - 1 - i)));
            sometimesRead(15);
        }
        for (int i = 0; i < 200; i++) {
            story.put(longKey(random.nextInt(keys)), 90, 100);
            sometimesRead(15);
        }
    }

    private void sometimesRead(int oneIn) {
        if (random.oneIn(oneIn)) {
            switch (random.nextInt(8)) {
                case 0 -> story.scan(5);
                case 1 -> story.scan(40);
                default -> story.getAny();
            }
        }
    }

    /// Ends the story with a `get` and a `scan` that each come right after a restart, with cold caches.
    private Story checked(int size) {
        story.rest();
        if (size > 8) {
            story.restart();
            story.scan(5);
        }
        story.restart();
        for (int i = 0; i < (size <= 4 ? 2 : 2 * size); i++) {
            story.getAny();
        }
        story.scanAll();
        return story.story();
    }
}
