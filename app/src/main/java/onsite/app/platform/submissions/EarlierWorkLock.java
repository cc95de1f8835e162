package onsite.app.platform.submissions;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.rounds.MockRoundHistory;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.text.Refusals;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;

/// Hides one person's earlier submissions and drafts while a mock round asks for their exercise. It changes none of
/// them: the round gets drafts of its own. Every method accepts the id of an exercise or of one of its stages.
public record EarlierWorkLock(MockRoundHistory rounds, Clock clock) {
    public static final String REASON = "Your earlier work on this exercise is hidden until you end the mock round.";

    /// The round that's asking for the exercise now.
    public Optional<RoundState> round(ExerciseId id) {
        return rounds.asking(ExerciseStage.whole(id), clock.instant());
    }

    /// Every round that has asked for the exercise, including those that are over.
    public List<RoundState> everyRound(ExerciseId id) {
        return rounds.about(ExerciseStage.whole(id));
    }

    /// Whether the submission ran on the hidden tests of an online assessment that's still going.
    public boolean hidesTests(StoredSubmission stored) {
        return stored.counts()
                && round(stored.submission().exercise())
                        .filter(round -> round.plan().isAssessment())
                        .isPresent();
    }

    public boolean shows(StoredSubmission stored) {
        return !hidesTests(stored)
                && round(stored.submission().exercise())
                        .filter(round -> stored.at().isBefore(round.startedAt()))
                        .isEmpty();
    }

    boolean shows(DraftKey.OfCode editor, ExerciseId id) {
        return round(id)
                .map(round -> editor instanceof DraftKey.OfRound own
                        ? own.session().equals(round.id())
                        : editor.equals(draft(round, id, editor.language())))
                .orElse(true);
    }

    /// @throws RefusalException if it's hidden
    public StoredSubmission require(StoredSubmission stored) {
        if (hidesTests(stored)) {
            throw Refusals.conflict(
                    "Hidden during your assessment", "You'll see this submission's tests when the assessment ends.");
        }
        refuseUnless(shows(stored));
        return stored;
    }

    void require(DraftKey.OfCode editor, ExerciseId id) {
        refuseUnless(shows(editor, id));
    }

    private static void refuseUnless(boolean shown) {
        if (!shown) {
            throw Refusals.conflict("Hidden during your mock round", REASON);
        }
    }

    /// The key of the draft that the exercise's own page edits during a round, such as `round:SESSION-0-stage-2`.
    public static DraftKey.OfCode draft(RoundState round, ExerciseId id, Language language) {
        int index = round.indexOf(ExerciseStage.whole(id)).orElseThrow();
        var item = new ExerciseId("round", new Slug(round.id() + "-" + index));
        return new DraftKey.OfExercise(
                ExerciseStage.of(id)
                        .map(stage -> new ExerciseStage(item, stage.number()).id())
                        .orElse(item),
                language);
    }
}
