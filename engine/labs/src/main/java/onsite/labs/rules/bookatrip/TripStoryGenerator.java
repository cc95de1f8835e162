package onsite.labs.rules.bookatrip;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Generates one story (test scenario) for [TripSagaRules]: a few trips, and faults in the middle of one.
final class TripStoryGenerator {
    static final String AGENCY = "n1";

    /// Milliseconds between the trips of a burst: enough for each one's syncs.
    private static final int SPACING = 150;

    /// One name is a prefix of another, to catch programs that search their files by substring.
    private final List<String> cities = new ArrayList<>(List.of("Rome", "Oslo", "Lima", "Porto", "Portofino"));

    private final StoryRandom random;
    private final int stage;
    private final WorkloadAndFaultBuilder story = new WorkloadAndFaultBuilder();
    private final List<ClientRequest> trips = new ArrayList<>();
    private int clients;

    TripStoryGenerator(StoryRandom random, int stage) {
        this.random = random;
        this.stage = stage;
    }

    Story of(int size) {
        Collections.shuffle(cities, random);
        boolean takesAges = stage > 1 && random.oneIn(40);
        int more = takesAges ? 0 : stage == 1 ? size / 3 : random.nextInt(1 + size / 3);
        trip(20 + random.pause());
        for (int i = 0; i < more; i++) {
            trip(trips.getLast().at() + gap());
        }
        ClientRequest victim = random.pick(trips);
        if (takesAges) {
            outage(victim, anyVendor(), random.veryLongFaultLength());
        } else if (stage > 1) {
            injectFaults(victim);
        }
        for (int i = stage == 3 ? random.nextInt(3) : 0; i > 0; i--) {
            int later = random.nextBoolean() ? random.pause() : random.nextInt(2_500);
            askAgain(victim, victim.at() + later);
        }
        story.outlastingFaultsEnd()
                .ifPresent(at -> story.request(at, ++clients, TripVendor.CARD, TripVendor.REJECT, "Cairo"));
        story.sortRequests();
        return story.build(1, random.storySeed(), last());
    }

    /// Inserts `count` trips, one after the other. During a fault, it inserts the time for as many retries instead,
    /// because only five trips may be unfinished.
    Optional<Story> burst(Story base, int at, int count) {
        clients = base.requests().stream().mapToInt(ClientRequest::client).max().orElse(0) + 1;
        boolean failing = base.requests().stream().anyMatch(it -> it.is(TripVendor.FAIL_CANCELLATIONS) && it.at() > at);
        if (base.faults().stream().anyMatch(it -> it.lasts(at)) || (failing && random.nextBoolean())) {
            int millis = count * random.logUniform(100, 1_000);
            story.request(at + millis, clients, TripVendor.CARD, TripVendor.REJECT, "Cairo");
            return Optional.of(base.withBurst(at, millis, story.requests()));
        }
        int end = series(at, count, failing);
        var last = new ArrayList<>(base.last());
        if (stage == 3) {
            Stream.of(trips.getFirst(), trips.get(1), random.pick(trips), trips.getLast())
                    .forEach(it -> last.add(it.at(1_500)));
        }
        Story longer = base.withBurst(at, end - at, story.requests());
        story.addAll(longer.faults());
        long others = base.requests().stream()
                .filter(it -> it.is(TripChecker.BOOK))
                .map(it -> it.argument(0))
                .distinct()
                .count();
        if (others + 2 > cities.size()) {
            return Optional.empty();
        }
        return Optional.of(new Story(1, base.seed(), longer.requests(), story.faults(), last));
    }

