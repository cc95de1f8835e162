package onsite.labs.world;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// One simulated run: servers with their disks, the network between them, and the faults.
///
/// It doesn't run the candidate's code. The caller gets the [#next] handler call, executes it, and reports what the
/// server [#did]. A server handles one call at a time.
public final class SimulatedRun {
    /// Longer than a message's latency. Otherwise, a server that confirms before syncing would be safe before
    /// anyone noticed.
    public static final int SYNC_MILLISECONDS = 10;

    static final int EVENTS_MAX = 10_000;
    private static final int CALLS_MAX = 100_000;

    final LabRules rules;
    final LabSettings settings;
    final EventScheduler agenda;
    final ReplayRecorder recording;
    final FaultSchedule faults = new FaultSchedule();
    final SimulatedClients clients = new SimulatedClients(this);
    final DiskOperationExecutor disks;
    final FaultInjector strikes;
    final Cluster cluster;
    private Story story;
    private final SimulatedNetwork network = new SimulatedNetwork(this);
    private final List<StateSnapshot> memories = new ArrayList<>();
    private Optional<RuleViolation> failure = Optional.empty();
    private BooleanSupplier givesUp = () -> false;
    private boolean undecided;
    private int calls;
    private boolean isWaiting;

    private SimulatedRun(LabRules rules, Story story, Optional<RandomFaultInjector> chaos, boolean shown) {
        this.rules = rules;
        this.settings = rules.settings();
        this.story = story;
        this.agenda = new EventScheduler(story.seed());
        this.recording = new ReplayRecorder(shown);
        this.disks = new DiskOperationExecutor(this);
        this.strikes = new FaultInjector(this, chaos);
        this.cluster = new Cluster(this);
        story.faults().forEach(strikes::add);
    }

    private SimulatedRun begun() {
        clients.begin(story.requests());
        return this;
    }

    public static SimulatedRun of(LabRules rules, Story story) {
        return new SimulatedRun(rules, story, Optional.empty(), false).begun();
    }

    /// Starts a run that gets random faults on top of the story's. [#recordedStory] includes them.
    public static SimulatedRun of(LabRules rules, Story story, RandomFaultInjector chaos) {
        return new SimulatedRun(rules, story, Optional.of(chaos), false).begun();
    }

    /// Starts a run whose story the director builds as it goes. [#recordedStory] returns the complete story.
    public static SimulatedRun directed(
            LabRules rules, int servers, long seed, RandomFaultInjector chaos, Consumer<StoryScript> director) {
        var run = new SimulatedRun(
                rules, new Story(servers, seed, List.of(), List.of(), List.of()), Optional.of(chaos), false);
        run.clients.expectMore(true);
        director.accept(new StoryScript(run));
        return run;
    }

    public static SimulatedRun of(LabRules rules, Probe probe) {
        var run = of(rules, probe.story());
        run.strikes.probe = Optional.of(probe);
        return run;
    }

    /// @param condition polled between calls; ends the run as [exhausted][#isExhausted]
    public SimulatedRun givingUpIf(BooleanSupplier condition) {
        givesUp = condition;
        return this;
    }

    /// Starts a run that records everything for a [Replay].
    public static SimulatedRun shown(LabRules rules, Story story) {
        return new SimulatedRun(rules, story, Optional.empty(), true).begun();
    }

    // Queries for checkers

    public int now() {
        return agenda.now();
    }

    /// The names of the servers that run the candidate's code.
    public List<String> servers() {
        return cluster.names;
    }

    public <T extends SimulatedService> T service(String name, Class<T> type) {
        return type.cast(cluster.server(name).service.orElseThrow());
    }

    /// The finished requests, in the order in which they ended.
    public List<CompletedRequest> answers() {
        return Collections.unmodifiableList(clients.answers);
    }

    public List<CompletedRequest> answers(Predicate<CompletedRequest> wanted) {
        return clients.answers.stream().filter(wanted).toList();
    }

    public List<CompletedRequest> answers(String method) {
        return answers(it -> it.is(method));
    }

    public List<LoggedEvent> notes() {
        return Collections.unmodifiableList(cluster.notes);
    }

    /// The run's faults. Those that aren't [permanent][Fault#FOREVER] end at [#calmSince] at the latest.
    public List<Fault> faults() {
        return faults.all();
    }

    public boolean hasFault(Predicate<Fault> wanted) {
        return faults().stream().anyMatch(wanted);
    }

    /// When the faults healed; [Fault#FOREVER] if the run didn't wait for that.
    public int calmSince() {
        return faults.calmSince();
    }

    /// The state snapshots of the calls that the rules [inspect][LabRules#inspects], in order.
    public List<StateSnapshot> snapshots() {
        return Collections.unmodifiableList(memories);
    }

