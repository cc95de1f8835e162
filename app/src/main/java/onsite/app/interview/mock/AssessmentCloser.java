package onsite.app.interview.mock;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.RefusalException;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;

/// Ends online assessments, and submits the code that's in their editors. No timer runs on the server: the room asks
/// when its clock reaches zero, and otherwise the candidate's next request to a mock page finds the time over.
public record AssessmentCloser(MockUserContext mock) {
    /// Lets the browser save what was typed in the last seconds.
    private static final Duration GRACE = Duration.ofSeconds(5);

    void closeOverdue() {
        for (RoundState round : mock.user().practice().rounds().open()) {
            if (isOverdue(round)) {
                try {
                    close(round.id());
                } catch (RefusalException _) {
                    // The judge takes nothing right now. The code can't change, and the next request tries again.
                }
            }
        }
    }

    boolean isOverdue(RoundState round) {
        return round.isOutOfTime(mock.app().now().minus(GRACE));
    }

    /// Does nothing if it has ended.
    public void close(SessionId id) {
        synchronized (mock.sessions()) {
            mock.sessions().round(id).filter(round -> !round.ended()).ifPresent(round -> {
                round.items().forEach(item -> submitEditor(round, item));
                mock.sessions().add(round, new MockEvent.Ended(OptionalInt.empty()));
            });
        }
    }

    private void submitEditor(RoundState round, RoundExerciseState item) {
        Optional<Submission> code = new CandidateWork(mock, round, item).current();
        if (code.isEmpty() || mock.sessions().accepted(item).isPresent() || wasSubmitted(item, code.get())) {
            return;
        }
        SubmissionId id = mock.app().submissions().submit(mock.user().person(), code.get(), new TestScope.All());
        mock.app().submissions().keepMeasuring(id);
        mock.sessions().add(round, new MockEvent.Submitted(item.index(), Optional.of(id)));
    }

    private boolean wasSubmitted(RoundExerciseState item, Submission code) {
        return item.submissions().stream()
                .flatMap(sent -> mock.user().journal().history().find(sent.id()).stream())
                .filter(stored -> stored.judgement()
                        .filter(each -> each.verdict() == Verdict.JUDGE_ERROR)
                        .isEmpty())
                .anyMatch(stored -> stored.submission().files().equals(code.files()));
    }
}
