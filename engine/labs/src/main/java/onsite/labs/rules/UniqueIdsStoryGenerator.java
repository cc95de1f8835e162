package onsite.labs.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Story;

/// Generates one story (test scenario) for [UniqueIdsRules]. Most of it targets one server, because an ID repeats when
/// a burst, a crash and a clock jump come close together.
final class UniqueIdsStoryGenerator {
    static final String NEW_ID = "newId";
    static final int SERVERS = 3;

    /// The maximum clock skew, in milliseconds.
    static final int BEHIND_MAX = 3_000;

    private static final int CLIENTS = 16;
    private static final int IDS_MAX = 2_000;

    /// The size value that selects stories with hundreds of IDs.
    private static final int LONG = 13;

    private final Random random;
    private final boolean sorted;
    private final String target;
    private final List<ClientRequest> requests = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    private int at;

    UniqueIdsStoryGenerator(Random random, boolean sorted) {
        this.random = random;
        this.sorted = sorted;
        this.target = RandomRequests.anyServer(random, SERVERS);
        this.at = random.nextInt(4) == 0 ? 2_000 - RandomRequests.pause(random) : 10 + RandomRequests.pause(random);
    }

    Story story(int size) {
        if (size == LONG) {
            rush();
        } else if (size == LONG - 1 && sorted && random.nextBoolean()) {
            crashLoop();
        } else {
            for (int i = 0; i < size; i++) {
                step();
            }
        }
        if (random.nextInt(4) == 0) {
            faults.add(Fault.of(Fault.Kind.CUT, 1, at + 1_000, 0, RandomRequests.anyServer(random, SERVERS)));
        }
        boolean later = sorted && random.nextInt(4) == 0;
        return new Story(
                SERVERS,
                RandomRequests.seed(random),
                requests,
                faults,
                later ? RandomRequests.toEach(SERVERS, 1, NEW_ID) : List.of());
    }

    private void step() {
        switch (random.nextInt(8)) {
            case 0 -> Story.names(SERVERS).forEach(this::ask);
            case 1 -> ask(RandomRequests.anyServer(random, SERVERS));
            case 2 -> burst();
            default -> ask(target);
        }
        at += RandomRequests.pause(random);
        if (random.nextInt(4) == 0 && faults.size() < 4) {
            trouble();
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
            faults.add(Fault.of(Fault.Kind.CLOCK, at, at + 30_000, BEHIND_MAX, target));
        }
        int most = IDS_MAX - 2 * SERVERS - CLIENTS;
        int atOnce = random.nextBoolean() ? 1 : 4;
        for (int left = random.nextInt(3) == 0 ? most : RandomRequests.logUniform(random, 60, 1_100);
                left > 0;
                left--) {
            at += left % atOnce == 0 ? 1 : 0;
            ask(target);
        }
        at += RandomRequests.pause(random);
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
                faults.add(Fault.crash(at, ++at, target));
            }
        }
        String other = RandomRequests.anyServer(random, SERVERS);
        faults.add(Fault.of(Fault.Kind.CLOCK, at, at + 2 * UniqueIdsRules.ROUGHLY, BEHIND_MAX, other));
        at += UniqueIdsRules.ROUGHLY + 1;
        ask(other);
    }

    private void trouble() {
        boolean jumps = sorted && random.nextInt(3) > 0;
        if (jumps) {
            int left = BEHIND_MAX
                    - faults.stream()
                            .filter(it -> it.kind() == Fault.Kind.CLOCK && it.lasts(at))
                            .mapToInt(Fault::amount)
                            .sum();
            if (left > 0) {
                int by = random.nextInt(4) == 0 ? left : RandomRequests.logUniform(random, 1, left);
                faults.add(
                        Fault.of(Fault.Kind.CLOCK, at, at + RandomRequests.logUniform(random, 100, 5_000), by, target));
            }
        }
        if (!jumps || random.nextBoolean()) {
            crash();
        }
    }

    private void crash() {
        int until = at + RandomRequests.pause(random);
        faults.add(Fault.crash(at, until, target));
        at = until + (random.nextBoolean() ? 0 : RandomRequests.pause(random));
    }

    /// Clients take turns, because one whose server crashed waits for half a second.
    private void ask(String server) {
        requests.add(ClientRequest.of(at, 1 + requests.size() % CLIENTS, server, NEW_ID));
    }
}
