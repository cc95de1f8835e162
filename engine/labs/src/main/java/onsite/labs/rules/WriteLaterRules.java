package onsite.labs.rules;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.HandlerCall;
import onsite.labs.world.LabRules;
import onsite.labs.world.Measurement;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.SimulatedService;
import onsite.labs.world.Story;
import onsite.labs.world.StoryScript;

/// The write-behind lab: one server counts views, and writes them to a database in batches.
record WriteLaterRules(int stage) implements LabRules {
    static final String VIEW = "view";
    static final String VIEWS = "views";

    @Override
    public Story story(Random random, int size) {
        return new WriteLaterStoryGenerator(random, stage).calm(size);
    }

    @Override
    public Optional<Consumer<StoryScript>> director(Random random) {
        return random.nextInt(3) > 0
                ? Optional.empty()
                : Optional.of(StoryPlayback.of(new WriteLaterStoryGenerator(random, stage).aimed()));
    }

    @Override
    public Set<Kind> faults() {
        return stage == 1
                ? Set.of(Kind.LOST, Kind.LATE, Kind.TWICE)
                : Set.of(Kind.LOST, Kind.LATE, Kind.TWICE, Kind.CRASH, Kind.SLOW_DISK);
    }

    @Override
    public boolean isFair(Story story) {
        return FaultWindow.areWithin(story, faults());
    }

    @Override
    public Map<String, SimulatedService> services() {
        return Map.of(ViewDatabase.NAME, new ViewDatabase());
    }

    @Override
    public int stories() {
        return stage == 3 ? 600 : 800;
    }

    @Override
    public boolean waitsForRecovery(Story story) {
        return true;
    }

    @Override
    public int recoveryMillis() {
        return ViewCountChecker.CATCHING_UP + FaultGenerators.LATE_MAX + 100;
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
    public boolean inspects(HandlerCall call) {
        return stage == 3 && call.method().equals(VIEWS);
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        return new ViewCountChecker(run).firstMistake();
    }

    @Override
    public List<Measurement> measurements() {
        Story story = new WriteLaterStoryGenerator(new Random(1), stage).load();
        return List.of(
                new Measurement(
                        "Writes per 1,000 views",
                        "",
                        story,
                        run -> 1_000.0
                                * run.network()
                                        .timesSent("n1", ViewDatabase.NAME)
                                        .size()
                                / run.answers().size()),
                new Measurement(
                        "Longest wait for the database", "ms", story, run -> new ViewCountChecker(run).longestLag()),
                StandardMeasurements.responseTime(story));
    }
}
