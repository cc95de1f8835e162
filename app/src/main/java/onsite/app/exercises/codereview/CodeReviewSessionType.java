package onsite.app.exercises.codereview;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.exercises.concurrency.KataStatement;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.DebriefParts;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.context.Workspace;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.refusal.Refusals;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.session.Session;
import onsite.app.platform.session.SessionRunner;
import onsite.app.platform.session.SessionStore;
import onsite.app.platform.session.SessionType;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.codebase.review.ProgramReview;
import onsite.codebase.review.ProgramUnderReview;
import onsite.codebase.review.ReviewEvent;
import onsite.codebase.review.ReviewRound;
import onsite.concurrency.Kata;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;
import onsite.exercise.Slug;

/// Starts a code review round, and shows each program and the debrief.
record CodeReviewSessionType(
        AppContext app,
        Supplier<ReviewProgramPool> problems,
        Supplier<SortedMap<Slug, Kata>> katas,
        Function<ExerciseId, String> names)
        implements SessionType<ReviewEvent, ReviewRound> {

    /// Programs from this many recent rounds are drawn last.
    private static final int RECENT = 100;

    /// A problem solved more recently than this is still too fresh in the candidate's mind.
    private static final Duration FRESH = Duration.ofDays(7);

    @Override
    public SessionStore.Format<ReviewEvent, ReviewRound> format(ExerciseInfo exercise) {
        return format(exercise.id(), names);
    }

    /// @param names of the exercises that the programs solve
    static SessionStore.Format<ReviewEvent, ReviewRound> format(ExerciseId id, Function<ExerciseId, String> names) {
        return new SessionStore.Format<>(
                id,
                ReviewEntries.KIND,
                events -> ReviewRound.of(id.slug(), events).filter(_ -> !id.equals(CodeReviewFeature.CHANGES.id())),
                round -> ReviewDebrief.scoreOf(round, names));
    }

    @Override
    public void addActions(RoutesConfig routes, SessionRunner<ReviewEvent, ReviewRound> runner) {
        new ReviewActions(app, runner, this).addTo(routes);
    }

    /// The installed ones, the candidate's usual one first.
    static List<Language> languages(AppContext app, UserContext user) {
        Optional<Language> usual = user.usualLanguage();
        return Language.CORE.stream()
                .filter(it -> app.toolchains().apply(it).isPresent())
                .sorted(Comparator.comparing(it -> !usual.equals(Optional.of(it))))
                .toList();
    }

    /// The one that the start form asks for.
    static Language language(AppContext app, Context request, UserContext user) {
        return Language.of(FormParams.field(request, "language"))
                .filter(Language::isCore)
                .or(() -> languages(app, user).stream().findFirst())
                .orElse(Language.JAVA);
    }

    @Override
    public Optional<StartPage<ReviewRound>> startPage() {
        return Optional.of(new StartPage<>(
                "exercises/codereview/start",
                over -> over.score().headline().getLast(),
                (user, start) -> new CodeReviewStartView(start, languages(app, user))));
    }

    @Override
    public Function<String, List<ReviewEvent>> begin(
            Context request, UserContext user, ExerciseInfo exercise, SessionStore<ReviewEvent, ReviewRound> sessions) {
        Language language = language(app, request, user);
        Set<String> seen = sessions.all()
                .limit(RECENT)
                .flatMap(session -> session.state().answered().stream())
                .map(it -> it.program().key())
                .collect(Collectors.toSet());
        List<ProgramUnderReview> programs = draw(user, exercise, language, seen);
        if (programs.isEmpty()) {
            throw Refusals.conflict(
                    "Nothing to review", "There are no programs to review in " + language.label() + ".");
        }
        return round -> Stream.<ReviewEvent>concat(
                        Stream.of(new ReviewEvent.Begin(exercise.id().slug().text(), round)),
                        programs.stream().map(ReviewEvent.Program::new))
                .toList();
    }

    private List<ProgramUnderReview> draw(
            UserContext user, ExerciseInfo exercise, Language language, Set<String> seen) {
        PracticeSnapshot remembered = user.practice().now();
        Instant before = app.now().minus(FRESH);
        ReviewProgramPool pool = exercise.equals(CodeReviewFeature.THREADS)
                ? ReviewProgramPool.ofKatas(katas.get().values())
                : problems.get();
        return pool.draw(
                language,
                seen,
                id -> remembered.of(id).filter(it -> it.at().isBefore(before)).isPresent(),
                app.random());
    }

    @Override
    public void showDebrief(
            Context request, UserContext user, Session<ReviewEvent, ReviewRound> session, Optional<String> onward) {
        ExerciseRegistry all = user.exercises();
        ExerciseInfo exercise = all.find(session.store().format().exercise()).orElseThrow();
        var measured =
                ReviewDebrief.of(session.state(), session.score(), exercise, all, onward, user.next(exercise.id()));
        String mockRound = session.state().mockRound();
        Optional<DebriefParts> parts = app.panels().debrief(app, user, mockRound);
        var debrief = measured.inRound(measured.shared(), app.panels().help(app, user, mockRound), parts);
        app.show(request, "exercises/codereview/debrief", "Debrief: " + exercise.name(), Section.PRACTICE, debrief);
    }

    @Override
    public void showRoom(Context request, UserContext user, Session<ReviewEvent, ReviewRound> session) {
        showRoom(request, session, Objects.requireNonNullElse(request.queryParam("open"), ""), "", "");
    }

    /// @param opened see [CodeReviewView], also for the other parameters
    void showRoom(
            Context request, Session<ReviewEvent, ReviewRound> session, String opened, String typed, String complaint) {
        ProgramReview review = session.state().current().orElseThrow();
        ExerciseId solved = review.program().exercise();
        app.submissions().prepare(solved, review.program().language());
        var view = new CodeReviewView(
                session.address(),
                session.state(),
                review,
                app.user(request).exercises().name(solved),
                app.catalog().problem(solved),
                solved.is(ExerciseRegistry.KATA)
                        ? Optional.ofNullable(katas.get().get(solved.slug()))
                                .map(kata -> KataStatement.forReview(
                                        kata,
                                        review.program().language(),
                                        review.program().source()))
                                .orElse(List.of())
                        : List.of(),
                Duration.between(session.began(), app.now()).toSeconds(),
                opened,
                typed,
                complaint,
                app.roundPanel(
                        request,
                        session.state().mockRound(),
                        session.store().format().exercise()));
        app.show(request, "exercises/codereview/room", "Code review", Section.PRACTICE, view);
    }

    /// The interviewer sees the open program, and a reader all that were answered. Neither learns which are flawed.
    @Override
    public Optional<Workspace> workspace(Session<ReviewEvent, ReviewRound> session) {
        ReviewRound round = session.state();
        Stream<ProgramReview> seen = round.isOver() ? round.answered().stream() : round.current().stream();
        String text = seen.map(review -> describe(review.program())).collect(Collectors.joining("\n\n"));
        return Optional.of(new Workspace.InSession(
                List.of(), 1, text, Optional.of(session.events().getLast().at()), _ -> {}));
    }

    private String describe(ProgramUnderReview program) {
        String task = app.catalog()
                .problem(program.exercise())
                .map(problem -> problem.statement() + "\n")
                .orElse("");
        return task + "The colleague's code:\n" + program.source();
    }
}
