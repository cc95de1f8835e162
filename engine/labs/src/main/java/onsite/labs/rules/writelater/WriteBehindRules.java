package onsite.labs.rules.writelater;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import onsite.labs.rules.toolkit.FaultWindow;
import onsite.labs.rules.toolkit.StoryPlayback;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.HandlerCall;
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

/// The write-behind lab: one server counts views, and writes them to a database in batches.
public record WriteBehindRules(int stage) implements LabRules {
    static final String VIEW = "view";
    static final String VIEWS = "views";

    @Override
    public Story story(StoryRandom random, int size) {
        return new WriteBehindStoryGenerator(random, stage).calm(size);
    }

    @Override
    public Optional<Consumer<StoryScript>> director(StoryRandom random) {
        return random.nextInt(3) > 0
                ? Optional.empty()
                : Optional.of(StoryPlayback.of(new WriteBehindStoryGenerator(random, stage).aimed()));
    }

    @Override
    public List<ClientRequest> repeats(ClientRequest first) {
        return first.is(VIEW) ? List.of(first, first.calling(VIEWS, first.argument(0))) : List.of();
    }

    @Override
    public List<Probe> extremes(SimulatedRun calm) {
        var probes = new ArrayList<Probe>();
        if (stage == 3) {
            probes.addAll(Probe.crashLoops(new WriteBehindStoryGenerator(new StoryRandom(1), stage).steady()));
        }
        probes.add(Probe.of(new WriteBehindStoryGenerator(new StoryRandom(1), stage).flood()));
        return probes;
    }

    /// The database is down for more than `limit` milliseconds. Other stories have an outage of a minute.
    @Override
    public List<Probe> beyond(int limit) {
        if (stage < 3 || limit < 60_000 || limit > DAY_MILLIS) {
            return List.of();
        }
        var story = new WorkloadAndFaultBuilder();
        story.request(10, "n1", VIEW, "cats");
        story.crash(1, limit + limit / 8, ViewCountDatabase.NAME);
        return List.of(Probe.of(story.build(1, 1, ClientRequest.toEach(1, 1, VIEWS, "cats"))));
    }

    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        return new WriteBehindStoryGenerator(random, stage).burst(story, at, count);
    }

    @Override
    public LabSettings settings() {
        Set<Kind> faults =
                stage == 1 ? Fault.LINKS : Set.of(Kind.LOST, Kind.LATE, Kind.TWICE, Kind.CRASH, Kind.SLOW_DISK);
        return LabSettings.of(stage == 3 ? 600 : 800, faults)
                .recoveryMillis(ViewCountChecker.CATCHING_UP + Fault.DELAY_MAX + 100)
                .alwaysWaitsForRecovery(true)
                .build();
    }

    @Override
    public boolean isFair(Story story) {
        return FaultWindow.areWithin(story, settings().faults());
    }

    @Override
    public Map<String, SimulatedService> services() {
        return Map.of(ViewCountDatabase.NAME, new ViewCountDatabase());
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
        Story story = new WriteBehindStoryGenerator(new StoryRandom(1), stage).load();
        return List.of(
                new Measurement("Writes per 1,000 views", "", story, WriteBehindRules::writes),
                new Measurement(
                        "Longest wait for the database", "ms", story, run -> new ViewCountChecker(run).longestLag()),
                Measurement.responseTime(story));
    }

    private static double writes(SimulatedRun run) {
        int writes = run.network().timesSent("n1", ViewCountDatabase.NAME).size();
        return 1_000.0 * writes / run.answers().size();
    }
}