    /// Either some trips are refused, or the first one can't be undone until all others are over. Then n1 may restart.
    ///
    /// @param failing whether cancellations may fail anyway
    /// @return when it's over
    private int series(int at, int count, boolean failing) {
        boolean stuck = stage > 1 && random.nextBoolean();
        String vendor = TripVendor.NAMES.get(random.nextInt(2));
        if (stuck) {
            story.request(at, clients, vendor, TripVendor.FAIL_CANCELLATIONS, true);
        }
        for (int i = 0; i <= count; i++) {
            int start = at + i * SPACING;
            if (stuck ? i == 0 : !failing && random.oneIn(4)) {
                story.request(start, clients, stuck ? TripVendor.CARD : anyVendor(), TripVendor.REJECT, "Town" + i);
            }
            trips.add(ClientRequest.of(start, clients, AGENCY, TripChecker.BOOK, "Town" + i));
            story.add(trips.getLast());
        }
        int end = moment(trips.getLast().at() + random.nextInt(2) * SPACING);
        for (int i = stage == 3 ? random.nextInt(3) : 0; i > 0; i--, end += SPACING) {
            story.add(random.crash(end, end + 10, AGENCY));
        }
        if (stuck) {
            story.request(end, clients, vendor, TripVendor.FAIL_CANCELLATIONS, false);
        }
        return end;
    }

    /// Two customers may come in the same millisecond, or after n1 has been idle.
    private int gap() {
        return switch (random.nextInt(8)) {
            case 0 -> 0;
            case 1 -> random.logUniform(300, 8_000);
            default -> random.pause();
        };
    }

    private void trip(int at) {
        if (trips.size() < cities.size()) {
            String city = cities.get(trips.size());
            trips.add(ClientRequest.of(at, ++clients, AGENCY, TripChecker.BOOK, city));
            story.add(trips.getLast());
            for (int i = random.nextBoolean() ? 0 : random.nextInt(4) > 0 ? 1 : 2; i > 0; i--) {
                // The later the step, the more there is to undo.
                int step = random.nextInt(3);
                String vendor = TripVendor.NAMES.get(Math.max(step, random.nextInt(3)));
                story.request(1, ++clients, vendor, TripVendor.REJECT, city);
            }
        }
    }

    private void askAgain(ClientRequest trip, int at) {
        story.add(trip.at(at).by(++clients));
    }

