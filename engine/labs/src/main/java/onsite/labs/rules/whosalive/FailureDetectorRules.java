package onsite.labs.rules.whosalive;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.labs.rules.toolkit.ConsistencyChecks;
import onsite.labs.rules.toolkit.NetworkFaultBursts;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.JsonValues;
import onsite.labs.world.LabRules;
import onsite.labs.world.LabSettings;
import onsite.labs.world.Measurement;
import onsite.labs.world.Probe;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// The failure detection lab: clients ask which servers are up. Nobody can tell a dead server from a slow one unless
/// faults are bounded, so all of them come from [FailureDetectorStoryGenerator].
public record FailureDetectorRules(int stage) implements LabRules {
    private static final int MESSAGES_PER_SECOND_MAX = 50;

    private static final int QUIET_MILLIS = 30_000;

    /// The maximum number of crashed servers and broken links, combined.
    private static final int BROKEN_MAX = 2;

    @Override
    public Story story(StoryRandom random, int size) {
        return new FailureDetectorStoryGenerator(stage, random, size).story();
    }

    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        return FailureDetectorStoryGenerator.burst(stage, story, at, count, random);
    }

    /// The most servers for a long time, so that the extra messages hide no steady excess. And hiccups at each phase of
    /// the program's heartbeats, because a timeout may be only slightly too short or too long.
    @Override
    public List<Probe> extremes(SimulatedRun calm) {
        var quiet = new WorkloadAndFaultBuilder();
        quiet.request(QUIET_MILLIS, "n1", FailureDetectorStoryGenerator.LIST);
        var probes = new ArrayList<>(List.of(Probe.of(
                quiet.build(stage == 1 ? FailureDetectorStoryGenerator.FEW : FailureDetectorStoryGenerator.MANY))));
        int beat = calm.servers().stream()
                .flatMap(from -> calm.network().timesSent(from, "n3").stream())
                .filter(it -> it >= FailureDetectorStoryGenerator.NOTICE)
                .min(Integer::compare)
                .orElse(FailureDetectorStoryGenerator.NOTICE);
        for (int offset = 0; offset < 700; offset += 50) {
            probes.add(Probe.of(FailureDetectorStoryGenerator.slowestNews(stage, beat, offset)));
        }
        return probes;
    }

    @Override
    public LabSettings settings() {
        return LabSettings.of(stage == 1 ? 200 : stage == 2 ? 84 : 60, Set.of()).build();
    }

    @Override
    public boolean isFair(Story story) {
        var broken = new HashSet<Set<String>>();
        var passing = new ArrayList<Fault>();
        for (Fault fault : story.faults()) {
            boolean forever = fault.until() == Fault.FOREVER;
            if (fault.kind() == Kind.CLOCK) {
                if (fault.at() > 0 || !forever) {
                    return false;
                }
            } else if (fault.kind() == Kind.CRASH) {
                if ((stage < 3 && !forever)
                        || crashes(story.faults(), fault.server(), fault.at(), fault.until())
                                        .size()
                                > 1) {
                    return false;
                }
                broken.add(Set.of(fault.server()));
            } else if (fault.kind() == Kind.LOST && forever && stage > 1) {
                broken.add(Set.copyOf(fault.servers()));
            } else {
                passing.add(fault);
            }
        }
        return broken.size() <= BROKEN_MAX && NetworkFaultBursts.areWithinLimits(passing);
    }

    /// Returns the crashes that keep the server down at some time from `from` to `to`.
    private static List<Fault> crashes(List<Fault> faults, String server, int from, int to) {
        return faults.stream()
                .filter(it -> it.hits(Kind.CRASH, server) && it.at() <= to && from < it.until())
                .toList();
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        return RuleViolation.first(
                        run.answers(CompletedRequest::isOk),
                        answer -> wrongList(run, answer)
                                .flatMap(it -> RuleViolation.in(answer).because(it)))
                .or(() -> ConsistencyChecks.available(run, 1))
                .or(() -> tooManyMessages(run));
    }

    private static Optional<String> wrongList(SimulatedRun run, CompletedRequest answer) {
        String asked = answer.server();
        if (!(answer.result() instanceof List<?> listed)) {
            return Optional.of("%s returns %s instead of a list of servers.".formatted(asked, answer.resultText()));
        }
        var seen = new HashSet<String>();
        for (Object each : listed) {
            if (!(each instanceof String name) || !run.servers().contains(name)) {
                return Optional.of("%s lists %s, but there's no such server.".formatted(asked, JsonValues.text(each)));
            }
            if (!seen.add(name)) {
                return Optional.of("%s lists %s twice.".formatted(asked, name));
            }
        }
        int since = answer.start() - FailureDetectorStoryGenerator.NOTICE;
        if (!crashes(run.faults(), asked, since, answer.end()).isEmpty()) {
            return Optional.empty();
        }
        return RuleViolation.first(
                run.servers(), it -> seen.contains(it) ? dead(run, answer, it) : alive(run, answer, it));
    }

    /// Explains why the server shouldn't be on the list.
    private static Optional<String> dead(SimulatedRun run, CompletedRequest answer, String server) {
        return crashes(run.faults(), server, answer.end(), answer.end()).stream()
                .filter(crash -> crash.at() <= answer.start() - FailureDetectorStoryGenerator.NOTICE)
                .findFirst()
                .map(crash -> "%s has been down for %s, but %s lists it."
                        .formatted(server, seconds(answer.start() - crash.at()), answer.server()));
    }

    /// Explains why the server should be on the list.
    private static Optional<String> alive(SimulatedRun run, CompletedRequest answer, String server) {
        int back = crashes(run.faults(), server, 0, answer.end()).stream()
                .mapToInt(Fault::until)
                .max()
                .orElse(0);
        if (back > 0 && back > answer.start() - FailureDetectorStoryGenerator.NOTICE) {
            return Optional.empty();
        }
        if (server.equals(answer.server())) {
            return Optional.of(server + " doesn't list itself.");
        }
        String state = back == 0 ? "is up" : "has been back for " + seconds(answer.start() - back);
        return Optional.of("%s %s, but %s doesn't list it.".formatted(server, state, answer.server()));
    }

    /// Checks the message rate, with one extra second's allowance, because a story may end right after a burst.
    private static Optional<RuleViolation> tooManyMessages(SimulatedRun run) {
        double allowed = MESSAGES_PER_SECOND_MAX * (1 + run.now() / 1_000.0);
        for (String server : run.servers()) {
            int sent = run.network().messagesFrom(server);
            if (sent > allowed) {
                return RuleViolation.at(run.now())
                        .because(
                                "%s sends %d messages in %s, but the limit is %d a second.",
                                server, sent, seconds(run.now()), MESSAGES_PER_SECOND_MAX);
            }
        }
        return Optional.empty();
    }

    private static String seconds(int milliseconds) {
        return milliseconds < 1_000
                ? milliseconds + " ms"
                : RuleViolation.format("%.1f seconds", milliseconds / 1_000.0);
    }

    @Override
    public List<Measurement> measurements() {
        int servers = stage == 1 ? FailureDetectorStoryGenerator.FEW : FailureDetectorStoryGenerator.MANY;
        Fault crash = Fault.crash(1_050, Fault.FOREVER, "n" + servers);
        var load = new WorkloadAndFaultBuilder();
        for (int at = crash.at(); at <= crash.at() + FailureDetectorStoryGenerator.NOTICE; at += 100) {
            for (int i = 1; i < servers; i++) {
                load.request(at, i, "n" + i, FailureDetectorStoryGenerator.LIST);
            }
        }
        load.add(crash);
        Story story = load.build(servers);
        var idle = story.with(List.of(load.requests().getLast()), List.of());
        return List.of(
                new Measurement(
                        "Messages per server and second",
                        "",
                        idle,
                        run -> 1_000.0 * run.network().messages() / servers / run.now()),
                new Measurement("Time to notice a crash", "ms", story, run -> noticed(run, crash) - crash.at()));
    }

    /// Returns the start of the first round of requests from which on nobody listed the server.
    private static int noticed(SimulatedRun run, Fault crash) {
        return run.answers(it -> it.result() instanceof List<?> listed && listed.contains(crash.server())).stream()
                .mapToInt(it -> it.start() + 100)
                .max()
                .orElse(crash.at());
    }
}
