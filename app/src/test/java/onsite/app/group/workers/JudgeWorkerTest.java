package onsite.app.group.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.store.DatabaseDownException;
import onsite.app.platform.store.Databases;
import onsite.app.platform.store.GroupScope;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.submissions.GroupToolchains;
import onsite.app.platform.submissions.JudgeJobQueue;
import onsite.app.platform.submissions.JudgeJobQueue.Job;
import onsite.app.platform.submissions.JudgingMetrics;
import onsite.app.platform.submissions.ServerHeartbeatRegistry;
import onsite.app.platform.submissions.SubmissionEvent;
import onsite.app.platform.submissions.SubmissionService;
import onsite.app.platform.submissions.TestGraders;
import onsite.app.platform.text.RefusalException;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.runner.MachineCheck;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Servers and workers on a real PostgreSQL, with a grader that waits for the test.
@Timeout(120)
@Tag("slow")
class JudgeWorkerTest {
    @TempDir
    Path content;

    private final String url = Databases.newPostgreSql();
    private final Store store = Store.open(url);
    private final Deque<AutoCloseable> running = new ArrayDeque<>(List.of(store));
    private final BlockingQueue<Run> runs = new LinkedBlockingQueue<>();
    private final PersonId ada = store.person("Ada", Instant.EPOCH);
    private final PersonId ben = store.person("Ben", Instant.EPOCH);
    private final MovedClock clock = new MovedClock();
    private WorkerHealth.Check machine = _ -> MachineCheck.Result.WORKS;
    private final Map<Language, Set<String>> releases =
            new ConcurrentHashMap<>(Map.of(Language.JAVA, Set.of("JDK 25"), Language.PYTHON, Set.of("Python 3.15")));
    private SubmissionService server;

    private record Run(String source, JudgingListener progress, BlockingQueue<Judgement> result) {
        void end(Judgement judgement) {
            result.add(judgement);
        }
    }

    private final Grader waiting = (submission, _, progress) -> {
        String source = submission.files().values().iterator().next();
        var run = new Run(source, progress, new LinkedBlockingQueue<>());
        runs.add(run);
        return run.result().take();
    };

    @BeforeEach
    void start() {
        server = server(BuildFingerprint.of(content).text());
    }

    @AfterEach
    void stop() throws Exception {
        while (!running.isEmpty()) {
            running.pop().close();
        }
    }

    private <T extends AutoCloseable> T keep(T part) {
        running.push(part);
        return part;
    }

    private SubmissionService server(String edition) {
        return server(edition, "");
    }

    private SubmissionService server(String edition, String toolchains) {
        return keep(SubmissionService.ofGroup(
                TestGraders.of(_ -> Optional.of(waiting)),
                () -> true,
                store,
                edition,
                GroupToolchains.of(toolchains),
                new JudgingMetrics(new SimpleMeterRegistry()),
                Clock.systemUTC(),
                new SecureRandom()));
    }

    private JudgeWorker worker() {
        return worker(store, waiting);
    }

    private JudgeWorker worker(Store own, Grader grader) {
        return keep(new JudgeWorker(
                        own,
                        TestGraders.of(_ -> Optional.of(grader)),
                        BuildFingerprint.of(content),
                        Set.of(Language.JAVA),
                        machine,
                        language -> releases.getOrDefault(language, Set.of()),
                        1,
                        clock)
                .start());
    }

    private SubmissionId submit(PersonId person, String source) {
        return submit(server, person, Language.JAVA, source);
    }

    private static SubmissionId submit(SubmissionService to, PersonId person, Language language, String source) {
        return to.submit(person, Submission.of(new Slug("two-sum"), language, source), new TestScope.All());
    }

    private Verdict verdict(SubmissionId id) {
        return server.await(id).orElseThrow().verdict();
    }

    private String accept() throws InterruptedException {
        Run run = runs.take();
        run.end(Judgements.accepted());
        return run.source();
    }

    private static void sql(String database, String command) throws SQLException {
        try (var connection = DriverManager.getConnection(database);
                var statement = connection.createStatement()) {
            statement.execute(command);
        }
    }

    private static <T> T next(BlockingQueue<SubmissionEvent> heard, Class<T> type) throws InterruptedException {
        SubmissionEvent event = heard.take();
        return type.isInstance(event) ? type.cast(event) : next(heard, type);
    }

