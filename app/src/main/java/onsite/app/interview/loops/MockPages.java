package onsite.app.interview.loops;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockFormFields;
import onsite.app.interview.mock.MockHomeView;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.mock.RoundExercisePicker;
import onsite.app.platform.answers.DebriefView;
import onsite.app.platform.answers.QuestionFinder;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PastedQuestion;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.rounds.InterviewLoopState;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.Routes;
import onsite.coach.mock.LoopRequest;
import onsite.coach.mock.MockLoop;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.RoundType;

/// Routes for mock interview loops: the company list, starting a loop, and the loop's page.
public record MockPages(MockContext mocks) implements Routes {

    private static final int STORY_MINUTES = 10;
    private static final int PROJECT_MINUTES = 20;
    private static final int SHARED_PROJECT_MINUTES = 15;

    /// The page before a single round.
    ///
    /// @param exercises that the candidate can choose from; may be empty
    public record ReadyView(MockHomeView.Choice round, List<ExerciseInfo> exercises) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/mocks", mocks.withUser(this::list));
        routes.post("/mocks", RepeatedForms.once(mocks.withUser(this::start)));
        routes.post("/mocks/single", RepeatedForms.once(mocks.withUser(this::single)));
        routes.post("/mocks/pasted", RepeatedForms.once(mocks.withUser(this::pasted)));
        routes.post("/mocks/project", RepeatedForms.once(mocks.withUser(this::project)));
        routes.post("/mocks/resume", RepeatedForms.once(mocks.withUser(this::resume)));
        routes.get("/mocks/ready", mocks.withUser(this::ready));
        routes.get("/mocks/{id}", mocks.withUser(this::loop));
        routes.post("/mocks/{id}/rounds/{number}", RepeatedForms.once(mocks.withUser(this::begin)));
    }

    private void list(MockUserContext mock, Context context) {
        MockHomeView view = new MockHomeBuilder(mock).build(context);
        mocks.app().show(context, "interview/loops/mocks", "Mock interviews", Section.MOCK, view);
    }

    public static MockHomeView.Past past(MockUserContext mock, RoundState round) {
        return new MockHomeView.Past(
                round.address(),
                round.current().map(mock::name).orElse(round.plan().name()),
                round.plan().name(),
                mock.app().results().moment(round.startedAt()),
                round.ended() ? describeResult(mock, round) : round.status());
    }

    private static String describeResult(MockUserContext mock, RoundState round) {
        if (round.isRetry()) {
            return DebriefView.RETRY;
        }
        String words = mock.sessions().result(round).words();
        return mock.sessions().firstSight().of(round).isPractice() ? words + " (practice)" : words;
    }

    /// Starts a round on an exercise from its own editor, and goes back there.
    private void startClock(MockUserContext mock, Context context, String name) {
        ExerciseId id = mock.user().lookup().exercise(name);
        ExerciseInfo exercise = mock.user()
                .exercises()
                .find(id)
                .filter(found -> mock.sessions().scores().timing(found.id()).isPresent())
                .orElseThrow(() -> Refusals.invalid("No clock", "This exercise has no clock to start."));
        if (mock.user().lock().round(id).isEmpty()) {
            mock.sessions().begin(RoundPlan.single(exercise.rounds().getFirst(), id, exercise.minutes()));
        }
        context.redirect(ExerciseRegistry.address(id), HttpStatus.SEE_OTHER);
    }

    /// The page before a single round, whose clock isn't running yet.
    private void ready(MockUserContext mock, Context context) {
        RoundKind kind = mocks.kind(FormParams.query(context, "type").orElse(RoundType.CODING.id()));
        mocks.app()
                .show(
                        context,
                        "interview/loops/ready",
                        "Mock round",
                        Section.MOCK,
                        new ReadyView(
                                new MockHomeBuilder(mock).choice(kind),
                                mock.draws().choices(kind)));
    }

    /// Starts a round on a question that the candidate brought.
    private void pasted(MockUserContext mock, Context context) {
        ask(mock, context, List.of(named(pastedQuestions(mock), FormParams.field(context, "question"))));
    }

    /// Starts a round on one of our questions about a past project.
    private void project(MockUserContext mock, Context context) {
        List<Question> all = mocks.app().interview().questions().of(RoundType.PROJECT);
        ask(mock, context, List.of(named(all, FormParams.field(context, "question"))));
    }

    /// Starts one round on several lines of a résumé.
    private void resume(MockUserContext mock, Context context) {
        List<String> ids = context.formParams("question").stream().distinct().toList();
        if (ids.isEmpty() || ids.size() > PastedQuestion.LINES_PER_ROUND_MAX) {
            throw Refusals.invalid(
                    "Choose your lines", "Go back and select 1 to " + PastedQuestion.LINES_PER_ROUND_MAX + " lines.");
        }
        List<Question> lines = pastedQuestions(mock).stream()
                .filter(each -> each.round() == RoundType.PROJECT)
                .toList();
        ask(mock, context, ids.stream().map(id -> named(lines, id)).toList());
    }

    private List<Question> pastedQuestions(MockUserContext mock) {
        return new QuestionFinder(mocks.app().interview(), mock.user().journal()).pasted();
    }

    private static Question named(List<Question> questions, String id) {
        return questions.stream()
                .filter(each -> ExerciseId.question(each.slug()).text().equals(id))
                .findFirst()
                .orElseThrow(() -> Refusals.notFound("No such question", "This question doesn't exist."));
    }

    /// Continues a round that has all of the questions, or starts one.
    ///
    /// @param questions of one type
    private static void ask(MockUserContext mock, Context context, List<Question> questions) {
        RoundType type = questions.getFirst().round();
        int projectMinutes = questions.size() == 1 ? PROJECT_MINUTES : SHARED_PROJECT_MINUTES;
        int minutes = type == RoundType.PROJECT ? projectMinutes : STORY_MINUTES;
        List<RoundPlan.Item> items = questions.stream()
                .map(each -> new RoundPlan.Item(type, ExerciseId.question(each.slug()), minutes))
                .toList();
        var plan = new RoundPlan(
                Optional.empty(), 1, type, type.label(), minutes * items.size(), items, OptionalDouble.empty());
        SessionId id = mock.user()
                .lock()
                .round(items.getFirst().exercise())
                .filter(round -> items.stream()
                        .allMatch(item -> round.indexOf(item.exercise()).isPresent()))
                .map(RoundState::id)
                .orElseGet(() -> mock.sessions().begin(plan.asPicked()));
        enter(mock, context, id);
    }

    /// Starts a timed round with one exercise.
    private void single(MockUserContext mock, Context context) {
        String exercise = FormParams.field(context, "exercise");
        if (!exercise.isEmpty()) {
            startClock(mock, context, exercise);
            return;
        }
        String type = MockFormFields.text(context, "type");
        RoundKind kind = mocks.kind(type.isEmpty() ? RoundType.BEHAVIORAL.id() : type);
        String choice = FormParams.field(context, "choice");
        RoundPlan plan =
                choice.isEmpty() ? mock.draws().single(kind) : mock.draws().chosen(kind, choice);
        enter(mock, context, mock.sessions().begin(plan));
    }

    /// Redirects to a round. An exercise with its own page, such as a system design, starts with a POST, so a 307
    /// forwards this one.
    private static void enter(MockUserContext mock, Context context, SessionId id) {
        mock.sessions()
                .round(id)
                .flatMap(mock::entrance)
                .ifPresentOrElse(
                        room -> context.redirect(room, HttpStatus.TEMPORARY_REDIRECT),
                        () -> context.redirect("/interview/session/" + id, HttpStatus.SEE_OTHER));
    }

    private void start(MockUserContext mock, Context context) {
        Company company = company(mock, context);
        Level level = Level.of(MockFormFields.text(context, "level"))
                .orElseThrow(() -> Refusals.invalid("Unknown level", "Choose " + Level.IDS + "."));
        var request = new LoopRequest(company, level, context.formParam("optional") != null, seed(context));
        var id = mock.sessions().begin(mock.draws().loop(request), company.name());
        context.redirect("/mocks/" + id, HttpStatus.SEE_OTHER);
    }

    /// The company, with the rounds of the field `stage`, or all. A teacher's loop has the same rounds for
    /// everyone.
    private Company company(MockUserContext mock, Context context) {
        boolean isAssigned = context.formParam("assigned") != null;
        Company whole = Optional.of(MockFormFields.text(context, "company"))
                .filter(Slug::isSlug)
                .map(Slug::new)
                .flatMap(slug -> isAssigned
                        ? mocks.app().interview().company(slug)
                        : mock.user().interviews().company(slug))
                .orElseThrow(() -> Refusals.invalid(
                        "Unknown company", "Onsite doesn't know this company. The Mock page lists all companies."));
        String stage = MockFormFields.text(context, "stage");
        if (stage.isEmpty()) {
            return whole;
        }
        return whole.at(LoopPhase.of(stage)
                .orElseThrow(() -> Refusals.invalid("Unknown stage", "Choose assessment, screen or onsite.")));
    }

    private long seed(Context context) {
        String text = MockFormFields.text(context, "seed");
        if (text.isEmpty()) {
            return mocks.app().random().nextInt(RoundExercisePicker.SEEDS);
        }
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw Refusals.invalid(
                    "No such question set",
                    "Enter a whole number for the question set. The same number always gives you the same questions.");
        }
    }

    private void loop(MockUserContext mock, Context context) {
        InterviewLoopState loop = mock.loop(context);
        LoopView view = LoopView.of(mock, loop);
        mocks.app().show(context, "interview/loops/mock", "Mock loop: " + loop.name(), Section.MOCK, view);
    }

    private void begin(MockUserContext mock, Context context) {
        InterviewLoopState loop = mock.loop(context);
        int rounds = loop.loop().rounds().size();
        String text = context.pathParam("number");
        int number = text.matches("\\d{1,3}") ? Integer.parseInt(text) : 0;
        if (number < 1 || number > rounds) {
            throw Refusals.notFound("No such round", "This interview has rounds 1 to " + rounds + ".");
        }
        boolean earlierOpen = !loop.rounds().containsKey(number)
                && IntStream.range(1, number)
                        .anyMatch(n -> mock.sessions()
                                .round(loop, n)
                                .filter(RoundState::ended)
                                .isEmpty());
        if (earlierOpen) {
            throw Refusals.conflict("Not yet", "Finish or end the previous round first.");
        }
        enter(
                mock,
                context,
                context.formParam("again") == null
                        ? mock.sessions().begin(loop, number)
                        : mock.sessions().repeat(loop, anew(mock, loop, number)));
    }

    private static MockLoop.LoopRound anew(MockUserContext mock, InterviewLoopState loop, int number) {
        List<RoundState> begun = new ArrayList<>(mock.sessions().rounds(loop));
        begun.addAll(mock.sessions().replaced(loop));
        return mock.draws().again(loop.loop(), number, begun);
    }
}
