package onsite.app;

import io.javalin.http.Context;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import onsite.app.admin.monitoring.MonitoringRoutes;
import onsite.app.admin.setup.BackupPages;
import onsite.app.admin.setup.ExportPages;
import onsite.app.admin.setup.SandboxPages;
import onsite.app.admin.setup.SetupPages;
import onsite.app.career.applications.ApplicationPages;
import onsite.app.career.applications.EmailPages;
import onsite.app.career.applications.InterviewDayPages;
import onsite.app.career.negotiation.CounterOfferPages;
import onsite.app.career.negotiation.NegotiationPages;
import onsite.app.career.offers.OfferPages;
import onsite.app.career.offers.PayPages;
import onsite.app.career.stories.StorySubjects;
import onsite.app.exercises.codereview.CommentSubjects;
import onsite.app.exercises.coding.CatalogRoutes;
import onsite.app.exercises.coding.DebuggerRoutes;
import onsite.app.exercises.coding.DraftRoutes;
import onsite.app.exercises.coding.RemoteCommandRoutes;
import onsite.app.exercises.coding.SubmissionHistoryPages;
import onsite.app.exercises.coding.SubmissionRoutes;
import onsite.app.exercises.coding.completion.LibraryRoutes;
import onsite.app.exercises.coding.pasting.PastedProblemPages;
import onsite.app.exercises.incident.CapacityPages;
import onsite.app.exercises.incident.DrillPages;
import onsite.app.exercises.incident.RunningShopRegistry;
import onsite.app.exercises.incident.ShiftSubjects;
import onsite.app.exercises.systems.CachePatternPages;
import onsite.app.exercises.systems.LiveSystemRegistry;
import onsite.app.exercises.systems.SystemPages;
import onsite.app.interview.debrief.DebriefRoutes;
import onsite.app.interview.debrief.JudgeTools;
import onsite.app.interview.debrief.RoundDebriefs;
import onsite.app.interview.debrief.RoundSubjects;
import onsite.app.interview.feedback.FeedbackPages;
import onsite.app.interview.feedback.FeedbackService;
import onsite.app.interview.feedback.ModelFeedback;
import onsite.app.interview.friend.LocalNetworkSharing;
import onsite.app.interview.friend.RoomPresenceRegistry;
import onsite.app.interview.friend.SharedRoundPages;
import onsite.app.interview.loops.MockPages;
import onsite.app.interview.loops.RoundKeeper;
import onsite.app.interview.mcp.BriefingRoutes;
import onsite.app.interview.mock.DraftJudge;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockSessionService;
import onsite.app.interview.room.InterviewPages;
import onsite.app.interview.room.RoundActionRoutes;
import onsite.app.interview.room.RoundCodeRoutes;
import onsite.app.interview.room.RoundPanels;
import onsite.app.interview.speech.AudioBuffers;
import onsite.app.interview.speech.RehearsalSubjects;
import onsite.app.interview.speech.RoundSpeech;
import onsite.app.interview.speech.SpeakingPages;
import onsite.app.interview.tutor.TutorJudge;
import onsite.app.interview.tutor.TutorRoutes;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.context.PerPersonCache;
import onsite.app.platform.context.SubjectSource;
import onsite.app.platform.editor.DraftCheckRoutes;
import onsite.app.platform.editor.FormDraftRoutes;
import onsite.app.platform.html.Html;
import onsite.app.platform.modelclient.BackgroundRequests;
import onsite.app.platform.modelclient.LanguageModels;
import onsite.app.platform.modelclient.ModelOfferRoutes;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.problemlists.ExerciseSearch;
import onsite.app.platform.roundkinds.RoundKinds;
import onsite.app.platform.rounds.FirstSight;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SingleEntryCache;
import onsite.app.platform.store.Store;
import onsite.app.platform.submissions.DraftChecker;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.submissions.SideTaskQueue;
import onsite.app.platform.submissions.SubmissionService;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.web.AssetPages;
import onsite.app.platform.web.JournalFilter;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.RouteTable;
import onsite.app.platform.web.Routes;
import onsite.app.platform.web.Templates;
import onsite.app.study.erase.ErasePages;
import onsite.app.study.erase.TrashPages;
import onsite.app.study.guide.ApproachPages;
import onsite.app.study.guide.RoadmapPages;
import onsite.app.study.imports.ImportPages;
import onsite.app.study.lessons.LessonPages;
import onsite.app.study.lists.ListPages;
import onsite.app.study.lists.NoteRoutes;
import onsite.app.study.lists.PersonalListPages;
import onsite.app.study.lists.SearchPages;
import onsite.app.study.lists.TickRoutes;
import onsite.app.study.plan.NextStepRecommender;
import onsite.app.study.plan.OnboardingPages;
import onsite.app.study.plan.PlacementPages;
import onsite.app.study.plan.PlanPages;
import onsite.app.study.plan.StudyPlanService;
import onsite.app.study.plan.TodayPages;
import onsite.app.study.plan.TodaysList;
import onsite.app.study.progress.InterviewLoopReadiness;
import onsite.app.study.progress.ProgressPages;
import onsite.catalog.snapshot.LoadedContent;
import onsite.localmodels.models.ModelStore;
import onsite.localmodels.questions.QuestionMatcher;

