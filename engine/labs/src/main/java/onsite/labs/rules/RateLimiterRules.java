package onsite.labs.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.JsonValues;
import onsite.labs.world.LabRules;
import onsite.labs.world.Measurement;
import onsite.labs.world.RandomFaultInjector;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryScript;

/// The distributed rate limiter lab: each user may make ten requests a second, across all servers.
record RateLimiterRules(int stage) implements LabRules {
    static final String ALLOW = "allow";

    /// Milliseconds for which the network must be stable before refusals are checked.
    static final int SETTLING = 3_000;

    private static final int LIMIT = 10;
    private static final int SECOND = 1_000;
    private static final int RESPONSE_MAX = 500;

    /// How many milliseconds back the allowed requests that justify a refusal may be.
    private static final int LOOKBACK = 1_200;

    private static final int SHARED_MIN = 8;
    private static final int CUT_OFF_MIN = 3;

    private RateLimiterStoryGenerator stories(Random random) {
        return new RateLimiterStoryGenerator(random, stage);
    }

    @Override
    public Story story(Random random, int size) {
        return stories(random).calm(size);
    }

    @Override
    public Optional<Consumer<StoryScript>> director(Random random) {
        return stage == 1 || random.nextInt(4) == 0
                ? Optional.empty()
                : Optional.of(StoryPlayback.of(stories(random).aimed()));
    }

    @Override
    public Set<Kind> faults() {
        return switch (stage) {
            case 1 -> Set.of();
            case 2 -> Set.of(Kind.LOST, Kind.LATE, Kind.TWICE);
            default -> RandomFaultInjector.NETWORK;
        };
    }

    @Override
    public boolean isFair(Story story) {
        return FaultWindow.areWithin(story, faults());
    }

    @Override
    public int stories() {
        return stage == 1 ? 800 : 500;
    }

    /// Stage 2 may reply late during faults, and a late `true` counts, too.
    @Override
    public int clientTimeoutMillis() {
        return stage == 2 ? 2 * FaultGenerators.LATE_MAX + RESPONSE_MAX : RESPONSE_MAX;
    }

    @Override
    public int recoveryMillis() {
        return SETTLING + FaultGenerators.LATE_MAX + 100;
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
        List<FaultWindow> disruptions = FaultWindow.all(run);
        Map<String, List<CompletedRequest>> users = new TreeMap<>();
        run.answers()
                .forEach(it ->
                        users.computeIfAbsent(user(it), _ -> new ArrayList<>()).add(it));
        var mistakes = new ArrayList<RuleViolation>();
        for (List<CompletedRequest> own : users.values()) {
            overTheLimit(own).ifPresent(mistakes::add);
            own.stream()
                    .filter(it -> !isAllowed(it) || isOverdue(it))
                    .flatMap(it -> turnedAway(it, own, disruptions, run.servers()).stream())
                    .findFirst()
                    .ifPresent(mistakes::add);
        }
        return mistakes.stream().min(Comparator.comparingInt(RuleViolation::at));
    }

    private static String user(CompletedRequest answer) {
        return String.valueOf(answer.request().arguments().getFirst());
    }

    private static boolean isAllowed(CompletedRequest answer) {
        return Boolean.TRUE.equals(answer.result());
    }

    /// Checks the limit. A server may decide at any time between a request's arrival and its reply, so a slow
    /// request may count toward either of two seconds, but those two together allow only 20.
    private static Optional<RuleViolation> overTheLimit(List<CompletedRequest> own) {
        List<CompletedRequest> allowed =
                own.stream().filter(RateLimiterRules::isAllowed).toList();
        return allowed.stream()
                .flatMap(first -> tooMany(first, allowed).stream())
                .min(Comparator.comparingInt(List::size))
                .map(all -> RuleViolation.in(
                        all,
                        "%s gets %d requests through within %d ms."
                                .formatted(user(all.getFirst()), all.size(), Math.max(1, span(all)))));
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
        return answer.outcome() == CompletedRequest.Outcome.UNKNOWN || answer.end() - answer.start() >= RESPONSE_MAX;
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
                    : mistake(answer, "%s %s %s.".formatted(answer.server(), does, user(answer)));
        }
        if (!(answer.result() instanceof Boolean)) {
            return mistake(
                    answer,
                    "%s returns %s instead of true or false."
                            .formatted(answer.server(), JsonValues.text(answer.result())));
        }
        if (!recent.stream().allMatch(it -> isSteadyCut(it, answer))) {
            return Optional.empty();
        }
        List<String> side = servers.stream()
                .filter(it -> reaches(answer.server(), it, recent))
                .toList();
        long used = own.stream()
                .filter(it -> isAllowed(it) || isOverdue(it))
                .filter(it -> side.contains(it.server()))
                .filter(it -> (isAllowed(it) ? it.end() : due(it)) >= answer.start() - LOOKBACK)
                .filter(it -> it.start() <= answer.end())
                .count();
        if (used >= (!recent.isEmpty() ? CUT_OFF_MIN : stage == 1 ? LIMIT : SHARED_MIN)) {
            return Optional.empty();
        }
        return mistake(
                answer,
                "%s turns %s away, although %s %s in the last 1.2 seconds."
                        .formatted(
                                answer.server(),
                                user(answer),
                                side.size() == 1
                                        ? "it has allowed"
                                        : side.size() == servers.size()
                                                ? "your servers have allowed"
                                                : String.join(" and ", side) + " have allowed",
                                used == 0
                                        ? "none of this user's requests"
                                        : "only " + used + " of this user's requests"));
    }

    private static Optional<RuleViolation> mistake(CompletedRequest answer, String sentence) {
        return Optional.of(RuleViolation.in(answer, sentence));
    }

    private static boolean isSteadyCut(FaultWindow disruption, CompletedRequest answer) {
        return disruption.is(Kind.CUT)
                && disruption.fault().at() <= answer.start() - SETTLING
                && disruption.over() > answer.end();
    }

    private static boolean reaches(String server, String other, List<FaultWindow> cuts) {
        return cuts.stream()
                .map(it -> it.fault().servers())
                .allMatch(part -> part.contains(server) == part.contains(other));
    }

    @Override
    public List<Measurement> measurements() {
        Story story = stories(new Random(1)).load();
        var refused = new Measurement("Turned away, of 100 within the limit", "", story, run ->
                (double) run.answers().stream().filter(it -> !isAllowed(it)).count());
        return stage == 1
                ? List.of(refused)
                : List.of(
                        refused,
                        StandardMeasurements.messagesPerRequest(story),
                        StandardMeasurements.responseTime(story));
    }
}
