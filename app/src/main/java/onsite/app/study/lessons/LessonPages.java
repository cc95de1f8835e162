package onsite.app.study.lessons;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.TutorLink;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.platform.registry.LessonEntries;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.Grader;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Routes for the list of lessons, and for reading, running and finishing one.
public final class LessonPages implements Routes {
    private static final Logger log = LoggerFactory.getLogger(LessonPages.class);
    private static final int TYPED_MAX = 500;

    private final AppContext app;
    private final List<Feature> features;
    private final Map<ExerciseId, List<LessonBlock>> parsed = new ConcurrentHashMap<>();

    /// A run is the same for everybody, so each happens once. Holds at most one for each example and language.
    private final Map<Object, ClaimResult> results = new ConcurrentHashMap<>();

    public LessonPages(AppContext app, List<Feature> features) {
        this.app = app;
        this.features = features;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(
                "/lessons",
                app.withUser((user, context) ->
                        app.show(context, "study/lessons/list", "Lessons", Section.PRACTICE, user.lessons())));
        routes.get("/lesson/{slug}", app.withUser(this::read));
        routes.post("/lesson/{slug}/run", app.withUser(this::run));
        routes.post("/lesson/{slug}/check", app.withUser(this::check));
        routes.get("/worked/{slug}", app.withUser(this::read));
        routes.post("/worked/{slug}/run", app.withUser(this::run));
        routes.post("/worked/{slug}/open", app.withUser(this::open));
    }

    private Lesson lesson(UserContext user, Context context) {
        String kind = context.path().startsWith("/" + Lesson.WORKED) ? Lesson.WORKED : Lesson.KIND;
        Lesson lesson = Optional.of(context.pathParam("slug"))
                .filter(Slug::isSlug)
                .flatMap(slug -> LessonCatalog.of(app.content()).find(new ExerciseId(kind, new Slug(slug))))
                .orElseThrow(() -> Refusals.notFound("No such lesson", "The page 'Lessons' lists them all."));
        if (kind.equals(Lesson.WORKED) && user.lock().round(interview(lesson)).isPresent()) {
            throw Refusals.conflict(
                    "Hidden during your interview",
                    "You can read this design when you've ended the interview about it.");
        }
        return lesson;
    }

    private static ExerciseId interview(Lesson worked) {
        return new ExerciseId(ExerciseRegistry.SYSTEM_DESIGN, worked.id().slug());
    }

    private List<LessonBlock> blocks(Lesson lesson) {
        return parsed.computeIfAbsent(
                lesson.id(),
                _ -> LessonParser.parse(
                        lesson,
                        app.content(),
                        (line, sentence) -> log.warn("{}:{}: {}", lesson.file(), line, sentence)));
    }

    /// Whether it would give away an interview that they haven't had, and they haven't agreed to that.
    private boolean isSpoiler(UserContext user, Lesson lesson) {
        return lesson.id().is(Lesson.WORKED)
                && user.lock().everyRound(interview(lesson)).isEmpty()
                && !user.lessons().hasOpened(lesson);
    }

    private void read(UserContext user, Context context) {
        Lesson lesson = lesson(user, context);
        boolean isWhole = context.queryParam("all") != null
                || lesson.id().is(Lesson.KIND) && user.lessons().isFinished(lesson);
        show(user, context, lesson, isWhole ? Integer.MAX_VALUE : 0, Optional.empty(), Map.of());
    }

    /// Opens a worked design despite the warning. With the field `read`, marks it as read.
    private void open(UserContext user, Context context) {
        Lesson lesson = lesson(user, context);
        boolean isRead = context.formParam("read") != null;
        record(user, lesson, isRead ? "" : LessonProgress.OPENED);
        context.redirect(lesson.address() + (isRead ? "?all#read" : ""), HttpStatus.SEE_OTHER);
    }

    private void record(UserContext user, Lesson lesson, String note) {
        if (!user.lessons().isFinished(lesson)) {
            user.journal()
                    .entries(LessonEntries.KIND)
                    .put(lesson.id().text(), new JournalEntryKind.Text(note), app.now());
        }
    }

