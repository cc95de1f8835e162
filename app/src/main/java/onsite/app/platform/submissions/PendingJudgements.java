package onsite.app.platform.submissions;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.SubmissionLog;
import onsite.exercise.Judgement;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The stored submissions that still need a judgement. A server claims one before judging it, so that no two servers on
/// the same data folder judge the same submission. Thread-safe.
final class PendingJudgements implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PendingJudgements.class);

    private final SubmissionLog submissions;
    private final JudgingLocks claims;
    private final Clock clock;

    /// Judgements that couldn't be stored, such as on a full disk. Their submissions stay claimed.
    private final Map<SubmissionId, Judgement> unsaved = new ConcurrentHashMap<>();

    /// @param claims closed together with this
    PendingJudgements(SubmissionLog submissions, JudgingLocks claims, Clock clock) {
        this.submissions = submissions;
        this.claims = claims;
        this.clock = clock;
    }

    /// Stores and claims a submission.
    void add(PersonId person, SubmissionId id, Submission submission, TestScope scope) {
        claims.claim(id); // before anybody can find it
        submissions.acceptHere(person, id, submission, scope, clock.instant());
    }

    /// @param wanted whether to judge it, given its current stored state
    /// @return empty if it's already claimed, or not wanted
    Optional<StoredSubmission> claim(SubmissionId id, Predicate<StoredSubmission> wanted) {
        if (!claims.claim(id)) {
            return Optional.empty();
        }
        Optional<StoredSubmission> stored = submissions.find(id).filter(wanted);
        if (stored.isEmpty()) {
            claims.release(id);
        }
        return stored;
    }

    /// Releases the claim, so that other servers can judge it.
    void release(SubmissionId id) {
        claims.release(id);
    }

    /// Stores a verdict that isn't explained yet.
    ///
    /// @return false if that failed, so nobody may see the verdict
    boolean announce(SubmissionId id, Judgement verdict) {
        try {
            submissions.announced(id, verdict, clock.instant());
            return true;
        } catch (RuntimeException e) {
            log.warn("the verdict on submission {} can't be stored yet", id, e);
            return false;
        }
    }

    /// Stores the complete judgement of a claimed submission.
    ///
    /// @return false if that failed; [#recover] tries again
    boolean finish(SubmissionId id, Judgement judgement) {
        try {
            submissions.judged(id, judgement, clock.instant());
        } catch (RuntimeException e) {
            log.warn("the judgement of submission {} can't be stored yet", id, e);
            if (judgement.verdict() != Verdict.JUDGE_ERROR) {
                unsaved.put(id, judgement);
                return false;
            }
            claims.release(id); // a full disk may have caused the error, so judge it again
            return false;
        }
        unsaved.remove(id);
        claims.release(id);
        return true;
    }

    /// Stores judgements that couldn't be stored before, and finishes those that a killed server
    /// was still explaining.
    ///
    /// @return the submissions that still need to be judged, oldest first; others may have claimed
    ///   some
    List<SubmissionId> recover() {
        unsaved.forEach(this::finish);
        for (SubmissionId id : submissions.unexplained()) {
            if (claims.claim(id)) {
                submissions.endExplanation(id);
                claims.release(id);
            }
        }
        return submissions.owed();
    }

    @Override
    public void close() {
        claims.close();
    }
}
