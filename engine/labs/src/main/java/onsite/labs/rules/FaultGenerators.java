package onsite.labs.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.SimulatedNetwork;
import onsite.labs.world.Story;

/// Generates faults in the middle of a transaction. Some last for many seconds, unlike those that
/// [onsite.labs.world.RandomFaultInjector] adds, because code that gives up only shows that after its timeout.
final class FaultGenerators {
    /// The maximum message delay in milliseconds, so that delivery takes less than 2 seconds.
    static final int LATE_MAX = 1_990;

    private static final int LENGTH_MAX = 12_000;

    /// Milliseconds that exceed the timeouts that people treat as infinite.
    static final int VERY_LONG_MILLIS = 65_000;

    private FaultGenerators() {}

    /// Picks a time at which a server may be working on a request. Messages and syncs take multiples of 5 ms.
    ///
    /// @param within milliseconds after the request
    static int moment(Random random, int request, int within) {
        return request + 1 + SimulatedNetwork.MILLISECONDS * random.nextInt(within / SimulatedNetwork.MILLISECONDS);
    }

    /// Picks a fault duration: long enough for a few messages, for a few retries, or for any timeout.
    static int length(Random random) {
        return switch (random.nextInt(3)) {
            case 0 -> RandomRequests.logUniform(random, 1, 60);
            case 1 -> RandomRequests.logUniform(random, 60, LATE_MAX);
            default -> random.nextInt(LATE_MAX, LENGTH_MAX);
        };
    }

    static int veryLongDuration(Random random) {
        return random.nextBoolean() ? VERY_LONG_MILLIS : random.nextInt(LENGTH_MAX, VERY_LONG_MILLIS);
    }

    static int delay(Random random) {
        return random.nextBoolean() ? RandomRequests.logUniform(random, 5, LATE_MAX) : longDelay(random);
    }

    /// Picks a long delay, often the maximum.
    static int longDelay(Random random) {
        return random.nextInt(3) == 0 ? LATE_MAX : random.nextInt(300, LATE_MAX);
    }

    static Fault.Kind lateOrTwice(Random random) {
        return random.nextBoolean() ? Fault.Kind.LATE : Fault.Kind.TWICE;
    }

    /// Makes a link flaky for a few seconds, so that old messages arrive while new ones get lost.
    static List<Fault> flaky(Random random, int start, String from, String to) {
        var faults = new ArrayList<Fault>();
        int at = start;
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            int until = at + (random.nextBoolean() ? RandomRequests.logUniform(random, 10, 600) : longDelay(random));
            switch (random.nextInt(5)) {
                case 0 -> {}
                case 1, 2 -> faults.add(Fault.of(Fault.Kind.LOST, at, until, 0, from, to));
                default -> faults.add(Fault.of(lateOrTwice(random), at, until, delay(random), from, to));
            }
            at = until;
        }
        return faults;
    }

    /// Returns when the network has healed and all delayed messages have arrived, if that's after the last request.
    /// A story then needs one more request, because its faults end with the last one.
    static OptionalInt outlasting(List<Fault> faults, List<ClientRequest> requests) {
        int last = requests.stream().mapToInt(ClientRequest::at).max().orElse(0);
        return faults.stream()
                .filter(it -> it.kind().hitsLink())
                .mapToInt(it -> it.until() + it.amount())
                .filter(it -> it > last)
                .max();
    }

    /// Returns a crash that may interrupt the server partway through that millisecond's actions.
    static Fault crash(Random random, int at, int until, String server) {
        int done = random.nextBoolean() ? Fault.AFTER_EVERYTHING : random.nextInt(4);
        int kept = random.nextInt(4) == 0 ? 1 : 0;
        return new Fault(Fault.Kind.CRASH, at, until, List.of(server), done, kept);
    }

    static <T> T any(Random random, List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    /// Whether no message is delayed by more than [#LATE_MAX], even where delays add up.
    static boolean hasBoundedDelays(Story story) {
        List<Fault> delays =
                story.faults().stream().filter(it -> it.kind().hitsLink()).toList();
        for (Fault each : delays) {
            int sum = delays.stream()
                    .filter(it -> it.servers().equals(each.servers()) && it.lasts(each.at()))
                    .mapToInt(Fault::amount)
                    .sum();
            if (sum > LATE_MAX) {
                return false;
            }
        }
        return true;
    }
}
