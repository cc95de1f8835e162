package onsite.app;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import onsite.app.career.ApplicationPages;
import onsite.app.career.DayPages;
import onsite.app.career.EmailPages;
import onsite.app.coding.HistoryPages;
import onsite.app.desk.House;
import onsite.app.desk.PerPerson;
import onsite.app.guide.ApproachPages;
import onsite.app.guide.RoadmapPages;
import onsite.app.lists.ListPages;
import onsite.app.lists.SearchPages;
import onsite.app.mock.InterviewPages;
import onsite.app.mock.InterviewerPages;
import onsite.app.mock.MockPages;
import onsite.app.mock.Mocks;
import onsite.app.mock.SessionActions;
import onsite.app.mock.SessionRuns;
import onsite.app.models.Comments;
import onsite.app.negotiation.LetterPages;
import onsite.app.negotiation.NegotiationPages;
import onsite.app.offers.OfferPages;
import onsite.app.offers.PayPages;
import onsite.app.plan.PlanPages;
import onsite.app.plan.Planning;
import onsite.app.plan.TodayPages;
import onsite.app.plan.TodaysList;
import onsite.app.plan.WelcomePages;
import onsite.app.progress.LoopReadiness;
import onsite.app.progress.ProgressPages;
import onsite.app.setup.BackupPages;
import onsite.app.setup.ExportPages;
import onsite.app.setup.Hub;
import onsite.app.setup.SandboxPages;
import onsite.app.setup.SetupPages;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.system.LiveSystems;
import onsite.app.system.PatternPages;
import onsite.app.system.SystemPages;
import onsite.app.web.AssetPages;
import onsite.app.web.Chrome;
import onsite.app.web.ErrorPage;
import onsite.app.web.Html;
import onsite.app.web.ProblemDetail;
import onsite.app.web.Routes;

/// Registers the HTML pages that no [Feature] provides, and renders the error page.
public final class Pages implements Routes, ErrorPage {
    private final House house;
    private final List<Routes> parts;

    /// @param home the data folder
    Pages(
            House house,
            PerPerson<LoopReadiness> readiness,
            PerPerson<Planning> plans,
            PerPerson<TodaysList> lists,
            Mocks mocks,
            LiveSystems systems,
            SharedWorkshop shared,
            Path home,
            Hub hub,
            Function<Context, Html> assigned) {
        this.house = house;
        parts = List.of(
                new WelcomePages(house, plans, assigned),
                new TodayPages(house, plans, lists, assigned, shared::whenOpen),
                new PlanPages(house, plans, lists),
                new ListPages(house, systems::runningSlug),
                new SearchPages(house),
                
                new HistoryPages(house),
                new RoadmapPages(house),
                new ApproachPages(house),
                new SystemPages(house, systems),
                new PatternPages(house, systems),
                new InterviewPages(mocks),
                new SessionActions(mocks),
                new SessionRuns(mocks),
                new MockPages(mocks),
                new InterviewerPages(mocks),
                new NegotiationPages(house),
                new LetterPages(house),
                new ProgressPages(house, readiness),
                new ApplicationPages(house),
                new EmailPages(house),
                new DayPages(house),
                new OfferPages(house),
                new PayPages(house),
                new SetupPages(house, shared::environment, home, hub),
                new SandboxPages(shared.waiver()),
                new Comments(house.ownModel(), house.templates()),
                new ExportPages(house),
                new BackupPages(house),
                new AssetPages(house.templates()::assets));
    }

    @Override
    public void addTo(RoutesConfig routes) {
        parts.forEach(part -> part.addTo(routes));
    }

    @Override
    public void show(Context context, ProblemDetail problem) {
        house.show(context, "web/error", problem.title(), Chrome.Section.NONE, problem);
    }
}
