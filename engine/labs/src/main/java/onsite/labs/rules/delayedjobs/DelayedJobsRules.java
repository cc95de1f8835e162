package onsite.labs.rules.delayedjobs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.labs.rules.delayedjobs.JobQueueModel.Phase;
import onsite.labs.rules.toolkit.ConsistencyChecks;
import onsite.labs.rules.toolkit.PossibleStatesChecker;
import onsite.labs.rules.toolkit.ServerCrashes;
import onsite.labs.rules.toolkit.WorkloadAndFaultBuilder;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.LabRules;
import onsite.labs.world.LabSettings;
import onsite.labs.world.Measurement;
import onsite.labs.world.Probe;
import onsite.labs.world.Probe.FileSwap.Moment;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// The delayed jobs lab: customers schedule jobs on one server, and workers take them. A dead worker is one that never
/// reports. [JobQueueModel] defines the allowed replies.
public record DelayedJobsRules(int stage) implements LabRules {
    static final String SCHEDULE = "schedule";
    static final String TAKE = "take";
    static final String CANCEL = "cancel";
    static final String FINISH = "finish";
    static final String FAIL = "fail";
    static final String DEAD_LETTERS = "deadLetters";
    private static final int JOBS_MAX = 1_100;

    /// Each dead letter takes up to nine requests.
    private static final int DEAD_MAX = 260;

    /// With more jobs than this, the check only follows one interrupted `take`, and with three times as many, none.
    private static final int AMBIGUOUS_MAX = 50;

    @Override
    public Story story(StoryRandom random, int size) {
        return new DelayedJobsStoryGenerator(random, stage).of(size);
    }

    /// Customers cancel only confirmed jobs. A report gets the name of the worker's last job.
    @Override
    public Optional<ClientRequest> completed(ClientRequest planned, List<CompletedRequest> earlier) {
        return switch (planned.method()) {
            case CANCEL -> {
                boolean isConfirmed = earlier.reversed().stream().anyMatch(it -> confirms(it, planned));
                yield isConfirmed ? Optional.of(planned) : Optional.empty();
            }
            case FINISH, FAIL -> report(planned, earlier);
            default -> Optional.of(planned);
        };
    }

    private static boolean confirms(CompletedRequest answer, ClientRequest cancel) {
        return answer.isOk()
                && answer.is(SCHEDULE)
                && answer.argument(0).equals(cancel.arguments().getFirst());
    }

    private static Optional<ClientRequest> report(ClientRequest planned, List<CompletedRequest> earlier) {
        String worker = planned.argument(0);
        for (CompletedRequest each : earlier.reversed()) {
            if (each.is(TAKE)
                    && each.argument(0).equals(worker)
                    && each.result() instanceof String job
                    && !job.isEmpty()) {
                return Optional.of(planned.with(worker, job));
            }
        }
        return Optional.empty();
    }

    @Override
    public List<ClientRequest> repeats(ClientRequest first) {
        if (stage < 3 || first.is(DEAD_LETTERS)) {
            return List.of();
        }
        ClientRequest rival = first.calling(TAKE, "w4");
        return first.is(TAKE) ? List.of(rival) : List.of(first, first, rival);
    }

    @Override
    public Optional<Story> burst(Story story, int at, int count, StoryRandom random) {
        Phase fate = random.pick(List.of(Phase.values()));
        var jobs = new JobBurstGenerator(random, stage);
        int countMax = fate == Phase.DEAD ? DEAD_MAX : JOBS_MAX;
        if (count > countMax) {
            return Optional.empty();
        }
        if (random.oneIn(4)) {
            return Optional.of(jobs.park(story, at, count, random.nextBoolean()));
        }
        return Optional.of(jobs.insert(story, at, count, fate, 0));
    }

    /// The scheduler has to remember more than `limit` jobs, or one job for longer than `limit` milliseconds.
    @Override
    public List<Probe> beyond(int limit) {
        List<Story> stories = limit > JOBS_MAX ? storiesLongerThan(limit) : storiesWithMoreJobsThan(limit);
        return stories.stream().map(Probe::of).toList();
    }

    private List<Story> storiesLongerThan(int millis) {
        if (millis > DAY_MILLIS || millis <= 2 * JobQueueModel.HOLD) {
            return List.of();
        }
        Story empty = new WorkloadAndFaultBuilder().build(1);
        return Stream.of(Phase.values())
                .map(fate -> burstGenerator(millis).insert(empty, 10, 2, fate, millis + millis / 8))
                .toList();
    }

    private List<Story> storiesWithMoreJobsThan(int limit) {
        int count = limit + 1 + JobQueueModel.ATTEMPTS; // a spare job takes attempts from the last ones
        boolean canAllDie = stage > 1 && limit <= DEAD_MAX;
        Story empty = new WorkloadAndFaultBuilder().build(1);
        var stories = new ArrayList<Story>();
        for (Phase fate : Phase.values()) {
            if (fate == Phase.CANCELED || fate == Phase.FINISHED || (fate == Phase.DEAD && canAllDie)) {
                stories.add(burstGenerator(limit).insert(empty, 10, count, fate, 0));
            }
        }
        for (boolean due : List.of(false, true)) {
            stories.add(burstGenerator(limit).park(empty, 10, limit + 1, due));
        }
        return stories;
    }