    private void injectFaults(ClientRequest victim) {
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
            outage(victim, vendor, random.faultLength());
        } else {
            int at = random.oneIn(3) ? victim.at() : moment(victim.at());
            int until = at + random.faultLength();
            story.fault(random.lateOrTwice(), at, until, random.delay(), link(vendor));
        }
    }

    private void outage(ClientRequest victim, String vendor, int length) {
        int at = random.oneIn(3) ? victim.at() : moment(victim.at());
        switch (random.nextInt(3)) {
            case 0 -> story.lose(at, at + length, link(vendor));
            case 1 -> story.add(random.crash(at, at + length, vendor));
            default -> failCancellations(vendor, victim.at(), at + length);
        }
        if (random.oneIn(3)) {
            trip(at + random.nextInt(length + 1));
        }
    }

    private void failCancellations(String vendor, int at, int until) {
        int client = ++clients;
        story.request(at, client, vendor, TripVendor.FAIL_CANCELLATIONS, true);
        story.request(until, client, vendor, TripVendor.FAIL_CANCELLATIONS, false);
    }

    /// Each step takes a while, so that timeouts add up. The last one may not end in time.
    private void slowSteps(ClientRequest victim) {
        int step = random.nextInt(300, 1_400);
        boolean late = random.nextBoolean();
        int until = victim.at();
        for (String vendor : TripVendor.NAMES) {
            until += step;
            if (vendor.equals(TripVendor.CARD) && random.nextInt(3) > 0) {
                story.lose(victim.at(), until + 2_000, link(vendor));
            } else {
                story.fault(late ? Kind.LATE : Kind.LOST, victim.at(), until, late ? step : 0, link(vendor));
            }
        }
    }

    private void flaky(ClientRequest victim) {
        for (String vendor : random.nextBoolean() ? TripVendor.NAMES : List.of(anyVendor())) {
            story.flaky(random, victim.at(), AGENCY, vendor);
            story.flaky(random, victim.at(), vendor, AGENCY);
            if (random.oneIn(3)) {
                failCancellations(vendor, victim.at(), victim.at() + random.nextInt(2_000, 8_000));
            }
        }
    }

    /// Only a few order attempts arrive, and so late that a cancellation can overtake them. n1 may crash while
    /// they're in flight.
    private void straggler(ClientRequest victim, String vendor) {
        int from = victim.at() + (random.oneIn(3) ? 0 : random.nextInt(1, 2_000));
        int until = from + random.logUniform(100, 500);
        int delay = Fault.DELAY_MAX - (random.nextBoolean() ? 0 : random.nextInt(500));
        int arrival = from + delay;
        int open = arrival - random.nextInt(100, 900);
        if (from > victim.at()) {
            story.lose(victim.at(), from, AGENCY, vendor);
        }
        story.delay(from, until, delay, AGENCY, vendor);
        boolean crashes = stage == 3 && random.nextBoolean();
        if (crashes) {
            story.crash(until, until + random.logUniform(1, 1_000), AGENCY);
        }
        if (!crashes || random.nextBoolean()) {
            story.lose(until, open, AGENCY, vendor);
        }
        if (random.nextBoolean()) {
            staleResponses(vendor, until, arrival);
        }
        if (random.nextBoolean()) {
            // n1 doesn't hear that the order has arrived after all.
            story.lose(arrival, until + delay + 10, vendor, AGENCY);
        }
    }

    /// Delivers "unknown" when it's no longer true, and no later cancellation works before that.
    private void staleResponses(String vendor, int from, int arrival) {
        int delay = random.longDelay();
        int until = arrival + delay + 600;
        story.fault(random.lateOrTwice(), from, arrival, delay, vendor, AGENCY);
        if (random.nextBoolean()) {
            story.lose(arrival, until, AGENCY, vendor);
        } else {
            failCancellations(vendor, from, until);
        }
    }

    /// Crashes n1 during the trip, during its compensation, or after everything is over.
    private void crash(ClientRequest victim) {
        int later = random.nextInt(3) > 0 ? 0 : random.nextInt(random.nextInt(3) > 0 ? 3_000 : 10_000);
        int at = moment(victim.at()) + later;
        int until = at + (random.nextInt(4) > 0 ? random.logUniform(1, 3_000) : random.faultLength());
        story.add(random.crash(at, until, AGENCY));
        if (random.oneIn(3)) {
            // A vendor is down, so n1 can't recover unsaved state from it in time.
            story.crash(until, until + 2_500, random.nextBoolean() ? TripVendor.CARD : anyVendor());
        }
        for (int back = until; random.oneIn(3); back = story.faults().getLast().until()) {
            int again = moment(back - 1) + (random.nextBoolean() ? 1 : random.delay());
            story.add(random.crash(again, again + random.logUniform(1, 600), AGENCY));
        }
        if (random.nextBoolean()) {
            askAgain(victim, until + random.pause());
        }
        if (random.oneIn(3)) {
            trip(until + random.pause());
        }
    }

    /// Returns the final requests, which come a while after everything has settled, to detect messages that never
    /// stop.
    private List<ClientRequest> last() {
        int client = ++clients;
        var last = new ArrayList<>(List.of(ClientRequest.of(1_500, client, AGENCY, TripChecker.BOOK, "Paris")));
        if (stage == 3) {
            int at = random.oneIn(40) ? Fault.VERY_LONG_MILLIS : 1_500;
            trips.forEach(trip -> last.add(trip.at(at).by(client)));
        }
        return last;
    }

    private String anyVendor() {
        return random.pick(TripVendor.NAMES);
    }

    /// Returns the link between n1 and a vendor, in a random direction.
    private String[] link(String vendor) {
        return random.nextBoolean() ? new String[] {AGENCY, vendor} : new String[] {vendor, AGENCY};
    }

    /// Picks a time during a trip, which takes longer when each step is synced.
    private int moment(int start) {
        return random.moment(start, stage == 3 ? 100 : 40);
    }
}
