package onsite.app.submissions;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import onsite.app.store.PersonId;
import onsite.exercise.Grader;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.workshop.ExecutionSlot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the compile errors of code that's being typed, and stores nothing. Thread-safe.
///
/// A server checks one draft at a time, and starts only while no submission waits there. It never uses a group's
/// workers. One draft for each person can wait, and a few in all.
public final class DraftChecker {
    private static final Logger log = LoggerFactory.getLogger(DraftChecker.class);
    private static final int WAITING_MAX = 4;

    private final SharedProgramRunner shared;
    private final SubmissionService submissions;
    private final Set<PersonId> waiting = ConcurrentHashMap.newKeySet();

    /// Its thread ends when it's idle, so nobody has to close it.
    private final ExecutorService thread = new ThreadPoolExecutor(
            0,
            1,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(WAITING_MAX),
            Thread.ofPlatform().daemon().name("checking-drafts").factory());

    public DraftChecker(SharedProgramRunner shared, SubmissionService submissions) {
        this.shared = shared;
        this.submissions = submissions;
    }

    /// Blocks until the draft is checked.
    ///
    /// @return empty if no code may run, or the draft can't be checked
    /// @throws RejectedExecutionException if too many drafts are waiting
    public Optional<List<CompilerMessage>> errors(PersonId person, Submission draft) throws InterruptedException {
        if (!shared.mayRun()) {
            return Optional.empty();
        }
        if (!waiting.add(person)) {
            throw new RejectedExecutionException("another of their drafts is waiting");
        }
        try {
            return thread.submit(() -> check(person, draft)).get();
        } catch (ExecutionException e) { // a submission will report this
            log.debug("a draft could not be checked", e);
            return Optional.empty();
        } finally {
            waiting.remove(person);
        }
    }

    private Optional<List<CompilerMessage>> check(PersonId person, Submission draft) throws Exception {
        Grader grader = submissions.grader(draft.exercise());
        try (ExecutionSlot slot = shared.runner().awaitIdleSlot()) {
            return draft.language() == Language.PYTHON
                    ? Optional.of(PythonSyntaxCheck.errors(slot, draft.files()))
                    : grader.compileErrors(draft, JudgingEventBroadcaster.owner(person));
        }
    }
}
