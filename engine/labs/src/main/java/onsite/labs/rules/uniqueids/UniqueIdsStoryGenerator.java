package onsite.labs.rules.uniqueids;

import java.util.List;
import onsite.labs.rules.toolkit.ScenarioSelector;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Generates one story (test scenario) for [UniqueIdsRules]. Most of it targets one server, because an ID repeats when
/// a burst, a crash and a clock jump come close together.
final class UniqueIdsStoryGenerator {
    static final String NEW_ID = "newId";
    static final int SERVERS = 3;
    static final int IDS_MAX = 2_000;

    /// The maximum clock skew, in milliseconds.
    static final int BEHIND_MAX = 3_000;

    private static final int CLIENTS = 16;
    private static final int RESTARTS_MAX = 300;

    private enum Scenario {
        FEW_IDS,
        CRASH_LOOP,
        RUSH
    }

    private final StoryRandom random;
    private final boolean sorted;
    private final String target;
    private final WorkloadAndFaultBuilder story = new WorkloadAndFaultBuilder();
    private int at;

    UniqueIdsStoryGenerator(StoryRandom random, boolean sorted) {
        this.random = random;
        this.sorted = sorted;
        this.target = random.server(SERVERS);
        this.at = random.oneIn(4) ? 2_000 - random.pause() : 10 + random.pause();
    }

    Story story(int size) {
        Scenario scenario = ScenarioSelector.forSize(size, Scenario.values());
        if (scenario == Scenario.RUSH) {
            rush();
        } else if (scenario == Scenario.CRASH_LOOP && sorted && random.nextBoolean()) {
            crashLoop();
        } else {
            for (int i = 0; i < size; i++) {
                step();
            }
        }
        if (random.oneIn(4)) {
            story.cutOff(1, at + 1_000, random.server(SERVERS));
        }
        boolean later = sorted && random.oneIn(4);
        return story.build(SERVERS, random.storySeed(), later ? ClientRequest.toEach(SERVERS, 1, NEW_ID) : List.of());
    }

    /// Inserts many IDs, each in its own millisecond or not, or many restarts, some of them during a recovery. The
    /// clock may jump back to where they began.
    Story burst(Story into, int start, int count) {
        at = start;
        boolean restarts = !sorted && count <= RESTARTS_MAX && random.nextBoolean();
        int gap = restarts ? 40 : random.pick(List.of(0, 1, 12));
        for (int i = 0; i < count; i++) {
            ask(target);
            at += gap;
            if (restarts) {
                story.crash(at, ++at, target);
                if (random.oneIn(8)) {
                    at += 1 + random.nextInt(25);
                    story.crash(at, ++at, target);
                }
            }
        }
        at += random.pause() + (gap == 0 ? count / 4 : 0);
        if (sorted && random.nextBoolean()) {
            story.fault(Fault.Kind.CLOCK, at, at + 5_000, Math.min(at - start, BEHIND_MAX), target);
        }
        if (random.nextBoolean()) {
            crash();
        }
        burst();
        Story.names(SERVERS).forEach(this::ask);
        Story longer = into.withBurst(start, at - start, story.requests());
        story.addAll(longer.faults());
        return longer.with(longer.requests(), story.faults());
    }

    private void step() {
        switch (random.nextInt(8)) {
            case 0 -> Story.names(SERVERS).forEach(this::ask);
            case 1 -> ask(random.server(SERVERS));
            case 2 -> burst();
            default -> ask(target);
        }
        at += random.pause();
        if (random.oneIn(4) && story.faults().size() < 4) {
            injectFaults();
        }
    }

    private void burst() {
        for (int left = random.nextBoolean() ? 2 : CLIENTS; left > 0; left--) {
            ask(target);
        }
    }

    /// Requests enough IDs to exhaust a counter's bits, a reserved block, or a small range of random numbers.
    private void rush() {
        Story.names(SERVERS).forEach(this::ask);
        at += 20;
        if (sorted && random.nextBoolean()) {
            story.fault(Fault.Kind.CLOCK, at, at + 30_000, BEHIND_MAX, target);
        }
        int most = IDS_MAX - 3 * SERVERS - CLIENTS;
        int atOnce = random.nextBoolean() ? 1 : 4;
        for (int left = random.oneIn(3) ? most : random.logUniform(60, 1_100); left > 0; left--) {
            at += left % atOnce == 0 ? 1 : 0;
            ask(target);
        }
        at += random.pause();
        crash();
        burst();
        Story.names(SERVERS).forEach(this::ask);
    }

    /// Each restart may push a server's IDs into the future, while another one's clock is behind.
    private void crashLoop() {
        for (int left = UniqueIdsRules.CRASHES_MAX; left >= 0; left--) {
            ask(target);
            at += 30;
            if (left > 0) {
                story.crash(at, ++at, target);
            }
        }
        String other = random.server(SERVERS);
        story.fault(Fault.Kind.CLOCK, at, at + 2 * UniqueIdsRules.ROUGHLY, BEHIND_MAX, other);
        at += UniqueIdsRules.ROUGHLY + 1;
        ask(other);
    }

    private void injectFaults() {
        boolean jumps = sorted && random.nextInt(3) > 0;
        if (jumps) {
            int left = BEHIND_MAX
                    - story.faults().stream()
                            .filter(it -> it.kind() == Fault.Kind.CLOCK && it.lasts(at))
                            .mapToInt(Fault::amount)
                            .sum();
            if (left > 0) {
                int by = random.oneIn(4) ? left : random.logUniform(1, left);
                story.fault(Fault.Kind.CLOCK, at, at + random.logUniform(100, 5_000), by, target);
            }
        }
        if (!jumps || random.nextBoolean()) {
            crash();
        }
    }

    private void crash() {
        int until = at + random.pause();
        story.crash(at, until, target);
        at = until + (random.nextBoolean() ? 0 : random.pause());
    }

    /// Clients take turns, because one whose server crashed waits for half a second.
    private void ask(String server) {
        story.request(at, 1 + story.requests().size() % CLIENTS, server, NEW_ID);
    }
}
