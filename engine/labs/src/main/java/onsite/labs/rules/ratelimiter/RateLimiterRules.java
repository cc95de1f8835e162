package onsite.labs.rules.ratelimiter;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.labs.rules.toolkit.FaultWindow;
import onsite.labs.rules.toolkit.StoryPlayback;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.LabRules;
import onsite.labs.world.LabSettings;
import onsite.labs.world.Measurement;
import onsite.labs.world.Probe;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedNetwork;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;
import onsite.labs.world.StoryScript;

/// The distributed rate limiter lab: each user may make ten requests a second, across all servers.
public record RateLimiterRules(int stage) implements LabRules {
    static final String ALLOW = "allow";

    /// Milliseconds for which the network must be stable before refusals are checked.
    static final int SETTLING = 3_000;

    private static final int LIMIT = 10;
    private static final int SECOND = 1_000;
    private static final int RESPONSE_MAX = 500;
    private static final int USERS_MAX = 2_048;

    /// How many milliseconds back the allowed requests that justify a refusal may be.
    private static final int LOOKBACK = 1_200;

    private static final int SHARED_MIN = 8;
    private static final int CUT_OFF_MIN = 3;

    private RateLimiterStoryGenerator stories(StoryRandom random) {
        return new RateLimiterStoryGenerator(random, stage);
    }

    @Override
    public Story story(StoryRandom random, int size) {
        return stories(random).calm(size);
    }

    @Override
    public Optional<Consumer<StoryScript>> director(StoryRandom random) {
        return stage == 1 || random.oneIn(4)
                ? Optional.empty()
                : Optional.of(StoryPlayback.of(stories(random).aimed()));
    }

    /// More than `limit` other users come between a user's tenth request and the eleventh. Only a single server can be
    /// expected to decide that many in half a second. A larger number may be the period of a timer or of the clock,
    /// or how long a partition lasts until a server gives up on the others.
    @Override
    public List<Probe> beyond(int limit) {
        if (limit > USERS_MAX && limit <= DAY_MILLIS) {
            int aligned = 2 * limit - (int) (settings().epoch() % limit);
            boolean split = stage == 3 && limit <= Fault.VERY_LONG_MILLIS;
            return List.of(
                    Probe.of(stories(new StoryRandom(limit)).around(limit, false)),
                    Probe.of(stories(new StoryRandom(limit)).around(aligned, split)));
        }
        if (stage > 1 || limit > USERS_MAX) {
            return stage == 2 && limit < SECOND ? List.of(wrapping(limit, "n1"), wrapping(limit, "n2")) : List.of();
        }
        var story = new WorkloadAndFaultBuilder();
        IntStream.range(0, LIMIT).forEach(it -> story.request(10 + it, "n1", ALLOW, "Ann"));
        IntStream.rangeClosed(0, limit).forEach(it -> story.request(50 + it * 500 / limit, "n1", ALLOW, "User" + it));
        story.request(600, "n1", ALLOW, "Ann");
        return List.of(Probe.of(story.build(1)));
    }

    /// The first answers to a server come again while it waits for those that are `limit` requests later.
    private static Probe wrapping(int limit, String server) {
        var story = new WorkloadAndFaultBuilder();
        int gap = Math.max(1, SECOND / 2 / limit);
        IntStream.range(0, limit + LIMIT)
                .forEach(it -> story.request(10 + it * gap, 1 + it % 32, server, ALLOW, "Ann"));
        int delay = limit * gap - SimulatedNetwork.MILLISECONDS;
        Story.names(3).stream()
                .filter(it -> !it.equals(server))
                .forEach(it -> story.fault(Fault.Kind.TWICE, 1, 20 + LIMIT * gap, delay, it, server));
        return Probe.of(story.build(3));
    }

