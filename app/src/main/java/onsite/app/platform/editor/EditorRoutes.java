package onsite.app.platform.editor;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.PracticeCode;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.HintLog.Help;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;

/// The editor's routes for one exercise type: stages, clarifying questions, hints, the solution and submissions.
///
/// @param exercises looks up any of the type's listed exercises
public record EditorRoutes<E>(
        AppContext app, String kind, EditorAdapter<E> task, BiFunction<UserContext, Slug, E> exercises)
        implements Routes {
    public EditorRoutes(AppContext app, String kind, EditorAdapter<E> task, Function<Slug, E> exercises) {
        this(app, kind, task, (_, slug) -> exercises.apply(slug));
    }

    private static final Html LOCKED = Markdown.render("You can read the solution when your mock round is over.");

    /// Looks at a solution within this time are recorded once.
    private static final Duration ONE_READING = Duration.ofMinutes(1);

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(path(), app.overview(this::show));
        routes.post(path() + "/clarifications/{index}", this::ask);
        routes.post(path() + "/hints/{index}", this::hint);
        if (kind.equals(ExerciseId.PROBLEM)) {
            routes.post(path() + "/mistake", this::findMistake);
        }
        routes.post(path() + "/" + task.revealPath(), this::reveal);
        routes.post(path() + "/reread", this::reread);
        task.forms().forEach(form -> routes.post(path() + "/" + form, app.withUser(this::show)));
    }

    /// Adds the submission page under the exercise's URL, with the task's own report.
    public void addSubmissionPage(RoutesConfig routes) {
        routes.get(path() + "/submissions/{id}", app.withUser(this::showSubmission));
    }

    private String path() {
        return ExerciseRegistry.path(kind) + "/{slug}";
    }

    private ExerciseInfo listed(UserContext user, Context context) {
        return user.exercises().named(kind, context.pathParam("slug"));
    }

    private StagedAttempt attempt(UserContext user, ExerciseId id, int stages) {
        StagedAttempt usual = task.restartsWhenDue()
                ? StagedAttempt.of(id, stages, user, app.now())
                : new StagedAttempt(user.journal(), id, stages, Instant.EPOCH, app.now());
        return user.lock().round(id).map(usual::in).orElse(usual);
    }

    private EditorRequest<E> request(Context context) {
        UserContext user = app.user(context);
        return request(context, user, listed(user, context));
    }

    private EditorRequest<E> request(Context context, UserContext user, ExerciseInfo listed) {
        E exercise = exercises.apply(user, listed.id().slug());
        StagedAttempt attempt = attempt(user, listed.id(), task.stages(exercise).size());
        int stage = attempt.asked(context);
        List<Language> languages = listed.languages();
        Language language = requestedLanguage(context)
                .or(() -> attempt.lastRun(stage)
                        .or(() -> attempt.passed(stage - 1))
                        .map(run -> run.submission().language()))
                .or(user::usualLanguage)
                .filter(languages::contains)
                .or(() -> languages.stream().filter(app.installed()).findFirst())
                .orElse(languages.getFirst());
        return new EditorRequest<>(
                app, user, context, task, exercise, attempt, stage, language, attempt.wasEverSolved());
    }

    private static Optional<Language> requestedLanguage(Context context) {
        return FormParams.query(context, "language").flatMap(Language::of);
    }

    public Workspace workspace(UserContext user, RoundState round, RoundExerciseState item) {
        return new EditorWorkspace<>(this, user, round, item);
    }

    /// The code in the query's language, or else the code that the candidate worked on last.
    public PracticeCode practiceCode(Context context, ExerciseInfo listed) {
        return practiceCode(request(context, app.user(context), listed), listed.languages());
    }

    private PracticeCode practiceCode(EditorRequest<E> request, List<Language> languages) {
        var drafts = new StageDrafts<>(task, request.exercise(), request.attempt(), request.stage());
        Optional<PracticeCode> latest =
                requestedLanguage(request.context()).isEmpty() ? drafts.mostRecent(languages) : Optional.empty();
        return latest.orElseGet(() -> drafts.inEditor(request.language()));
    }

    private void show(UserContext user, Context context) {
        show(context, user, listed(user, context));
    }

    void show(Context context, UserContext user, ExerciseInfo listed) {
        EditorRequest<E> request = request(context, user, listed);
        Optional<String> first = isLocked(request) ? Optional.empty() : task.redirect(request);
        if (first.isPresent()) {
            context.redirect(first.get(), HttpStatus.SEE_OTHER);
            return;
        }
        StagedAttempt attempt = request.attempt();
        int stage = request.stage();

        HintLog.Revealed revealed = request.revealed();
        EditorView.Code code = new EditorView.Code(
                attempt.code(task, request.exercise(), stage, listed.languages(), app.installed()),
                request.language().id(),
                task.files(request.exercise(), stage),
                task.runsSamples(),
                task.controls(request));
        EditorView.Result result = new EditorView.Result(
                attempt.lastRun(stage).map(run -> task.result(request, run)), task.advice(request), task.counted());
        var editor = new EditorView(
                attempt.id(stage),
                attempt.address(stage, ""),
                request.solved(),
                task.statement(request),
                guidance(request)
                        .map(guidance -> guidance.view(
                                revealed,
                                MistakeHints.of(request).map(MistakeHints::shown),
                                guidanceAddresses(request, listed.languages()))),
                solution(request, revealed),
                code,
                result,
                task.tabs(request));
        EditorPage.show(app, request.user(), context, listed, editor);
    }

    private Optional<StageHints> guidance(EditorRequest<E> request) {
        return task.guidance(request.exercise(), request.stage(), request.language());
    }

    /// The addresses of the Interview tab's forms. They name the language if the wording depends on it.
    private UnaryOperator<String> guidanceAddresses(EditorRequest<E> request, List<Language> languages) {
        long wordings = languages.stream()
                .map(language -> task.guidance(request.exercise(), request.stage(), language))
                .distinct()
                .count();
        StagedAttempt attempt = request.attempt();
        return wordings > 1
                ? action -> attempt.address(request.stage(), action, request.language())
                : action -> attempt.address(request.stage(), action);
    }

    private boolean isLocked(EditorRequest<E> request) {
        return request.attempt().round().isPresent();
    }

    private EditorView.Solution solution(EditorRequest<E> request, HintLog.Revealed revealed) {
        if (isLocked(request)) {
            return new EditorView.Solution.Locked(LOCKED);
        }
        StagedAttempt attempt = request.attempt();
        boolean earned = request.solved()
                || task.opensSolutionsByStage()
                        && attempt.passed(request.stage()).isPresent();
        return earned || revealed.editorial()
                ? new EditorView.Solution.Open(task.solution(request), attempt.address(request.stage(), "reread"))
                : new EditorView.Solution.Closed(
                        attempt.address(request.stage(), task.revealPath(), request.language()));
    }

    private void ask(Context context) {
        EditorRequest<E> request = request(context);
        List<Integer> numbers = guidance(request).stream()
                .flatMap(guidance -> guidance.questions().stream())
                .map(StageHints.Question::number)
                .toList();
        record(request, Help.ASKED, numbers.get(position(context, numbers, "question")));
        redirect(request, "#interview");
    }

    /// Reveals the next hint. Idempotent, so a double click is harmless. With the field `mistake`, which the page
    /// sends, a hint about the candidate's own code comes first.
    private void hint(Context context) throws InterruptedException {
        EditorRequest<E> request = request(context);
        StageHints guidance = guidance(request).orElseGet(() -> new StageHints(List.of(), List.of()));
        List<Integer> numbers =
                guidance.hints().stream().map(StageHints.Hint::number).toList();
        int position = position(context, numbers, "hint");
        if (position > guidance.shown(request.revealed())) {
            throw new RefusalException(
                    task.earlyHintRefusal(), "Too early", "Hints come one at a time. Open the previous one first.");
        }
        if (context.formParam("mistake") == null || !nameMistake(request)) {
            record(request, Help.HINT, numbers.get(position));
        }
        redirect(request, "#interview");
    }

    /// For a candidate who has used every prepared hint.
    private void findMistake(Context context) throws InterruptedException {
        EditorRequest<E> request = request(context);
        if (!nameMistake(request)) {
            throw Refusals.invalid(
                    "No match",
                    "Onsite didn't recognize a new mistake in your code. Step through a failing input to find it.");
        }
        redirect(request, "#interview");
    }

    private boolean nameMistake(EditorRequest<E> request) throws InterruptedException {
        Optional<MistakeHints> hints = MistakeHints.of(request);
        if (hints.isEmpty()) {
            return false;
        }
        Optional<Submission> code = practiceCode(request, Language.PROGRAMMING).ownCode();
        return code.isPresent() && hints.get().give(code.get());
    }

    /// The position in `numbers` of the `index` path parameter.
    private static int position(Context context, List<Integer> numbers, String noun) {
        int position = numbers.stream().map(String::valueOf).toList().indexOf(context.pathParam("index"));
        if (position < 0) {
            throw Refusals.notFound("Not found", "There's no " + noun + " with this number.");
        }
        return position;
    }

    /// Reveals the solution. During a mock round, a stale tab may still have the button; it then reveals and costs
    /// nothing.
    private void reveal(Context context) {
        EditorRequest<E> request = request(context);
        if (!isLocked(request)) {
            if (request.revealed().editorial()) {
                recordReread(request);
            } else {
                record(request, Help.EDITORIAL, 0);
            }
        }
        redirect(request, "#solution");
    }

    /// Records that the candidate switched to the Solution tab of a page that contains the solution. Loading that
    /// page isn't enough, because it opens with the statement.
    private void reread(Context context) {
        recordReread(request(context));
        context.status(HttpStatus.NO_CONTENT);
    }

    private void recordReread(EditorRequest<E> request) {
        record(request, HintLog.REREAD, app.now().minus(ONE_READING));
    }

    private void record(EditorRequest<E> request, Help help, int number) {
        record(request, new HintLog.Step(help, number), request.attempt().helpSince());
    }

    private void record(EditorRequest<E> request, HintLog.Step step, Instant since) {
        Slug name = HintLog.name(request.attempt().exercise());
        new HintLog(request.user().journal()).record(name, step, since, app.now());
    }

    private void redirect(EditorRequest<E> request, String fragment) {
        StagedAttempt attempt = request.attempt();
        String page = requestedLanguage(request.context()).isPresent()
                ? attempt.address(request.stage(), "", request.language())
                : attempt.address(request.stage(), "");
        request.context().redirect(page + fragment, HttpStatus.SEE_OTHER);
    }

    private void showSubmission(UserContext user, Context context) {
        ExerciseId id = listed(user, context).id();
        E exercise = exercises.apply(user, id.slug());
        StoredSubmission stored = user.lookup().submission(context);
        ExerciseId submitted = stored.submission().exercise();
        StagedAttempt attempt = attempt(user, id, task.stages(exercise).size());
        Optional<Integer> number = ExerciseStage.number(submitted, attempt.stages());
        if (number.isEmpty() || !ExerciseStage.whole(submitted).equals(id)) {
            throw Refusals.notFound("No such submission", "This exercise has no submission at this address.");
        }
        int stage = number.get();
        Language language = stored.submission().language();
        var request = new EditorRequest<>(
                app, user, context, task, exercise, attempt, stage, language, attempt.wasEverSolved());
        SubmissionView.show(app, context, stored, attempt.address(stage, ""), task.result(request, stored));
    }
}