    @Test
    void progressVerdictAndExplanationReachAnotherServer() throws Exception {
        SubmissionId id = submit(ada, "first");
        var heard = new LinkedBlockingQueue<SubmissionEvent>();
        server(BuildFingerprint.of(content).text()).listen(id, heard::add);
        worker();
        Run run = runs.take();
        next(heard, SubmissionEvent.Compiling.class);

        run.progress().tested(3, 9);
        assertThat(next(heard, SubmissionEvent.Running.class)).isEqualTo(new SubmissionEvent.Running(3, 9));
        run.progress().explaining(Judgements.wrong("so far"));
        assertThat(next(heard, SubmissionEvent.Explaining.class).verdict().failure())
                .isEqualTo(Judgements.wrong("so far").failure());

        submit(ben, "doesn't wait for the explanation");
        assertThat(accept()).isEqualTo("doesn't wait for the explanation");

        run.end(Judgements.wrong("explained"));
        assertThat(next(heard, SubmissionEvent.Judged.class).judgement().failure())
                .isEqualTo(Judgements.wrong("explained").failure());
    }

    @Test
    void peopleTakeTurnsAndNobodyFillsTheQueue() throws Exception {
        for (int i = 1; i <= 100; i++) {
            submit(ada, "Ada " + i);
        }
        assertThatThrownBy(() -> submit(ada, "one too many"))
                .isInstanceOf(RefusalException.class)
                .hasMessageContaining("100 of your submissions");
        assertThat(store.submissions().owed()).hasSize(100);
        worker();
        assertThat(accept()).isEqualTo("Ada 1");
        Run second = runs.take();
        assertThat(new JudgeJobQueue(store).all()).filteredOn(Job::taken).hasSize(1);

        submit(ben, "Ben 1");
        submit(ben, "Ben 2");
        second.end(Judgements.accepted());

        assertThat(List.of(accept(), accept(), accept(), accept())).containsExactly("Ben 1", "Ada 3", "Ben 2", "Ada 4");
    }

    @Test
    void aWorkerLeavesOtherEditionsAndLanguagesAlone() throws Exception {
        SubmissionService older = server("older");
        SubmissionId foreign = submit(older, ada, Language.JAVA, "older content");
        SubmissionId go = submit(server, ben, Language.GO, "Go");
        SubmissionId fitting = submit(ben, "fits");
        worker();

        assertThat(accept()).isEqualTo("fits");
        assertThat(verdict(fitting)).isEqualTo(Verdict.ACCEPTED);
        new JudgeJobQueue(store).adopt(BuildFingerprint.of(content).text());
        assertThat(new JudgeJobQueue(store).all())
                .filteredOn(job -> job.stranded() && !job.taken())
                .extracting(Job::id)
                .containsExactly(foreign, go);

        older.close();
        new JudgeJobQueue(store).adopt(BuildFingerprint.of(content).text());
        assertThat(accept()).isEqualTo("older content");
    }

    @Test
    @Tag("long")
    void whoeverWaitsHearsThatNoWorkerHasTheirLanguage() throws Exception {
        assertThat(server.workers().orElseThrow().warning())
                .hasValue("No worker is running, so submissions have to wait.");
        worker();
        var heard = new LinkedBlockingQueue<SubmissionEvent>();
        server.listen(submit(server, ada, Language.GO, "Go"), heard::add);
        SubmissionEvent.Queued queued = next(heard, SubmissionEvent.Queued.class);
        while (!queued.noWorker() || !server.workers().orElseThrow().canJudge(Language.JAVA)) {
            queued = next(heard, SubmissionEvent.Queued.class);
        }
        assertThat(server.workers().orElseThrow().warning())
                .hasValue("Submissions in Python and Go have to wait: no worker can judge them.");
    }