    private JobBurstGenerator burstGenerator(int seed) {
        return new JobBurstGenerator(new StoryRandom(seed), stage);
    }

    /// Jobs flow steadily, with a crash right after a compaction, or every few seconds. And two customers cancel a job
    /// at once, and the server crashes after its first reply.
    @Override
    public List<Probe> extremes(SimulatedRun calm) {
        if (stage < 3) {
            return List.of(Probe.of(flow(AMBIGUOUS_MAX, false)));
        }
        var story = new WorkloadAndFaultBuilder();
        var schedule = ClientRequest.of(10, 1, ServerCrashes.SERVER, SCHEDULE, "mail", 0);
        story.add(schedule);
        story.add(schedule.calling(CANCEL, "mail").by(2).at(1_000));
        story.add(schedule.calling(CANCEL, "mail").by(3).at(1_000));
        Story all = story.build(1, 1, List.of(schedule.calling(TAKE, "w1")));
        return List.of(
                Probe.of(all, Probe.address(2, 1), Probe.address(3, 1)),
                lastFailure(schedule),
                Probe.of(flow(3 * AMBIGUOUS_MAX, false), new Probe.FileSwap(0, 0, 1, Moment.AFTER_RENAMING)),
                Probe.of(flow(3 * AMBIGUOUS_MAX, true)));
    }

    private Story flow(int jobs, boolean restarts) {
        return new JobBurstGenerator(new StoryRandom(1), stage).flow(jobs, restarts);
    }

    /// A customer lists the dead letters during a job's last failure, and the server crashes after that reply.
    private static Probe lastFailure(ClientRequest schedule) {
        var story = new WorkloadAndFaultBuilder();
        story.add(schedule);
        int at = 0;
        for (int attempt = 1; attempt <= JobQueueModel.ATTEMPTS; attempt++) {
            at += JobQueueModel.HOLD + (attempt == 1 ? 0 : 2 * JobQueueModel.backoff(attempt - 1));
            story.add(schedule.calling(TAKE, "w1").at(at));
            story.add(schedule.calling(FAIL, "w1").at(at + 100));
        }
        story.add(schedule.calling(DEAD_LETTERS).by(2).at(at + 100));
        story.add(schedule.calling(DEAD_LETTERS).by(2).at(at + 400));
        return Probe.of(story.build(1), Probe.address(2, 1));
    }

    @Override
    public int waitMillisMax(Story story) {
        return story.faults().isEmpty() ? DAY_MILLIS : 0;
    }

    @Override
    public LabSettings settings() {
        int stories = stage == 1 ? 600 : stage == 2 ? 1_200 : 1_500;
        return LabSettings.of(stories, stage == 3 ? Set.of(Fault.Kind.CRASH) : Set.of())
                .build();
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        ServerCrashes downtime = ServerCrashes.of(run);
        var model = new JobQueueModel(downtime, stage > 1);
        return ConsistencyChecks.malformed(run, DelayedJobsRules::expected)
                .or(() -> downtime.unresponsive(run, _ -> false))
                .or(() -> isTooAmbiguous(run)
                        ? Optional.empty()
                        : PossibleStatesChecker.check(run, Map.of(), model::next));
    }

    /// A `take` that a crash interrupts may have taken any job, so a burst can have too many states to follow.
    private static boolean isTooAmbiguous(SimulatedRun run) {
        int jobs = run.answers(SCHEDULE).size();
        int takes =
                run.answers(it -> it.is(TAKE) && !it.isOk() && !it.isRefused()).size();
        return jobs > AMBIGUOUS_MAX && takes > (jobs > 3 * AMBIGUOUS_MAX ? 0 : 1);
    }

    private static String expected(CompletedRequest answer) {
        Object result = answer.result();
        return switch (answer.method()) {
            case TAKE -> result instanceof String ? "" : "a job's name or \"\"";
            case CANCEL, FINISH, FAIL -> result instanceof Boolean ? "" : "true or false";
            case DEAD_LETTERS -> ConsistencyChecks.isListOfStrings(result) ? "" : "a list of names";
            default -> "";
        };
    }

    /// A worker asks every 20 ms for one job.
    @Override
    public List<Measurement> measurements() {
        int due = 1_010;
        var load = new WorkloadAndFaultBuilder();
        load.request(9, 1, ServerCrashes.SERVER, SCHEDULE, "tea", due - 10);
        for (int at = due - 100; at < due + 2 * JobQueueModel.SLACK; at += 20) {
            load.request(at, 2, ServerCrashes.SERVER, TAKE, "w1");
        }
        Story story = load.build(1);
        return List.of(
                new Measurement("Time from due to a worker", "ms", story, run -> handedOut(run) - due),
                Measurement.responseTime(story));
    }

    private static int handedOut(SimulatedRun run) {
        return run.answers(it -> it.is(TAKE) && "tea".equals(it.result())).stream()
                .mapToInt(CompletedRequest::end)
                .min()
                .orElse(run.now());
    }
}
