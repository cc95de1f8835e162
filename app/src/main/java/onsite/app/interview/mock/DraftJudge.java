package onsite.app.interview.mock;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.submissions.SubmissionEvent;
import onsite.app.platform.submissions.SubmissionService;
import onsite.app.platform.text.RefusalException;
import onsite.exercise.Judgement;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;

/// Judges drafts for the interviewer and the tutor. It stores nothing, and judges one draft of a conversation at a
/// time. Thread-safe.
public final class DraftJudge {
    private static final int CONVERSATIONS_MAX = 200;

    private final SubmissionService submissions;

    /// The latest draft of each conversation, by its round or its person, oldest first.
    private final SequencedMap<Record, Trial> trials = new LinkedHashMap<>();

    /// One draft's way through the judge.
    static final class Trial {
        private final Submission draft;
        private final CountDownLatch usable = new CountDownLatch(1);
        private volatile Optional<Judgement> judgement = Optional.empty();
        private SubmissionService.Subscription subscription = () -> {};

        private Trial(Submission draft) {
            this.draft = draft;
        }

        /// A pass is usable at once, and a failure once it's shrunk.
        private void hear(SubmissionEvent event) {
            if (event instanceof SubmissionEvent.Judged(Judgement whole)) {
                judgement = Optional.of(whole);
            } else if (event instanceof SubmissionEvent.Explaining(Judgement early)
                    && early.verdict() == Verdict.ACCEPTED) {
                judgement = Optional.of(early);
            }
            if (event.last() || judgement.isPresent()) {
                usable.countDown();
            }
        }

        /// @return false if the judge needs longer
        boolean await(Duration patience) {
            try {
                return usable.await(patience.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }

        boolean isAbout(Submission other) {
            return draft.equals(other);
        }

        /// Empty if there's none yet, or the draft couldn't be judged.
        Optional<Judgement> judgement() {
            return judgement;
        }
    }

    public DraftJudge(SubmissionService submissions) {
        this.submissions = submissions;
    }

    synchronized Optional<Trial> find(SessionId round, Submission draft) {
        return Optional.ofNullable(trials.get(round)).filter(trial -> trial.isAbout(draft));
    }

    /// Judges a draft outside a round. Empty if that fails, or takes too long.
    public Optional<Judgement> await(PersonId person, Submission draft, Duration patience) {
        forgetFailure(person);
        Trial trial = start(person, person, draft);
        if (!trial.isAbout(draft) && trial.await(patience)) {
            trial = start(person, person, draft);
        }
        return trial.isAbout(draft) && trial.await(patience) ? trial.judgement() : Optional.empty();
    }

    /// Lets the next question try again after a judge error.
    private synchronized void forgetFailure(PersonId person) {
        Trial earlier = trials.get(person);
        if (earlier != null
                && earlier.judgement()
                        .filter(each -> each.verdict() == Verdict.JUDGE_ERROR)
                        .isPresent()) {
            trials.remove(person);
            earlier.subscription.close();
        }
    }

    /// Starts judging a draft, unless that has happened. Returns an earlier draft's trial while that's still
    /// running.
    synchronized Trial start(PersonId person, Record conversation, Submission draft) {
        Trial earlier = trials.get(conversation);
        if (earlier != null) {
            if (earlier.isAbout(draft) || !earlier.await(Duration.ZERO)) {
                return earlier;
            }
            earlier.subscription.close();
        }
        var trial = new Trial(draft);
        try {
            trial.subscription = submissions.judge(person, submissions.nextId(), draft, trial::hear);
        } catch (RefusalException _) {
            // No code can run right now, and the interview goes on without the judge.
            trial.usable.countDown();
            return trial;
        }
        trials.putLast(conversation, trial);
        if (trials.size() > CONVERSATIONS_MAX) {
            trials.pollFirstEntry();
        }
        return trial;
    }
}
