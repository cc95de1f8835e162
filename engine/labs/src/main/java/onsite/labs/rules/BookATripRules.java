package onsite.labs.rules;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.labs.world.Answer;
import onsite.labs.world.Chaos;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.Measurement;
import onsite.labs.world.Mistake;
import onsite.labs.world.Network;
import onsite.labs.world.Request;
import onsite.labs.world.Rules;
import onsite.labs.world.Run;
import onsite.labs.world.Service;
import onsite.labs.world.Story;
import onsite.labs.world.Values;

/// The saga lab: customers book [Trip]s at one server, which orders the parts from three [Vendor]s.
record BookATripRules(int stage) implements Rules {
    @Override
    public Story story(Random random, int size) {
        return new TripStory(random, stage).of(size);
    }

    @Override
    public Set<Kind> faults() {
        return switch (stage) {
            case 1 -> Set.of();
            case 2 -> Chaos.NETWORK;
            default -> Set.of(Kind.CUT, Kind.LOST, Kind.LATE, Kind.TWICE, Kind.CRASH);
        };
    }

    @Override
    public Map<String, Service> services() {
        return Vendor.NAMES.stream().collect(Collectors.toMap(name -> name, _ -> new Vendor()));
    }

    @Override
    public boolean isFair(Story story) {
        return Mishaps.arePunctual(story);
    }

    @Override
    public int stories() {
        return stage == 1 ? 200 : stage == 2 ? 1_500 : 2_000;
    }

    /// A timer of exactly 2 seconds is still in time.
    @Override
    public int patience() {
        return 2_100;
    }

    @Override
    public int recovery() {
        return 5_000;
    }

    @Override
    public boolean waitsForRecovery(Story story) {
        return true;
    }

    @Override
    public boolean clientsTryOthers() {
        return false;
    }

    @Override
    public boolean maySpreadRequests() {
        return false;
    }

    @Override
    public Optional<Mistake> wrong(Run run) {
        if (Vendor.NAMES.stream().anyMatch(it -> vendor(run, it).failsCancellations())) {
            return Optional.empty(); // a shorter story has lost the request that ends the failures
        }
        int settled = run.calmSince() + recovery();
        Map<String, List<Answer>> trips = run.answers().stream()
                .filter(it -> it.is(Trip.BOOK))
                .collect(Collectors.groupingBy(
                        it -> String.valueOf(it.request().arguments().getFirst()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return unwanted(run, trips.keySet())
                .or(() -> trips.entrySet().stream()
                        .flatMap(it -> new Trip(run, it.getKey(), it.getValue(), settled).wrong().stream())
                        .findFirst())
                .or(() -> restless(run, settled));
    }

    private static Optional<Mistake> unwanted(Run run, Set<String> trips) {
        return Vendor.NAMES.stream()
                .flatMap(it -> vendor(run, it).orders().stream())
                .filter(it -> !trips.contains(it.trip()))
                .findFirst()
                .map(it -> Mistake.at(
                        it.at(),
                        "n1 orders for the trip %s, which no customer asked for.".formatted(Values.text(it.trip()))));
    }

    private static Optional<Mistake> restless(Run run, int settled) {
        int until = run.answers().stream()
                .filter(Answer::last)
                .mapToInt(Answer::start)
                .min()
                .orElse(settled);
        for (String name : Vendor.NAMES) {
            for (Vendor.Contact each : vendor(run, name).contacts()) {
                if (each.at() > settled + Network.MILLISECONDS && each.at() < until) {
                    return Optional.of(Mistake.at(
                            each.at(),
                            "Everything has worked for 5 seconds, but n1 still sends “%s” to %s."
                                    .formatted(each.method(), name)));
                }
            }
        }
        return Optional.empty();
    }

    private static Vendor vendor(Run run, String name) {
        return run.service(name, Vendor.class);
    }

    @Override
    public List<Measurement> measurements() {
        Request rome = Request.of(10, 1, TripStory.AGENCY, Trip.BOOK, "Rome");
        var plain = new Story(1, 1, List.of(rome), List.of(), List.of());
        var all = new ArrayList<>(List.of(Measurements.messagesPerRequest(plain), Measurements.responseTime(plain)));
        if (stage > 1) {
            // The charge goes through, but for 5 seconds, no response gets back. It takes a request
            // to keep the fault going for that long.
            Request end = Request.of(5_000, 2, Vendor.CARD, Vendor.REJECT, "Oslo");
            Fault outage = Fault.of(Kind.LOST, 1, end.at(), 0, Vendor.CARD, TripStory.AGENCY);
            Story story = plain.with(List.of(rome, end), List.of(outage));
            all.add(new Measurement(
                    "Messages if the card service is silent for 5 seconds",
                    "",
                    story,
                    run -> run.network().messages()));
            all.add(new Measurement(
                    "Time to clean up afterward", "ms", story, run -> Math.max(0, lastContact(run) - end.at())));
        }
        return all;
    }

    private static int lastContact(Run run) {
        return Vendor.NAMES.stream()
                .flatMap(it -> vendor(run, it).contacts().stream())
                .mapToInt(Vendor.Contact::at)
                .max()
                .orElse(0);
    }
}
