package onsite.app.exercises.coding;

import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.random.RandomGenerator;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.exercise.Judgement;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;

/// Stores one submission from `submit` or `watch --submit`, together with its verdict. Nothing is stored before there
/// is one, so the command line can take over from a server that stops, without submitting twice.
final class CliSubmissionSaver {
    private final Store store;
    private final CliJudgeRequest request;
    private final Clock clock;
    private final Instant at;
    private final SubmissionId id;
    private final boolean isRepeat;
    private boolean isStored;

    CliSubmissionSaver(Store store, CliJudgeRequest request, Clock clock) {
        this.store = store;
        this.request = request;
        this.clock = clock;
        this.at = clock.instant();
        this.id = SubmissionId.next(at, RandomGenerator.getDefault());
        Submission submission = request.submission();
        // Otherwise, an old file would count as a review that went well.
        this.isRepeat = store.journal()
                .history()
                .lastAccepted(submission.exercise(), Optional.empty())
                .filter(earlier -> earlier.submission().files().values().stream()
                        .map(String::strip)
                        .toList()
                        .equals(submission.files().values().stream()
                                .map(String::strip)
                                .toList()))
                .isPresent();
    }

    /// Call this before showing a verdict that isn't explained yet.
    void announce(Judgement verdict) {
        save(verdict, () -> store.submissions().announced(id, verdict, clock.instant()));
    }

    /// @return a sentence that says whether it counts
    String finish(Judgement judgement) {
        save(judgement, () -> store.submissions().judged(id, judgement, clock.instant()));
        return whyNot(judgement)
                .map(reason -> "Not submitted: " + reason + ".")
                .orElse("Submitted. It counts toward your plan.");
    }

    private void save(Judgement judgement, Runnable addJudgement) {
        if (whyNot(judgement).isEmpty()) {
            store.inTransaction(PersonId.LOCAL, () -> {
                if (!isStored) {
                    store.submissions().acceptHere(PersonId.LOCAL, id, request.submission(), new TestScope.All(), at);
                }
                addJudgement.run();
            });
            isStored = true;
        }
    }

    private Optional<String> whyNot(Judgement judgement) {
        if (judgement.verdict() == Verdict.JUDGE_ERROR) {
            return Optional.of("Onsite couldn't judge it");
        } else if (isRepeat) {
            return Optional.of("you've already submitted this exact code. To practice it again, start from scratch");
        } else if (request.saving() == CliJudgeRequest.Saving.ALWAYS) {
            return Optional.empty();
        } else if (judgement.verdict() == Verdict.COMPILE_ERROR) {
            return Optional.of("a save only counts once it compiles");
        }
        boolean failsEarly = request.problem().isPresent()
                && judgement.verdict() != Verdict.ACCEPTED
                && judgement.cases().stream()
                                .takeWhile(test -> test.verdict() == Verdict.ACCEPTED)
                                .count()
                        < request.problem().get().examples().size();
        return failsEarly ? Optional.of("a save only counts once it passes the examples") : Optional.empty();
    }
}
