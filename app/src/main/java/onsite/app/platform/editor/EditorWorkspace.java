package onsite.app.platform.editor;

import io.javalin.http.Context;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.Draft;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.submissions.InitialEditorCode;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;

/// A mock round's drafts and submissions in the shared editor. Practice after the round doesn't change them.
final class EditorWorkspace<E> implements Workspace.InEditor {
    private final EditorRoutes<E> routes;
    private final UserContext user;
    private final ExerciseInfo listed;
    private final E exercise;
    private final StagedAttempt attempt;
    private final List<StoredSubmission> submissions;

    EditorWorkspace(EditorRoutes<E> routes, UserContext user, RoundState round, RoundExerciseState item) {
        this.routes = routes;
        this.user = user;
        listed = user.exercises().find(item.exercise()).orElseThrow();
        exercise = routes.exercises().apply(user, listed.id().slug());
        AppContext app = routes.app();
        int stages = routes.task().stages(exercise).size();
        attempt = new StagedAttempt(user.journal(), listed.id(), stages, Instant.EPOCH, app.now()).in(round);
        submissions = app.rooms().apply(user.person()).results().scorer().judged(round, item);
    }

    @Override
    public List<StoredSubmission> submissions() {
        return submissions;
    }

    @Override
    public int stages() {
        return attempt.stages();
    }

    /// A terminal can skip stages, so passing one also passes those before it.
    @Override
    public List<Instant> stageChanges() {
        List<Instant> changes = new ArrayList<>();
        for (StoredSubmission each : submissions) {
            boolean accepted = each.judgement().orElseThrow().verdict() == Verdict.ACCEPTED;
            int stage =
                    ExerciseStage.number(each.submission().exercise(), stages()).orElse(0);
            while (accepted && changes.size() < Math.min(stage, stages() - 1)) {
                changes.add(each.at());
            }
        }
        return changes;
    }

    @Override
    public Optional<Instant> editedAt() {
        return Stream.concat(
                        draft().map(Draft::at).stream(), submissions.stream().map(StoredSubmission::at))
                .max(Instant::compareTo);
    }

    @Override
    public Optional<Submission> current() {
        Optional<Draft> draft = draft();
        Instant edited = draft.map(Draft::at).orElse(Instant.MIN);
        ExerciseId id = attempt.id(stage());
        return submissions.reversed().stream()
                .filter(each -> each.at().isAfter(edited))
                .map(StoredSubmission::submission)
                .filter(each -> each.exercise().equals(id))
                .findFirst()
                .or(() -> draft.flatMap(drafts()::submission));
    }

    private Optional<Draft> draft() {
        return drafts().latest(listed.languages());
    }

    private StageDrafts<E> drafts() {
        return new StageDrafts<>(routes.task(), exercise, attempt, stage());
    }

    @Override
    public String text() {
        return latestCode().map(this::text).orElse("");
    }

    @Override
    public Optional<Language> language() {
        return latestCode().map(Submission::language).or(user::usualLanguage);
    }

    /// Until they edit a new stage, their code is what they last submitted.
    private Optional<Submission> latestCode() {
        return current()
                .or(() -> submissions.reversed().stream()
                        .map(StoredSubmission::submission)
                        .findFirst());
    }

    @Override
    public void restore(Submission code) {
        boolean passedEarlierStage = attempt.passed(stage() - 1)
                .filter(passed -> passed.submission().files().equals(code.files()))
                .isPresent();
        if (!passedEarlierStage) {
            String text = StagedAttempt.editorText(code, drafts().layout());
            user.journal()
                    .drafts()
                    .overwrite(
                            attempt.editor(stage(), code.language()),
                            text,
                            routes.app().now());
        }
    }

    @Override
    public String text(Submission code) {
        return switch (drafts().layout()) {
            case EditorView.Files.One _ -> String.join("\n", code.files().values());
            case EditorView.Files.Several _ -> InitialEditorCode.join(code.files());
            case EditorView.Files.Project _ ->
                ChangedLines.between(InitialEditorCode.files(drafts().starter(code.language())), code.files());
        };
    }

    @Override
    public void show(Context context) {
        routes.show(context, user, listed);
    }
}
