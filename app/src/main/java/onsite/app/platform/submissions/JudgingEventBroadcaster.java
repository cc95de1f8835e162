package onsite.app.platform.submissions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SubmissionId;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Broadcasts one submission's judging events, and replays the past ones to late subscribers.
///
/// Thread-safe. Listeners are called one at a time, each with every event in order, from the judging thread or, for the
/// replay, from their own.
final class JudgingEventBroadcaster implements JudgingListener {
    private static final Logger log = LoggerFactory.getLogger(JudgingEventBroadcaster.class);

    /// Limits the progress events, because each is sent to every listener and rendered while the tests run.
    private static final int STEPS_SHOWN = 16;

    private final SubmissionId id;
    private final Optional<PersonId> person;
    private final List<SubmissionEvent> events = new ArrayList<>();
    private final List<Consumer<SubmissionEvent>> listeners = new ArrayList<>();
    private final CompletableFuture<SubmissionEvent> end = new CompletableFuture<>();
    private final Runnable started;
    private final Predicate<Judgement> keep;
    private final AtomicInteger stepsShown = new AtomicInteger();
    private final CompletableFuture<Void> abandoned = new CompletableFuture<>();
    private volatile boolean awaited;
    private volatile boolean scored;
    private boolean waiting = true;

    /// @param person the submitter; empty for a submission recovered after a crash
    /// @param started called once, when the submission leaves the queue
    /// @param keep stores a verdict before it's announced; returns false if that fails
    JudgingEventBroadcaster(SubmissionId id, Optional<PersonId> person, Runnable started, Predicate<Judgement> keep) {
        this.id = id;
        this.person = person;
        this.started = started;
        this.keep = keep;
        events.add(new SubmissionEvent.Queued(0));
    }

    SubmissionId id() {
        return id;
    }

    /// Completes with the last event.
    CompletableFuture<SubmissionEvent> end() {
        return end;
    }

    synchronized void listen(Consumer<SubmissionEvent> listener) {
        events.forEach(listener);
        listeners.add(listener);
    }

    synchronized void leave(Consumer<SubmissionEvent> listener) {
        listeners.remove(listener);
    }

    void tell(SubmissionEvent event) {
        synchronized (this) {
            if (!(event instanceof SubmissionEvent.Queued) && waiting) {
                waiting = false;
                started.run();
            }
            // A late listener only needs the latest queue position and the latest count.
            if (events.getLast().getClass() == event.getClass()) {
                events.removeLast();
            }
            events.add(event);
            listeners.removeIf(listener -> !heard(listener, event));
        }
        if (event.last()) {
            end.complete(event);
        }
    }

    private static boolean heard(Consumer<SubmissionEvent> listener, SubmissionEvent event) {
        try {
            listener.accept(event);
            return true;
        } catch (RuntimeException e) {
            log.debug("a listener is gone", e);
            return false;
        }
    }

    @Override
    public String owner() {
        return person.map(JudgingEventBroadcaster::owner).orElse("");
    }

    static String owner(PersonId person) {
        return "" + person.n();
    }

    /// Notes that an API or command-line client is waiting for the complete judgement.
    void markAwaited() {
        awaited = true;
    }

    void markScored() {
        awaited = true;
        scored = true;
    }

    @Override
    public boolean isScored() {
        return scored;
    }

    /// Cancels the complexity measurement, now or when it starts.
    void abandon() {
        abandoned.complete(null);
    }

    @Override
    public boolean awaitsMeasurements() {
        return awaited;
    }

    @Override
    public CompletableFuture<?> abandoned() {
        return abandoned;
    }

    @Override
    public void queued(int ahead) {
        tell(new SubmissionEvent.Queued(ahead));
    }

    @Override
    public void compiling() {
        tell(new SubmissionEvent.Compiling());
    }

    @Override
    public void running(int testsTotal) {
        stepsShown.set(0);
        tell(new SubmissionEvent.Running(0, testsTotal));
    }

    @Override
    public void tested(int done, int testsTotal) {
        int steps = done * STEPS_SHOWN / testsTotal;
        if (stepsShown.getAndSet(steps) != steps) {
            tell(new SubmissionEvent.Running(done, testsTotal));
        }
    }

    @Override
    public void remeasuring() {
        tell(new SubmissionEvent.Remeasuring());
    }

    @Override
    public void accepted(int testsPassed) {
        tell(new SubmissionEvent.Accepted(testsPassed));
    }

    @Override
    public void explaining(Judgement verdict) {
        if (keep.test(verdict)) {
            tell(new SubmissionEvent.Explaining(verdict));
        }
    }

    /// The verdict, if it is known but not yet explained.
    synchronized Optional<Judgement> announced() {
        return events.getLast() instanceof SubmissionEvent.Explaining(Judgement verdict)
                ? Optional.of(verdict)
                : Optional.empty();
    }
}