    public SimulatedNetwork network() {
        return network;
    }

    public int diskBytes(String server) {
        return cluster.server(server).disk.bytes();
    }

    /// The text of each file, synced or not.
    public Map<String, String> files(String server) {
        return cluster.server(server).disk.content();
    }

    /// The disk events, in order. Empty unless this is a [storage lab][LabSettings#isStorageLab].
    public List<DiskEvent> diskUses() {
        return Collections.unmodifiableList(disks.uses);
    }

    /// The crashes that stopped a running server, including the story's [restarts][ClientRequest#RESTART].
    public List<Fault> crashes() {
        return Collections.unmodifiableList(strikes.crashes);
    }

    public boolean isUp(String server) {
        return cluster.server(server).up;
    }

    /// Records that a checker gave up. The run doesn't fail, and the candidate is told how many were undecided.
    public void leaveUndecided() {
        undecided = true;
    }

    // Driving the run

    public Story story() {
        return story;
    }

    /// Returns the story that reproduces this run, including the injected faults.
    public Story recordedStory() {
        return story.with(story.requests(), faults.all());
    }

    /// Checks the finished run. A story that isn't fair never fails.
    public Optional<RuleViolation> mistake() {
        return rules.isFair(recordedStory()) ? failure.or(() -> rules.wrong(this)) : Optional.empty();
    }

    /// Whether the run may have ended at one of the simulation's limits on calls and bytes.
    public boolean isExhausted() {
        // The drivers report their limit of 1 MiB like an exception, with a line.
        return failure.filter(it -> it.line() == 0 || it.sentence().contains("MiB"))
                .isPresent();
    }

    public boolean isUndecided() {
        return undecided;
    }

    public boolean isShown() {
        return recording.isOn();
    }

    /// Whether the server has to report its fields after this call.
    public boolean needsFields(HandlerCall call) {
        return (isShown() && recording.fullAt() == Fault.FOREVER) || rules.inspects(call);
    }

    /// Counts the servers' actions by [category][ServerAction#family]. Only counted without [RandomFaultInjector].
    public Map<String, Integer> actionCounts() {
        return Collections.unmodifiableMap(strikes.habits);
    }

    /// Advances to the next handler call; empty when the run is over.
    public Optional<HandlerCall> next() {
        while (cluster.waiting().isEmpty() && failure.isEmpty() && !clients.areDone()) {
            agenda.advance();
            if (agenda.size() > EVENTS_MAX || calls > CALLS_MAX || givesUp.getAsBoolean()) {
                fail("Messages or timers keep multiplying.", 0);
            }
        }
        Optional<HandlerCall> call = failure.isEmpty() ? cluster.waiting() : Optional.empty();
        isWaiting = call.isPresent();
        return call;
    }

    /// Whether it has yet to hear what the server [#did] in the [#next] call.
    public boolean isWaiting() {
        return isWaiting;
    }

    /// @param actions what the server did during the [#next] call, in order
    public void did(List<ServerAction> actions) {
        calls++;
        isWaiting = false;
        HandlerCall call = cluster.waiting().orElseThrow();
        if (rules.inspects(call)) {
            String fields = actions.stream()
                    .filter(it -> it.kind() == ServerAction.Kind.KNOWS)
                    .map(ServerAction::value)
                    .collect(Collectors.joining("\n"));
            memories.add(new StateSnapshot(now(), call.server(), fields, diskBytes(call.server())));
        }
        cluster.did(actions);
    }

    /// Fails the run because the [#next] call never returned.
    ///
    /// @param how such as `doesn't return from`
    /// @param line in the candidate's code, or 0
    public void stuck(String how, int line) {
        HandlerCall last = cluster.waiting().orElseThrow();
        String method = last.method().equals(HandlerCall.START) ? "its constructor" : last.method();
        String where = line > 0 ? ", at line " + line : "";
        fail("%s %s %s%s.".formatted(last.server(), how, method, where), line);
    }

    void rewrite(Story longer) {
        story = longer;
    }

    boolean hasFailed() {
        return failure.isPresent();
    }

    void fail(String sentence, int line) {
        if (failure.isEmpty()) {
            failure = Optional.of(new RuleViolation(sentence, List.of(), now(), line));
            clients.giveUp();
        }
    }

    boolean isActive(Fault fault) {
        return faults.isActive(fault, now());
    }

    /// Ends all faults as soon as every server runs again.
    void healFaults(Runnable then) {
        agenda.early(Math.max(now() + 1, faults.quiet()), EventScheduler.Early.CALM, () -> {
            if (faults.quiet() > now()) {
                healFaults(then);
            } else {
                faults.calmDown(now());
                then.run();
            }
        });
    }
}
