package onsite.labs.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.Request;
import onsite.labs.world.Story;

/// Generates one story (test scenario) for [BookATripRules]: a few trips, and faults in the middle of one.
final class TripStory {
    static final String AGENCY = "n1";

    /// One name is a prefix of another, to catch programs that search their files by substring.
    private final List<String> cities = new ArrayList<>(List.of("Rome", "Oslo", "Lima", "Porto", "Portofino"));

    private final Random random;
    private final int stage;
    private final List<Request> requests = new ArrayList<>();
    private final List<Request> trips = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    private int clients;

    TripStory(Random random, int stage) {
        this.random = random;
        this.stage = stage;
    }

    Story of(int size) {
        Collections.shuffle(cities, random);
        boolean takesAges = stage > 1 && random.nextInt(40) == 0;
        int more = takesAges ? 0 : stage == 1 ? size / 3 : random.nextInt(1 + size / 3);
        trip(20 + Requests.pause(random));
        for (int i = 0; i < more; i++) {
            trip(trips.getLast().at() + gap());
        }
        Request victim = Mishaps.any(random, trips);
        if (takesAges) {
            outage(victim, anyVendor(), Mishaps.ages(random));
        } else if (stage > 1) {
            trouble(victim);
        }
        for (int i = stage == 3 ? random.nextInt(3) : 0; i > 0; i--) {
            int later = random.nextBoolean() ? Requests.pause(random) : random.nextInt(2_500);
            askAgain(victim, victim.at() + later);
        }
        Mishaps.outlasting(faults, requests)
                .ifPresent(at -> requests.add(Request.of(at, ++clients, Vendor.CARD, Vendor.REJECT, "Cairo")));
        requests.sort(Comparator.comparingInt(Request::at));
        return new Story(1, Requests.seed(random), requests, faults, last());
    }

    /// Two customers may come in the same millisecond, or after n1 has been idle.
    private int gap() {
        return switch (random.nextInt(8)) {
            case 0 -> 0;
            case 1 -> Requests.between(random, 300, 8_000);
            default -> Requests.pause(random);
        };
    }

    private void trip(int at) {
        if (trips.size() < cities.size()) {
            String city = cities.get(trips.size());
            trips.add(Request.of(at, ++clients, AGENCY, Trip.BOOK, city));
            requests.add(trips.getLast());
            for (int i = random.nextBoolean() ? 0 : random.nextInt(4) > 0 ? 1 : 2; i > 0; i--) {
                // The later the step, the more there is to undo.
                int step = random.nextInt(3);
                String vendor = Vendor.NAMES.get(Math.max(step, random.nextInt(3)));
                requests.add(Request.of(1, ++clients, vendor, Vendor.REJECT, city));
            }
        }
    }

    private void askAgain(Request trip, int at) {
        requests.add(trip.at(at).by(++clients));
    }

