package onsite.labs.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.Story;

/// Generates one story (test scenario) for [OldPriceRules]: readers and writers that race on one product.
final class OldPriceStoryGenerator {
    private static final String DB = PriceDatabase.NAME;
    private static final String CACHE = PriceCache.NAME;

    /// The database has no pie at first.
    private static final List<String> PRODUCTS = List.of("tea", "tea", "jam", "pie");

    private final Random random;
    private final int stage;
    private final List<String> servers = new ArrayList<>(Story.names(3));
    private final String product;
    private final List<ClientRequest> requests = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    private int at = 10;
    private int changes;

    OldPriceStoryGenerator(Random random, int stage) {
        this.random = random;
        this.stage = stage;
        this.product = FaultGenerators.any(random, PRODUCTS);
        Collections.shuffle(servers, random);
    }

    Story calm(int size) {
        for (int i = 0; i < size; i++) {
            at += RandomRequests.logUniform(random, 1, 900);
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

    /// Returns the benchmark workload: 1,000 reads in 40 seconds, three in four of them for tea, and a change every
    /// four seconds.
    Story load() {
        for (int i = 0; i < 1_000; i++) {
            at += 40;
            String server = "n" + (1 + i % 3);
            ask(server, OldPriceRules.PRICE, i % 200 == 1 ? "pie" : i % 4 == 1 ? "jam" : "tea");
            if (i % 100 == 70) {
                change(server, i % 300 == 170 ? "jam" : i % 300 == 70 ? "tea" : "pie");
            }
        }
        return new Story(3, 1, requests, List.of(), List.of());
    }

    private void anything() {
        String what = random.nextInt(6) == 0 ? FaultGenerators.any(random, PRODUCTS) : product;
        int choice = random.nextInt(12);
        if (choice < 7) {
            ask(anyServer(), OldPriceRules.PRICE, what);
        } else if (choice < 11) {
            change(anyServer(), what);
        } else {
            ask(CACHE, PriceCache.RESTART);
        }
    }

    /// Adds concurrent readers, for long enough that the cached price expires.
    private void crowds() {
        int gap = RandomRequests.logUniform(random, 150, 2_000);
        for (int round = 0; round < 7; round++) {
            int spread = RandomRequests.logUniform(random, 1, 80);
            for (int left = 2 + random.nextInt(3); left > 0; left--) {
                at += random.nextInt(spread);
                read(anyServer());
            }
            at += gap;
            if (random.nextInt(5) == 0) {
                anything();
                at += 300;
            }
        }
    }

    /// Adds a few concurrent requests, some of them with a delayed message.
    private void tangle() {
        maybeFill();
        for (int left = 3 + random.nextInt(5); left > 0; left--) {
            at += RandomRequests.logUniform(random, 1, 200);
            anything();
            String server = requests.getLast().server();
            if (!server.equals(CACHE) && random.nextBoolean()) {
                delay(server, at + random.nextInt(100), RandomRequests.logUniform(random, 30, 900));
            }
        }
        watch(RandomRequests.logUniform(random, 200, 1_500));
    }

    private void slowWriter() {
        maybeFill();
        int by = FaultGenerators.delay(random);
        change(servers.get(0), product);
        delay(servers.get(0), at + FaultGenerators.any(random, List.of(0, 10, 30)), by);
        int over = at + by;
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            at += RandomRequests.logUniform(random, 5, 100 + by / 2);
            anything();
        }
        watch(Math.max(0, over - at) + 200);
    }

    /// Changes the price while a read of the old one is in flight; others may begin to load the new one.
    private void slowReader() {
        int by = random.nextBoolean() ? random.nextInt(200, 700) : FaultGenerators.longDelay(random);
        String reader = servers.get(0);
        read(reader);
        delay(reader, at + (stage == 1 ? 0 : FaultGenerators.any(random, List.of(8, 40, 40))), by);
        int over = at + by + 60;
        at += random.nextInt(30, 90);
        change(servers.get(random.nextInt(4) == 0 ? 0 : 1), product);
        at += random.nextInt(100, 130);
        if (random.nextInt(3) == 0) {
            ask(CACHE, PriceCache.RESTART);
        }
        if (random.nextInt(3) > 0) {
            at = Math.max(at, over - RandomRequests.logUniform(random, 20, 200));
            read(FaultGenerators.any(random, List.of(reader, servers.get(2))));
        }
        at = Math.max(at, over);
        watch(200);
    }

    private void readerCrashes() {
        read(servers.get(0));
        crash(servers.get(0), at + random.nextInt(8, 90));
        at += RandomRequests.logUniform(random, 10, 300);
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
        int gap = FaultGenerators.any(random, List.of(450, 900, PriceChecker.STALE_MAX + 200));
        for (int until = at + PriceChecker.STALE_MAX + 100; at < until; ) {
            at += gap;
            read(servers.get(1));
        }
    }

    /// The old price reaches the cache late, so its TTL starts long after the change.
    private void lateFillAndNoDelete() {
        String reader = servers.get(1);
        read(reader);
        int by = FaultGenerators.longDelay(random);
        faults.add(Fault.of(Kind.LATE, at + 40, at + 130, by, DB, reader));
        if (random.nextInt(3) == 0) {
            int fill = at + by + 40;
            faults.add(Fault.of(Kind.LATE, fill, fill + 90, FaultGenerators.longDelay(random), reader, CACHE));
        }
        at += random.nextInt(30, 60);
        change(servers.get(0), product);
        crash(servers.get(0), at + random.nextInt(15, 60));
        at += PriceChecker.STALE_MAX + 30;
        read(anyServer());
    }

    /// The old price is still in flight when its reader has restarted and loads the new one.
    private void fillFromBeforeTheCrash() {
        String reader = servers.get(0);
        int first = at;
        int by = random.nextInt(400, FaultGenerators.LATE_MAX);
        read(reader);
        faults.add(
                random.nextBoolean()
                        ? Fault.of(Kind.LATE, at + 40, at + 130, by, reader, CACHE)
                        : Fault.of(Kind.LATE, at + 40, at + 130, by, DB, reader));
        faults.add(Fault.crash(at + 130, at + random.nextInt(140, 300), reader));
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
        int until = from + FaultGenerators.any(random, List.of(15, 50, 100, 100));
        Fault fault = switch (stage == 1 ? 0 : random.nextInt(7)) {
            case 0 -> Fault.of(Kind.LATE, from, until, by, server, DB);
            case 1, 2 -> Fault.of(Kind.LATE, from, until, by, DB, server);
            case 3, 4 -> Fault.of(Kind.LATE, from, until, by, server, CACHE);
            case 5 -> Fault.of(Kind.LATE, from, until, by, CACHE, server);
            default -> Fault.of(Kind.PAUSE, from, from + by, 0, server);
        };
        if (faults.stream().noneMatch(it -> it.servers().equals(fault.servers()) && it.overlaps(from, until))) {
            faults.add(fault);
        }
    }

    private void crash(String server, int time) {
        faults.add(Fault.crash(time, time + RandomRequests.logUniform(random, 10, 5_000), server));
    }

    private String anyServer() {
        return FaultGenerators.any(random, servers);
    }

    private void read(String server) {
        ask(server, OldPriceRules.PRICE, product);
    }

    /// Prices go up and down, and never repeat.
    private void change(String server, String what) {
        ask(server, OldPriceRules.CHANGE, what, (2 + random.nextInt(4)) + "." + (10 + changes++));
    }

    private void ask(String server, String method, Object... arguments) {
        requests.add(ClientRequest.of(at, requests.size() + 1, server, method, arguments));
    }

    private Story story() {
        return new Story(
                3,
                RandomRequests.seed(random),
                requests,
                faults,
                RandomRequests.toEach(3, 1, OldPriceRules.PRICE, product));
    }
}
