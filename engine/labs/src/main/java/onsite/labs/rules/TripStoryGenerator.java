package onsite.labs.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.Story;

/// Generates one story (test scenario) for [BookATripRules]: a few trips, and faults in the middle of one.
final class TripStoryGenerator {
    static final String AGENCY = "n1";

    /// One name is a prefix of another, to catch programs that search their files by substring.
    private final List<String> cities = new ArrayList<>(List.of("Rome", "Oslo", "Lima", "Porto", "Portofino"));

    private final Random random;
    private final int stage;
    private final List<ClientRequest> requests = new ArrayList<>();
    private final List<ClientRequest> trips = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    private int clients;

    TripStoryGenerator(Random random, int stage) {
        this.random = random;
        this.stage = stage;
    }

    Story of(int size) {
        Collections.shuffle(cities, random);
        boolean takesAges = stage > 1 && random.nextInt(40) == 0;
        int more = takesAges ? 0 : stage == 1 ? size / 3 : random.nextInt(1 + size / 3);
        trip(20 + RandomRequests.pause(random));
        for (int i = 0; i < more; i++) {
            trip(trips.getLast().at() + gap());
        }
        ClientRequest victim = FaultGenerators.any(random, trips);
        if (takesAges) {
            outage(victim, anyVendor(), FaultGenerators.veryLongDuration(random));
        } else if (stage > 1) {
            trouble(victim);
        }
        for (int i = stage == 3 ? random.nextInt(3) : 0; i > 0; i--) {
            int later = random.nextBoolean() ? RandomRequests.pause(random) : random.nextInt(2_500);
            askAgain(victim, victim.at() + later);
        }
        FaultGenerators.outlasting(faults, requests)
                .ifPresent(at ->
                        requests.add(ClientRequest.of(at, ++clients, TripVendor.CARD, TripVendor.REJECT, "Cairo")));
        requests.sort(Comparator.comparingInt(ClientRequest::at));
        return new Story(1, RandomRequests.seed(random), requests, faults, last());
    }

    /// Two customers may come in the same millisecond, or after n1 has been idle.
    private int gap() {
        return switch (random.nextInt(8)) {
            case 0 -> 0;
            case 1 -> RandomRequests.logUniform(random, 300, 8_000);
            default -> RandomRequests.pause(random);
        };
    }

    private void trip(int at) {
        if (trips.size() < cities.size()) {
            String city = cities.get(trips.size());
            trips.add(ClientRequest.of(at, ++clients, AGENCY, TripChecker.BOOK, city));
            requests.add(trips.getLast());
            for (int i = random.nextBoolean() ? 0 : random.nextInt(4) > 0 ? 1 : 2; i > 0; i--) {
                // The later the step, the more there is to undo.
                int step = random.nextInt(3);
                String vendor = TripVendor.NAMES.get(Math.max(step, random.nextInt(3)));
                requests.add(ClientRequest.of(1, ++clients, vendor, TripVendor.REJECT, city));
            }
        }
    }

    private void askAgain(ClientRequest trip, int at) {
        requests.add(trip.at(at).by(++clients));
    }

    private void trouble(ClientRequest victim) {
        int plot = random.nextInt(8);
        switch (plot) {
            case 0, 1 -> straggler(victim, anyVendor());
            case 2 -> slowSteps(victim);
            case 3 -> flaky(victim);
            default -> {
                for (int i = random.nextInt(3); i > 0; i--) {
                    disturb(victim, anyVendor());
                }
            }
        }
        // A crash would spoil the timing of the first three cases.
        if (stage == 3 && random.nextInt(8) < (plot < 3 ? 1 : 6)) {
            crash(victim);
        }
    }

    private void disturb(ClientRequest victim, String vendor) {
        if (random.nextInt(5) < 3) {
            outage(victim, vendor, FaultGenerators.length(random));
        } else {
            int at = random.nextInt(3) == 0 ? victim.at() : moment(victim.at());
            int until = at + FaultGenerators.length(random);
            faults.add(Fault.of(
                    FaultGenerators.lateOrTwice(random), at, until, FaultGenerators.delay(random), link(vendor)));
        }
    }

    private void outage(ClientRequest victim, String vendor, int length) {
        int at = random.nextInt(3) == 0 ? victim.at() : moment(victim.at());
        switch (random.nextInt(3)) {
            case 0 -> faults.add(Fault.of(Kind.LOST, at, at + length, 0, link(vendor)));
            case 1 -> faults.add(FaultGenerators.crash(random, at, at + length, vendor));
            default -> failCancellations(vendor, victim.at(), at + length);
        }
        if (random.nextInt(3) == 0) {
            trip(at + random.nextInt(length + 1));
        }
    }

    private void failCancellations(String vendor, int at, int until) {
        int client = ++clients;
        requests.add(ClientRequest.of(at, client, vendor, TripVendor.FAIL_CANCELLATIONS, true));
        requests.add(ClientRequest.of(until, client, vendor, TripVendor.FAIL_CANCELLATIONS, false));
    }

