package onsite.app.group.workers;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import onsite.app.platform.store.DatabaseDownException;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoreBusyException;
import onsite.app.platform.store.StoreUnusableException;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.database.DatabasePubSub;
import onsite.app.platform.submissions.Graders;
import onsite.app.platform.submissions.GroupToolchains;
import onsite.app.platform.submissions.JudgeJobQueue;
import onsite.app.platform.submissions.JudgingNotifications;
import onsite.app.platform.submissions.ProcessPauseDetector;
import onsite.app.platform.submissions.ServerHeartbeatRegistry;
import onsite.app.platform.submissions.ServerHeartbeatRegistry.Machine;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.submissions.SubmissionEvent;
import onsite.app.platform.text.BadInputException;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.text.HumanFormat;
import onsite.runner.JudgeEnvironment;
import onsite.runner.MachineCheck;
import onsite.runner.ProgramRunner;
import onsite.runner.language.Toolchain;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Judges jobs from a group's database until it's closed. Thread-safe.
public final class JudgeWorker implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(JudgeWorker.class);

    private static final Duration STEP_PAUSE = Duration.ofMillis(100);
    private static final Duration CONTENT_PAUSE = Duration.ofSeconds(15);
    private static final Duration TOOLCHAIN_PAUSE = Duration.ofSeconds(10);

    /// Concurrent untimed programs per core, as in the program runner.
    private static final int UNTIMED = 2;

    private final Store store;
    private final Graders graders;
    private final BuildFingerprint edition;
    private final Set<Language> languages;
    private final int cores;
    private final Clock clock;
    private final String name = "worker " + UUID.randomUUID().toString().substring(0, 8);
    private final JobPoller timed;
    private final JobPoller untimed;
    private final List<DatabasePubSub.SignalSubscription> listening = new ArrayList<>();

    /// Each job's latest unsent progress event, so that judging never waits for a signal.
    private final Map<SubmissionId, SubmissionEvent> unsent = new ConcurrentHashMap<>();

    private final ScheduledThreadPoolExecutor signaling = thread("signaling");
    private final ScheduledThreadPoolExecutor preparing = thread("preparing");
    private final ScheduledThreadPoolExecutor ticking = thread("ticking");
    private final ScheduledThreadPoolExecutor checking = thread("checking");
    private final ProcessPauseDetector stalls;
    private final WorkerHealth health;
    private final WorkerToolchains toolchains;

    /// How far the database's clock is ahead. Workers use that clock to compare heartbeats.
    private volatile Duration skew = Duration.ZERO;

    private volatile int beatsInARow;
    private volatile boolean current = true;
    private volatile boolean outdated;
    private volatile boolean closing;
    private boolean mismatched;
    private List<String> differences = List.of();

    JudgeWorker(
            Store store,
            Graders graders,
            BuildFingerprint edition,
            Set<Language> languages,
            WorkerHealth.Check machine,
            Function<Language, Set<String>> releases,
            int cores,
            Clock clock) {
        this.store = store;
        this.graders = graders;
        this.edition = edition;
        this.languages = Set.copyOf(languages);
        this.cores = cores;
        this.clock = clock;
        this.stalls = new ProcessPauseDetector(clock);
        this.health = new WorkerHealth(HumanFormat.capitalize(name), languages, machine);
        this.toolchains = new WorkerToolchains(HumanFormat.capitalize(name), releases);
        timed = new JobPoller(this, new JudgeJobQueue(store), () -> condition(true), cores);
        untimed = new JobPoller(this, new JudgeJobQueue(store), () -> condition(false), UNTIMED * cores);
    }

    /// Waits until the program runner is open. The worker takes no jobs before [#start].
    ///
    /// @param cores how many programs to time at once; at most the program runner's limit
    /// @throws BadInputException if there is no sandbox, even if the user has waived it
    public static JudgeWorker of(
            Store store,
            Graders graders,
            SharedProgramRunner shared,
            BuildFingerprint edition,
            int cores,
            Clock clock) {
        JudgeEnvironment here = shared.environment();
        if (!here.isolates()) {
            String causes =
                    here.warnings().stream().map(cause -> "\n- " + cause).collect(Collectors.joining());
            throw new BadInputException("This machine can't judge for a group, because it has no sandbox. Run ./onsite"
                    + " doctor to see what's missing." + causes);
        }
        Set<Language> languages = here.toolchains().stream()
                .filter(Toolchain::isPresent)
                .map(Toolchain::language)
                .collect(Collectors.toSet());
        ProgramRunner runner = shared.runner();
        Function<Language, Set<String>> releases =
                language -> runner.support(language).releases();
        return new JudgeWorker(
                store, graders, edition, languages, new MachineCheck(runner)::check, releases, cores, clock);
    }

    JudgeWorker start() {
        DatabasePubSub signals = store.signals();
        listening.add(signals.listen(
                JudgeJobQueue.ADDED, isTimed -> (Boolean.parseBoolean(isTimed) ? timed : untimed).wake(), this::wake));
        listening.add(signals.listen(
                JudgingNotifications.PREPARE, text -> preparing.execute(() -> attempt(() -> prepare(text))), () -> {}));
        attempt(this::beat);
        repeat(signaling, this::beat, ServerHeartbeatRegistry.BEAT);
        repeat(signaling, this::sendSteps, STEP_PAUSE);
        repeat(preparing, this::checkContent, CONTENT_PAUSE);
        repeat(ticking, stalls::count, ProcessPauseDetector.TICK);
        repeat(checking, this::checkMachine, WorkerHealth.TICK);
        repeat(checking, toolchains::inspect, TOOLCHAIN_PAUSE);
        timed.start();
        untimed.start();
        return this;
    }

    private String condition(boolean isTimed) {
        return JudgeJobQueue.condition(edition.text(), workingLanguages(), isTimed)
                + (takesPasted() ? "" : JudgeJobQueue.WITHOUT_PASTED);
    }

    /// A pasted problem's own check runs a solution in Python.
    private boolean takesPasted() {
        return canJudge(Language.PYTHON);
    }

    private boolean canJudge(Language language) {
        return health.canJudge(language) && toolchains.hasRequirements() && toolchains.allows(language);
    }

    private Set<Language> workingLanguages() {
        return languages.stream().filter(this::canJudge).collect(Collectors.toSet());
    }

    String name() {
        return name;
    }

    /// The installed languages, except those whose toolchain is known to differ from the group's.
    List<Language> languages() {
        return languages.stream().filter(toolchains::allows).sorted().toList();
    }

    /// The database's time.
    Instant now() {
        return Instant.now().plus(skew);
    }

    boolean takesJobs() {
        return current && !outdated && !closing && !health.isDraining();
    }

    /// Whether the database has been up long enough for every live worker to send a heartbeat.
    boolean isSettled() {
        return beatsInARow >= 3;
    }

    private void wake() {
        timed.wake();
        untimed.wake();
    }

    /// Wakes every worker of the group.
    void wakeAll() {
        store.signals().send(JudgeJobQueue.ADDED, "true");
        store.signals().send(JudgeJobQueue.ADDED, "false");
    }

    /// @return false if another worker has to judge it
    boolean judge(SubmissionId id, int failures, Runnable leave) {
        report(id, new SubmissionEvent.Compiling()); // tells the servers that the wait is over
        int before = stalls.count();
        BooleanSupplier disturbed = () -> closing || stalls.count() > before;
        try (WorkerHealth.Job job = health.begin(id)) {
            Consumer<SubmissionEvent> steps = step -> report(id, step);
            return new JudgingJobAttempt(id, owner(id), store, clock, steps, leave, disturbed, job, toolchains)
                    .run(graders, failures);
        } catch (StoreUnusableException _) {
            signaling.execute(() -> attempt(this::beat)); // which stops it from taking the job again
            return false;
        } finally {
            unsent.remove(id);
        }
    }

    private String owner(SubmissionId id) {
        try {
            return new JudgeJobQueue(store)
                    .person(id)
                    .map(person -> "" + person.n())
                    .orElse("");
        } catch (DatabaseDownException | StoreBusyException _) {
            return ""; // it only decides what's reused
        }
    }

    /// Test counts are sent at intervals, and everything else immediately.
    private void report(SubmissionId id, SubmissionEvent step) {
        unsent.put(id, step);
        if (!(step instanceof SubmissionEvent.Running)) {
            signaling.execute(() -> attempt(this::sendSteps));
        }
    }

    private void sendSteps() {
        for (SubmissionId id : List.copyOf(unsent.keySet())) {
            SubmissionEvent step = unsent.remove(id);
            if (step != null) {
                store.signals().send(JudgingNotifications.TOPIC, JudgingNotifications.write(id, step));
            }
        }
    }

    private void prepare(String text) {
        for (Language language : workingLanguages()) {
            if (text.endsWith(" " + language.id()) && takesJobs()) {
                graders.builtIn()
                        .apply(ExerciseId.of(text.substring(0, text.indexOf(' '))))
                        .ifPresent(grader -> grader.prepare(language));
            }
        }
    }

    /// An outdated worker falls silent, so that the new servers adopt the jobs of its edition.
    private void beat() {
        try {
            store.check();
            outdated = false;
        } catch (StoreUnusableException e) {
            if (!outdated) {
                log.error("this worker takes no more jobs: {}", e.getMessage());
            }
            outdated = true;
            return;
        }
        compareWithServers();
        double busy = Math.max(timed.busy(), untimed.busy());
        Set<Language> offered = current ? workingLanguages() : Set.of();
        var faults = new ArrayList<>(health.faults());
        faults.addAll(differences);
        var self = new Machine(name, edition.text(), offered, takesPasted(), cores, busy, faults, "");
        Instant there = new ServerHeartbeatRegistry(store).heartbeat(self);
        skew = Duration.between(Instant.now(), there);
        beatsInARow = Math.min(beatsInARow + 1, 100);
    }

    private void compareWithServers() {
        List<Machine> servers = new ServerHeartbeatRegistry(store)
                .living().stream().filter(each -> each.cores() == 0).toList();
        toolchains.require(servers.stream()
                .filter(server -> server.edition().equals(edition.text()))
                .map(server -> GroupToolchains.of(server.toolchains()))
                .toList());
        List<String> before = differences;
        differences = toolchains.faults();
        differences.stream().filter(each -> !before.contains(each)).forEach(each -> log.warn("{}", each));
        if (differences.isEmpty() && !before.isEmpty()) {
            log.warn("{}'s toolchains match the group's again.", HumanFormat.capitalize(name));
        }

        Set<String> editions = servers.stream().map(Machine::edition).collect(Collectors.toSet());
        boolean alone = !editions.isEmpty() && !editions.contains(edition.text());
        if (alone && !mismatched) {
            log.warn(
                    "this worker gets no jobs, because its version or its content differs from the"
                            + " servers': it has edition {}, they have {}",
                    edition.text(),
                    String.join(" and ", editions));
        }
        mismatched = alone;
    }

    private void checkMachine() {
        try {
            if (health.monitor()) {
                signaling.execute(() -> attempt(this::beat));
                wake();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    void checkContent() {
        boolean now = edition.isCurrent();
        if (current && !now) {
            log.warn("the content has changed, so no jobs are judged here until Onsite is restarted");
        }
        current = now;
    }

    private static ScheduledThreadPoolExecutor thread(String name) {
        return new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name(name).factory(), new ThreadPoolExecutor.DiscardPolicy());
    }

    private void repeat(ScheduledThreadPoolExecutor thread, Runnable work, Duration pause) {
        var _ = thread.scheduleWithFixedDelay(
                () -> attempt(work), pause.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void attempt(Runnable work) {
        try {
            work.run();
        } catch (DatabaseDownException e) {
            beatsInARow = 0;
        } catch (RuntimeException e) {
            if (!closing) {
                log.warn("{}", e.toString());
            }
        }
    }

    /// Gives unfinished jobs back, so that other workers take them immediately.
    @Override
    public void close() {
        closing = true;
        listening.forEach(DatabasePubSub.SignalSubscription::close);
        preparing.shutdownNow();
        checking.shutdownNow();
        timed.stop();
        untimed.stop();
        signaling.shutdownNow();
        ticking.shutdownNow();
        attempt(() -> new ServerHeartbeatRegistry(store).leave(name));
        attempt(this::wakeAll);
    }
}
