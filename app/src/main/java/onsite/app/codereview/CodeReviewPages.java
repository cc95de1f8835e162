package onsite.app.codereview;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.codereview.ReviewRound.Step;
import onsite.app.context.AppContext;
import onsite.app.context.UserContext;
import onsite.app.practice.ExerciseRegistry;
import onsite.app.practice.PracticeState;
import onsite.app.rounds.RoundPlan;
import onsite.app.store.ConversationLog;
import onsite.app.store.ConversationLog.SessionEvent;
import onsite.app.store.EntryKind;
import onsite.app.store.SubmissionId;
import onsite.app.threads.KataStatement;
import onsite.app.web.FormParams;
import onsite.app.web.FormattedTime;
import onsite.app.web.HttpErrorException;
import onsite.app.web.PageLayout;
import onsite.app.web.Routes;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.explorer.Kata;

/// Routes for starting a code review round, showing each program, and showing the debrief.
final class CodeReviewPages implements Routes {
    private static final String PATH = "/" + CodeReviewFeature.KIND + "/{slug}";
    private static final int PAST = 100;
    private static final int PAST_SHOWN = 8;

    /// A problem solved more recently than this is still too fresh in the candidate's mind.
    private static final Duration FRESH = Duration.ofDays(7);

    private final AppContext app;
    private final Supplier<ReviewProgramPool> problems;
    private final Supplier<SortedMap<Slug, Kata>> katas;

    CodeReviewPages(AppContext app, Supplier<ReviewProgramPool> problems, Supplier<SortedMap<Slug, Kata>> katas) {
        this.app = app;
        this.problems = problems;
        this.katas = katas;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::start);
        routes.post(PATH, this::begin);
        routes.get(
                PATH + "/{id}",
                context -> show(
                        context, Optional.ofNullable(context.queryParam("open")).orElse(""), "", ""));
        new ReviewActions(app, this).addTo(routes, PATH + "/{id}");
    }

    static Exercise exercise(UserContext user, Context context) {
        return user.practice().exercises().named(CodeReviewFeature.KIND, context.pathParam("slug"));
    }

    static ConversationLog log(UserContext user) {
        return user.journal().conversations(EntryKind.CODE_REVIEW);
    }

    static SessionEvent said(Step step, Map<String, String> fields, Instant at) {
        var all = new HashMap<>(fields);
        all.put(ReviewRound.STEP, step.id());
        return new SessionEvent(all, at);
    }

    /// Earlier rounds of this exercise, newest first.
    private static Stream<ReviewRound> past(UserContext user, Exercise exercise) {
        return log(user).latest(PAST).stream()
                .map(ReviewRound::new)
                .filter(round -> round.begun("slug").equals(exercise.id().slug().text()));
    }

    private List<Language> languages(UserContext user) {
        Optional<Language> usual = user.usualLanguage();
        return Stream.of(Language.values())
                .filter(it -> app.toolchains().apply(it).isPresent())
                .sorted(Comparator.comparing(it -> !usual.equals(Optional.of(it))))
                .toList();
    }

    private void start(Context context) {
        UserContext user = app.user(context);
        Exercise exercise = exercise(user, context);
        List<ReviewRound> past = past(user, exercise).limit(PAST_SHOWN).toList();
        var view = new CodeReviewStartView(
                exercise,
                exercise.equals(CodeReviewFeature.THREADS),
                languages(user),
                past.stream()
                        .limit(1)
                        .filter(it -> it.current().isPresent())
                        .map(ReviewRound::address)
                        .findFirst(),
                past.stream()
                        .filter(it -> it.current().isEmpty())
                        .map(it -> new CodeReviewStartView.Past(
                                it.address(),
                                it.headline().getLast(),
                                FormattedTime.of(it.talk().at(), app.now(), app.zone())))
                        .toList());
        app.show(context, "codereview/start", exercise.name(), PageLayout.Section.PRACTICE, view);
    }

    /// Starts a round. A mock round passes its id in the `round` query parameter.
    private void begin(Context context) {
        UserContext user = app.user(context);
        Exercise exercise = exercise(user, context);
        Language language = Language.of(FormParams.field(context, "language"))
                .or(() -> languages(user).stream().findFirst())
                .orElse(Language.JAVA);
        List<ReviewProgram> programs = draw(user, exercise, language);
        if (programs.isEmpty()) {
            throw new HttpErrorException(
                    409, "Nothing to review", "There are no programs to review in " + language.label() + ".");
        }
        SubmissionId id = SubmissionId.next(app.now(), app.random());
        String address = ExerciseRegistry.address(exercise.id()) + "/" + id.text();
        var item = new RoundPlan.Item(RoundType.CODE_REVIEW, exercise.id(), CodeReviewFeature.MINUTES);
        String mock = Optional.ofNullable(context.queryParam("round"))
                .map(it -> app.rooms()
                        .apply(user.person())
                        .enter(it, item, address)
                        .text())
                .orElse("");
        Instant now = app.now();
        List<SessionEvent> said = new ArrayList<>();
        said.add(said(Step.BEGIN, Map.of("slug", exercise.id().slug().text(), "round", mock), now));
        programs.forEach(it -> said.add(said(Step.PROGRAM, it.fields(), now)));
        log(user).begin(new ConversationLog.StoredConversation(id, said));
        context.redirect(address, HttpStatus.SEE_OTHER);
    }

    private List<ReviewProgram> draw(UserContext user, Exercise exercise, Language language) {
        Set<String> seen = past(user, exercise)
                .flatMap(round -> round.answered().stream())
                .map(it -> it.program().key())
                .collect(Collectors.toSet());
        PracticeState remembered = user.practice().now();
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

    /// Loads the round whose id is in the URL.
    static ReviewRound round(UserContext user, Context context) {
        String slug = exercise(user, context).id().slug().text();
        return SubmissionId.of(context.pathParam("id"))
                .flatMap(log(user)::find)
                .map(ReviewRound::new)
                .filter(round -> round.begun("slug").equals(slug))
                .orElseThrow(
                        () -> new HttpErrorException(404, "No such round", "This round of reviews doesn't exist."));
    }

    /// @param opened see [CodeReviewView], also for the other parameters
    void show(Context context, String opened, String typed, String complaint) {
        UserContext user = app.user(context);
        Exercise exercise = exercise(user, context);
        ReviewRound round = round(user, context);
        ExerciseRegistry all = user.practice().exercises();
        if (round.current().isEmpty()) {
            Optional<String> onward = app.rooms().apply(user.person()).onward(round.begun("round"));
            var debrief = ReviewDebrief.of(round, exercise, all, onward, user.next(exercise.id()));
            app.show(
                    context, "codereview/debrief", "Debrief: " + exercise.name(), PageLayout.Section.PRACTICE, debrief);
            return;
        }
        ProgramReview review = round.current().get();
        ExerciseId solved = review.program().exercise();
        app.submissions().prepare(solved, review.program().language());
        var view = new CodeReviewView(
                round,
                review,
                all.name(solved),
                app.catalog().problem(solved),
                solved.is(ExerciseRegistry.KATA)
                        ? Optional.ofNullable(katas.get().get(solved.slug()))
                                .map(KataStatement::passages)
                                .orElse(List.of())
                        : List.of(),
                Duration.between(round.talk().at(), app.now()).toSeconds(),
                opened,
                typed,
                complaint);
        app.show(context, "codereview/room", "Code review", PageLayout.Section.PRACTICE, view);
    }
}
