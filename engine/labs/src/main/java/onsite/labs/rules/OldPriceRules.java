package onsite.labs.rules;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.LabRules;
import onsite.labs.world.Measurement;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.SimulatedService;
import onsite.labs.world.Story;
import onsite.labs.world.StoryScript;

/// The cache invalidation lab: three shops read prices through a cache, and change them in a database.
record OldPriceRules(int stage) implements LabRules {
    static final String PRICE = "price";
    static final String CHANGE = "change";

    @Override
    public Story story(Random random, int size) {
        return new OldPriceStoryGenerator(random, stage).calm(size);
    }

    @Override
    public Optional<Consumer<StoryScript>> director(Random random) {
        return stage > 1 && random.nextInt(5) == 0
                ? Optional.empty()
                : Optional.of(StoryPlayback.of(new OldPriceStoryGenerator(random, stage).aimed()));
    }

    @Override
    public Set<Kind> faults() {
        return switch (stage) {
            case 1 -> Set.of();
            case 2 -> Set.of(Kind.LATE, Kind.PAUSE);
            default -> Set.of(Kind.LATE, Kind.PAUSE, Kind.CRASH);
        };
    }

    @Override
    public boolean isFair(Story story) {
        return stage > 1
                ? FaultWindow.areWithin(story, faults())
                : FaultWindow.areWithin(story, Set.of(Kind.LATE))
                        && story.faults().stream()
                                .allMatch(it -> it.servers().getLast().equals(PriceDatabase.NAME));
    }

    @Override
    public Map<String, SimulatedService> services() {
        return Map.of(PriceCache.NAME, new PriceCache(), PriceDatabase.NAME, new PriceDatabase());
    }

    @Override
    public int stories() {
        return stage == 3 ? 900 : 1_500;
    }

    @Override
    public int clientTimeoutMillis() {
        return 3_000;
    }

    @Override
    public int recoveryMillis() {
        return FaultGenerators.LATE_MAX + 200;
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
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        return new PriceChecker(run, stage).firstMistake();
    }

    @Override
    public List<Measurement> measurements() {
        Story story = new OldPriceStoryGenerator(new Random(1), stage).load();
        return List.of(
                new Measurement(
                        "Selects per 1,000 reads",
                        "",
                        story,
                        run -> run.service(PriceDatabase.NAME, PriceDatabase.class)
                                .selects()
                                .size()),
                new Measurement("Reads slower than 50 ms, of 1,000", "", story, run ->
                        (double) times(run, PRICE).filter(it -> it > 50).count()),
                new Measurement(
                        "Time to confirm a change",
                        "ms",
                        story,
                        run -> times(run, CHANGE).average().orElse(0)));
    }

    private static IntStream times(SimulatedRun run, String method) {
        return run.answers().stream().filter(it -> it.is(method)).mapToInt(it -> it.end() - it.start());
    }
}
