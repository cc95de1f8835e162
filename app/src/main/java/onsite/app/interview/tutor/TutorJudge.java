package onsite.app.interview.tutor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import onsite.app.interview.mock.DraftJudge;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.submissions.PauseRetryingGrader;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.submissions.SideTaskQueue;
import onsite.app.platform.submissions.SubmissionService;
import onsite.app.platform.submissions.VerdictOnlyGrader;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.judge.SubmissionRecorder;
import onsite.runner.language.LanguageRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs code for the tutor and the coach. Nothing is stored, and nothing counts as a submission. Thread-safe.
public final class TutorJudge {
    private static final Logger log = LoggerFactory.getLogger(TutorJudge.class);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final SubmissionService submissions;
    private final SharedProgramRunner shared;
    private final DraftJudge drafts;
    private final SideTaskQueue queue;

    public TutorJudge(
            SubmissionService submissions, SharedProgramRunner shared, DraftJudge drafts, SideTaskQueue queue) {
        this.submissions = submissions;
        this.shared = shared;
        this.drafts = drafts;
        this.queue = queue;
    }

    /// The judgement of the candidate's own code, with its explanation. Empty if it can't be judged.
    Optional<Judgement> explained(UserContext user, Submission code) {
        return user.journal()
                .history()
                .lastRun(code.exercise())
                .filter(run -> run.counts() && run.submission().files().equals(code.files()))
                .flatMap(StoredSubmission::judged)
                .filter(StoredSubmission.Judged::explained)
                .map(StoredSubmission.Judged::judgement)
                .or(() -> drafts.await(user.person(), code, PATIENCE))
                .filter(TutorJudge::isVerdict);
    }

    /// Empty if it can't be judged.
    public Optional<Judgement> verdict(PersonId person, Submission code, TestScope scope) {
        return inTurn(person, () -> {
                    var grader = new PauseRetryingGrader(
                            VerdictOnlyGrader.onAllTests(submissions.grader(person, code.exercise())),
                            Clock.systemUTC());
                    return grader.grade(code, scope, JudgingListener.NONE);
                })
                .filter(TutorJudge::isVerdict);
    }

    private static boolean isVerdict(Judgement judgement) {
        return judgement.verdict() != Verdict.JUDGE_ERROR;
    }

    boolean isFollowUp(PersonId person, Problem problem, String input) {
        return inTurn(person, () -> shared.judge().followUp(problem, input).isPresent())
                .orElse(true);
    }

    /// Empty if the language has no debugger.
    Optional<ObjectNode> recording(PersonId person, Problem problem, Submission code, String input) {
        if (!shared.mayRun() || !LanguageRegistry.of(code.language()).hasRecorder()) {
            return Optional.empty();
        }
        return inTurn(
                person,
                () -> new SubmissionRecorder(shared.runner()).record(problem, code, input, JudgingListener.NONE));
    }

    private <T> Optional<T> inTurn(PersonId person, Callable<T> task) {
        try {
            return Optional.of(queue.run(person, task));
        } catch (ExecutionException e) {
            log.warn("the tutor couldn't run code: {}", e.getMessage());
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