    /// Every server is busy until a partition heals, and then has just the time that the statement allows.
    @Override
    public List<Probe> extremes(SimulatedRun calm) {
        int healed = SETTLING + SECOND;
        var probes = new ArrayList<Probe>();
        for (String alone : stage == 3 ? calm.servers() : List.<String>of()) {
            var story = new WorkloadAndFaultBuilder();
            story.cutOff(1, healed, alone);
            for (int at : List.of(healed - RESPONSE_MAX, healed - 100, healed + SETTLING + 20)) {
                for (String server : calm.servers()) {
                    IntStream.range(0, SHARED_MIN)
                            .forEach(it -> story.request(at + it, server, ALLOW, "User" + server.substring(1)));
                }
            }
            story.sortRequests();
            probes.add(Probe.of(story.build(calm.servers().size())));
        }
        return probes;
    }

    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        return Optional.of(stories(random).withCrowd(story, at, count));
    }

    @Override
    public LabSettings settings() {
        var builder = switch (stage) {
            case 1 -> LabSettings.of(800, Set.of());
            case 2 -> LabSettings.of(500, Fault.LINKS);
            default -> LabSettings.of(500, Fault.NETWORK);
        };
        // Stage 2 may reply late during faults, and a late `true` counts, too.
        int timeout = stage == 2 ? 2 * Fault.DELAY_MAX + RESPONSE_MAX : RESPONSE_MAX;
        return builder.clientTimeoutMillis(timeout)
                .recoveryMillis(SETTLING + Fault.DELAY_MAX + 100)
                .build();
    }

    @Override
    public boolean isFair(Story story) {
        return FaultWindow.areWithin(story, settings().faults());
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        List<FaultWindow> disruptions = FaultWindow.all(run);
        Map<String, List<CompletedRequest>> users = run.answers().stream()
                .collect(Collectors.groupingBy(RateLimiterRules::user, TreeMap::new, Collectors.toList()));
        var mistakes = new ArrayList<RuleViolation>();
        for (List<CompletedRequest> own : users.values()) {
            overTheLimit(own).ifPresent(mistakes::add);
            own.stream()
                    .filter(it -> !it.returned(true) || isOverdue(it))
                    .flatMap(it -> turnedAway(it, own, disruptions, run.servers()).stream())
                    .findFirst()
                    .ifPresent(mistakes::add);
        }
        return mistakes.stream().min(Comparator.comparingInt(RuleViolation::at));
    }

    private static String user(CompletedRequest answer) {
        return answer.argument(0);
    }

    /// Checks the limit. A server may decide at any time between a request's arrival and its reply, so a slow
    /// request may count toward either of two seconds, but those two together allow only 20.
    private static Optional<RuleViolation> overTheLimit(List<CompletedRequest> own) {
        List<CompletedRequest> allowed =
                own.stream().filter(it -> it.returned(true)).toList();
        return allowed.stream()
                .flatMap(first -> tooMany(first, allowed).stream())
                .min(Comparator.comparingInt(List::size))
                .flatMap(all -> RuleViolation.in(all)
                        .because(
                                "%s gets %d requests through within %,d ms%s.",
                                user(all.getFirst()),
                                all.size(),
                                Math.max(1, span(all)),
                                all.size() > LIMIT + 1 ? ", so more than " + LIMIT + " in one second" : ""));
    }

    /// Returns the fewest requests, from `first` on, that exceed the limit for their time span.
    ///
    /// @param allowed in the order in which they ended
    private static Optional<List<CompletedRequest>> tooMany(CompletedRequest first, List<CompletedRequest> allowed) {
        var since = new ArrayList<CompletedRequest>();
        for (CompletedRequest each : allowed) {
            if (each.start() >= first.start()) {
                since.add(each);
                if (since.size() > LIMIT * (1 + span(first.start(), each.end()) / SECOND)) {
                    return Optional.of(since);
                }
            }
        }
        return Optional.empty();
    }

    private static int span(List<CompletedRequest> all) {
        return span(
                all.stream().mapToInt(CompletedRequest::start).min().orElseThrow(),
                all.getLast().end());
    }

    /// Returns the time span as servers see it: a request and its reply each take a millisecond.
    private static int span(int start, int end) {
        return end - start - 2;
    }

    private static boolean isOverdue(CompletedRequest answer) {
        return answer.isUnknown() || answer.millis() >= RESPONSE_MAX;
    }

    /// Returns when it ended, or should have.
    private static int due(CompletedRequest answer) {
        return Math.min(answer.end(), answer.start() + RESPONSE_MAX);
    }

    private Optional<RuleViolation> turnedAway(
            CompletedRequest answer, List<CompletedRequest> own, List<FaultWindow> disruptions, List<String> servers) {
        List<FaultWindow> recent = disruptions.stream()
                .filter(it -> it.touches(answer.start() - SETTLING, due(answer)))
                .toList();
        if (!answer.isOk() || isOverdue(answer)) {
            String does = switch (answer.outcome()) {
                case REFUSED -> "calls refuse for";
                case UNKNOWN -> "doesn't respond to";
                case OK -> "takes over half a second to respond to";
            };
            return stage == 2 && !recent.isEmpty()
                    ? Optional.empty()
                    : RuleViolation.in(answer).because("%s %s %s.", answer.server(), does, user(answer));
        }
        if (!(answer.result() instanceof Boolean)) {
            return RuleViolation.in(answer)
                    .because("%s returns %s instead of true or false.", answer.server(), answer.resultText());
        }
        if (!recent.stream().allMatch(it -> isSteadyCut(it, answer))) {
            return Optional.empty();
        }
        List<String> side = servers.stream()
                .filter(it -> recent.stream().noneMatch(cut -> cut.fault().separates(answer.server(), it)))
                .toList();
        long used = own.stream()
                .filter(it -> it.returned(true) || isOverdue(it))
                .filter(it -> side.contains(it.server()))
                .filter(it -> (it.returned(true) ? it.end() : due(it)) >= answer.start() - LOOKBACK)
                .filter(it -> it.start() <= answer.end())
                .count();
        if (used >= guaranteedRequests(/* isPartitioned= */ !recent.isEmpty())) {
            return Optional.empty();
        }
        String who = subjectFor(side, servers);
        return RuleViolation.in(answer)
                .because(
                        "%s turns %s away, although %s allowed %s of this user's requests in the last 1.2 seconds.",
                        answer.server(), user(answer), who, used == 0 ? "none" : "only " + used);
    }

    /// How many of a user's requests have to be allowed before one may be turned away.
    private int guaranteedRequests(boolean isPartitioned) {
        if (isPartitioned) {
            return CUT_OFF_MIN;
        }
        return stage == 1 ? LIMIT : SHARED_MIN;
    }

    private static String subjectFor(List<String> side, List<String> servers) {
        if (side.size() == 1) {
            return "it has";
        }
        return side.size() == servers.size() ? "your servers have" : String.join(" and ", side) + " have";
    }

    private static boolean isSteadyCut(FaultWindow disruption, CompletedRequest answer) {
        return disruption.is(Kind.CUT)
                && disruption.fault().at() <= answer.start() - SETTLING
                && disruption.over() > answer.end();
    }

    @Override
    public List<Measurement> measurements() {
        Story story = stories(new StoryRandom(1)).load();
        var refused = Measurement.count("Turned away, of 100 within the limit", story, it -> !it.returned(true));
        return stage == 1
                ? List.of(refused)
                : List.of(refused, Measurement.messagesPerRequest(story), Measurement.responseTime(story));
    }
}