/// Wires the pages and the API for one version of the content. In development, they're rebuilt when the content
/// changes; this record's components are reused.
record RouteTableFactory(
        CommandContext context,
        DataFolder home,
        Store store,
        ModelStore models,
        Deployment deployment,
        SharedProgramRunner shared,
        SubmissionService submissions,
        RoomPresenceRegistry live,
        LocalNetworkSharing network,
        LiveSystemRegistry systems,
        RunningShopRegistry shops,
        AudioBuffers recordings,
        Templates templates,
        PrometheusMeterRegistry registry,
        SecureRandom random) {

    PerPersonCache<PracticeHistory> practice(LoadedContent content) {
        return new PerPersonCache<>(person -> context.practice(content, store.journal(person)));
    }

    /// @param keepResults stores a person's results that are due
    record Site(RouteTable routes, Consumer<PersonId> keepResults) {}

    Site site(LoadedContent content, PerPersonCache<PracticeHistory> practice) {
        Clock clock = context.clock();
        var results = new PerPersonCache<>(person -> context.results(content, store.journal(person)));
        var firstSight = new PerPersonCache<>(person ->
                new FirstSight(store.journal(person), practice.of(person).rounds(), results.of(person)));
        var plans = new PerPersonCache<>(
                person -> new StudyPlanService(content, practice.of(person), firstSight.of(person), clock));
        var lists = new PerPersonCache<>(
                person -> new TodaysList(store.journal(person), content, practice.of(person), plans.of(person)));
        var next = new PerPersonCache<>(
                person -> new NextStepRecommender(lists.of(person), practice.of(person), plans.of(person)));
        RoundKinds roundKinds = Feature.roundKinds(context.features());
        var readiness = new PerPersonCache<>(person -> new InterviewLoopReadiness(
                store.journal(person).entries(StoredInterviewTarget.KIND),
                practice.of(person),
                firstSight.of(person),
                content,
                clock));
        var sessions = new PerPersonCache<>(person -> new MockSessionService(
                store.journal(person), firstSight.of(person), clock, random, readiness.of(person)::foreseen));
        var drafts = new DraftJudge(submissions);
        Function<AppContext, MockContext> mocksOf =
                app -> new MockContext(app, context.features(), roundKinds, sessions, drafts, shared::canRun);
        var jobs = new BackgroundRequests();
        var debriefs = new SingleEntryCache<RoundDebriefs>();
        Function<AppContext, RoundDebriefs> debriefsOf =
                app -> debriefs.of(jobs, _ -> debriefs(mocksOf.apply(app), jobs));
        var app = new AppContext(
                content,
                store,
                deployment::person,
                practice,
                person -> store.reusingStamps(() -> next.of(person)
                        .steps(deployment.homework(
                                store, person, practice.of(person).exercises()))),
                person -> sessions.of(person).ownRooms(),
                new RoundPanels(mocksOf, debriefsOf),
                new ExerciseSearch(),
                models,
                new QuestionMatcher(models),
                new LanguageModels(deployment.languageModel(), store, clock),
                submissions,
                SideTaskQueue.forServer(),
                shared::toolchain,
                shared::canRun,
                (problem, input) -> shared.judge().validate(problem, input),
                templates,
                clock,
                ZoneId.systemDefault(),
                random);
        MockContext mocks = mocksOf.apply(app);
        var table = new RouteTable(
                routes(app, mocks, debriefsOf.apply(app), readiness, plans, lists),
                (request, problem) -> app.show(request, "platform/web/error", problem.title(), Section.NONE, problem));
        return new Site(table, person -> new RoundKeeper(mocks, person).keepAll());
    }

    private RoundDebriefs debriefs(MockContext mocks, BackgroundRequests jobs) {
        AppContext app = mocks.app();
        var rounds = new RoundSubjects(
                mocks,
                new RoundSpeech(app, recordings),
                new JudgeTools(new TutorJudge(submissions, shared, mocks.drafts(), app.sideTasks())));
        List<SubjectSource> sources = List.of(
                rounds,
                new StorySubjects(app),
                new RehearsalSubjects(app),
                new ShiftSubjects(app),
                new CommentSubjects(app));
        return new RoundDebriefs(rounds, new ModelFeedback(new FeedbackService(app, sources), jobs));
    }

    /// Every route of the server. Each feature adds those of its exercises.
    private List<Routes> routes(
            AppContext app,
            MockContext mocks,
            RoundDebriefs debriefs,
            PerPersonCache<InterviewLoopReadiness> readiness,
            PerPersonCache<StudyPlanService> plans,
            PerPersonCache<TodaysList> lists) {
        Function<Context, Html> assigned = deployment.assigned(app);

        List<Routes> routes = new ArrayList<>(deployment.routes(app, debriefs.subjects()));
        routes.addAll(List.of(
                new JournalFilter(store),
                new RepeatedForms(app.clock()),
                new CatalogRoutes(app),
                new PastedProblemPages(app, shared),
                new SubmissionRoutes(app),
                new DraftRoutes(app),
                new FormDraftRoutes(app),
                new DraftCheckRoutes(app, new DraftChecker(shared, submissions)),
                new DebuggerRoutes(app, shared),
                new LibraryRoutes(shared::toolchain),
                new MonitoringRoutes(registry, submissions),
                new OnboardingPages(app, plans, assigned),
                new TodayPages(app, plans, lists, assigned, shared::whenOpen),
                new PlacementPages(app, plans),
                new PlanPages(app, plans, lists),
                new ListPages(app, systems::runningSlug),
                new SearchPages(app),
                new PersonalListPages(app),
                new NoteRoutes(app),
                new TickRoutes(app),
                new ErasePages(app),
                new TrashPages(app),
                new SubmissionHistoryPages(app),
                new RoadmapPages(app),
                new ApproachPages(app),
                new LessonPages(app, context.features()),
                new SystemPages(app, systems),
                new CachePatternPages(app, systems),
                new InterviewPages(mocks, debriefs),
                new RoundActionRoutes(mocks),
                new RoundCodeRoutes(mocks),
                new MockPages(mocks),
                new FeedbackPages(debriefs.model()),
                new DebriefRoutes(mocks, debriefs.subjects()),
                new TutorRoutes(
                        app, context.features(), debriefs.subjects().judge().judge()),
                new BriefingRoutes(mocks, debriefs.model().feedback()),
                new NegotiationPages(app),
                new CounterOfferPages(app),
                new ProgressPages(app, readiness),
                new ApplicationPages(
                        app, (user, rounds, day) -> readiness.of(user).forecast(rounds, day)),
                new EmailPages(app),
                new InterviewDayPages(app),
                new OfferPages(app),
                new PayPages(app),
                new SetupPages(app, shared::environment, home.directory(), context.environment()),
                new SandboxPages(shared.waiver()),
                new ModelOfferRoutes(app::model, app.templates()),
                new ExportPages(app),
                new ImportPages(app, shared),
                new BackupPages(app),
                new AssetPages(app.templates()::assets),
                new RemoteCommandRoutes(
                        app,
                        context,
                        home,
                        (client, words) ->
                                RootCommand.run(client, _ -> ExitCode.BAD_INPUT, words.toArray(String[]::new))),
                new SharedRoundPages(mocks, live, network),
                new SpeakingPages(app, recordings),
                new DrillPages(app, shops),
                new CapacityPages(app, shops)));
        context.features().forEach(feature -> routes.add(feature.pages(app)));
        return routes;
    }
}
