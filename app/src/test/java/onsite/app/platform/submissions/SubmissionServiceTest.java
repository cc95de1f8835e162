package onsite.app.platform.submissions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.SmallDisk;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.rounds.ImportedRoundValidator;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.export.ExportArchive;
import onsite.app.platform.submissions.SubmissionEvent.Compiling;
import onsite.app.platform.submissions.SubmissionEvent.Judged;
import onsite.app.platform.submissions.SubmissionEvent.Postponed;
import onsite.app.platform.submissions.SubmissionEvent.Queued;
import onsite.app.platform.submissions.SubmissionEvent.Running;
import onsite.app.platform.text.RefusalException;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
@Tag("slow")
class SubmissionServiceTest {
    private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");
    private static final Submission SUBMISSION = Submission.of(new Slug("two-sum"), Language.JAVA, "class Solution {}");

    @TempDir
    private Path directory;

    private final Random random = new Random(7);
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private Store store;
    private volatile boolean mayRun = true;

    @BeforeEach
    void open() {
        store = Store.open(directory.resolve("onsite.db"));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private SubmissionService submissions(Grader judge) {
        return submissions(judge, new Random(1));
    }

    private SubmissionService submissions(Grader judge, RandomGenerator chance) {
        return submissions(judge, chance, claims());
    }

    private JudgingLocks claims() {
        return JudgingLocks.open(directory.resolve("judging.lock"));
    }

    private SubmissionService submissions(Grader judge, RandomGenerator chance, JudgingLocks claims) {
        return new SubmissionService(
                TestGraders.of(id -> Optional.of(judge).filter(_ -> id.equals(SUBMISSION.exercise()))),
                () -> mayRun,
                store.submissions(),
                claims,
                new JudgingMetrics(registry),
                Clock.fixed(NOON, ZoneOffset.UTC),
                chance);
    }

    /// A judge that goes on when it is told to.
    private static final class Gate {
        private final CountDownLatch begun = new CountDownLatch(1);
        private final CompletableFuture<Judgement> verdict = new CompletableFuture<>();

        Grader judge() {
            return (submission, scope, progress) -> {
                progress.queued(2);
                progress.queued(1);
                progress.compiling();
                progress.running(3);
                progress.tested(1, 3);
                progress.tested(2, 3);
                begun.countDown();
                return verdict.join();
            };
        }
    }

    @Test
    void aSubmissionIsKeptBeforeItIsAcknowledged() throws Exception {
        var gate = new Gate();
        try (var submissions = submissions(gate.judge())) {
            SubmissionId id = submissions.submit(PersonId.LOCAL, SUBMISSION, new TestScope.All());

            assertThat(store.submissions().owed()).containsExactly(id);
            gate.verdict.complete(Judgements.accepted());
            assertThat(submissions.await(id)).contains(Judgements.accepted());
            assertThat(store.submissions().owed()).isEmpty();
        }
    }

    @Test
    void whoeverListensLateHearsTheNewestOfEachStep() throws Exception {
        var gate = new Gate();
        try (var submissions = submissions(gate.judge())) {
            SubmissionId id = submissions.submit(PersonId.LOCAL, SUBMISSION, new TestScope.All());
            gate.begun.await();
            List<SubmissionEvent> heard = new ArrayList<>();
            var end = new CompletableFuture<SubmissionEvent>();
            submissions.listen(id, event -> {
                heard.add(event);
                if (event.last()) {
                    end.complete(event);
                }
            });
            gate.verdict.complete(Judgements.accepted());
            end.join();

            assertThat(heard)
                    .containsExactly(
                            new Queued(1), new Compiling(), new Running(2, 3), new Judged(Judgements.accepted()));
        }
    }

    @Test
    void whoeverListensAfterTheVerdictHearsTheVerdict() {
        try (var submissions = submissions((submission, scope, progress) -> Judgements.wrong())) {
            SubmissionId id = submissions.submit(PersonId.LOCAL, SUBMISSION, new TestScope.All());
            submissions.await(id);
            List<SubmissionEvent> heard = new ArrayList<>();
            submissions.listen(id, heard::add);

            assertThat(heard.getLast()).isEqualTo(new Judged(Judgements.wrong()));
            assertThat(submissions.listen(new SubmissionId("0".repeat(26)), heard::add))
                    .isEmpty();
        }
    }

    @Test
    void aListenerThatFailsDisturbsNobody() {
        var gate = new Gate();
        try (var submissions = submissions(gate.judge())) {
            SubmissionId id = submissions.submit(PersonId.LOCAL, SUBMISSION, new TestScope.All());
            submissions.listen(id, event -> {
                if (event.last()) {
                    throw new IllegalStateException("the connection is gone");
                }
            });
            gate.verdict.complete(Judgements.accepted());

            assertThat(submissions.await(id)).contains(Judgements.accepted());
        }
    }

    @Test
    void whatWasLeftUnjudgedIsJudgedAtTheNextStart() {
        SubmissionId id;
        try (var broken = submissions((submission, scope, progress) -> {
            throw new IllegalStateException("out of order");
        })) {
            id = broken.submit(PersonId.LOCAL, SUBMISSION, new TestScope.All());
            assertThat(broken.await(id)).isEmpty();
        }
        try (var repaired = submissions((submission, scope, progress) -> Judgements.accepted())) {
            repaired.recover();
            assertThat(repaired.await(id)).contains(Judgements.accepted());
        }
    }

    @Test
    void nothingIsJudgedWhileNoCodeMayRun() {
        SubmissionId waiting = left();
        mayRun = false;
        try (var submissions = submissions((_, _, _) -> Judgements.accepted())) {
            submissions.recover();
            assertThat(submissions.await(waiting)).isEmpty();
            assertThatThrownBy(() -> submissions.submit(PersonId.LOCAL, SUBMISSION, new TestScope.All()))
                    .isInstanceOf(RefusalException.class);
            assertThat(store.submissions().owed()).containsExactly(waiting);

            mayRun = true;
            assertThat(submissions.await(waiting)).contains(Judgements.accepted());
        }
    }

    private SubmissionId left() {
        SubmissionId id = SubmissionId.next(NOON, random);
        store.submissions().accept(PersonId.LOCAL, id, SUBMISSION, new TestScope.All(), NOON);
        return id;
    }

    /// Judges one submission when its source is let through, and notes when each began and ended.
    private static final class Turnstile implements Grader {
        private final List<String> steps = Collections.synchronizedList(new ArrayList<>());
        private final Map<String, CountDownLatch> begun = new ConcurrentHashMap<>();
        private final Map<String, CountDownLatch> open = new ConcurrentHashMap<>();

        private static CountDownLatch latch(Map<String, CountDownLatch> latches, String source) {
            return latches.computeIfAbsent(source, name -> new CountDownLatch(1));
        }

        @Override
        public Judgement grade(Submission submission, TestScope scope, JudgingListener progress)
                throws InterruptedException {
            String source = submission.files().values().iterator().next();
            steps.add(source + " begins");
            latch(begun, source).countDown();
            latch(open, source).await();
            steps.add(source + " ends");
            return Judgements.accepted();
        }
    }

    private static Submission saying(String source) {
        return Submission.of(SUBMISSION.exercise().slug(), Language.JAVA, source);
    }

    @Test
    void whatWasLeftIsJudgedOneByOneBehindNewerSubmissions() throws Exception {
        List<SubmissionId> left = new ArrayList<>();
        for (String source : List.of("old 1", "old 2", "old 3")) {
            SubmissionId id = SubmissionId.next(NOON, random);
            store.submissions().accept(PersonId.LOCAL, id, saying(source), new TestScope.All(), NOON);
            left.add(id);
        }
        var turnstile = new Turnstile();
        try (var submissions = submissions(turnstile)) {
            submissions.recoverEvery(Duration.ofHours(1));
            Turnstile.latch(turnstile.begun, "old 1").await();
            assertThat(submissions.underWay()).isEqualTo(1);

            SubmissionId live = submissions.submit(PersonId.LOCAL, saying("new"), new TestScope.All());
            Turnstile.latch(turnstile.begun, "new").await();
            Turnstile.latch(turnstile.open, "old 1").countDown();
            assertThat(submissions.await(left.getFirst())).isPresent();
            List.of("old 2", "old 3")
                    .forEach(s -> Turnstile.latch(turnstile.open, s).countDown());
            Turnstile.latch(turnstile.open, "new").countDown();
            assertThat(submissions.await(live)).isPresent();
            Turnstile.latch(turnstile.begun, "old 3").await();
            assertThat(submissions.await(left.getLast())).isPresent();
        }
        assertThat(turnstile.steps)
                .containsExactly(
                        "old 1 begins",
                        "new begins",
                        "old 1 ends",
                        "new ends",
                        "old 2 begins",
                        "old 2 ends",
                        "old 3 begins",
                        "old 3 ends");
    }

    @Test
    void aBacklogIsJudgedSeveralAtATime() throws Exception {
        IntStream.range(0, 20).forEach(_ -> left());
        var begun = new CountDownLatch(6);
        var verdict = new CompletableFuture<Judgement>();
        try (var submissions = submissions((submission, scope, progress) -> {
            begun.countDown();
            return verdict.join();
        })) {
            submissions.recoverEvery(Duration.ofHours(1));
            begun.await();

            assertThat(submissions.underWay()).isEqualTo(6);
            verdict.complete(Judgements.accepted());
        }
    }

    @Test
    void whatSomebodyLooksAtIsJudgedAtOnce() throws Exception {
        left();
        SubmissionId second = left();
        var gate = new Gate();
        try (var submissions = submissions(gate.judge())) {
            submissions.recoverEvery(Duration.ofHours(1));
            gate.begun.await();
            assertThat(submissions.awaited(second)).isTrue();
            submissions.listen(second, event -> {});

            assertThat(submissions.underWay()).isEqualTo(2);
            gate.verdict.complete(Judgements.accepted());
            assertThat(submissions.await(second)).contains(Judgements.accepted());
        }
    }

    @Test
    void anImportedSubmissionIsJudgedOnlyWhenSomebodyAsks() throws Exception {
        SubmissionId id = left();
        var export = new ByteArrayOutputStream();
        new ExportArchive(store, store.journal(), ImportedRoundValidator::check).write(export, NOON);
        try (Store other = Store.open(directory.resolve("other.db"))) {
            new ExportArchive(other, other.journal(), ImportedRoundValidator::check)
                    .read(new ByteArrayInputStream(export.toByteArray()), "backup.json");
            store.close();
            store = other;
            try (var submissions = submissions((submission, scope, progress) -> Judgements.accepted())) {
                submissions.recover();
                assertThat(submissions.awaited(id)).isFalse();
                assertThat(submissions.await(id)).isEmpty();

                submissions.judge(store.submissions().find(id).orElseThrow());
                assertThat(submissions.await(id)).contains(Judgements.accepted());
            }
        }
    }

    @Test
    void closingPostponesWhatDoesNotEnd() {
        var begun = new CountDownLatch(1);
        List<SubmissionEvent> heard = new ArrayList<>();
        var submissions = submissions((submission, scope, progress) -> {
            begun.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            return Judgements.accepted();
        });
        SubmissionId id = submissions.submit(PersonId.LOCAL, SUBMISSION, new TestScope.All());
        submissions.listen(id, heard::add);
        submissions.close();

        assertThat(submissions.await(id)).isEmpty();
        assertThat(heard.getLast()).isEqualTo(new Postponed());
        assertThat(store.submissions().owed()).hasSize(1);
        assertThatThrownBy(() -> submissions.submit(PersonId.LOCAL, SUBMISSION, new TestScope.All()))
                .isInstanceOf(RefusalException.class)
                .hasMessageContaining("shutting down");
        assertThat(store.submissions().owed()).hasSize(1);
    }

    @Test
    void whatArrivesWhileOnsiteShutsDownIsJudgedAtTheNextStart() {
        Grader judge = (submission, scope, progress) -> Judgements.accepted();
        var ending = new AtomicReference<SubmissionService>();
        SubmissionService submissions = submissions(
                judge,
                () -> { // asked for between admitting a submission and storing it
                    ending.get().close();
                    return 7;
                });
        ending.set(submissions);

        SubmissionId id = submissions.submit(PersonId.LOCAL, SUBMISSION, new TestScope.All());

        assertThat(submissions.await(id)).isEmpty();
        try (SubmissionService next = submissions(judge)) {
            next.recover();
            assertThat(next.await(id)).contains(Judgements.accepted());
        }
    }

    @Test
    void aSecondServerLeavesAloneWhatTheFirstIsJudging() throws Exception {
        var gate = new Gate();
        SubmissionId abandoned = left();
        try (SubmissionService first = submissions(gate.judge())) {
            SubmissionId id = first.submit(PersonId.LOCAL, SUBMISSION, new TestScope.All());
            gate.begun.await();
            try (SubmissionService second = submissions((submission, scope, progress) -> Judgements.wrong())) {
                second.recover();
                assertThat(second.await(abandoned)).contains(Judgements.wrong());
                assertThat(second.await(id)).isEmpty();
            }
            gate.verdict.complete(Judgements.accepted());
            assertThat(first.await(id)).contains(Judgements.accepted());
        }
    }

    @Test
    void aLivingServerTakesOverWhatAKilledOneWasJudging() throws Exception {
        var gate = new Gate();
        var takenOver = new CompletableFuture<Submission>();
        JudgingLocks claims = claims();
        try (SubmissionService killed = submissions(gate.judge(), new Random(2), claims);
                SubmissionService living = submissions((submission, scope, progress) -> {
                    takenOver.complete(submission);
                    return Judgements.wrong();
                })) {
            living.recoverEvery(Duration.ofMillis(1));
            killed.submit(PersonId.LOCAL, SUBMISSION, new TestScope.All());
            gate.begun.await();
            claims.close(); // as the system does when a process ends

            assertThat(takenOver.join()).isEqualTo(SUBMISSION);
            gate.verdict.complete(Judgements.accepted());
        }
    }

    @Test
    void recoveryJudgesNothingTwice() {
        List<String> judged = Collections.synchronizedList(new ArrayList<>());
        Grader judge = (submission, scope, progress) -> {
            judged.add(submission.files().values().iterator().next());
            return Judgements.accepted();
        };
        List<String> sources =
                IntStream.range(0, 50).mapToObj(i -> "class A" + i + " {}").toList();
        try (SubmissionService first = submissions(judge, new Random(1));
                SubmissionService second = submissions(judge, new Random(2))) {
            first.recoverEvery(Duration.ofMillis(1));
            second.recoverEvery(Duration.ofMillis(1));
            for (String source : sources) {
                SubmissionService any = judged.size() % 2 == 0 ? first : second;
                SubmissionId id = any.submit(PersonId.LOCAL, saying(source), new TestScope.All());
                assertThat(any.await(id)).isPresent();
            }
        }
        assertThat(judged).containsExactlyElementsOf(sources);
    }

    @Test
    @Tag("root")
    void aJudgementIsStoredWhenTheDiskHasSpaceAgain() throws Exception {
        // SQLite's log may have room for a smaller one.
        Judgement large = Judgements.wrong("x".repeat(8_000_000));
        var judged = new AtomicInteger();
        try (var disk = SmallDisk.mount(Files.createDirectory(directory.resolve("disk")), "64m");
                Store small = Store.open(disk.folder().resolve("onsite.db"))) {
            store.close();
            store = small;
            try (SubmissionService submissions = submissions((submission, scope, progress) -> {
                judged.incrementAndGet();
                filled(disk);
                return large;
            })) {
                SubmissionId id = submissions.submit(PersonId.LOCAL, SUBMISSION, new TestScope.All());
                assertThat(submissions.await(id)).isEmpty();
                assertThat(submissions.awaited(id)).isTrue();
                submissions.recover();
                assertThat(submissions.await(id)).isEmpty();

                Files.delete(disk.folder().resolve("filler"));
                submissions.recover();
                assertThat(submissions.await(id)).contains(large);
                assertThat(judged).hasValue(1);
            }
        }
    }

    private static void filled(SmallDisk disk) {
        try {
            disk.fill();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void nothingIsKeptOfAProblemThatThereIsNot() {
        try (var submissions = submissions((submission, scope, progress) -> Judgements.accepted())) {
            var unknown = Submission.of(new Slug("no-such"), Language.JAVA, "class Solution {}");

            assertThatThrownBy(() -> submissions.submit(PersonId.LOCAL, unknown, new TestScope.All()))
                    .isInstanceOf(RefusalException.class)
                    .hasMessage("Onsite can't judge 'no-such'.");
            assertThat(store.submissions().owed()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void theNextSubmissionAbandonsAMeasurementUnlessItIsAwaitedOrScored(boolean isAwaited, boolean isScored)
            throws Exception {
        var announced = new LinkedBlockingQueue<JudgingListener>();
        var measured = new CompletableFuture<Judgement>();
        Grader judge = (submission, scope, progress) -> {
            progress.explaining(Judgements.accepted());
            announced.add(progress);
            return measured.join();
        };
        try (var submissions = submissions(judge)) {
            try {
                SubmissionId id = submissions.submit(PersonId.LOCAL, SUBMISSION, new TestScope.All());
                JudgingListener first = announced.take();
                if (isScored) {
                    submissions.keepMeasuring(id);
                }
                if (isAwaited) {
                    Thread waiting = Thread.ofPlatform().start(() -> submissions.await(id));
                    while (!first.awaitsMeasurements() && !waiting.join(Duration.ofMillis(1))) {
                        Thread.onSpinWait();
                    }
                }

                submissions.submit(PersonId.LOCAL, SUBMISSION, new TestScope.Samples());
                assertThat(first.abandoned()).isNotDone();
                submissions.submit(PersonId.LOCAL, SUBMISSION, new TestScope.All());
                assertThat(first.abandoned().isDone()).isEqualTo(!isAwaited && !isScored);
                assertThat(first.isScored()).isEqualTo(isScored);
            } finally {
                measured.complete(Judgements.accepted());
            }
        }
    }

    @Test
    void aWorkerCanTellThatASubmissionBelongsToARound() {
        var random = new Random(1);
        Instant at = Instant.parse("2026-11-24T12:00:00Z");
        var ids = List.of(SubmissionId.next(at, random), SubmissionId.next(at, random));
        ids.forEach(id -> store.submissions().accept(PersonId.LOCAL, id, SUBMISSION, new TestScope.All(), at));
        var submitted = new MockEvent.Submitted(0, Optional.of(ids.getFirst()));
        new MockEventLog(store.journal()).append(SessionId.next(random), submitted, at);

        assertThat(ids).map(store.submissions()::isOfRound).containsExactly(true, false);
    }

    @Test
    void verdictsAreCounted() {
        try (var submissions = submissions((submission, scope, progress) -> Judgements.accepted())) {
            submissions.await(submissions.submit(PersonId.LOCAL, SUBMISSION, new TestScope.All()));
            submissions.await(submissions.submit(PersonId.LOCAL, SUBMISSION, new TestScope.Samples()));
        }
        assertThat(registry.get("onsite.verdicts")
                        .tag("verdict", "AC")
                        .tag("language", "java")
                        .counter()
                        .count())
                .isEqualTo(2);
        assertThat(registry.get("onsite.judge.queue.length").gauge().value()).isZero();
        assertThat(registry.get("onsite.judge.queue.wait").timer().count()).isEqualTo(2);
    }

    @Test
    void importsAreJudgedLastAndOneAtATimeUnlessWithdrawn() throws Exception {
        List<SubmissionId> imported = Stream.generate(
                        () -> store.submissions().acceptImported(PersonId.LOCAL, SUBMISSION, NOON))
                .limit(20)
                .toList();
        store.submissions()
                .accept(PersonId.LOCAL, SubmissionId.next(NOON, random), SUBMISSION, new TestScope.All(), NOON);
        var isImport = new SynchronousQueue<Boolean>();
        var running = new AtomicInteger();
        var runningMax = new AtomicInteger();
        try (var submissions = submissions((_, _, progress) -> {
            runningMax.accumulateAndGet(running.incrementAndGet(), Math::max);
            isImport.put(progress.stopsAtFirstFailure());
            running.decrementAndGet();
            return Judgements.accepted();
        })) {
            submissions.judgeImported();

            assertThat(isImport.take()).isFalse();
            store.submissions().withdraw(imported.get(5));
            for (int i = 1; i < imported.size(); i++) {
                assertThat(isImport.take()).isTrue();
            }
            assertThat(submissions.await(imported.getLast())).isPresent();
            assertThat(submissions.await(imported.get(5))).isEmpty();
            assertThat(store.submissions().owed()).isEmpty();
            assertThat(runningMax).hasValue(1);
        }
    }
}
