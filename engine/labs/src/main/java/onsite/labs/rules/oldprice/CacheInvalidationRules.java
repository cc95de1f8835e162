package onsite.labs.rules.oldprice;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import onsite.labs.rules.toolkit.FaultWindow;
import onsite.labs.rules.toolkit.StoryPlayback;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.LabRules;
import onsite.labs.world.LabSettings;
import onsite.labs.world.Measurement;
import onsite.labs.world.Probe;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.SimulatedService;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;
import onsite.labs.world.StoryScript;

/// The cache invalidation lab: three shops read prices through a cache, and change them in a database.
public record CacheInvalidationRules(int stage) implements LabRules {
    static final String PRICE = "price";
    static final String CHANGE = "change";

    private static final int PAUSE_MAX = 2_000;
    private static final int READERS_MAX = 1_024;

    @Override
    public Story story(StoryRandom random, int size) {
        return new CacheInvalidationStoryGenerator(random, stage).calm(size);
    }

    @Override
    public Optional<Consumer<StoryScript>> director(StoryRandom random) {
        return stage > 1 && random.oneIn(5)
                ? Optional.empty()
                : Optional.of(StoryPlayback.of(new CacheInvalidationStoryGenerator(random, stage).aimed()));
    }

    /// The checks tell changes apart by their prices, so only reads repeat.
    @Override
    public List<ClientRequest> repeats(ClientRequest first) {
        return first.is(PRICE) || first.is(CHANGE) ? List.of(first.calling(PRICE, first.argument(0))) : List.of();
    }

    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        return Optional.of(new CacheInvalidationStoryGenerator(random, stage).burst(story, at, count));
    }

    /// More than `limit` readers wait for one select, with no fault that would excuse a stampede.
    @Override
    public List<Probe> beyond(int limit) {
        if (limit > READERS_MAX) {
            return List.of();
        }
        List<ClientRequest> readers = IntStream.rangeClosed(1, limit + 3)
                .mapToObj(it -> ClientRequest.of(10, it, "n1", PRICE, "tea"))
                .toList();
        return List.of(Probe.of(new Story(3, 1, readers, List.of(), List.of())));
    }

    @Override
    public LabSettings settings() {
        Set<Kind> faults = switch (stage) {
            case 1 -> Set.of();
            case 2 -> Set.of(Kind.LATE, Kind.PAUSE);
            default -> Set.of(Kind.LATE, Kind.PAUSE, Kind.CRASH);
        };
        return LabSettings.of(stage == 3 ? 900 : 1_500, faults)
                .clientTimeoutMillis(3_000)
                .recoveryMillis(Fault.DELAY_MAX + 200)
                .build();
    }

    @Override
    public boolean isFair(Story story) {
        return stage > 1
                ? FaultWindow.areWithin(story, settings().faults())
                        && story.faults().stream()
                                .noneMatch(it -> it.kind() == Kind.PAUSE && it.until() - it.at() > PAUSE_MAX)
                : FaultWindow.areWithin(story, Set.of(Kind.LATE))
                        && story.faults().stream()
                                .allMatch(it -> it.servers().getLast().equals(PriceDatabase.NAME));
    }

    @Override
    public Map<String, SimulatedService> services() {
        return Map.of(PriceCache.NAME, new PriceCache(), PriceDatabase.NAME, new PriceDatabase());
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        return new PriceChecker(run, stage).firstMistake();
    }

    @Override
    public List<Measurement> measurements() {
        Story story = new CacheInvalidationStoryGenerator(new StoryRandom(1), stage).load();
        return List.of(
                new Measurement("Selects per 1,000 reads", "", story, CacheInvalidationRules::selects),
                Measurement.count("Reads slower than 50 ms, of 1,000", story, it -> it.is(PRICE) && it.millis() > 50),
                new Measurement(
                        "Time to confirm a change", "ms", story, run -> Measurement.meanMillis(run.answers(CHANGE))));
    }

    private static int selects(SimulatedRun run) {
        return run.service(PriceDatabase.NAME, PriceDatabase.class).selects().size();
    }
}
