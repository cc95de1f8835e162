package onsite.labs.rules.transactions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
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

    private static final int COMMITS_MAX = 1_024;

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

    private Story told(long seed, List<ClientRequest> requests) {
        return new Story(1, seed, deletes() ? inTime(requests) : requests, List.of(), List.of());
    }

    /// Drops the requests that could arrive after their transaction has expired.
    private static List<ClientRequest> inTime(List<ClientRequest> requests) {
        var began = new HashMap<String, Integer>();
        var kept = new ArrayList<ClientRequest>();
        int latest = 0;
        for (ClientRequest request : requests) {
            int at = Math.max(latest + PATIENCE + 1, request.at());
            began.putIfAbsent(transaction(request), request.at());
            if (at - began.getOrDefault(transaction(request), 0) < LIFETIME - 100) {
                kept.add(request);
                latest = at;
            }
        }
        return kept;
    }

    @Override
    public boolean isFair(Story story) {
        return story.faults().isEmpty()
                && story.requests().stream().allMatch(it -> it.client() == 1)
                && (!deletes() || inTime(story.requests()).equals(story.requests()));
    }

    /// Skips a request whose transaction lost its `begin` through shrinking.
    @Override
    public Optional<ClientRequest> completed(ClientRequest planned, List<CompletedRequest> earlier) {
        boolean begun = planned.is(BEGIN)
                || earlier.reversed().stream()
                        .anyMatch(it -> transaction(it.request()).equals(transaction(planned)));
        return begun ? Optional.of(planned) : Optional.empty();
    }

    /// In stage 4, no transaction lives long enough to see many commits.
    @Override
    public List<Probe> beyond(int limit) {
        return deletes() || limit > COMMITS_MAX
                ? List.of()
                : Stream.of(true, false)
                        .map(reads -> Probe.of(
                                told(1, new IsolationStoryGenerator(new StoryRandom(limit)).beyond(limit, reads))))
                        .toList();
    }

    @Override
    public List<Probe> extremes(SimulatedRun calm) {
        Probe snapshots = Probe.of(told(1, new IsolationStoryGenerator(new StoryRandom(1)).snapshots()));
        return deletes()
                ? List.of(snapshots, Probe.of(told(1, new IsolationStoryGenerator(new StoryRandom(1)).crowd())))
                : List.of(snapshots);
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

    @Override
    public boolean inspects(HandlerCall call) {
        return deletes();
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
