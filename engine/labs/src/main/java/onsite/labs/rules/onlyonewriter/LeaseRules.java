package onsite.labs.rules.onlyonewriter;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.labs.rules.toolkit.ConsistencyChecks;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.LabRules;
import onsite.labs.world.LabSettings;
import onsite.labs.world.Measurement;
import onsite.labs.world.Probe;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;
import org.jspecify.annotations.Nullable;

/// The leases and fencing lab. Clients are workers that lease a lock from n1, and from stage 2 on, write a report on
/// n2. Each gets the lock at most once, and a paused worker is one whose next request comes late.
public record LeaseRules(int stage) implements LabRules {
    static final String ACQUIRE = "acquire";
    static final String RENEW = "renew";
    static final String RELEASE = "release";
    static final String WRITE = "write";
    static final String READ = "read";
    static final String LOCK = "n1";
    static final String REPORT = "n2";

    /// The checks take quadratic time.
    private static final int BURST_MAX = 1_100;

    private int servers() {
        return stage == 1 ? 1 : 2;
    }

    @Override
    public Story story(StoryRandom random, int size) {
        return new LeaseStoryGenerator(random, stage > 1, stage > 2).story(servers(), size);
    }

    /// Adds the worker's token. A worker without one can only acquire, and one that has released
    /// doesn't renew.
    @Override
    public Optional<ClientRequest> completed(ClientRequest planned, List<CompletedRequest> earlier) {
        String method = planned.method();
        List<CompletedRequest> own =
                earlier.stream().filter(it -> it.client() == planned.client()).toList();
        Optional<CompletedRequest> grant =
                own.stream().filter(LeaseChecker::isGrant).findFirst();
        List<@Nullable Object> arguments = new ArrayList<>(planned.arguments());
        if (method.equals(ACQUIRE)) {
            if (grant.isPresent()) {
                return Optional.empty();
            }
        } else if (!method.equals(READ)) {
            if (grant.isEmpty() || (method.equals(RENEW) && own.stream().anyMatch(it -> it.is(RELEASE)))) {
                return Optional.empty();
            }
            arguments.addFirst(grant.get().result());
        }
        return Optional.of(new ClientRequest(planned.at(), planned.client(), serverFor(method), method, arguments));
    }

    static String serverFor(String method) {
        return (method.equals(WRITE) || method.equals(READ)) ? REPORT : LOCK;
    }

    /// A worker has one request under way, so a rival or a reader comes instead of a copy.
    @Override
    public List<ClientRequest> repeats(ClientRequest first) {
        return first.is(READ) ? List.of() : List.of(first.calling(first.is(WRITE) ? READ : ACQUIRE));
    }

    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        return count > BURST_MAX
                ? Optional.empty()
                : Optional.of(new LeaseStoryGenerator(random, stage > 1, stage > 2).burst(story, at, count));
    }

    /// Both servers crash right after the last token or write of a block, or after the next one.
    @Override
    public List<Probe> beyond(int limit) {
        if (stage < 3 || limit > BURST_MAX) {
            return List.of();
        }
        var load = new WorkloadAndFaultBuilder();
        int at = LeaseChecker.FREE;
        for (int worker = 1; worker <= limit + 2; worker++) {
            at += worker > limit ? 2 * LeaseChecker.FREE : 100;
            load.request(at, worker, LOCK, ACQUIRE);
            load.request(at, worker, REPORT, WRITE, "draft " + worker);
            load.request(at, worker, LOCK, RELEASE);
            if (worker >= limit) {
                load.request(at + LeaseChecker.LEASE, 1, REPORT, READ);
                load.request(at + LeaseChecker.LEASE, 1, REPORT, WRITE, "late draft " + worker);
            }
        }
        Story story = load.build(servers());
        return Stream.of(limit, limit + 1)
                .flatMap(worker -> Stream.of(Probe.address(worker, 1), Probe.address(worker, 2)))
                .map(it -> new Probe(story, Set.of(it), true))
                .toList();
    }

    @Override
    public int waitMillisMax(Story story) {
        return DAY_MILLIS;
    }

    @Override
    public LabSettings settings() {
        Set<Kind> faults =
                stage == 1 ? Set.of() : stage == 2 ? Fault.LINKS : Set.of(Kind.LOST, Kind.LATE, Kind.TWICE, Kind.CRASH);
        return LabSettings.of(stage == 3 ? 2_000 : 1_000, faults).build();
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        return ConsistencyChecks.malformed(run, LeaseRules::expected)
                .or(() -> ConsistencyChecks.available(run, 1))
                .or(() -> {
                    var leases = new LeaseChecker(run, stage > 2);
                    return leases.wrong().or(() -> new FencingChecker(run, leases).wrong());
                });
    }

    private static String expected(CompletedRequest answer) {
        Object result = answer.result();
        return switch (answer.method()) {
            case ACQUIRE -> (result instanceof Long token && token >= 0) ? "" : "a positive token or 0";
            case RENEW, WRITE -> result instanceof Boolean ? "" : "true or false";
            case READ -> result instanceof String ? "" : "a string";
            default -> "";
        };
    }

    /// One worker renews ten times and dies, and another one tries every 20 ms.
    @Override
    public List<Measurement> measurements() {
        int start = 2 * LeaseChecker.FREE;
        var load = new WorkloadAndFaultBuilder();
        load.request(start, 1, LOCK, ACQUIRE);
        for (int i = 1; i <= 10; i++) {
            load.request(start + 300 * i, 1, LOCK, RENEW);
        }
        int dies = load.requests().getLast().at();
        for (int at = dies + 20; at <= dies + 2 * LeaseChecker.FREE; at += 20) {
            load.request(at, 2, LOCK, ACQUIRE);
        }
        Story story = load.build(servers());
        String label = "Time until a dead worker's lock is free";
        return List.of(
                new Measurement(
                        label, "ms", story, run -> run.answers().getLast().start() - dies),
                Measurement.responseTime(story));
    }
}
