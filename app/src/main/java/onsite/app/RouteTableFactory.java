package onsite.app;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import onsite.app.coding.RemoteCommandRoutes;
import onsite.app.command.CommandContext;
import onsite.app.context.AppContext;
import onsite.app.context.PerPersonCache;
import onsite.app.incident.CapacityPages;
import onsite.app.incident.DrillPages;
import onsite.app.incident.RunningShopRegistry;
import onsite.app.mock.LiveSocketRoutes;
import onsite.app.mock.LocalNetworkSharing;
import onsite.app.mock.MockContext;
import onsite.app.mock.MockSessionService;
import onsite.app.mock.RoomPresenceRegistry;
import onsite.app.mock.SharedRoundPages;
import onsite.app.plan.NextStepRecommender;
import onsite.app.plan.StudyPlanService;
import onsite.app.plan.TodaysList;
import onsite.app.practice.ExerciseSearch;
import onsite.app.practice.ExerciseStage;
import onsite.app.practice.PracticeHistory;
import onsite.app.progress.InterviewLoopReadiness;
import onsite.app.rounds.RoundScorer;
import onsite.app.setup.ModelDownloader;
import onsite.app.speaking.AudioBuffers;
import onsite.app.speaking.SpeakingPages;
import onsite.app.store.DataFolder;
import onsite.app.store.JournalEntryKind;
import onsite.app.store.PersonId;
import onsite.app.store.Store;
import onsite.app.submissions.SharedProgramRunner;
import onsite.app.submissions.SubmissionService;
import onsite.app.system.LiveSystemRegistry;
import onsite.app.web.RouteTable;
import onsite.app.web.Routes;
import onsite.app.web.Templates;
import onsite.catalog.snapshot.LoadedContent;
import onsite.listening.models.ModelStore;
import onsite.listening.questions.QuestionMatcher;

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
        var scores = new PerPersonCache<>(
                person -> new RoundScorer(store.journal(person), content.catalog(), ExerciseStage::ids, clock));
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
        var pages = new PageRoutes(
                app,
                readiness,
                plans,
                lists,
                mocks,
                systems,
                shared,
                home.directory(),
                ModelDownloader.of(context.environment()),
                deployment.assigned(app));
        List<Routes> routes = new ArrayList<>(deployment.routes(app));
        routes.addAll(List.of(new ApiRoutes(app, registry), pages, new LiveSocketRoutes(mocks)));
        routes.add(new RemoteCommandRoutes(app, context, home));
        routes.add(new SharedRoundPages(mocks, network));
        routes.add(new SpeakingPages(app, recordings));
        routes.add(new DrillPages(app, shops));
        routes.add(new CapacityPages(app, shops));
        context.features().forEach(feature -> routes.add(feature.pages(app)));
        return new RouteTable(routes, pages);
    }

    private InterviewLoopReadiness readiness(
            PersonId person, LoadedContent content, PracticeHistory practice, RoundScorer scores) {
        return new InterviewLoopReadiness(
                store.journal(person).entries(JournalEntryKind.TARGET),
                practice,
                practice.rounds(),
                scores::vote,
                content.interview(),
                context.clock());
    }
}
