package onsite.app.editor;

import io.javalin.http.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.app.desk.Visit;
import onsite.app.practice.Exercises;
import onsite.app.practice.Known;
import onsite.app.practice.Stage;
import onsite.app.store.Draft;
import onsite.app.store.Draft.Origin;
import onsite.app.store.Draft.Text;
import onsite.app.store.Editor;
import onsite.app.store.Journal;
import onsite.app.store.StoredSubmission;
import onsite.app.submissions.EditorCode;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;

/// How far the candidate got with an exercise that has stages, which count from 1. When a finished
/// exercise is due again, a new attempt begins with the first stage and its starting code.
///
/// @param stages how many it has
/// @param since only what was submitted after this moment counts
public record Attempt(Journal journal, ExerciseId exercise, int stages, Instant since, Instant now) {
    /// The last text of an editor may arrive after its submission.
    private static final Duration LATE = Duration.ofMinutes(1);

    /// A stage in the line that `stages.jte` shows.
    ///
    /// @param address empty until the stage before it is passed
    public record Part(int number, boolean passed, String address) {}

    public static Attempt of(ExerciseId exercise, int stages, Visit visit, Instant now) {
        return new Attempt(
                visit.journal(),
                exercise,
                stages,
                visit.practice()
                        .now()
                        .of(exercise)
                        .filter(known -> !known.dueAt(visit.practice().zone()).isAfter(now))
                        .map(Known::at)
                        .orElse(Instant.EPOCH),
                now);
    }

    /// Begins anew at that moment, such as the start of a mock round.
    public Attempt restartedAt(Instant moment) {
        return new Attempt(journal, exercise, stages, moment.minus(LATE), now);
    }

    private ExerciseId id(int stage) {
        return new Stage(exercise, stage).idAmong(stages);
    }

    /// The newest submission that passed a stage; empty for stage 0.
    public Optional<StoredSubmission> passed(int stage) {
        return stage < 1
                ? Optional.empty()
                : journal.history()
                        .lastAccepted(id(stage), Optional.empty())
                        .filter(accepted -> accepted.at().isAfter(since));
    }

    public Optional<StoredSubmission> lastRun(int stage) {
        return journal.history().lastRun(id(stage)).filter(run -> run.at().isAfter(since));
    }

    public boolean isOpen(int stage) {
        return stage == 1 || passed(stage - 1).isPresent();
    }

    /// The first stage that isn't passed, or else the last.
    public int next() {
        return numbers().filter(stage -> passed(stage).isEmpty()).findFirst().orElse(stages);
    }

    /// The stage that the address names, if it's open. Otherwise the next one.
    public int asked(Context context) {
        String asked = context.queryParam("stage");
        return numbers()
                .filter(stage -> String.valueOf(stage).equals(asked) && isOpen(stage))
                .findFirst()
                .orElseGet(this::next);
    }

    public List<Part> parts() {
        return numbers()
                .mapToObj(stage -> new Part(
                        stage,
                        passed(stage).isPresent(),
                        isOpen(stage) ? Exercises.address(exercise) + "?stage=" + stage : ""))
                .toList();
    }

    private IntStream numbers() {
        return IntStream.rangeClosed(1, stages);
    }

    /// What the candidate has typed for a stage in this attempt.
    public Optional<String> typed(int stage, Language language) {
        return journal.drafts()
                .find(new Editor.OfExercise(id(stage), language))
                .filter(draft -> !isOld(draft))
                .map(draft -> draft.text().source());
    }

    private boolean isOld(Draft draft) {
        return draft.at().isBefore(since.plus(LATE));
    }

    /// What the editor opens with. Code from an earlier attempt becomes an earlier version.
    public EditorCode code(int stage, Language language, String starter) {
        var editor = new Editor.OfExercise(id(stage), language);
        Optional<Draft> draft = journal.drafts().find(editor);
        if (draft.isPresent() && isOld(draft.get())) {
            journal.drafts()
                    .save(editor, Text.of(starter), Origin.UNKNOWN, draft.get().version(), List.of(), now);
            draft = journal.drafts().find(editor);
        }
        return EditorCode.of(language, true, starter, draft);
    }
}