    /// Each step takes a while, so that timeouts add up. The last one may not end in time.
    private void slowSteps(ClientRequest victim) {
        int step = random.nextInt(300, 1_400);
        boolean late = random.nextBoolean();
        int until = victim.at();
        for (String vendor : TripVendor.NAMES) {
            until += step;
            if (vendor.equals(TripVendor.CARD) && random.nextInt(3) > 0) {
                faults.add(Fault.of(Kind.LOST, victim.at(), until + 2_000, 0, link(vendor)));
            } else {
                faults.add(Fault.of(late ? Kind.LATE : Kind.LOST, victim.at(), until, late ? step : 0, link(vendor)));
            }
        }
    }

    private void flaky(ClientRequest victim) {
        for (String vendor : random.nextBoolean() ? TripVendor.NAMES : List.of(anyVendor())) {
            faults.addAll(FaultGenerators.flaky(random, victim.at(), AGENCY, vendor));
            faults.addAll(FaultGenerators.flaky(random, victim.at(), vendor, AGENCY));
            if (random.nextInt(3) == 0) {
                failCancellations(vendor, victim.at(), victim.at() + random.nextInt(2_000, 8_000));
            }
        }
    }

    /// Only a few order attempts arrive, and so late that a cancellation can overtake them. n1 may crash while
    /// they're in flight.
    private void straggler(ClientRequest victim, String vendor) {
        int from = victim.at() + (random.nextInt(3) == 0 ? 0 : random.nextInt(1, 2_000));
        int until = from + RandomRequests.logUniform(random, 100, 500);
        int delay = FaultGenerators.LATE_MAX - (random.nextBoolean() ? 0 : random.nextInt(500));
        int arrival = from + delay;
        int open = arrival - random.nextInt(100, 900);
        if (from > victim.at()) {
            faults.add(Fault.of(Kind.LOST, victim.at(), from, 0, AGENCY, vendor));
        }
        faults.add(Fault.of(Kind.LATE, from, until, delay, AGENCY, vendor));
        boolean crashes = stage == 3 && random.nextBoolean();
        if (crashes) {
            faults.add(Fault.crash(until, until + RandomRequests.logUniform(random, 1, 1_000), AGENCY));
        }
        if (!crashes || random.nextBoolean()) {
            faults.add(Fault.of(Kind.LOST, until, open, 0, AGENCY, vendor));
        }
        if (random.nextBoolean()) {
            staleResponses(vendor, until, arrival);
        }
        if (random.nextBoolean()) {
            // n1 doesn't hear that the order has arrived after all.
            faults.add(Fault.of(Kind.LOST, arrival, until + delay + 10, 0, vendor, AGENCY));
        }
    }

    /// Delivers "unknown" when it's no longer true, and no later cancellation works before that.
    private void staleResponses(String vendor, int from, int arrival) {
        int delay = FaultGenerators.longDelay(random);
        int until = arrival + delay + 600;
        faults.add(Fault.of(FaultGenerators.lateOrTwice(random), from, arrival, delay, vendor, AGENCY));
        if (random.nextBoolean()) {
            faults.add(Fault.of(Kind.LOST, arrival, until, 0, AGENCY, vendor));
        } else {
            failCancellations(vendor, from, until);
        }
    }

    /// Crashes n1 during the trip, during its compensation, or after everything is over.
    private void crash(ClientRequest victim) {
        int later = random.nextInt(3) > 0 ? 0 : random.nextInt(random.nextInt(3) > 0 ? 3_000 : 10_000);
        int at = moment(victim.at()) + later;
        int until = at
                + (random.nextInt(4) > 0
                        ? RandomRequests.logUniform(random, 1, 3_000)
                        : FaultGenerators.length(random));
        faults.add(FaultGenerators.crash(random, at, until, AGENCY));
        if (random.nextInt(3) == 0) {
            // A vendor is down, so n1 can't recover unsaved state from it in time.
            faults.add(Fault.crash(until, until + 2_500, random.nextBoolean() ? TripVendor.CARD : anyVendor()));
        }
        for (int back = until; random.nextInt(3) == 0; back = faults.getLast().until()) {
            int again = moment(back - 1) + (random.nextBoolean() ? 1 : FaultGenerators.delay(random));
            faults.add(FaultGenerators.crash(random, again, again + RandomRequests.logUniform(random, 1, 600), AGENCY));
        }
        if (random.nextBoolean()) {
            askAgain(victim, until + RandomRequests.pause(random));
        }
        if (random.nextInt(3) == 0) {
            trip(until + RandomRequests.pause(random));
        }
    }

    /// Returns the final requests, which come a while after everything has settled, to detect messages that never
    /// stop.
    private List<ClientRequest> last() {
        int client = ++clients;
        var last = new ArrayList<>(List.of(ClientRequest.of(1_500, client, AGENCY, TripChecker.BOOK, "Paris")));
        if (stage == 3) {
            int at = random.nextInt(40) == 0 ? FaultGenerators.VERY_LONG_MILLIS : 1_500;
            trips.forEach(trip -> last.add(trip.at(at).by(client)));
        }
        return last;
    }

    private String anyVendor() {
        return FaultGenerators.any(random, TripVendor.NAMES);
    }

    /// Returns the link between n1 and a vendor, in a random direction.
    private String[] link(String vendor) {
        return random.nextBoolean() ? new String[] {AGENCY, vendor} : new String[] {vendor, AGENCY};
    }

    /// Picks a time during a trip, which takes longer when each step is synced.
    private int moment(int start) {
        return FaultGenerators.moment(random, start, stage == 3 ? 100 : 40);
    }
}
