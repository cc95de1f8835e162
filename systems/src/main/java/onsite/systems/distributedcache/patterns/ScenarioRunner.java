package onsite.systems.distributedcache.patterns;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import onsite.systems.blocks.redis.RedisNumbers;
import onsite.systems.blocks.redis.Reply;

/// A deterministic scheduler for a candidate's functions, with the real cache, a fake database, and a virtual clock.
/// Only one [LuaClient] runs at a time, one command after another, so the same program always gets the same result.
///
/// Nothing really waits. To let an hour pass, we take an hour off each key's time to live.
final class ScenarioRunner implements AutoCloseable {
    /// The program did something wrong.
    static final class Mistake extends RuntimeException {
        private final boolean dependsOnTime;

        private Mistake(String sentence, boolean dependsOnTime) {
            super(sentence);
            this.dependsOnTime = dependsOnTime;
        }

        boolean dependsOnTime() {
            return dependsOnTime;
        }
    }

    private static final class Progress {
        final int number;
        int steps;
        long wakesAt;

        Progress(int number) {
            this.number = number;
        }
    }

    /// Keys also age in real time. Scenarios stay this far away from the moment when one expires.
    static final int MARGIN_SECONDS = 4;

    private static final int ORDERS = 12;
    private static final int STEPS_MAX = 300;
    private static final int SLEEP_MILLIS_MIN = 10;
    private static final int STORY_LINES = 40;
    private static final int LINE_LENGTH_MAX = 200;

    final NamespacedKeys keys;
    final Map<String, String> database = new HashMap<>();

    /// The arguments of each call to `later`.
    final List<String> later = new ArrayList<>();

    int reads;
    int writes;
    int readMillis;
    boolean writesFail;

    private final String program;
    private final Map<LuaClient, Progress> clients = new LinkedHashMap<>();
    private final List<String> story = new ArrayList<>();
    private Random order = new Random(0);
    private long now;
    private long begunNanos;

    ScenarioRunner(int port, String program) {
        this.keys = new NamespacedKeys(port);
        this.program = program;
    }

    /// Starts over with an empty cache and an empty database.
    void reset() {
        clients.keySet().forEach(LuaClient::crash);
        clients.keySet().forEach(keys::hangUp);
        clients.clear();
        keys.deleteAll();
        database.clear();
        later.clear();
        story.clear();
        reads = 0;
        writes = 0;
        readMillis = 0;
        writesFail = false;
        now = System.currentTimeMillis();
        begunNanos = System.nanoTime();
    }

    /// Whether too little real time has passed to affect any TTL.
    boolean wasQuick() {
        return System.nanoTime() - begunNanos < MARGIN_SECONDS * 1_000_000_000L;
    }

    /// In milliseconds since 1970.
    long now() {
        return now;
    }

    /// The number of the next request.
    int nextNumber() {
        return clients.size() + 1;
    }

    List<String> story() {
        return story.subList(Math.max(0, story.size() - STORY_LINES), story.size());
    }

    void note(String line) {
        story.add(cut(line.replaceAll("\\s+", " ")));
    }

    private static String cut(String text) {
        return text.length() > LINE_LENGTH_MAX ? text.substring(0, LINE_LENGTH_MAX) + "…" : text;
    }

    private void note(LuaClient client, String what) {
        note("Request " + progress(client).number + ": " + what);
    }

    private Progress progress(LuaClient client) {
        return Objects.requireNonNull(clients.get(client));
    }

    void check(boolean right, String otherwise) {
        if (!right) {
            throw new Mistake(otherwise, true);
        }
    }

    /// Calls a function, and asserts its result.
    void expect(String expected, String function, Object... arguments) {
        expect(expected, call(function, arguments));
    }

    void expect(String expected, LuaClient client) {
        check(
                client.result().equals(expected),
                "%s returned %s instead of %s.".formatted(client.name(), cut(client.result()), expected));
    }

    /// Calls a function, and asserts its boolean result.
    void expect(boolean expected, String function, Object... arguments) {
        LuaClient client = call(function, arguments);
        if (client.saidYes() != expected) {
            expect(String.valueOf(expected), client);
        }
    }

    void pass(int seconds) {
        note(String.format(Locale.US, "%,d seconds pass.", seconds));
        advance(seconds * 1_000L);
    }

    private void advance(long millis) {
        now += millis;
        keys.age(millis);
    }

