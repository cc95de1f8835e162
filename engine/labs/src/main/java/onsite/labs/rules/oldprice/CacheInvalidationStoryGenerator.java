package onsite.labs.rules.oldprice;

import java.util.List;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Generates one story (test scenario) for [CacheInvalidationRules]: readers and writers that race on one product.
final class CacheInvalidationStoryGenerator {
    private static final String DB = PriceDatabase.NAME;
    private static final String CACHE = PriceCache.NAME;

    /// The database has no pie at first.
    private static final List<String> PRODUCTS = List.of("tea", "tea", "jam", "pie");

    /// More would take too long to check.
    private static final int CHANGES_MAX = 300;

    private final StoryRandom random;
    private final int stage;
    private final List<String> servers;
    private final String product;
    private final WorkloadAndFaultBuilder story = new WorkloadAndFaultBuilder();
    private int at = 10;
    private int changes;

    CacheInvalidationStoryGenerator(StoryRandom random, int stage) {
        this.random = random;
        this.stage = stage;
        this.product = random.pick(PRODUCTS);
        this.servers = random.shuffled(Story.names(3));
    }

    Story calm(int size) {
        for (int i = 0; i < size; i++) {
            at += random.logUniform(1, 900);
            anything();
        }
        return story();
    }

    Story aimed() {
        switch (random.nextInt(stage == 3 ? 17 : 10)) {
            case 0 -> {
                return calm(random.nextInt(4, 16));
            }
            case 1 -> crowds();
            case 2, 3, 4 -> tangle();
            case 5, 6 -> slowWriter();
            case 7, 8, 9 -> slowReader();
            case 10, 11 -> readerCrashes();
            case 12 -> writerCrashes();
            case 13 -> lateFillAndNoDelete();
            case 14, 15 -> fillFromBeforeTheCrash();
            default -> crowds();
        }
        return story();
    }

    /// Inserts `count` readers of one product, `count` products, or `count` changes of one product.
    Story burst(Story base, int from, int count) {
        // Calm stories have no faults for the burst to meet.
        Story around = base.faults().isEmpty() && random.nextBoolean()
                ? new CacheInvalidationStoryGenerator(random, stage).aimed()
                : base;
        String what = around.requests().stream()
                .filter(it -> !it.is(PriceCache.RESTART))
                .map(it -> it.argument(0))
                .findFirst()
                .orElse(product);
        int start = around.equals(base) ? from : random.pick(around.requests()).at() + random.nextInt(100);
        int plot = random.nextInt(count <= CHANGES_MAX ? 3 : 2);
        int millis = plot == 2 ? 200 * count : random.logUniform(1, plot == 0 ? 12_000 : 900);
        String one = anyServer();
        boolean spread = random.oneIn(3);
        for (int i = 0; i <= count; i++) {
            at = start + i * millis / count;
            String server = spread ? anyServer() : one;
            if (plot == 2) {
                // One client takes turns, so that changes can't starve a reader.
                story.request(at, 1, server, CacheInvalidationRules.CHANGE, what, (6 + i % 5) + "." + (10 + i));
                story.request(at, 1, anyServer(), CacheInvalidationRules.PRICE, what);
            } else {
                story.request(at, server, CacheInvalidationRules.PRICE, plot == 1 ? what + i % count : what);
            }
        }
        int clients =
                around.requests().stream().mapToInt(ClientRequest::client).max().orElse(0);
        story.replaceRequests(it -> it.by(clients + it.client()));
        return around.withBurst(start, millis, story.requests());
    }

    /// Returns the benchmark workload: 1,000 reads in 40 seconds, three in four of them for tea, and a change every
    /// four seconds.
    Story load() {
        List<String> changedInTurn = List.of("tea", "jam", "pie");
        for (int i = 0; i < 1_000; i++) {
            at += 40;
            String server = "n" + (1 + i % 3);
            story.request(at, server, CacheInvalidationRules.PRICE, productOfRead(i));
            if (i % 100 == 70) {
                change(server, changedInTurn.get((i / 100) % changedInTurn.size()));
            }
        }
        return story.build(3);
    }

    private static String productOfRead(int number) {
        if (number % 200 == 1) {
            return "pie";
        }
        return number % 4 == 1 ? "jam" : "tea";
    }

    private void anything() {
        String what = random.oneIn(6) ? random.pick(PRODUCTS) : product;
        int choice = random.nextInt(12);
        if (choice < 7) {
            story.request(at, anyServer(), CacheInvalidationRules.PRICE, what);
        } else if (choice < 11) {
            change(anyServer(), what);
        } else {
            story.request(at, CACHE, PriceCache.RESTART);
        }
    }

    /// Adds concurrent readers, for long enough that the cached price expires.
    private void crowds() {
        int gap = random.logUniform(150, 2_000);
        for (int round = 0; round < 7; round++) {
            int spread = random.logUniform(1, 80);
            for (int left = 2 + random.nextInt(3); left > 0; left--) {
                at += random.nextInt(spread);
                read(anyServer());
            }
            at += gap;
            if (random.oneIn(5)) {
                anything();
                at += 300;
            }
        }
    }

    /// Adds a few concurrent requests, some of them with a delayed message.
    private void tangle() {
        maybeFill();
        for (int left = 3 + random.nextInt(5); left > 0; left--) {
            at += random.logUniform(1, 200);
            anything();
            String server = story.requests().getLast().server();
            if (!server.equals(CACHE) && random.nextBoolean()) {
                delay(server, at + random.nextInt(100), random.logUniform(30, 900));
            }
        }
        watch(random.logUniform(200, 1_500));
    }

