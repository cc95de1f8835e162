package onsite.app.platform.submissions;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.text.RefusalException;
import onsite.exercise.Grader;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.runner.ExecutionSlot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the compile errors of code that's being typed, and stores nothing. Thread-safe.
///
/// A server checks one draft at a time, and starts only while no submission waits there. It never uses a group's
/// workers.
public final class DraftChecker {
    private static final Logger log = LoggerFactory.getLogger(DraftChecker.class);

    /// A draft goes stale while it waits, and the editor asks again by itself.
    private static final int DRAFTS_MAX = 5;

    private final SharedProgramRunner shared;
    private final SubmissionService submissions;
    private final SideTaskQueue queue = new SideTaskQueue("checking-drafts", 1, 1, DRAFTS_MAX);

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
        try {
            return queue.run(person, () -> check(person, draft));
        } catch (RefusalException e) {
            throw new RejectedExecutionException(e);
        } catch (ExecutionException e) { // a submission will report this
            log.debug("a draft could not be checked", e);
            return Optional.empty();
        }
    }

    private Optional<List<CompilerMessage>> check(PersonId person, Submission draft) throws Exception {
        Grader grader = submissions.grader(person, draft.exercise());
        try (ExecutionSlot slot = shared.runner().awaitIdleSlot()) {
            return draft.language() == Language.PYTHON
                    ? Optional.of(PythonSyntaxCheck.errors(slot, draft.files()))
                    : grader.compileErrors(draft, JudgingEventBroadcaster.owner(person));
        }
    }
}