    @Test
    @Tag("long")
    void anUpgradeDuringAJobVoidsEvenAcceptedUntilTheWorkerHasTheGroupsToolchainAgain() throws Exception {
        worker();
        SubmissionId id = submit(ada, "needs JDK 26");
        var heard = new LinkedBlockingQueue<SubmissionEvent>();
        server.listen(id, heard::add);
        Run run = runs.take();

        releases.put(Language.JAVA, Set.of("JDK 26"));
        run.progress().accepted(9);
        run.progress().explaining(Judgements.accepted());
        run.end(Judgements.accepted());

        SubmissionEvent event = heard.take();
        while (!(event instanceof SubmissionEvent.Queued queued && queued.noWorker())) {
            assertThat(event).isInstanceOfAny(SubmissionEvent.Queued.class, SubmissionEvent.Compiling.class);
            event = heard.take();
        }
        assertThat(runs).isEmpty();

        releases.put(Language.JAVA, Set.of("JDK 25"));
        runs.take().end(Judgements.wrong());
        assertThat(verdict(id)).isEqualTo(Verdict.WRONG_ANSWER);
    }

    @Test
    @Tag("long")
    void aWorkerWaitsForAServerAndThenFollowsItsToolchains() throws Exception {
        releases.put(Language.JAVA, Set.of("JDK 26"));
        SubmissionId id = submit(ada, "patient");
        server.close();
        worker();
        assertThat(new JudgeJobQueue(store).all()).singleElement().matches(job -> job.stranded() && !job.taken());

        server = server(BuildFingerprint.of(content).text(), "JDK 26");
        assertThat(accept()).isEqualTo("patient");
        assertThat(verdict(id)).isEqualTo(Verdict.ACCEPTED);
    }

    @Test
    void aPastedProblemIsStrandedWithoutTheGroupsPythonAndAnOldWorkerDoesntHoldItBack() throws Exception {
        releases.put(Language.PYTHON, Set.of("Python 3.16"));
        SubmissionId pasted = submit(ada, "pasted");
        sql(url, "update jobs set pasted = '{}'");
        SubmissionId builtIn = submit(ben, "built in");
        worker();

        assertThat(accept()).isEqualTo("built in");
        assertThat(verdict(builtIn)).isEqualTo(Verdict.ACCEPTED);
        assertThat(new JudgeJobQueue(store).all()).singleElement().matches(job -> job.stranded() && !job.taken());

        server.close();
        new JudgeJobQueue(store).adopt("newer");
        assertThat(store.value(String.class, "select edition from jobs where task_instance = ?", pasted))
                .hasValue("newer");
    }

    @Test
    void aWorkerTakesNoJobsOnceItsContentHasChanged() throws Exception {
        JudgeWorker worker = worker();
        Path added = Files.writeString(content.resolve("tests.txt"), "new");
        worker.checkContent();
        assertThat(worker.takesJobs()).isFalse();

        Files.delete(added);
        worker.checkContent();
        assertThat(worker.takesJobs()).isTrue();
    }

    @Test
    void aDeadWorkersJobIsJudgedUnlessItHasKilledThree() throws Exception {
        SubmissionId unlucky = submit(ada, "unlucky");
        SubmissionId deadly = submit(ben, "deadly");
        sql(url, "update jobs set picked = true, picked_by = 'gone', last_heartbeat = now()");
        sql(url, "update jobs set consecutive_failures = 2 where task_instance = '" + deadly + "'");
        worker();

        assertThat(accept()).isEqualTo("unlucky");
        assertThat(verdict(unlucky)).isEqualTo(Verdict.ACCEPTED);
        assertThat(verdict(deadly)).isEqualTo(Verdict.JUDGE_ERROR);
        assertThat(runs).isEmpty();
        assertThat(new JudgeJobQueue(store).all()).isEmpty();
    }

    @Test
    void aVerdictNeverChanges() {
        SubmissionId id = submit(ada, "judged twice");
        new JudgeJobQueue(store).announce(id, Judgements.wrong(), Instant.EPOCH);
        var tries = new AtomicInteger();
        worker(store, (_, _, _) -> {
            if (tries.incrementAndGet() == 1) {
                throw new IllegalStateException("a grader's bug, on purpose");
            }
            return Judgements.accepted();
        });

        assertThat(verdict(id)).isEqualTo(Verdict.WRONG_ANSWER);
        assertThat(tries).hasValue(2);
    }