    private void check(UserContext user, Context context) {
        Lesson lesson = lesson(user, context);
        List<LessonBlock.Question> questions =
                LessonView.quiz(blocks(lesson)).map(LessonBlock.Quiz::questions).orElse(List.of());
        Map<Integer, String> answers = new HashMap<>();
        boolean isRight = !questions.isEmpty();
        for (int i = 0; i < questions.size(); i++) {
            String answer = FormParams.optionalText(context, "answer-" + i, TYPED_MAX);
            answers.put(i, answer);
            isRight &= answer.equals(questions.get(i).right());
        }
        if (isRight) {
            record(user, lesson, LessonProgress.COUNTED);
        }
        show(
                user,
                context,
                lesson,
                context.queryParam("check") == null ? Integer.MAX_VALUE : 0,
                Optional.empty(),
                answers);
    }

    private void run(UserContext user, Context context) throws InterruptedException {
        Lesson lesson = lesson(user, context);
        int line = FormParams.integer(context, "line");
        LessonBlock.Claim claim = blocks(lesson).stream()
                .flatMap(block ->
                        block instanceof LessonBlock.Claim it && it.line() == line ? Stream.of(it) : Stream.empty())
                .findFirst()
                .orElseThrow(() -> Refusals.notFound("Nothing to run", "This lesson has changed. Reload the page."));
        String predicted = FormParams.field(context, "skip").isEmpty()
                ? FormParams.optionalText(context, "predicted", TYPED_MAX)
                : "";
        ClaimResult result = switch (claim) {
            case SimulationClaim simulated -> once(user, List.of(lesson.id(), line), simulated::run);
            case JudgeClaim judged -> judged(user, judged);
        };
        show(user, context, lesson, line, Optional.of(new LessonView.Ran(line, predicted, result)), Map.of());
    }

    /// Judges the code in their own language if it can, and otherwise in one that's installed.
    private ClaimResult judged(UserContext user, JudgeClaim claim) throws InterruptedException {
        List<Submission> runnable = claim.versions().stream()
                .filter(code -> app.installed().test(code.language()))
                .toList();
        Submission code = runnable.stream()
                .filter(each -> user.usualLanguage().equals(Optional.of(each.language())))
                .findFirst()
                .or(() -> runnable.stream().findFirst())
                .orElseThrow(() -> Refusals.conflict(
                        "Can't run it",
                        "This example needs "
                                + claim.versions().getFirst().language().label()
                                + ". Setup shows how to install it. You can still open the whole lesson."));
        Grader grader = app.submissions().grader(code.exercise());
        return once(
                user,
                List.of(claim, code),
                () -> JudgeRun.of(claim, code, grader, features, app.content()).result());
    }

    private ClaimResult once(UserContext user, Object key, Callable<ClaimResult> run) throws InterruptedException {
        ClaimResult known = results.get(key);
        if (known != null) {
            return known;
        }
        try {
            return app.sideTasks().runShared(user.person(), key, () -> runAndKeep(key, run));
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        }
    }

    private ClaimResult runAndKeep(Object key, Callable<ClaimResult> run) throws Exception {
        ClaimResult known = results.get(key); // another run may have just ended
        ClaimResult result = known == null ? run.call() : known;
        if (!(result instanceof ClaimResult.Judged judged) || judged.isFinal()) {
            results.put(key, result);
        }
        return result;
    }

    private void show(
            UserContext user,
            Context context,
            Lesson lesson,
            int unfolded,
            Optional<LessonView.Ran> ran,
            Map<Integer, String> answers) {

        if (isSpoiler(user, lesson)) {
            app.show(context, "study/lessons/spoiler", lesson.title(), Section.PRACTICE, lesson);
            return;
        }
        var view = new LessonView(
                lesson,
                blocks(lesson),
                user.usualLanguage().orElse(Language.PYTHON).id(),
                user.lessons().isFinished(lesson),
                user.lessons().neededBefore(lesson),
                context.queryParam("check") != null
                        && LessonView.quiz(blocks(lesson)).isPresent(),
                unfolded,
                ran,
                answers,
                figure -> app.templates().part(figure.template(), figure));
        new TutorLink(lesson.id()).showOn(context);
        app.show(context, "study/lessons/lesson", lesson.title(), Section.PRACTICE, view);
    }
}