    private void slowWriter() {
        maybeFill();
        int by = random.delay();
        change(servers.get(0), product);
        delay(servers.get(0), at + random.pick(List.of(0, 10, 30)), by);
        int over = at + by;
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            at += random.logUniform(5, 100 + by / 2);
            anything();
        }
        watch(Math.max(0, over - at) + 200);
    }

    /// Changes the price while a read of the old one is in flight; others may begin to load the new one.
    private void slowReader() {
        int by = random.nextBoolean() ? random.nextInt(200, 700) : random.longDelay();
        String reader = servers.get(0);
        read(reader);
        if (stage > 1 && random.oneIn(4)) {
            by = holdUpFill(reader);
        } else {
            delay(reader, at + (stage == 1 ? 0 : random.pick(List.of(8, 40, 40))), by);
        }
        int over = at + by + 60;
        at += random.nextInt(30, 90);
        change(servers.get(random.oneIn(4) ? 0 : 1), product);
        at += random.nextInt(100, 130);
        if (random.oneIn(3)) {
            story.request(at, CACHE, PriceCache.RESTART);
        }
        if (random.nextInt(3) > 0) {
            at = Math.max(at, over - random.logUniform(20, 200));
            read(random.pick(List.of(reader, servers.get(2))));
        }
        at = Math.max(at, over);
        watch(200);
    }

    private void readerCrashes() {
        read(servers.get(0));
        crash(servers.get(0), at + random.nextInt(8, 90));
        at += random.logUniform(10, 300);
        read(servers.get(1));
        at += random.nextInt(30);
        read(anyServer());
        if (random.nextBoolean()) {
            change(servers.get(2), product);
        }
        at += 3_600; // and then it has to be cached again
        watch(800);
    }

    /// Crashes a writer. Readers keep coming, in case they keep the old price cached.
    private void writerCrashes() {
        read(servers.get(1));
        at += random.nextInt(100, 400);
        change(servers.get(0), product);
        crash(servers.get(0), at + random.nextInt(2, 75));
        int gap = random.pick(List.of(450, 900, PriceChecker.STALE_MAX + 200));
        for (int until = at + PriceChecker.STALE_MAX + 100; at < until; ) {
            at += gap;
            read(servers.get(1));
        }
    }

    /// The old price reaches the cache late, so its TTL starts long after the change.
    private void lateFillAndNoDelete() {
        String reader = servers.get(1);
        read(reader);
        var _ = holdUpFill(reader);
        at += random.nextInt(30, 60);
        change(servers.get(0), product);
        crash(servers.get(0), at + random.nextInt(15, 60));
        at += PriceChecker.STALE_MAX + 30;
        read(anyServer());
    }

    /// Delays add up on a price's way to the cache: the response is late, the reader may pause, and its message may be
    /// late, too.
    ///
    /// @return the total in milliseconds
    private int holdUpFill(String reader) {
        int by = random.longDelay();
        story.delay(at + 40, at + 130, by, DB, reader);
        if (random.oneIn(3)) {
            int pause = random.longDelay();
            story.fault(Kind.PAUSE, at + by + 50, at + by + 50 + pause, 0, reader);
            by += pause;
        }
        int more = random.nextBoolean() ? random.longDelay() : 0;
        if (more > 0) {
            story.delay(at + by + 40, at + by + 130, more, reader, CACHE);
        }
        return by + more;
    }

    /// The old price is still in flight when its reader has restarted and loads the new one.
    private void fillFromBeforeTheCrash() {
        String reader = servers.get(0);
        int first = at;
        int by = random.nextInt(400, Fault.DELAY_MAX);
        read(reader);
        String[] link = random.nextBoolean() ? new String[] {reader, CACHE} : new String[] {DB, reader};
        story.delay(at + 40, at + 130, by, link);
        story.crash(at + 130, at + random.nextInt(140, 300), reader);
        at += random.nextInt(40, 200);
        change(servers.get(1), product);
        at = first + by + random.nextInt(75);
        read(reader);
        at += 100;
        watch(200);
    }

    private void maybeFill() {
        if (random.nextBoolean()) {
            read(anyServer());
            at += 150;
        }
    }

    private void watch(int milliseconds) {
        for (int i = 0; i < 4; i++) {
            at += 1 + random.nextInt(milliseconds / 2);
            read(anyServer());
        }
    }

    /// Delays the server's next outgoing or incoming message, or pauses the server.
    private void delay(String server, int from, int by) {
        int until = from + random.pick(List.of(15, 50, 100, 100));
        Fault fault = switch (stage == 1 ? 0 : random.nextInt(7)) {
            case 0 -> Fault.of(Kind.LATE, from, until, by, server, DB);
            case 1, 2 -> Fault.of(Kind.LATE, from, until, by, DB, server);
            case 3, 4 -> Fault.of(Kind.LATE, from, until, by, server, CACHE);
            case 5 -> Fault.of(Kind.LATE, from, until, by, CACHE, server);
            default -> Fault.of(Kind.PAUSE, from, from + by, 0, server);
        };
        if (story.faults().stream().noneMatch(it -> it.servers().equals(fault.servers()) && it.overlaps(from, until))) {
            story.add(fault);
        }
    }

    private void crash(String server, int time) {
        story.crash(time, time + random.logUniform(10, 5_000), server);
    }

    private String anyServer() {
        return random.pick(servers);
    }

    private void read(String server) {
        story.request(at, server, CacheInvalidationRules.PRICE, product);
    }

    /// Prices go up and down, and never repeat.
    private void change(String server, String what) {
        story.request(
                at, server, CacheInvalidationRules.CHANGE, what, (2 + random.nextInt(4)) + "." + (10 + changes++));
    }

    private Story story() {
        return story.build(3, random.storySeed(), ClientRequest.toEach(3, 1, CacheInvalidationRules.PRICE, product));
    }
}
