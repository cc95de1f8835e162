package onsite.app;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import onsite.app.coding.CommandRoutes;
import onsite.app.command.Surroundings;
import onsite.app.desk.House;
import onsite.app.desk.PerPerson;
import onsite.app.incident.CapacityPages;
import onsite.app.incident.DrillPages;
import onsite.app.incident.RunningShops;
import onsite.app.mock.LiveRooms;
import onsite.app.mock.LiveRoutes;
import onsite.app.mock.LocalNetwork;
import onsite.app.mock.Mocks;
import onsite.app.mock.Sessions;
import onsite.app.mock.SharedPages;
import onsite.app.plan.Planning;
import onsite.app.plan.Recommending;
import onsite.app.plan.TodaysList;
import onsite.app.practice.ExerciseSearch;
import onsite.app.practice.PracticeHistory;
import onsite.app.practice.Stage;
import onsite.app.progress.LoopReadiness;
import onsite.app.rounds.RoundScores;
import onsite.app.setup.Hub;
import onsite.app.speaking.Recordings;
import onsite.app.speaking.SpeakingPages;
import onsite.app.store.Home;
import onsite.app.store.Kind;
import onsite.app.store.Person;
import onsite.app.store.Store;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.submissions.Submissions;
import onsite.app.system.LiveSystems;
import onsite.app.web.Routes;
import onsite.app.web.Site;
import onsite.app.web.Templates;
import onsite.catalog.snapshot.Content;
import onsite.listening.models.Models;
import onsite.listening.questions.Understanding;

/// Wires the pages and the API for one version of the content. In development, they're rebuilt when the content
/// changes; this record's components are reused.
record Wiring(
        Surroundings surroundings,
        Home home,
        Store store,
        Models models,
        Hosting hosting,
        SharedWorkshop shared,
        Submissions submissions,
        LiveRooms live,
        LocalNetwork network,
        LiveSystems systems,
        RunningShops shops,
        Recordings recordings,
        Templates templates,
        PrometheusMeterRegistry registry,
        SecureRandom random) {

    PerPerson<PracticeHistory> practice(Content content) {
        return new PerPerson<>(person -> surroundings.practice(content, store.journal(person)));
    }

    Site site(Content content, PerPerson<PracticeHistory> practice) {
        Clock clock = surroundings.clock();
        var plans = new PerPerson<>(person -> new Planning(content, practice.of(person), clock));
        var lists = new PerPerson<>(person ->
                new TodaysList(store.journal(person), content.decks(), practice.of(person), plans.of(person)));
        var next = new PerPerson<>(person -> new Recommending(lists.of(person), practice.of(person), plans.of(person)));
        var scores =
                new PerPerson<>(person -> new RoundScores(store.journal(person), content.catalog(), Stage::ids, clock));
        var readiness = new PerPerson<>(person -> readiness(person, content, practice.of(person), scores.of(person)));
        var sessions = new PerPerson<>(person -> new Sessions(
                store.journal(person),
                scores.of(person),
                clock,
                random,
                readiness.of(person)::foreseen,
                live::changed));
        var house = new House(
                content,
                store,
                hosting::person,
                practice,
                person -> next.of(person)
                        .steps(hosting.homework(
                                store, person, practice.of(person).exercises())),
                person -> sessions.of(person).ownRooms(),
                new ExerciseSearch(),
                models,
                new Understanding(models),
                hosting.languageModel(),
                submissions,
                shared::toolchain,
 shared::canRun,
                (problem, input) -> shared.judge().validate(problem, input),
                templates,
                clock,
                ZoneId.systemDefault(),
                random);
        var mocks = new Mocks(house, sessions, live, shared::canRun);
        var pages = new Pages(
                house,
                readiness,
                plans,
                lists,
                mocks,
                systems,
                shared,
                home.directory(),
                Hub.of(surroundings.environment()),
                hosting.assigned(house));
        List<Routes> routes = new ArrayList<>(hosting.routes(house));
        routes.addAll(List.of(new Api(house, registry), pages, new LiveRoutes(mocks)));
        routes.add(new CommandRoutes(house, surroundings, home));
        routes.add(new SharedPages(mocks, network));
        routes.add(new SpeakingPages(house, recordings));
        routes.add(new DrillPages(house, shops));
        routes.add(new CapacityPages(house, shops));
        surroundings.features().forEach(feature -> routes.add(feature.pages(house)));
        return new Site(routes, pages);
    }

    private LoopReadiness readiness(Person person, Content content, PracticeHistory practice, RoundScores scores) {
        return new LoopReadiness(
                store.journal(person).entries(Kind.TARGET),
                practice,
                practice.rounds(),
                scores::vote,
                content.interview(),
                surroundings.clock());
    }
}
