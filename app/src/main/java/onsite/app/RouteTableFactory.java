package onsite.app;

import io.javalin.http.Context;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import onsite.app.career.ApplicationPages;
import onsite.app.career.EmailPages;
import onsite.app.career.InterviewDayPages;
import onsite.app.coding.CatalogRoutes;
import onsite.app.coding.DebuggerRoutes;
import onsite.app.coding.DraftRoutes;
import onsite.app.coding.RemoteCommandRoutes;
import onsite.app.coding.SubmissionHistoryPages;
import onsite.app.coding.SubmissionRoutes;
import onsite.app.command.CommandContext;
import onsite.app.context.AppContext;
import onsite.app.context.Feature;
import onsite.app.context.PerPersonCache;
import onsite.app.editor.DraftCheckRoutes;
import onsite.app.guide.ApproachPages;
import onsite.app.guide.RoadmapPages;
import onsite.app.incident.CapacityPages;
import onsite.app.incident.DrillPages;
import onsite.app.incident.RunningShopRegistry;
import onsite.app.lesson.LessonPages;
import onsite.app.library.LibraryRoutes;
import onsite.app.lists.ListPages;
import onsite.app.lists.SearchPages;
import onsite.app.mcp.BriefingRoutes;
import onsite.app.mock.InterviewPages;
import onsite.app.mock.InterviewerPages;
import onsite.app.mock.LiveSocketRoutes;
import onsite.app.mock.LocalNetworkSharing;
import onsite.app.mock.MockContext;
import onsite.app.mock.MockPages;
import onsite.app.mock.MockSessionService;
import onsite.app.mock.RoomPresenceRegistry;
import onsite.app.mock.RoundActionRoutes;
import onsite.app.mock.RoundCodeRoutes;
import onsite.app.mock.SharedRoundPages;
import onsite.app.models.LlmFeedbackRoutes;
import onsite.app.negotiation.CounterOfferPages;
import onsite.app.negotiation.NegotiationPages;
import onsite.app.offers.OfferPages;
import onsite.app.offers.PayPages;
import onsite.app.plan.NextStepRecommender;
import onsite.app.plan.OnboardingPages;
import onsite.app.plan.PlanPages;
import onsite.app.plan.StudyPlanService;
import onsite.app.plan.TodayPages;
import onsite.app.plan.TodaysList;
import onsite.app.practice.ExerciseSearch;
import onsite.app.practice.ExerciseStage;
import onsite.app.practice.PracticeHistory;
import onsite.app.progress.InterviewLoopReadiness;
import onsite.app.progress.ProgressPages;
import onsite.app.reading.ReadingPages;
import onsite.app.reading.ReadingService;
import onsite.app.rounds.RoundScorer;
import onsite.app.setup.BackupPages;
import onsite.app.setup.ExportPages;
import onsite.app.setup.ImportPages;
import onsite.app.setup.ModelDownloader;
import onsite.app.setup.SandboxPages;
import onsite.app.setup.SetupPages;
import onsite.app.speaking.AudioBuffers;
import onsite.app.speaking.SpeakingPages;
import onsite.app.store.DataFolder;
import onsite.app.store.PersonId;
import onsite.app.store.Store;
import onsite.app.submissions.DraftChecker;
import onsite.app.submissions.SharedProgramRunner;
import onsite.app.submissions.SideTaskQueue;
import onsite.app.submissions.SubmissionService;
import onsite.app.system.CachePatternPages;
import onsite.app.system.LiveSystemRegistry;
import onsite.app.system.SystemPages;
import onsite.app.web.AssetPages;
import onsite.app.web.Html;
import onsite.app.web.PageLayout.Section;
import onsite.app.web.RouteTable;
import onsite.app.web.Routes;
import onsite.app.web.Templates;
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

    RouteTable site(LoadedContent content, PerPersonCache<PracticeHistory> practice) {
        Clock clock = context.clock();
        var plans = new PerPersonCache<>(person -> new StudyPlanService(content, practice.of(person), clock));
        var lists = new PerPersonCache<>(person ->
                new TodaysList(store.journal(person), content.decks(), practice.of(person), plans.of(person)));
        var next = new PerPersonCache<>(
                person -> new NextStepRecommender(lists.of(person), practice.of(person), plans.of(person)));
        var scores = new PerPersonCache<>(person -> new RoundScorer(
                store.journal(person),
                content.catalog(),
                ExerciseStage::ids,
                id -> Feature.timing(context.features(), id, content),
                clock));
        var readiness =
                new PerPersonCache<>(person -> readiness(person, content, practice.of(person), scores.of(person)));
        var sessions = new PerPersonCache<>(person -> new MockSessionService(
                store.journal(person),
                scores.of(person),
                clock,
                random,
                readiness.of(person)::foreseen,
                live::changed));
        var app = new AppContext(
                content,
                store,
                deployment::person,
                practice,
                person -> next.of(person)
                        .steps(deployment.homework(
                                store, person, practice.of(person).exercises())),
                person -> sessions.of(person).ownRooms(),
                new ExerciseSearch(),
                models,
                new QuestionMatcher(models),
                deployment.languageModel(),
                submissions,
                shared::toolchain,
                shared::canRun,
                (problem, input) -> shared.judge().validate(problem, input),
                templates,
                clock,
                ZoneId.systemDefault(),
                random);
        var mocks = new MockContext(app, sessions, live, shared::canRun);
        return new RouteTable(
                routes(app, mocks, readiness, plans, lists),
                (request, problem) -> app.show(request, "web/error", problem.title(), Section.NONE, problem));
    }

    /// Every route of the server. Each feature adds those of its exercises.
    private List<Routes> routes(
            AppContext app,
            MockContext mocks,
            PerPersonCache<InterviewLoopReadiness> readiness,
            PerPersonCache<StudyPlanService> plans,
            PerPersonCache<TodaysList> lists) {
        Function<Context, Html> assigned = deployment.assigned(app);
        var readings = new ReadingService(app, SubjectSourceRegistry.of(app, mocks, recordings));
        List<Routes> routes = new ArrayList<>(deployment.routes(app));
        routes.addAll(List.of(
                new CatalogRoutes(app),
                new SubmissionRoutes(app),
                new DraftRoutes(app),
                new DraftCheckRoutes(app, new DraftChecker(shared, submissions)),
                new DebuggerRoutes(app, shared, new SideTaskQueue("recording-drafts")),
                new LibraryRoutes(shared::toolchain),
                new MonitoringRoutes(registry, submissions),
                new OnboardingPages(app, plans, assigned),
                new TodayPages(app, plans, lists, assigned, shared::whenOpen),
                new PlanPages(app, plans, lists),
                new ListPages(app, systems::runningSlug),
                new SearchPages(app),
                new SubmissionHistoryPages(app),
                new RoadmapPages(app),
                new ApproachPages(app),
                new LessonPages(app, context.features()),
                new SystemPages(app, systems),
                new CachePatternPages(app, systems),
                new InterviewPages(mocks),
                new RoundActionRoutes(mocks),
                new RoundCodeRoutes(mocks),
                new MockPages(mocks),
                new InterviewerPages(mocks),
                new ReadingPages(readings),
                new BriefingRoutes(mocks, readings),
                new NegotiationPages(app),
                new CounterOfferPages(app),
                new ProgressPages(app, readiness),
                new ApplicationPages(app),
                new EmailPages(app),
                new InterviewDayPages(app),
                new OfferPages(app),
                new PayPages(app),
                new SetupPages(app, shared::environment, home.directory(), ModelDownloader.of(context.environment())),
                new SandboxPages(shared.waiver()),
                new LlmFeedbackRoutes(app.ownModel(), app.templates()),
                new ExportPages(app),
                new ImportPages(app, shared),
                new BackupPages(app),
                new AssetPages(app.templates()::assets),
                new LiveSocketRoutes(mocks),
                new RemoteCommandRoutes(app, context, home),
                new SharedRoundPages(mocks, network),
                new SpeakingPages(app, recordings),
                new DrillPages(app, shops),
                new CapacityPages(app, shops)));
        context.features().forEach(feature -> routes.add(feature.pages(app)));
        return routes;
    }

    private InterviewLoopReadiness readiness(
            PersonId person, LoadedContent content, PracticeHistory practice, RoundScorer scores) {
        return new InterviewLoopReadiness(
                store.journal(person).targets(),
                practice,
                practice.rounds(),
                scores::vote,
                content.interview(),
                context.clock());
    }
}
