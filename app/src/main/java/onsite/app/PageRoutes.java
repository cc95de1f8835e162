package onsite.app;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import onsite.app.career.ApplicationPages;
import onsite.app.career.EmailPages;
import onsite.app.career.InterviewDayPages;
import onsite.app.coding.SubmissionHistoryPages;
import onsite.app.context.AppContext;
import onsite.app.context.PerPersonCache;
import onsite.app.guide.ApproachPages;
import onsite.app.guide.RoadmapPages;
import onsite.app.lists.ListPages;
import onsite.app.lists.SearchPages;
import onsite.app.mock.InterviewPages;
import onsite.app.mock.InterviewerPages;
import onsite.app.mock.MockContext;
import onsite.app.mock.MockPages;
import onsite.app.mock.RoundActionRoutes;
import onsite.app.mock.RoundCodeRoutes;
import onsite.app.models.LlmFeedbackRoutes;
import onsite.app.negotiation.CounterOfferPages;
import onsite.app.negotiation.NegotiationPages;
import onsite.app.offers.OfferPages;
import onsite.app.offers.PayPages;
import onsite.app.plan.OnboardingPages;
import onsite.app.plan.PlanPages;
import onsite.app.plan.StudyPlanService;
import onsite.app.plan.TodayPages;
import onsite.app.plan.TodaysList;
import onsite.app.progress.InterviewLoopReadiness;
import onsite.app.progress.ProgressPages;
import onsite.app.setup.BackupPages;
import onsite.app.setup.ExportPages;
import onsite.app.setup.ModelDownloader;
import onsite.app.setup.SandboxPages;
import onsite.app.setup.SetupPages;
import onsite.app.submissions.SharedProgramRunner;
import onsite.app.system.CachePatternPages;
import onsite.app.system.LiveSystemRegistry;
import onsite.app.system.SystemPages;
import onsite.app.web.AssetPages;
import onsite.app.web.ErrorPage;
import onsite.app.web.Html;
import onsite.app.web.PageLayout;
import onsite.app.web.ProblemDetail;
import onsite.app.web.Routes;

/// Registers the HTML pages that no [Feature] provides, and renders the error page.
public final class PageRoutes implements Routes, ErrorPage {
    private final AppContext app;
    private final List<Routes> parts;

    /// @param home the data folder
    PageRoutes(
            AppContext app,
            PerPersonCache<InterviewLoopReadiness> readiness,
            PerPersonCache<StudyPlanService> plans,
            PerPersonCache<TodaysList> lists,
            MockContext mocks,
            LiveSystemRegistry systems,
            SharedProgramRunner shared,
            Path home,
            ModelDownloader hub,
            Function<Context, Html> assigned) {
        this.app = app;
        parts = List.of(
                new OnboardingPages(app, plans, assigned),
                new TodayPages(app, plans, lists, assigned, shared::whenOpen),
                new PlanPages(app, plans, lists),
                new ListPages(app, systems::runningSlug),
                new SearchPages(app),
                new SubmissionHistoryPages(app),
                new RoadmapPages(app),
                new ApproachPages(app),
                new SystemPages(app, systems),
                new CachePatternPages(app, systems),
                new InterviewPages(mocks),
                new RoundActionRoutes(mocks),
                new RoundCodeRoutes(mocks),
                new MockPages(mocks),
                new InterviewerPages(mocks),
                new NegotiationPages(app),
                new CounterOfferPages(app),
                new ProgressPages(app, readiness),
                new ApplicationPages(app),
                new EmailPages(app),
                new InterviewDayPages(app),
                new OfferPages(app),
                new PayPages(app),
                new SetupPages(app, shared::environment, home, hub),
                new SandboxPages(shared.waiver()),
                new LlmFeedbackRoutes(app.ownModel(), app.templates()),
                new ExportPages(app),
                new BackupPages(app),
                new AssetPages(app.templates()::assets));
    }

    @Override
    public void addTo(RoutesConfig routes) {
        parts.forEach(part -> part.addTo(routes));
    }

    @Override
    public void show(Context context, ProblemDetail problem) {
        app.show(context, "web/error", problem.title(), PageLayout.Section.NONE, problem);
    }
}
