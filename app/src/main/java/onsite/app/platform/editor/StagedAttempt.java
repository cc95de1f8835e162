package onsite.app.platform.editor;

import io.javalin.http.Context;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.practice.ExerciseReviewState;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.Draft;
import onsite.app.platform.store.Draft.Origin;
import onsite.app.platform.store.Draft.Text;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.submissions.EarlierWorkLock;
import onsite.app.platform.submissions.InitialEditorCode;
import onsite.coach.memory.StudyDay;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;

/// The candidate's progress through an exercise's stages, which are 1-based. When a finished exercise is due again or
/// on today's list, a new attempt starts at the first stage, with the starter code.
///
/// @param stages the number of stages
/// @param since only submissions after this time count
/// @param round the mock round that this attempt is for
public record StagedAttempt(
        Journal journal, ExerciseId exercise, int stages, Instant since, Instant now, Optional<RoundState> round) {
    /// A grace period: the editor's last autosave may arrive after the submission.
    private static final Duration LATE = Duration.ofMinutes(1);

    private static final int SUBMISSIONS_MAX = 200;

    /// One entry of the stage bar in `stages.jte`.
    ///
    /// @param address empty until the previous stage is passed
    public record Part(int number, boolean passed, String address) {}

    /// An attempt in practice.
    public StagedAttempt(Journal journal, ExerciseId exercise, int stages, Instant since, Instant now) {
        this(journal, exercise, stages, since, now, Optional.empty());
    }

    static StagedAttempt of(ExerciseId exercise, int stages, UserContext user, Instant now) {
        Instant since = user.practice()
                .now()
                .of(exercise)
                .flatMap(known -> restart(known, user, now))
                .orElse(Instant.EPOCH);
        return new StagedAttempt(user.journal(), exercise, stages, since, now);
    }

    /// When the last attempt ended, if it's time for a new one. People go on polishing an accepted answer, so an
    /// attempt lasts until the end of its day.
    private static Optional<Instant> restart(ExerciseReviewState known, UserContext user, Instant now) {
        ZoneId zone = user.practice().zone();
        boolean isDue = !known.dueAt(zone).isAfter(now);
        Instant endOfDay = StudyDay.start(known.day().plusDays(1), zone);
        if (now.isBefore(endOfDay)) {
            return isDue ? Optional.of(known.at()) : Optional.empty();
        }
        return isDue || user.next().lists(known.exercise()) ? Optional.of(endOfDay) : Optional.empty();
    }

    /// A fresh attempt for a mock round. It has its own drafts, and leaves those from practice alone.
    StagedAttempt in(RoundState mock) {
        return new StagedAttempt(journal, exercise, stages, mock.startedAt().minusNanos(1), now, Optional.of(mock));
    }

    /// Help that was opened before this time is closed again.
    Instant helpSince() {
        return round.map(RoundState::startedAt).orElse(Instant.EPOCH);
    }

    /// The id of a stage's submissions and drafts.
    ExerciseId id(int stage) {
        return new ExerciseStage(exercise, stage).idAmong(stages);
    }

    /// The newest submission that passed a stage; empty for stage 0.
    public Optional<StoredSubmission> passed(int stage) {
        if (stage >= 1 && round.filter(RoundState::isRetry).isPresent()) {
            return passedInRetry(stage, round.get());
        }
        return stage < 1
                ? Optional.empty()
                : journal.history()
                        .lastAccepted(id(stage), Optional.empty())
                        .filter(accepted -> accepted.at().isAfter(since));
    }

    private Optional<StoredSubmission> passedInRetry(int stage, RoundState retry) {
        return journal.history().newest(Optional.of(id(stage)), Optional.empty(), SUBMISSIONS_MAX).stream()
                .filter(each -> retry.includes(each.at()))
                .filter(each -> each.judgement()
                        .filter(it -> it.verdict() == Verdict.ACCEPTED)
                        .isPresent())
                .findFirst();
    }

    public Optional<StoredSubmission> lastRun(int stage) {
        return journal.history()
                .lastRun(id(stage))
                .filter(run -> run.at().isAfter(since))
                .filter(run -> round.filter(RoundState::isRetry)
                        .map(it -> it.includes(run.at()))
                        .orElse(true));
    }

    boolean wasEverSolved() {
        return journal.history().lastAccepted(exercise, Optional.empty()).isPresent();
    }

    /// The URL of a stage's page, or of one of its forms.
    ///
    /// @param action such as `hints/0`; empty for the page
    String address(int stage, String action) {
        return ExerciseRegistry.address(exercise)
                + (action.isEmpty() ? "" : "/" + action)
                + (stages > 1 ? "?stage=" + stage : "");
    }

    /// Like [#address(int, String)], but also selects the editor's language.
    public String address(int stage, String action, Language language) {
        return address(stage, action) + (stages > 1 ? "&" : "?") + "language=" + language.id();
    }

    public boolean isOpen(int stage) {
        return stage == 1 || passed(stage - 1).isPresent();
    }

    /// The first stage that isn't passed, or else the last.
    public int next() {
        return numbers().filter(stage -> passed(stage).isEmpty()).findFirst().orElse(stages);
    }

    /// The stage in the query, if it's unlocked; otherwise [#next].
    int asked(Context context) {
        String asked = context.queryParam("stage");
        return numbers()
                .filter(stage -> String.valueOf(stage).equals(asked) && isOpen(stage))
                .findFirst()
                .orElseGet(this::next);
    }

    public List<Part> parts() {
        return numbers()
                .mapToObj(stage -> new Part(stage, passed(stage).isPresent(), isOpen(stage) ? address(stage, "") : ""))
                .toList();
    }

    private IntStream numbers() {
        return IntStream.rangeClosed(1, stages);
    }

    DraftKey editor(int stage, Language language) {
        return round.map(mock -> EarlierWorkLock.draft(mock, id(stage), language))
                .orElseGet(() -> DraftKey.at(id(stage).shortText(), language));
    }

    /// A stage's starter code: the submission that passed the previous stage. If that was in another language, the
    /// previous stage's draft in this one, or else the task's own starter.
    <E> String starter(EditorAdapter<E> task, E model, int stage, Language language) {
        Optional<String> earlier = passed(stage - 1)
                .map(StoredSubmission::submission)
                .filter(passed -> passed.language() == language)
                .map(passed -> editorText(passed, task.files(model, stage)));
        if (earlier.isEmpty() && stage > 1) {
            earlier = typed(stage - 1, language);
        }
        if (earlier.isPresent()) {
            return task.carriedForward(model, stage, language, earlier.get());
        }
        return task.starter(model, stage, language)
                .orElseGet(() -> stage == 1 ? "" : starter(task, model, stage - 1, language));
    }

    static String editorText(Submission submission, EditorView.Files layout) {
        SortedMap<String, String> files = submission.files();
        if (layout instanceof EditorView.Files.One(var names)) {
            String name = names.getOrDefault(submission.language().id(), "");
            return files.getOrDefault(name, files.firstEntry().getValue());
        }
        return InitialEditorCode.join(files);
    }

    private Optional<String> typed(int stage, Language language) {
        return journal.drafts()
                .find(editor(stage, language))
                .filter(draft -> !isOld(draft))
                .map(draft -> draft.text().source());
    }

    private boolean isOld(Draft draft) {
        return round.isEmpty() && draft.at().isBefore(since.plus(LATE));
    }

    /// The editor's initial code. Resets a draft from an earlier attempt, which stays in the version history.
    public <E> InitialEditorCode code(EditorAdapter<E> task, E model, int stage, Language language, boolean installed) {
        return code(task, model, stage, List.of(language), _ -> installed).getFirst();
    }

    /// The same for several languages, with one query for their drafts.
    <E> List<InitialEditorCode> code(
            EditorAdapter<E> task, E model, int stage, List<Language> languages, Predicate<Language> installed) {
        List<Draft> drafts =
                journal.drafts().under(editor(stage, languages.getFirst()).place());
        return languages.stream()
                .map(language ->
                        code(starter(task, model, stage, language), stage, language, installed.test(language), drafts))
                .toList();
    }

    private InitialEditorCode code(
            String starter, int stage, Language language, boolean installed, List<Draft> drafts) {
        DraftKey editor = editor(stage, language);
        Optional<Draft> draft = drafts.stream()
                .filter(each -> each.editor().place().equals(editor.place())
                        && each.editor().languageId().equals(editor.languageId()))
                .findFirst();
        if (draft.isPresent() && isOld(draft.get())) {
            journal.drafts()
                    .save(editor, Text.of(starter), Origin.UNKNOWN, draft.get().version(), List.of(), now);
            draft = journal.drafts().find(editor);
        }
        return InitialEditorCode.of(language, installed, starter, draft);
    }
}
