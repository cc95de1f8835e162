package onsite.labs.rules.onlyonewriter;

import static onsite.labs.rules.onlyonewriter.LeaseChecker.FREE;
import static onsite.labs.rules.onlyonewriter.LeaseChecker.LEASE;
import static onsite.labs.rules.onlyonewriter.LeaseRules.ACQUIRE;
import static onsite.labs.rules.onlyonewriter.LeaseRules.LOCK;
import static onsite.labs.rules.onlyonewriter.LeaseRules.READ;
import static onsite.labs.rules.onlyonewriter.LeaseRules.RELEASE;
import static onsite.labs.rules.onlyonewriter.LeaseRules.RENEW;
import static onsite.labs.rules.onlyonewriter.LeaseRules.REPORT;
import static onsite.labs.rules.onlyonewriter.LeaseRules.WRITE;

import java.util.ArrayList;
import java.util.List;
import onsite.labs.rules.toolkit.ScenarioSelector;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Generates one story (test scenario) for [LeaseRules]. Workers take turns with the lock, while rivals try to get it
/// and former holders wake up. It tracks what a correct program would do, to aim at lease expiries; the checks don't
/// rely on that.
final class LeaseStoryGenerator {
    private enum Scenario {
        FEW_HOLDERS,
        MANY_RENEWALS,
        MANY_HOLDERS
    }

    /// Time for a response, with a sync or two.
    private static final int RESPONSE = 25;

    private final StoryRandom random;
    private final boolean writes;
    private final boolean crashes;
    private final boolean repeatsTexts;
    private final WorkloadAndFaultBuilder story = new WorkloadAndFaultBuilder();
    private final List<Integer> former = new ArrayList<>();
    private int at;
    private int clients;
    private int drafts;
    private int holder;
    private int leasedAt;
    private int startedAt;

    LeaseStoryGenerator(StoryRandom random, boolean writes, boolean crashes) {
        this.random = random;
        this.writes = writes;
        this.crashes = crashes;
        this.repeatsTexts = random.oneIn(4);
        this.startedAt = crashes ? 0 : -FREE;
        this.at = 10 + random.pause();
    }

    Story story(int servers, int size) {
        Scenario scenario = ScenarioSelector.forSize(size, Scenario.values());
        if (scenario == Scenario.MANY_HOLDERS) {
            for (int left = random.logUniform(9, 110); left > 0; left--) {
                acquire();
                write(holder);
                release();
            }
            crash(anyServer());
        }
        for (int turns = scenario == Scenario.FEW_HOLDERS ? 1 + size / 3 : 2; turns > 0; turns--) {
            turn(scenario == Scenario.MANY_RENEWALS ? random.logUniform(1, 25) : 0);
        }
        lastTurn();
        if (writes && random.oneIn(3)) {
            story.cutOff(1 + random.nextInt(at), at + LEASE, REPORT);
        }
        return story.build(servers, random.storySeed());
    }

    /// Inserts many holders, renewals, rivals, writes or restarts, with new workers. Then the first of them wakes up.
    Story burst(Story into, int start, int count) {
        at = start + FREE + RESPONSE;
        clients = into.requests().stream().mapToInt(ClientRequest::client).max().orElse(0);
        drafts = into.requests().size();
        acquire();
        int first = holder;
        write(first);
        int kind = random.nextInt(crashes ? 5 : writes ? 4 : 3);
        if (kind > 0) {
            nextHolder();
        }
        for (int i = 0; i < count; i++) {
            at += RESPONSE;
            switch (kind) {
                case 0 -> nextHolder();
                case 1 -> renew();
                case 2 -> rival();
                case 3 -> write(holder);
                default -> {
                    crash(anyServer());
                    nextHolder();
                }
            }
        }
        at += 2 * RESPONSE;
        if (random.nextBoolean()) {
            crash(anyServer());
        }
        read();
        write(first);
        ask(first, RENEW);
        ask(first, RELEASE);
        fallAsleep();
        lastTurn();
        Story longer = into.withBurst(start, at + FREE - start, story.requests());
        story.addAll(longer.faults());
        return longer.with(longer.requests(), story.faults());
    }

