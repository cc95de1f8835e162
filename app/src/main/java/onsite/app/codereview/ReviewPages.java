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
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.practice.Exercises;
import onsite.app.practice.Remembered;
import onsite.app.rounds.RoundPlan;
import onsite.app.store.Kind;
import onsite.app.store.SubmissionId;
import onsite.app.store.TalkLog;
import onsite.app.store.TalkLog.Said;
import onsite.app.threads.Statement;
import onsite.app.web.Chrome;
import onsite.app.web.Forms;
import onsite.app.web.Moment;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.explorer.Kata;

/// Routes for starting a code review round, showing each program, and showing the debrief.
final class ReviewPages implements Routes {
    private static final String PATH = "/" + CodeReviews.KIND + "/{slug}";
    private static final int PAST = 100;
    private static final int PAST_SHOWN = 8;

    /// A problem solved more recently than this is still too fresh in the candidate's mind.
    private static final Duration FRESH = Duration.ofDays(7);

    private final House house;
    private final Supplier<Pool> problems;
    private final Supplier<SortedMap<Slug, Kata>> katas;

    ReviewPages(House house, Supplier<Pool> problems, Supplier<SortedMap<Slug, Kata>> katas) {
        this.house = house;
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
        new ReviewActions(house, this).addTo(routes, PATH + "/{id}");
    }

    static Exercise exercise(Visit visit, Context context) {
        return visit.practice().exercises().named(CodeReviews.KIND, context.pathParam("slug"));
    }

    static TalkLog log(Visit visit) {
        return visit.journal().talks(Kind.CODE_REVIEW);
    }

    static Said said(Step step, Map<String, String> fields, Instant at) {
        var all = new HashMap<>(fields);
        all.put(ReviewRound.STEP, step.id());
        return new Said(all, at);
    }

    /// Earlier rounds of this exercise, newest first.
    private static Stream<ReviewRound> past(Visit visit, Exercise exercise) {
        return log(visit).latest(PAST).stream()
                .map(ReviewRound::new)
                .filter(round -> round.begun("slug").equals(exercise.id().slug().text()));
    }

    private List<Language> languages(Visit visit) {
        Optional<Language> usual = visit.usualLanguage();
        return Stream.of(Language.values())
                .filter(it -> house.toolchains().apply(it).isPresent())
                .sorted(Comparator.comparing(it -> !usual.equals(Optional.of(it))))
                .toList();
    }

    private void start(Context context) {
        Visit visit = house.visit(context);
        Exercise exercise = exercise(visit, context);
        List<ReviewRound> past = past(visit, exercise).limit(PAST_SHOWN).toList();
        var view = new StartView(
                exercise,
                exercise.equals(CodeReviews.THREADS),
                languages(visit),
                past.stream()
                        .limit(1)
                        .filter(it -> it.current().isPresent())
                        .map(ReviewRound::address)
                        .findFirst(),
                past.stream()
                        .filter(it -> it.current().isEmpty())
                        .map(it -> new StartView.Past(
                                it.address(),
                                it.headline().getLast(),
                                Moment.of(it.talk().at(), house.now(), house.zone())))
                        .toList());
        house.show(context, "codereview/start", exercise.name(), Chrome.Section.PRACTICE, view);
    }

    /// Starts a round. A mock round passes its id in the `round` query parameter.
    private void begin(Context context) {
        Visit visit = house.visit(context);
        Exercise exercise = exercise(visit, context);
        Language language = Language.of(Forms.field(context, "language"))
                .or(() -> languages(visit).stream().findFirst())
                .orElse(Language.JAVA);
        List<Specimen> programs = draw(visit, exercise, language);
        if (programs.isEmpty()) {
            throw new Refusal(409, "Nothing to review", "There are no programs to review in " + language.label() + ".");
        }
        SubmissionId id = SubmissionId.next(house.now(), house.random());
        String address = Exercises.address(exercise.id()) + "/" + id.text();
        var item = new RoundPlan.Item(RoundType.CODE_REVIEW, exercise.id(), CodeReviews.MINUTES);
        String mock = Optional.ofNullable(context.queryParam("round"))
                .map(it -> house.rooms()
                        .apply(visit.person())
                        .enter(it, item, address)
                        .text())
                .orElse("");
        Instant now = house.now();
        List<Said> said = new ArrayList<>();
        said.add(said(Step.BEGIN, Map.of("slug", exercise.id().slug().text(), "round", mock), now));
        programs.forEach(it -> said.add(said(Step.PROGRAM, it.fields(), now)));
        log(visit).begin(new TalkLog.Talk(id, said));
        context.redirect(address, HttpStatus.SEE_OTHER);
    }

    private List<Specimen> draw(Visit visit, Exercise exercise, Language language) {
        Set<String> seen = past(visit, exercise)
                .flatMap(round -> round.answered().stream())
                .map(it -> it.program().key())
                .collect(Collectors.toSet());
        Remembered remembered = visit.practice().now();
        Instant before = house.now().minus(FRESH);
        Pool pool =
                exercise.equals(CodeReviews.THREADS) ? Pool.ofKatas(katas.get().values()) : problems.get();
        return pool.draw(
                language,
                seen,
                id -> remembered.of(id).filter(it -> it.at().isBefore(before)).isPresent(),
                house.random());
    }

    /// Loads the round whose id is in the URL.
    static ReviewRound round(Visit visit, Context context) {
        String slug = exercise(visit, context).id().slug().text();
        return SubmissionId.of(context.pathParam("id"))
                .flatMap(log(visit)::find)
                .map(ReviewRound::new)
                .filter(round -> round.begun("slug").equals(slug))
                .orElseThrow(() -> new Refusal(404, "No such round", "This round of reviews doesn't exist."));
    }

    /// @param opened see [ReviewView], also for the other parameters
    void show(Context context, String opened, String typed, String complaint) {
        Visit visit = house.visit(context);
        Exercise exercise = exercise(visit, context);
        ReviewRound round = round(visit, context);
        Exercises all = visit.practice().exercises();
        if (round.current().isEmpty()) {
            Optional<String> onward = house.rooms().apply(visit.person()).onward(round.begun("round"));
            var debrief = ReviewDebrief.of(round, exercise, all, onward, visit.next(exercise.id()));
            house.show(context, "codereview/debrief", "Debrief: " + exercise.name(), Chrome.Section.PRACTICE, debrief);
            return;
        }
        Review review = round.current().get();
        ExerciseId solved = review.program().exercise();
        house.submissions().prepare(solved, review.program().language());
        var view = new ReviewView(
                round,
                review,
                all.name(solved),
                house.catalog().problem(solved),
                solved.is(Exercises.KATA)
                        ? Optional.ofNullable(katas.get().get(solved.slug()))
                                .map(Statement::passages)
                                .orElse(List.of())
                        : List.of(),
                Duration.between(round.talk().at(), house.now()).toSeconds(),
                opened,
                typed,
                complaint);
        house.show(context, "codereview/room", "Code review", Chrome.Section.PRACTICE, view);
    }
}
