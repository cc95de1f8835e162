package onsite.labs.rules.transactions;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.labs.rules.transactions.IsolationStoryGenerator.Burst;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.HandlerCall;
import onsite.labs.world.LabRules;
import onsite.labs.world.LabSettings;
import onsite.labs.world.Measurement;
import onsite.labs.world.Probe;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// The transactions lab: transactions interleave on one server. One client makes all requests, so their order is
/// deterministic.
public record IsolationRules(int stage) implements LabRules {
    static final String BEGIN = "begin";
    static final String READ = "read";
    static final String WRITE = "write";
    static final String COMMIT = "commit";
    static final String ABORT = "abort";

    /// In stage 4, a transaction expires after this many milliseconds.
    static final int LIFETIME = 5_000;

    /// The statement says 20 ms.
    static final int PATIENCE = 22;

    /// In stage 4, nobody uses a transaction that's older than this many milliseconds.
    static final int AGE_MAX = LIFETIME - 100;

    private static final int BURST_MAX = 1_100;
    private static final int LOOK_ALIKE_STORIES = 12;

    /// In stage 4, each transaction may set a timer, and each timer costs a snapshot of the server.
    private static final int TIMERS_MAX = 300;

    private boolean deletes() {
        return stage == 4;
    }

    static String transaction(ClientRequest request) {
        return request.argument(0);
    }

    @Override
    public Story story(StoryRandom random, int size) {
        return told(random.storySeed(), new IsolationStoryGenerator(random).any(size));
    }

    private static Story told(long seed, List<ClientRequest> requests) {
        return new Story(1, seed, requests, List.of(), List.of());
    }

    /// In stage 4, requests have to be planned roughly in order, so that [#completed] can tell the time.
    @Override
    public boolean isFair(Story story) {
        int latest = 0;
        for (ClientRequest request : story.requests()) {
            latest = Math.max(latest, request.at());
            if (request.client() != 1 || (deletes() && request.at() < latest - PATIENCE)) {
                return false;
            }
        }
        return story.faults().isEmpty();
    }

    /// Skips a request whose transaction is about to expire, or lost its `begin` through shrinking.
    @Override
    public Optional<ClientRequest> completed(ClientRequest planned, List<CompletedRequest> earlier) {
        if (planned.is(BEGIN)) {
            return Optional.of(planned);
        }
        return earlier.reversed().stream()
                .filter(it -> it.is(BEGIN) && transaction(it.request()).equals(transaction(planned)))
                .findFirst()
                .filter(it ->
                        !deletes() || Math.max(planned.at(), earlier.getLast().end()) - it.start() < AGE_MAX)
                .map(_ -> planned);
    }

    /// Skips stories that repeat a value: with the burst's keys, other orders could explain what the checks reject.
    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        List<String> values = story.requests().stream()
                .filter(it -> it.is(WRITE))
                .map(it -> it.argument(2))
                .toList();
        Burst kind = random.pick(List.of(Burst.values()));
        if (!allows(count, kind) || Set.copyOf(values).size() < values.size()) {
            return Optional.empty();
        }
        List<ClientRequest> burst = new IsolationStoryGenerator(random).burst(at, count, kind);
        return Optional.of(story.withBurst(at, burst.getLast().at() - at, burst));
    }

    @Override
    public List<Probe> beyond(int limit) {
        return Stream.of(alone(limit + 2, Burst.COMMITS), alone(limit + 1, Burst.KEYS), alone(limit + 2, Burst.KEYS))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Probe> alone(int count, Burst kind) {
        var generator = new IsolationStoryGenerator(new StoryRandom(count));
        return allows(count, kind) ? Optional.of(Probe.of(told(1, generator.burst(1, count, kind)))) : Optional.empty();
    }

    private boolean allows(int count, Burst kind) {
        return count <= (deletes() && kind != Burst.KEYS ? TIMERS_MAX : BURST_MAX);
    }

    @Override
    public List<Probe> extremes(SimulatedRun calm) {
        var random = new StoryRandom(1);
        Stream<List<ClientRequest>> lookAlikes = IsolationStoryGenerator.LOOK_ALIKES.stream()
                .flatMap(keys -> Stream.generate(() -> new IsolationStoryGenerator(random).among(keys))
                        .limit(LOOK_ALIKE_STORIES));
        Stream<List<ClientRequest>> crowd =
                deletes() ? Stream.of(new IsolationStoryGenerator(new StoryRandom(1)).crowd()) : Stream.empty();
        return Stream.concat(lookAlikes, crowd).map(it -> Probe.of(told(1, it))).toList();
    }

    /// The statement says "minutes".
    @Override
    public int waitMillisMax(Story story) {
        return deletes() ? 0 : 10 * 60_000;
    }

    @Override
    public LabSettings settings() {
        // Zero latency, because overlapping requests could take effect in either order, which would excuse a server
        // that orders them by its clock.
        return LabSettings.of(deletes() ? 700 : 2_000, Set.of())
                .clientTimeoutMillis(PATIENCE)
                .clientLatencyMillis(0)
                .recoveryMillis(LIFETIME + OldVersionChecker.GRACE + 100)
                .alwaysWaitsForRecovery(deletes())
                .build();
    }

    /// A snapshot after each call of a burst would take quadratic time.
    @Override
    public boolean inspects(HandlerCall call) {
        return deletes() && !IsolationStoryGenerator.isBulk(call.arguments());
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        var history = new IsolationChecker(stage);
        return history.follow(run.answers())
                .or(() -> deletes() ? OldVersionChecker.kept(run, history.all()) : Optional.empty());
    }

    @Override
    public List<Measurement> measurements() {
        Story story = told(1, new IsolationStoryGenerator(new StoryRandom(1)).load());
        var failed = Measurement.count("Failed commits, of 100", story, it -> it.is(COMMIT) && it.returned(false));
        if (deletes()) {
            return List.of(failed, new Measurement("Most values in memory", "", story, OldVersionChecker::most));
        }
        return stage == 1 ? List.of() : List.of(failed);
    }
}