    private void nextHolder() {
        at += RESPONSE;
        release();
        at += RESPONSE;
        acquire();
        write(holder);
    }

    private void turn(int renewals) {
        acquire();
        for (int i = 0; i < renewals; i++) {
            at += 300 + random.nextInt(600);
            renew();
        }
        for (int steps = random.nextInt(writes ? 9 : 5); steps > 0; steps--) {
            at += random.pause();
            step();
        }
        at += random.pause();
        if (random.oneIn(3)) {
            release();
        } else {
            fallAsleep();
        }
    }

    /// Former holders write right after the new one, or after a crash during its write.
    private void lastTurn() {
        acquire();
        at += RESPONSE;
        write(holder);
        at += 1 + random.nextInt(RESPONSE + 10);
        if (random.nextBoolean()) {
            crash(REPORT);
        }
        at += random.oneIn(16) ? 12 * LEASE : 0; // the longest pause, which probes stretch
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            read();
            at += RESPONSE;
            wakeUp();
            at += RESPONSE;
        }
        read();
    }

    private void step() {
        switch (random.nextInt(crashes ? 10 : writes ? 8 : 4)) {
            case 0 -> {
                if (random.nextBoolean()) {
                    nearTheEnd();
                }
                renew();
            }
            case 1 -> rival();
            case 2, 3 -> wakeUp();
            case 4, 5, 6 -> write(holder);
            case 7 -> read();
            default -> crash(anyServer());
        }
    }

    private void acquire() {
        at = Math.max(at, startedAt + FREE + 1);
        if (holder > 0) {
            former.add(holder);
        }
        holder = ++clients;
        ask(holder, ACQUIRE);
        leasedAt = at;
        if (random.oneIn(4)) {
            at += random.nextInt(3);
            rival();
        }
    }

    private void renew() {
        ask(holder, RENEW);
        leasedAt = at;
    }

    private void release() {
        at += RESPONSE;
        ask(holder, RELEASE);
        at += random.nextBoolean() ? 3 : RESPONSE;
    }

    private void fallAsleep() {
        if (random.nextInt(3) > 0) {
            nearTheEnd();
            rival();
        }
        if (random.oneIn(4)) {
            // The lease has expired, but the worker may renew it, and then nobody else may get the lock.
            at = Math.max(at, leasedAt + LEASE + random.nextInt(random.oneIn(4) ? 8 * LEASE : LEASE));
            renew();
            at += random.nextInt(random.nextBoolean() ? RESPONSE : LEASE);
            rival();
            leasedAt = at;
        }
        at = Math.max(at, leasedAt + FREE + (crashes ? RESPONSE : 1) + random.pause());
    }

    private void nearTheEnd() {
        at = Math.max(at, leasedAt + LEASE - 3 - random.logUniform(1, 100));
    }

    private void rival() {
        ask(++clients, ACQUIRE);
    }

    /// A former holder carries on as if nothing had happened.
    private void wakeUp() {
        if (former.isEmpty()) {
            return;
        }
        int worker = random.nextBoolean() ? former.getLast() : random.pick(former);
        switch (random.nextInt(writes ? 5 : 2)) {
            case 0 -> ask(worker, RENEW);
            case 1 -> ask(worker, RELEASE);
            default -> write(worker);
        }
    }

    private void write(int worker) {
        if (writes) {
            ask(worker, WRITE, "draft " + (repeatsTexts && random.nextBoolean() ? drafts : ++drafts));
        }
    }

    private void read() {
        if (writes) {
            ask(++clients, READ);
        }
    }

    private String anyServer() {
        return random.nextBoolean() ? LOCK : REPORT;
    }

    private void crash(String server) {
        if (crashes) {
            int until = at + random.pause();
            story.crash(at, until, server);
            startedAt = server.equals(LOCK) ? until : startedAt;
            at = until;
        }
    }

    private void ask(int client, String method, Object... arguments) {
        story.request(at, client, LeaseRules.serverFor(method), method, arguments);
    }
}
