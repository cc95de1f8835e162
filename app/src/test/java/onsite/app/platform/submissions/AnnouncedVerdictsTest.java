package onsite.app.platform.submissions;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.practice.JudgedSubmissionQueries;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.submissions.SubmissionEvent.Explaining;
import onsite.app.platform.submissions.SubmissionEvent.Judged;
import onsite.app.platform.submissions.SubmissionEvent.Queued;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A verdict is known, and its explanation is still to come.
@Timeout(60)
class AnnouncedVerdictsTest {
    private static final Submission SUBMISSION = Submission.of(new Slug("two-sum"), Language.JAVA, "class Solution {}");
    private static final Judgement VERDICT = Judgements.accepted();
    private static final Judgement EXPLAINED = Judgements.stated(Judgements.confirmed());

    private final CompletableFuture<Judgement> explanation = new CompletableFuture<>();
    private final BlockingQueue<SubmissionEvent> heard = new LinkedBlockingQueue<>();

    @TempDir
    private Path directory;

    private Store store;

    @BeforeEach
    void open() {
        store = Store.open(directory.resolve("onsite.db"));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private JudgingLocks claims() {
        return JudgingLocks.open(directory.resolve("judging.lock"));
    }

    private SubmissionService submissions(Grader judge) {
        return submissions(judge, claims());
    }

    private SubmissionService submissions(Grader judge, JudgingLocks claims) {
        return new SubmissionService(
                TestGraders.of(id -> Optional.of(judge)),
                () -> true,
                store.submissions(),
                claims,
                new JudgingMetrics(new SimpleMeterRegistry()),
                Clock.fixed(Instant.parse("2026-11-24T12:00:00Z"), ZoneOffset.UTC),
                new Random(1));
    }

    /// Announces its verdict at once, and explains it when the test says so.
    private SubmissionService announcing(JudgingLocks claims) {
        return submissions(
                (submission, scope, progress) -> {
                    progress.explaining(VERDICT);
                    return explanation.join();
                },
                claims);
    }

    /// Returns when the verdict has been announced.
    private SubmissionId submitted(SubmissionService submissions) throws InterruptedException {
        SubmissionId id = submissions.submit(PersonId.LOCAL, SUBMISSION, new TestScope.All());
        submissions.listen(id, heard::add);
        SubmissionEvent event = heard.take();
        while (event instanceof Queued) {
            event = heard.take();
        }
        assertThat(event).isEqualTo(new Explaining(VERDICT));
        return id;
    }

    private StoredSubmission.Judged stored(SubmissionId id) {
        return store.submissions().find(id).flatMap(StoredSubmission::judged).orElseThrow();
    }

    @Test
    void theVerdictIsToldAndKeptBeforeItIsExplained() throws Exception {
        try (SubmissionService submissions = announcing(claims())) {
            SubmissionId id = submitted(submissions);

            assertThat(stored(id).judgement()).isEqualTo(VERDICT);
            assertThat(stored(id).explained()).isFalse();
            assertThat(new JudgedSubmissionQueries(store.journal()).unrated(0).exercises())
                    .hasSize(1);

            explanation.complete(EXPLAINED);
            assertThat(heard.take()).isEqualTo(new Judged(EXPLAINED));
            assertThat(submissions.await(id)).contains(EXPLAINED);
            assertThat(stored(id).judgement()).isEqualTo(EXPLAINED);
            assertThat(stored(id).explained()).isTrue();
            assertThat(new JudgedSubmissionQueries(store.journal()).unrated(0).exercises())
                    .hasSize(1);
        }
    }

    /// Accepts the code at once, and has its follow-ups when the test says so.
    private SubmissionService accepting(JudgingLocks claims) {
        return submissions(
                (submission, scope, progress) -> {
                    progress.accepted(7);
                    return explanation.join();
                },
                claims);
    }

    private SubmissionId accepted(SubmissionService submissions) throws InterruptedException {
        SubmissionId id = submissions.submit(PersonId.LOCAL, SUBMISSION, new TestScope.All());
        submissions.listen(id, heard::add);
        assertThat(List.of(heard.take(), heard.take())).containsExactly(new Queued(0), new SubmissionEvent.Accepted(7));
        return id;
    }

    @Test
    void acceptedCodeIsNotRatedBeforeItsFollowUps() throws Exception {
        try (SubmissionService submissions = accepting(claims())) {
            SubmissionId id = accepted(submissions);

            assertThat(new JudgedSubmissionQueries(store.journal()).unrated(0).exercises())
                    .isEmpty();

            explanation.complete(EXPLAINED);

            assertThat(submissions.await(id)).contains(EXPLAINED);
            assertThat(new JudgedSubmissionQueries(store.journal()).unrated(0).exercises())
                    .hasSize(1);
        }
    }

    @Test
    void followUpsThatACrashInterruptedRunAfterTheRestart() throws Exception {
        JudgingLocks claims = claims();
        try (SubmissionService killed = accepting(claims)) {
            SubmissionId id = accepted(killed);
            claims.close(); // as the system does when a process ends

            try (SubmissionService next = submissions((submission, scope, progress) -> EXPLAINED)) {
                next.recover();

                assertThat(next.await(id)).contains(EXPLAINED);
            }
            explanation.complete(VERDICT);
        }
    }

    @Test
    void whoeverListensLateHearsTheVerdictFirst() throws Exception {
        try (SubmissionService submissions = announcing(claims())) {
            SubmissionId id = submitted(submissions);
            var late = new LinkedBlockingQueue<SubmissionEvent>();
            submissions.listen(id, late::add);
            explanation.complete(EXPLAINED);

            assertThat(late.take()).isEqualTo(new Queued(0));
            assertThat(late.take()).isEqualTo(new Explaining(VERDICT));
            assertThat(late.take()).isEqualTo(new Judged(EXPLAINED));
        }
    }

    @Test
    void aVerdictStaysWhenTheProgramEndsBeforeItIsExplained() throws Exception {
        JudgingLocks claims = claims();
        try (SubmissionService killed = announcing(claims)) {
            SubmissionId id = submitted(killed);
            claims.close(); // as the system does when a process ends
            try (SubmissionService next = submissions((submission, scope, progress) -> Judgements.wrong())) {
                next.recover();

                assertThat(next.await(id)).contains(VERDICT);
                assertThat(stored(id).explained()).isTrue();
                assertThat(new JudgedSubmissionQueries(store.journal())
                                .unrated(0)
                                .exercises())
                        .hasSize(1);
            }
            explanation.complete(EXPLAINED);
        }
    }

    @Test
    void aSecondServerLeavesTheExplanationToTheFirst() throws Exception {
        try (SubmissionService first = announcing(claims())) {
            SubmissionId id = submitted(first);
            try (SubmissionService second = submissions((submission, scope, progress) -> Judgements.wrong())) {
                second.recover();
            }
            assertThat(stored(id).explained()).isFalse();

            explanation.complete(EXPLAINED);
            assertThat(first.await(id)).contains(EXPLAINED);
            assertThat(stored(id).judgement()).isEqualTo(EXPLAINED);
        }
    }

    @Test
    void aFailureAfterTheVerdictDoesNotChangeIt() throws Exception {
        try (SubmissionService submissions = announcing(claims())) {
            SubmissionId id = submitted(submissions);
            explanation.completeExceptionally(new IllegalStateException("out of order"));

            assertThat(heard.take()).isEqualTo(new Judged(VERDICT));
            assertThat(stored(id).judgement()).isEqualTo(VERDICT);
            assertThat(stored(id).explained()).isTrue();
        }
    }

    @Test
    void anExplanationDoesNotChangeTheVerdict() throws Exception {
        try (SubmissionService submissions = announcing(claims())) {
            SubmissionId id = submitted(submissions);
            explanation.complete(Judgements.wrong());

            assertThat(heard.take()).isEqualTo(new Judged(VERDICT));
            assertThat(stored(id).judgement()).isEqualTo(VERDICT);
        }
    }
}
