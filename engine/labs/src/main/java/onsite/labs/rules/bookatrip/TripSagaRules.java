package onsite.labs.rules.bookatrip;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.JsonValues;
import onsite.labs.world.LabRules;
import onsite.labs.world.LabSettings;
import onsite.labs.world.Measurement;
import onsite.labs.world.Probe;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedNetwork;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.SimulatedService;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// The saga lab: customers book [TripChecker]s at one server, which orders the parts from three [TripVendor]s.
public record TripSagaRules(int stage) implements LabRules {
    private static final int RECOVERY = 5_000;
    private static final int TRIPS_MAX = 1_024;

    @Override
    public Story story(StoryRandom random, int size) {
        return new TripStoryGenerator(random, stage).of(size);
    }

    @Override
    public List<ClientRequest> repeats(ClientRequest first) {
        return stage == 3 && first.is(TripChecker.BOOK) ? List.of(first) : List.of();
    }

    /// A customer asks again after more than `limit` other trips, or if that's too many, after as many milliseconds.
    /// The agency may have restarted by then.
    @Override
    public List<Probe> beyond(int limit) {
        if (stage < 3 || limit > DAY_MILLIS) {
            return List.of();
        }
        var story = new WorkloadAndFaultBuilder();
        var rome = ClientRequest.of(10, 1, TripStoryGenerator.AGENCY, TripChecker.BOOK, "Rome");
        story.add(rome);
        for (int i = 0; limit <= TRIPS_MAX && i <= limit; i++) {
            story.add(rome.with("Town" + i));
        }
        Story all = story.build(1, 1, List.of(rome.at(limit + limit / 8)));
        return List.of(
                Probe.of(all), Probe.of(all, Probe.address(1, all.requests().size())));
    }

    @Override
    public int waitMillisMax(Story story) {
        return stage == 1 ? 0 : DAY_MILLIS;
    }

    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        // Generated even if it's too large, because later stories depend on the numbers that it draws.
        Optional<Story> burst = new TripStoryGenerator(random, stage).burst(story, at, count);
        return count <= TRIPS_MAX + 2 ? burst : Optional.empty();
    }

    @Override
    public LabSettings settings() {
        var builder = switch (stage) {
            case 1 -> LabSettings.of(200, Set.of());
            case 2 -> LabSettings.of(1_500, Fault.NETWORK);
            default -> LabSettings.of(2_000, Fault.NETWORK_AND_CRASHES);
        };
        return builder.clientTimeoutMillis(2_100) // a timer of exactly 2 seconds is still in time
                .recoveryMillis(RECOVERY)
                .alwaysWaitsForRecovery(true)
                .build();
    }

    @Override
    public Map<String, SimulatedService> services() {
        return TripVendor.NAMES.stream().collect(Collectors.toMap(name -> name, _ -> new TripVendor()));
    }

    @Override
    public boolean isFair(Story story) {
        return story.hasBoundedDelays();
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        if (TripVendor.NAMES.stream().anyMatch(it -> vendor(run, it).failsCancellations())) {
            return Optional.empty(); // a shorter story has lost the request that ends the failures
        }
        int settled = run.calmSince() + RECOVERY;
        Map<String, List<CompletedRequest>> trips = run.answers(TripChecker.BOOK).stream()
                .collect(Collectors.groupingBy(it -> it.argument(0), LinkedHashMap::new, Collectors.toList()));
        return unwanted(run, trips.keySet())
                .or(() -> RuleViolation.first(
                        trips.entrySet(), it -> new TripChecker(run, it.getKey(), it.getValue(), settled).wrong()))
                .or(() -> restless(run, settled));
    }

    private static Optional<RuleViolation> unwanted(SimulatedRun run, Set<String> trips) {
        return TripVendor.NAMES.stream()
                .flatMap(it -> vendor(run, it).orders().stream())
                .filter(it -> !trips.contains(it.trip()))
                .findFirst()
                .flatMap(it -> RuleViolation.at(it.at())
                        .because(
                                "n1 orders for the trip %s, which no customer asked for.", JsonValues.text(it.trip())));
    }

    private static Optional<RuleViolation> restless(SimulatedRun run, int settled) {
        int until = run.answers(CompletedRequest::last).stream()
                .mapToInt(CompletedRequest::start)
                .min()
                .orElse(settled);
        for (String name : TripVendor.NAMES) {
            for (TripVendor.Contact each : vendor(run, name).contacts()) {
                if (each.at() > settled + SimulatedNetwork.MILLISECONDS && each.at() < until) {
                    return RuleViolation.at(each.at())
                            .because(
                                    "Everything has worked for 5 seconds, but n1 still sends “%s” to %s.",
                                    each.method(), name);
                }
            }
        }
        return Optional.empty();
    }

    private static TripVendor vendor(SimulatedRun run, String name) {
        return run.service(name, TripVendor.class);
    }

    @Override
    public List<Measurement> measurements() {
        ClientRequest rome = ClientRequest.of(10, 1, TripStoryGenerator.AGENCY, TripChecker.BOOK, "Rome");
        var plain = new Story(1, 1, List.of(rome), List.of(), List.of());
        var all = new ArrayList<>(List.of(Measurement.messagesPerRequest(plain), Measurement.responseTime(plain)));
        if (stage > 1) {
            // The charge goes through, but for 5 seconds, no response gets back. It takes a request
            // to keep the fault going for that long.
            ClientRequest end = ClientRequest.of(5_000, 2, TripVendor.CARD, TripVendor.REJECT, "Oslo");
            Fault outage = Fault.of(Kind.LOST, 1, end.at(), 0, TripVendor.CARD, TripStoryGenerator.AGENCY);
            Story story = plain.with(List.of(rome, end), List.of(outage));
            all.add(Measurement.messages("Messages if the card service is silent for 5 seconds", story));
            all.add(new Measurement(
                    "Time to clean up afterward", "ms", story, run -> Math.max(0, lastContact(run) - end.at())));
        }
        return all;
    }

    private static int lastContact(SimulatedRun run) {
        return TripVendor.NAMES.stream()
                .flatMap(it -> vendor(run, it).contacts().stream())
                .mapToInt(TripVendor.Contact::at)
                .max()
                .orElse(0);
    }
}