    /// Starts a function. It waits before its first command.
    LuaClient start(String function, Object... arguments) {
        var client = new LuaClient(program, function, List.of(arguments));
        clients.put(client, new Progress(nextNumber()));
        note(client, client.name());
        noteEnd(client);
        return client;
    }

    LuaClient call(String function, Object... arguments) {
        LuaClient client = start(function, arguments);
        finish(List.of(client));
        return client;
    }

    /// Interleaves the clients until all have returned.
    void finish(List<LuaClient> all) {
        var running = new ArrayList<>(all);
        running.removeIf(LuaClient::isDone);
        while (!running.isEmpty()) {
            List<LuaClient> awake = running.stream().filter(this::isAwake).toList();
            if (awake.isEmpty()) {
                var first = running.stream().map(each -> progress(each).wakesAt);
                advance(first.min(Comparator.naturalOrder()).orElseThrow() - now);
                continue;
            }
            LuaClient next = awake.get(order.nextInt(awake.size()));
            do {
                step(next);
            } while (!next.isDone() && isAwake(next) && order.nextInt(5) < 2);
            running.removeIf(LuaClient::isDone);
        }
    }

    void runUntil(LuaClient client, BooleanSupplier reached) {
        while (!client.isDone() && !reached.getAsBoolean()) {
            step(client);
        }
    }

    private boolean isAwake(LuaClient client) {
        return progress(client).wakesAt <= now;
    }

    /// Runs a scenario several times, with a different interleaving in [#finish] each time.
    void inManyOrders(Runnable scene) {
        for (int seed = 0; seed < ORDERS; seed++) {
            reset();
            order = new Random(seed);
            scene.run();
        }
    }

    /// Runs a scenario once for each point at which a client can be interrupted, from before its first command to
    /// after its last.
    void atEveryStep(Supplier<LuaClient> begin, Consumer<LuaClient> interruption) {
        boolean more = true;
        for (int steps = 0; more; steps++) {
            reset();
            LuaClient client = begin.get();
            for (int i = 0; i < steps && !client.isDone(); i++) {
                step(client);
            }
            more = !client.isDone();
            interruption.accept(client);
        }
    }

    void crash(LuaClient client) {
        if (!client.isDone()) {
            note(client, "its server crashes");
            client.crash();
            keys.hangUp(client);
        }
    }

    private void step(LuaClient client) {
        if (++progress(client).steps > STEPS_MAX) {
            throw new Mistake("%s still hasn't returned after %d calls.".formatted(client.name(), STEPS_MAX), false);
        }
        List<String> request = client.request();
        String reply = answer(client, request.getFirst(), request.subList(1, request.size()));
        note(client, describe(request) + " → " + LuaClient.text(reply));
        client.resume(reply);
        noteEnd(client);
    }

    private static String describe(List<String> request) {
        var words = new ArrayList<>(request);
        if (words.size() > 2 && words.getFirst().equals("cache") && words.get(1).matches("(?i)EVAL")) {
            words.set(2, "(your script)");
        }
        return LuaClient.readable(String.join(" ", words).replaceFirst("^cache ", ""));
    }

    private void noteEnd(LuaClient client) {
        if (!client.isDone()) {
            return;
        }
        keys.hangUp(client);
        String error = client.error();
        if (error != null && !writesFail) {
            throw new Mistake(client.name() + " failed: " + cut(error), false);
        }
        note(client, error == null ? "returns " + client.result() : "fails");
    }

    private String answer(LuaClient client, String service, List<String> words) {
        if (service.equals("cache")) {
            return keys.send(client, words);
        }
        int needed = service.equals("db.set") ? 2 : 1;
        if (words.size() != needed) {
            return Reply.error(service + " takes " + (needed == 1 ? "one argument" : "two arguments"));
        }
        String first = words.getFirst();
        switch (service) {
            case "db.get" -> {
                reads++;
                progress(client).wakesAt = now + readMillis;
                return database.containsKey(first) ? Reply.bulk(database.get(first)) : Reply.none(false);
            }
            case "db.set" -> {
                if (writesFail) {
                    return Reply.error("the database refused the write");
                }
                writes++;
                database.put(first, words.get(1));
            }
            case "sleep" -> {
                long millis =
                        RedisNumbers.whole(first.replaceFirst("\\..*", "")).orElse(0);
                progress(client).wakesAt = now + Math.clamp(millis, SLEEP_MILLIS_MIN, 3_600_000);
            }
            default -> later.add(first);
        }
        return Reply.OK;
    }

    @Override
    public void close() {
        clients.keySet().forEach(LuaClient::crash);
        keys.close();
    }
}