    @Test
    void aStoppedWorkerGivesItsJobBack() throws Exception {
        JudgeWorker first = worker();
        SubmissionId id = submit(ada, "interrupted");
        runs.take();
        first.close();
        running.remove(first);
        assertThat(new JudgeJobQueue(store).all()).noneMatch(Job::taken);

        worker();
        accept();
        assertThat(verdict(id)).isEqualTo(Verdict.ACCEPTED);
    }

    @Test
    void aVerdictSurvivesAnOutageOfTheDatabase() throws Exception {
        worker();
        SubmissionId id = submit(ada, "patient");
        Run run = runs.take();
        var last = new CompletableFuture<SubmissionEvent>();
        server.listen(id, event -> Optional.of(event).filter(it -> it.last()).ifPresent(last::complete));
        String name = url.replaceAll(".*/|\\?.*", "");
        String other = url.replace("/" + name + "?", "/postgres?");
        sql(other, "alter database " + name + " allow_connections false");
        sql(other, "select pg_terminate_backend(pid, 60000) from pg_stat_activity where datname = '" + name + "'");

        run.end(Judgements.accepted());
        assertThatThrownBy(() -> submit(ben, "refused")).isInstanceOf(DatabaseDownException.class);
        while (server.workers().orElseThrow().isDatabaseUp()) {
            Thread.sleep(50);
        }
        assertThat(server.workers().orElseThrow().warning()).contains("The database isn't answering.");
        sql(other, "alter database " + name + " allow_connections true");

        assertThat(last.get()).isInstanceOf(SubmissionEvent.Judged.class);
        assertThat(verdict(id)).isEqualTo(Verdict.ACCEPTED);
    }

    @Test
    void aWorkerNeedsOnlyTheRightsInTheManual() throws Exception {
        String manual = Files.readString(Path.of("../docs/workers.md"));
        int begin = manual.indexOf("```sql") + "```sql".length();
        sql(url, manual.substring(begin, manual.indexOf("```", begin)));
        String limited = url.replace("user=onsite", "user=onsite_worker");
        worker(keep(Store.join(limited)), waiting);

        SubmissionId id = submit(ada, "anonymous");
        Run run = runs.take();
        assertThat(run.progress().isScored())
                .as("it can't tell, so it measures")
                .isTrue();
        assertThat(run.progress().owner()).isEqualTo("" + ada.n());
        run.progress().explaining(Judgements.accepted());
        run.end(Judgements.accepted());

        assertThat(verdict(id)).isEqualTo(Verdict.ACCEPTED);
        for (String table : List.of("people", "entries", "drafts", "members", "tickets")) {
            assertThatThrownBy(() -> sql(limited, "select * from " + table)).hasMessageContaining("permission denied");
        }
    }

    @Test
    void aWorkerCreatesNoTables() {
        assertThatThrownBy(() -> Store.join(Databases.newPostgreSql()))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("Start a server first");
    }

    @Test
    void aWorkerThatStoodStillBlamesNobody() throws Exception {
        worker();
        SubmissionId id = submit(ada, "starved");
        Run run = runs.take();

        clock.pass(Duration.ofMinutes(1));
        run.progress().explaining(Judgements.wrong());
        assertThat(store.submissions().find(id).orElseThrow().judged()).isEmpty();
        run.end(Judgements.wrong());

        assertThat(accept()).isEqualTo("starved");
        assertThat(verdict(id)).isEqualTo(Verdict.ACCEPTED);
    }

    @Test
    void aBrokenPackageIsAJudgeErrorAndStopsNoWorker() {
        var tries = new AtomicInteger();
        JudgeWorker worker = worker(store, (submission, _, _) -> {
            tries.incrementAndGet();
            return Judgement.error(submission, "the package of this problem is broken", "");
        });

        assertThat(verdict(submit(ada, "unlucky"))).isEqualTo(Verdict.JUDGE_ERROR);
        assertThat(tries).hasValue(1);
        assertThat(worker.takesJobs()).isTrue();
    }