    private void trouble(Request victim) {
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

    private void disturb(Request victim, String vendor) {
        if (random.nextInt(5) < 3) {
            outage(victim, vendor, Mishaps.length(random));
        } else {
            int at = random.nextInt(3) == 0 ? victim.at() : moment(victim.at());
            int until = at + Mishaps.length(random);
            faults.add(Fault.of(Mishaps.lateOrTwice(random), at, until, Mishaps.delay(random), link(vendor)));
        }
    }

    private void outage(Request victim, String vendor, int length) {
        int at = random.nextInt(3) == 0 ? victim.at() : moment(victim.at());
        switch (random.nextInt(3)) {
            case 0 -> faults.add(Fault.of(Kind.LOST, at, at + length, 0, link(vendor)));
            case 1 -> faults.add(Mishaps.crash(random, at, at + length, vendor));
            default -> failCancellations(vendor, victim.at(), at + length);
        }
        if (random.nextInt(3) == 0) {
            trip(at + random.nextInt(length + 1));
        }
    }

    private void failCancellations(String vendor, int at, int until) {
        int client = ++clients;
        requests.add(Request.of(at, client, vendor, Vendor.FAIL_CANCELLATIONS, true));
        requests.add(Request.of(until, client, vendor, Vendor.FAIL_CANCELLATIONS, false));
    }

    /// Each step takes a while, so that timeouts add up. The last one may not end in time.
    private void slowSteps(Request victim) {
        int step = random.nextInt(300, 1_400);
        boolean late = random.nextBoolean();
        int until = victim.at();
        for (String vendor : Vendor.NAMES) {
            until += step;
            if (vendor.equals(Vendor.CARD) && random.nextInt(3) > 0) {
                faults.add(Fault.of(Kind.LOST, victim.at(), until + 2_000, 0, link(vendor)));
            } else {
                faults.add(Fault.of(late ? Kind.LATE : Kind.LOST, victim.at(), until, late ? step : 0, link(vendor)));
            }
        }
    }

    private void flaky(Request victim) {
        for (String vendor : random.nextBoolean() ? Vendor.NAMES : List.of(anyVendor())) {
            faults.addAll(Mishaps.flaky(random, victim.at(), AGENCY, vendor));
            faults.addAll(Mishaps.flaky(random, victim.at(), vendor, AGENCY));
            if (random.nextInt(3) == 0) {
                failCancellations(vendor, victim.at(), victim.at() + random.nextInt(2_000, 8_000));
            }
        }
    }

    /// Only a few order attempts arrive, and so late that a cancellation can overtake them. n1 may crash while they're
    /// in flight.
    private void straggler(Request victim, String vendor) {
        int from = victim.at() + (random.nextInt(3) == 0 ? 0 : random.nextInt(1, 2_000));
        int until = from + Requests.between(random, 100, 500);
        int delay = Mishaps.LATE_MAX - (random.nextBoolean() ? 0 : random.nextInt(500));
        int arrival = from + delay;
        int open = arrival - random.nextInt(100, 900);
        if (from > victim.at()) {
            faults.add(Fault.of(Kind.LOST, victim.at(), from, 0, AGENCY, vendor));
        }
        faults.add(Fault.of(Kind.LATE, from, until, delay, AGENCY, vendor));
        boolean crashes = stage == 3 && random.nextBoolean();
        if (crashes) {
            faults.add(Fault.crash(until, until + Requests.between(random, 1, 1_000), AGENCY));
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
        int delay = Mishaps.longDelay(random);
        int until = arrival + delay + 600;
        faults.add(Fault.of(Mishaps.lateOrTwice(random), from, arrival, delay, vendor, AGENCY));
        if (random.nextBoolean()) {
            faults.add(Fault.of(Kind.LOST, arrival, until, 0, AGENCY, vendor));
        } else {
            failCancellations(vendor, from, until);
        }
    }

    /// Crashes n1 during the trip, during its compensation, or after everything is over.
    private void crash(Request victim) {
        int later = random.nextInt(3) > 0 ? 0 : random.nextInt(random.nextInt(3) > 0 ? 3_000 : 10_000);
        int at = moment(victim.at()) + later;
        int until = at + (random.nextInt(4) > 0 ? Requests.between(random, 1, 3_000) : Mishaps.length(random));
        faults.add(Mishaps.crash(random, at, until, AGENCY));
        if (random.nextInt(3) == 0) {
            // A vendor is down, so n1 can't recover unsaved state from it in time.
            faults.add(Fault.crash(until, until + 2_500, random.nextBoolean() ? Vendor.CARD : anyVendor()));
        }
        for (int back = until; random.nextInt(3) == 0; back = faults.getLast().until()) {
            int again = moment(back - 1) + (random.nextBoolean() ? 1 : Mishaps.delay(random));
            faults.add(Mishaps.crash(random, again, again + Requests.between(random, 1, 600), AGENCY));
        }
        if (random.nextBoolean()) {
            askAgain(victim, until + Requests.pause(random));
        }
        if (random.nextInt(3) == 0) {
            trip(until + Requests.pause(random));
        }
    }

    /// Returns the final requests, which come a while after everything has settled, to detect messages that never stop.
    private List<Request> last() {
        int client = ++clients;
        var last = new ArrayList<>(List.of(Request.of(1_500, client, AGENCY, Trip.BOOK, "Paris")));
        if (stage == 3) {
            int at = random.nextInt(40) == 0 ? Mishaps.AGES : 1_500;
            trips.forEach(trip -> last.add(trip.at(at).by(client)));
        }
        return last;
    }

    private String anyVendor() {
        return Mishaps.any(random, Vendor.NAMES);
    }

    /// Returns the link between n1 and a vendor, in a random direction.
    private String[] link(String vendor) {
        return random.nextBoolean() ? new String[] {AGENCY, vendor} : new String[] {vendor, AGENCY};
    }

    /// Picks a time during a trip, which takes longer when each step is synced.
    private int moment(int start) {
        return Mishaps.moment(random, start, stage == 3 ? 100 : 40);
    }
}
