package onsite.app.platform.submissions;

import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.Refusals;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the submissions that are being judged, one thread each.
///
/// These are platform threads that wait in the judge's own queue: they read from processes, which would pin a virtual
/// thread's carrier. Thread-safe.
final class JudgingThreadPool implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(JudgingThreadPool.class);
    private static final int MAX = 200;
    private static final Duration CLOSING_MAX = Duration.ofSeconds(5);

    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().daemon().name("judging-", 1).factory());
    private final Map<SubmissionId, JudgingEventBroadcaster> all = new HashMap<>();
    private boolean closing;

    /// @throws RefusalException if too many are waiting, or Onsite is shutting down
    synchronized void admit() {
        if (closing) {
            throw Refusals.unavailable("Unavailable", "Onsite is shutting down. Submit again after it has restarted.");
        }
        if (all.size() >= MAX) {
            throw Refusals.unavailable(
                    "Unavailable", MAX + " submissions are already waiting. Submit again in a moment.");
        }
    }

    /// Starts judging on a new thread. Postpones the submission instead while Onsite is shutting down.
    ///
    /// @param work judges, and returns the last event
    void start(JudgingEventBroadcaster judging, Supplier<SubmissionEvent> work) {
        synchronized (this) {
            if (!closing) {
                all.put(judging.id(), judging);
                threads.execute(() -> run(judging, work));
                return;
            }
        }
        judging.tell(new SubmissionEvent.Postponed());
    }

    private void run(JudgingEventBroadcaster judging, Supplier<SubmissionEvent> work) {
        SubmissionEvent end = new SubmissionEvent.Postponed();
        try {
            end = work.get();
        } finally {
            synchronized (this) {
                all.remove(judging.id(), judging);
                notifyAll();
            }
            judging.tell(end);
        }
    }

    /// The announced verdict stays the same even if the explanation fails.
    ///
    /// @return empty if the submission should be judged at the next start
    Optional<Judgement> judged(Grader grader, Submission submission, TestScope scope, JudgingEventBroadcaster judging) {
        Optional<Judgement> judgement = Optional.empty();
        try {
            judgement =
                    Optional.of(new PauseRetryingGrader(grader, Clock.systemUTC()).grade(submission, scope, judging));
        } catch (InterruptedException e) {
            log.info("submission {} was interrupted", judging.id());
        } catch (RuntimeException e) {
            if (judging.announced().isEmpty()) {
                throw e;
            }
            log.error("the verdict on submission {} could not be explained", judging.id(), e);
        }
        return judging.announced().isPresent()
                ? judgement
                        .filter(each ->
                                each.verdict() == judging.announced().get().verdict())
                        .or(judging::announced)
                : judgement.filter(each -> !(isClosing() && each.verdict() == Verdict.JUDGE_ERROR));
    }

    synchronized Optional<JudgingEventBroadcaster> find(SubmissionId id) {
        return Optional.ofNullable(all.get(id));
    }

    /// Cancels the measurements of submissions that already have a verdict, unless a client is waiting for them.
    void abandonMeasurements() {
        List<JudgingEventBroadcaster> earlier;
        synchronized (this) {
            earlier = List.copyOf(all.values());
        }
        earlier.stream()
                .filter(each -> !each.awaitsMeasurements() && each.announced().isPresent())
                .forEach(JudgingEventBroadcaster::abandon);
    }

    synchronized int size() {
        return all.size();
    }

    /// Waits until fewer than this many are being judged.
    ///
    /// @return false if Onsite is shutting down
    synchronized boolean awaitFewerThan(int count) {
        try {
            while (!closing && all.size() >= count) {
                wait();
            }
        } catch (InterruptedException e) {
            return false;
        }
        return !closing;
    }

    private synchronized boolean isClosing() {
        return closing;
    }

    /// Stops accepting submissions, and waits briefly for the running ones.
    @Override
    public void close() {
        synchronized (this) {
            closing = true;
            notifyAll();
        }
        threads.shutdown();
        try {
            if (!threads.awaitTermination(CLOSING_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
                log.info("{} submissions are left to the next start", size());
                threads.shutdownNow();
            }
        } catch (InterruptedException e) {
            threads.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