    @Test
    @Tag("long")
    void aJobThatMakesTheCheckFailEndsAndStopsNoWorker() {
        var filled = new AtomicBoolean();
        var tries = new AtomicInteger();
        machine = _ -> filled.getAndSet(false) ? MachineCheck.Result.FULL : MachineCheck.Result.WORKS;
        worker(store, (submission, _, progress) -> {
            if (submission.files().containsValue("harmless")) {
                return Judgements.accepted();
            }
            tries.incrementAndGet();
            filled.set(true);
            progress.explaining(Judgements.wrong());
            return Judgements.wrong();
        });

        assertThat(verdict(submit(ada, "fills the disk"))).isEqualTo(Verdict.JUDGE_ERROR);
        assertThat(tries).hasValue(WorkerHealth.RETURNS_MAX + 1);
        assertThat(verdict(submit(ben, "harmless"))).isEqualTo(Verdict.ACCEPTED);
        assertThat(new ServerHeartbeatRegistry(store).living())
                .allMatch(each -> each.faults().isEmpty());
    }

    @Test
    @Tag("long")
    void aVerdictFromAReplacedToolchainDoesntCount() throws Exception {
        var replaced = new AtomicBoolean();
        machine = part -> part instanceof MachineCheck.Part.Toolchain && !replaced.getAndSet(true)
                ? MachineCheck.Result.REPLACED
                : MachineCheck.Result.WORKS;
        worker();
        SubmissionId id = submit(ada, "right");

        var messages = List.of(Judgement.CompilerMessage.general("the compiler crashed"));
        var submission = store.submissions().find(id).orElseThrow().submission();
        runs.take().end(Judgement.compileError(submission, messages, 1, Judgement.Timings.NONE, ""));

        assertThat(accept()).isEqualTo("right");
        assertThat(verdict(id)).isEqualTo(Verdict.ACCEPTED);
    }

    private SubmissionId imported(PersonId person, String source) {
        return store.submissions()
                .acceptImported(person, Submission.of(new Slug("two-sum"), Language.JAVA, source), Instant.EPOCH);
    }

    @Test
    void importsTakeTurnsBehindLiveWorkAndFillNobodysQueue() throws Exception {
        store.inTransaction(
                GroupScope.EVERYTHING,
                () -> IntStream.rangeClosed(1, 210).forEach(i -> imported(ada, "Ada's old " + i)));
        imported(ben, "Ben's old 1");
        new JudgeJobQueue(store).addImported(BuildFingerprint.of(content).text());
        submit(ada, "Ada 1");
        submit(ben, "Ben 1");
        submit(ben, "Ben 2");
        assertThat(new JudgeJobQueue(store).all())
                .hasSize(214)
                .filteredOn(job -> !job.id().wasImported())
                .extracting(Job::ahead)
                .containsExactly(0, 1, 2);

        worker();

        assertThat(List.of(accept(), accept(), accept())).containsExactly("Ada 1", "Ben 1", "Ben 2");
        assertThat(List.of(accept(), accept())).containsExactlyInAnyOrder("Ada's old 1", "Ben's old 1");
    }

    @Test
    void twoImportsLeaveACoreFree() throws Exception {
        imported(ada, "old");
        imported(ben, "old");
        server.judgeImported();
        keep(new JudgeWorker(
                        store,
                        TestGraders.of(_ -> Optional.of(waiting)),
                        BuildFingerprint.of(content),
                        Set.of(Language.JAVA),
                        machine,
                        _ -> Set.of(),
                        2,
                        clock)
                .start());
        Run first = runs.take();
        assertThat(first.progress().stopsAtFirstFailure()).isTrue();

        SubmissionId live = submit(ben, "live");

        assertThat(accept()).isEqualTo("live");
        assertThat(verdict(live)).isEqualTo(Verdict.ACCEPTED);
        assertThat(new JudgeJobQueue(store).all()).filteredOn(Job::taken).hasSize(1);
        first.end(Judgements.accepted());
        assertThat(accept()).isEqualTo("old");
    }

    @Test
    void aRestartFindsImportsWithoutAJobButNotWithdrawnOnes() throws Exception {
        SubmissionId undone = imported(ada, "undone");
        new JudgeJobQueue(store).addImported(BuildFingerprint.of(content).text());
        store.submissions().withdraw(undone);
        SubmissionId left = imported(ada, "left");

        server.recoverEvery(Duration.ofHours(1));
        worker();

        assertThat(accept()).isEqualTo("left");
        assertThat(verdict(left)).isEqualTo(Verdict.ACCEPTED);
        assertThat(new JudgeJobQueue(store).all()).isEmpty();
        assertThat(store.submissions().owed()).isEmpty();
    }
}
