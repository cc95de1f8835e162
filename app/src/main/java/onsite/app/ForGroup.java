package onsite.app;

import io.javalin.http.Context;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import onsite.app.command.Surroundings;
import onsite.app.desk.House;
import onsite.app.incident.RunningShops;
import onsite.app.models.OwnModel;
import onsite.app.people.Invitations;
import onsite.app.people.People;
import onsite.app.practice.Assigned;
import onsite.app.practice.Exercises;
import onsite.app.store.Person;
import onsite.app.store.Store;
import onsite.app.submissions.JudgingMetrics;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.submissions.Submissions;
import onsite.app.teaching.AssignmentPages;
import onsite.app.teaching.DueWork;
import onsite.app.teaching.TeacherPages;
import onsite.app.web.Guard;
import onsite.app.web.Html;
import onsite.app.web.Routes;
import onsite.app.web.Site;
import onsite.app.web.Visitor;
import onsite.app.web.WebServer;
import onsite.app.worker.Edition;
import onsite.app.worker.ServersWorker;
import onsite.app.worker.Worker;
import onsite.exercise.ExerciseId;
import onsite.exercise.Grader;

/// The multi-user deployment: all data is in PostgreSQL, and users sign in.
record ForGroup(Surroundings surroundings, GroupSettings settings, int port) implements Hosting {
    @Override
    public Store openStore() {
        return Store.open(settings.database());
    }

    @Override
    public SharedWorkshop workshop() {
        return surroundings.workshopForGroup();
    }

    /// Uses a subfolder, because the data folder itself may hold the operator's personal API key.
    @Override
    public OwnModel languageModel() {
        return new OwnModel(surroundings.home().directory().resolve("group"));
    }

    @Override
    public RunningShops shops(SharedWorkshop shared, Path folder) {
        return RunningShops.ofGroup(
                shared, folder, Math.max(1, Runtime.getRuntime().availableProcessors() / 2), surroundings.clock());
    }

    @Override
    public Judging judging(
            Store store,
            Function<ExerciseId, Optional<Grader>> graders,
            SharedWorkshop shared,
            JudgingMetrics metrics) {
        Edition edition = Edition.of(surroundings.content());
        Clock clock = surroundings.clock();
        var submissions =
                Submissions.ofGroup(graders, shared::mayRun, store, edition.text(), metrics, clock, new SecureRandom());
        if (!settings.judging()) {
            return new Judging(submissions, submissions::close);
        }
        int cores = Runtime.getRuntime().availableProcessors();
        var worker = ServersWorker.start(() -> Worker.of(store, graders, shared, edition, cores, clock));
        return new Judging(submissions, () -> {
            submissions.close();
            worker.close();
        });
    }

    @Override
    public Person person(Context request) {
        return Visitor.of(request).signedIn().person();
    }

    @Override
    public List<Routes> routes(House house) {
        return List.of(
                new People(house, settings.group(), settings.provider()),
                new TeacherPages(house),
                new AssignmentPages(house));
    }

    @Override
    public Function<Context, Html> assigned(House house) {
        return new AssignmentPages(house)::today;
    }

    @Override
    public List<Assigned> homework(Store store, Person person, Exercises exercises) {
        LocalDate today = LocalDate.ofInstant(surroundings.clock().instant(), ZoneId.systemDefault());
        return new DueWork(store, today).of(person, exercises);
    }

    @Override
    public WebServer listen(Site site, Optional<Supplier<Site>> latest, MeterRegistry registry) {
        var guard = new Guard(new SecureRandom(), settings.group().address());
        return WebServer.startForGroup(settings.listen(), port, site, latest, guard, registry);
    }

    @Override
    public List<String> greeting(Store store, WebServer web) {
        String address = settings.group().address().map(Object::toString).orElse(web.address());
        List<String> lines = new ArrayList<>();
        lines.add("Onsite is at " + address + " (press Ctrl+C to stop it)");
        if (!address.equals(web.address())) {
            lines.add("This server listens on " + web.address());
        }
        new Invitations(store, surroundings.clock())
                .first()
                .ifPresent(path -> lines.add("To become its first administrator, open " + address + path));
        return lines;
    }
}
