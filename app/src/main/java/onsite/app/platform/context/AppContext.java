package onsite.app.platform.context;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import onsite.app.platform.html.FoldedTabs;
import onsite.app.platform.html.FormattedTime;
import onsite.app.platform.html.TutorLink;
import onsite.app.platform.modelclient.LanguageModels;
import onsite.app.platform.modelclient.ModelAccess;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.practice.RankedRecommendations;
import onsite.app.platform.practice.SelfRatingService;
import onsite.app.platform.problemlists.ExerciseSearch;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.registry.PracticeMenu;
import onsite.app.platform.registry.ProblemLookup;
import onsite.app.platform.report.ResultViewBuilder;
import onsite.app.platform.rounds.MockRoundLinker;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.submissions.CustomInputValidator;
import onsite.app.platform.submissions.DraftRequestHandler;
import onsite.app.platform.submissions.EarlierWorkLock;
import onsite.app.platform.submissions.RequestParameterResolver;
import onsite.app.platform.submissions.SideTaskQueue;
import onsite.app.platform.submissions.SubmissionService;
import onsite.app.platform.web.PageDraft;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RequestGuard;
import onsite.app.platform.web.Templates;
import onsite.catalog.Decks;
import onsite.catalog.ProblemCatalog;
import onsite.catalog.interview.InterviewContent;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;
import onsite.localmodels.models.ModelStore;
import onsite.localmodels.questions.QuestionMatcher;
import onsite.runner.language.Toolchain;

/// The services that all users share: content, the database, submissions and templates. Routes keep it, and get a
/// [UserContext] from it for each request.
///
/// @param people identifies a request's user
/// @param practice each user's practice history
/// @param next each user's recommendations
/// @param rooms link a user's interviews to mock rounds
/// @param understanding matches a candidate's free-text questions
/// @param toolchains whether a language can be judged here
/// @param installed a nonblocking `toolchains`: true until detection has finished
/// @param zone the time zone for day boundaries
public record AppContext(
        LoadedContent content,
        Store store,
        Function<Context, PersonId> people,
        PerPersonCache<PracticeHistory> practice,
        Function<PersonId, RankedRecommendations> next,
        Function<PersonId, MockRoundLinker> rooms,
        RoundPanel.Source panels,
        ExerciseSearch search,
        ModelStore models,
        QuestionMatcher understanding,
        LanguageModels languageModels,
        SubmissionService submissions,
        SideTaskQueue sideTasks,
        Function<Language, Toolchain> toolchains,
        Predicate<Language> installed,
        CustomInputValidator inputCheck,
        Templates templates,
        Clock clock,
        ZoneId zone,
        RandomGenerator random) {

    /// Builds the user context. Call it once per request, and pass the result on.
    public UserContext user(Context context) {
        return user(people.apply(context));
    }

    public UserContext user(PersonId person) {
        Journal journal = store.journal(person);
        PracticeHistory history = practice.of(person);
        var lock = new EarlierWorkLock(history.rounds(), clock);
        return new UserContext(
                person,
                journal,
                history,
                new SelfRatingService(history, new PracticeEntryLog(journal), clock),
                new RequestParameterResolver(
                        new ProblemLookup(catalog(), journal),
                        history.exercises(),
                        submissions::judges,
                        journal.history()::find,
                        lock,
                        toolchains),
                lock,
                new DraftRequestHandler(journal, lock, clock),
                results().with(done -> next.apply(person).after(done), catalog()::followUps),
                () -> next.apply(person),
                content);
    }

    /// A route's handler that builds the user context first.
    public Handler withUser(UserHandler handler) {
        return context -> handler.handle(user(context), context);
    }

    /// [#withUser] for a page that looks up the user's progress in many exercises. See [Store#reusingStamps].
    public Handler overview(UserHandler handler) {
        return context -> store.reusingStamps(() -> {
            handler.handle(user(context), context);
            return true;
        });
    }

    /// Adds the self-rating routes.
    ///
    /// @param path of the exercise's page
    public void addRating(RoutesConfig routes, String path, BiFunction<UserContext, Context, ExerciseInfo> exercise) {
        routes.post(path + "/done", context -> {
            UserContext user = user(context);
            user.rating().done(context, exercise.apply(user, context));
        });
        routes.post(path + "/undo", context -> {
            UserContext user = user(context);
            user.rating().undo(context, exercise.apply(user, context));
        });
    }

    /// Result views for mock rounds, which give no hints and don't suggest a next step.
    public ResultViewBuilder results() {
        return new ResultViewBuilder(clock, zone, submissions::awaited);
    }

    public ModelAccess model(UserContext user) {
        return languageModels.of(user.person());
    }

    public ModelAccess model(Context context) {
        return languageModels.of(people.apply(context));
    }

    public ProblemCatalog catalog() {
        return content.catalog();
    }

    public Decks decks() {
        return content.decks();
    }

    public InterviewContent interview() {
        return content.interview();
    }

    public Instant now() {
        return clock.instant();
    }

    /// The calendar date in [#zone].
    public LocalDate today() {
        return LocalDate.ofInstant(now(), zone);
    }

    /// Formats a time relative to now.
    public FormattedTime formatted(Instant at) {
        return FormattedTime.of(at, now(), zone);
    }

    /// A new id for something that a user creates.
    public SubmissionId newId() {
        return SubmissionId.next(now(), random);
    }

    /// Responds with a page, as [Templates#show] does. An exercise's own page gets its star and note.
    public void show(Context context, String template, String title, Section section, Object view) {
        if (section == Section.PRACTICE || section == Section.MOCK) {
            addExercisePanels(context, section);
        }
        PageDraft.showOn(
                context,
                name -> PageDraft.ofForm(store.journal(people.apply(context)).drafts(), name));
        templates.show(context, template, title, section, view, () -> practiceTabs(practice.of(people.apply(context))));
    }

    private static FoldedTabs practiceTabs(PracticeHistory history) {
        return PracticeMenu.of(history.exercises(), history.schedule().rounds()).tabs();
    }

    /// The tutor is also on the pages below an exercise's own, such as a debrief.
    private void addExercisePanels(Context context, Section section) {
        Optional<ExerciseId> id = ExerciseRegistry.idAt(context.path().replaceFirst("^(/[^/]+/[^/]+)/.*", "$1"));
        if (id.isEmpty()) {
            return;
        }
        UserContext user = user(context);
        if (user.exercises().find(id.get()).isEmpty() || user.withholdsAnswer(id.get())) {
            return;
        }
        new TutorLink(id.get()).showOn(context);
        if (section == Section.PRACTICE && ExerciseRegistry.idAt(context.path()).isPresent()) {
            user.notebook().panel(id.get()).ifPresent(panel -> panel.showOn(context));
        }
    }

    /// The interviewer beside an exercise. If there is one, the page may use the microphone.
    ///
    /// @param round the id of the mock round that asks for the exercise; may be empty
    public Optional<RoundPanel> roundPanel(Context context, String round, ExerciseId exercise) {
        Optional<RoundPanel> panel = panels.find(this, user(context), round, exercise);
        panel.ifPresent(_ -> RequestGuard.allowRecording(context));
        return panel;
    }
}
