package onsite.app;

import io.javalin.http.Context;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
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
import onsite.app.exercises.incident.RunningShopRegistry;
import onsite.app.group.people.AuthRoutes;
import onsite.app.group.people.GroupModelPages;
import onsite.app.group.people.InvitationService;
import onsite.app.group.sharing.SharedWorkLoader;
import onsite.app.group.sharing.SharedWorkPages;
import onsite.app.group.teaching.AssignmentPages;
import onsite.app.group.teaching.CompletionPages;
import onsite.app.group.teaching.DueAssignments;
import onsite.app.group.teaching.MistakeFinder;
import onsite.app.group.teaching.StuckPages;
import onsite.app.group.teaching.TeacherPages;
import onsite.app.group.workers.BuildFingerprint;
import onsite.app.group.workers.EmbeddedWorker;
import onsite.app.group.workers.JudgeWorker;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.SubjectSource;
import onsite.app.platform.html.Html;
import onsite.app.platform.modelclient.LanguageModelSettings;
import onsite.app.platform.registry.AssignedExercise;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.submissions.Graders;
import onsite.app.platform.submissions.JudgingMetrics;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.submissions.SubmissionService;
import onsite.app.platform.web.RequestGuard;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.RouteTable;
import onsite.app.platform.web.Routes;
import onsite.app.platform.web.WebServer;
import org.slf4j.LoggerFactory;

/// The multi-user deployment: all data is in PostgreSQL, and users sign in.
record GroupDeployment(CommandContext context, GroupSettings settings, int port) implements Deployment {
    @Override
    public Store openStore() {
        return Store.open(settings.database(), context.migrations());
    }

    @Override
    public SharedProgramRunner programRunner() {
        return context.runnerForGroup();
    }

    @Override
    public LanguageModelSettings languageModel() {
        return LanguageModelSettings.ofGroup(context.home().directory());
    }

    @Override
    public RunningShopRegistry shops(SharedProgramRunner shared, Path folder) {
        return RunningShopRegistry.ofGroup(
                shared, folder, Math.max(1, Runtime.getRuntime().availableProcessors() / 2), context.clock());
    }

    @Override
    public Judging judging(Store store, Graders graders, SharedProgramRunner shared, JudgingMetrics metrics) {
        BuildFingerprint edition = BuildFingerprint.of(context.content());
        Clock clock = context.clock();
        var submissions = SubmissionService.ofGroup(
                graders,
                shared::mayRun,
                store,
                edition.text(),
                settings.toolchains(),
                metrics,
                clock,
                new SecureRandom());
        if (!settings.judging()) {
            return new Judging(submissions, submissions::close);
        }
        int cores = Runtime.getRuntime().availableProcessors();
        var worker = EmbeddedWorker.start(() -> JudgeWorker.of(store, graders, shared, edition, cores, clock));
        return new Judging(submissions, () -> {
            submissions.close();
            worker.close();
        });
    }

    @Override
    public PersonId person(Context request) {
        return RequestIdentity.of(request).signedIn().person();
    }

    @Override
    public List<Routes> routes(AppContext app, SubjectSource rounds) {
        var mistakes = new MistakeFinder(app);
        return List.of(
                new AuthRoutes(app, settings.group(), settings.provider()),
                new TeacherPages(app, mistakes),
                new SharedWorkPages(app, new SharedWorkLoader(app, context.features(), rounds)),
                new StuckPages(app, mistakes), // after the fixed paths under /teaching, which its {n} would match
                new GroupModelPages(app),
                new CompletionPages(app),
                new AssignmentPages(app));
    }

    @Override
    public Function<Context, Html> assigned(AppContext app) {
        return new AssignmentPages(app)::today;
    }

    @Override
    public List<AssignedExercise> homework(Store store, PersonId person, ExerciseRegistry exercises) {
        LocalDate today = LocalDate.ofInstant(context.now(), ZoneId.systemDefault());
        return new DueAssignments(store, today).of(person, exercises);
    }

    @Override
    public WebServer listen(RouteTable site, Optional<Supplier<RouteTable>> latest, MeterRegistry registry) {
        var guard = new RequestGuard(new SecureRandom(), settings.group().address());
        return WebServer.startForGroup(settings.listen(), port, site, latest, guard, registry);
    }

    @Override
    public Runnable startBackgroundTasks(Store store, WebServer web) {
        try {
            new GroupAddressFile(context.home()).write(address(web));
        } catch (IOException e) {
            LoggerFactory.getLogger(GroupDeployment.class).warn("`invite` will need --address: {}", e.getMessage());
        }
        return () -> {};
    }

    /// What people open.
    private String address(WebServer web) {
        return settings.group().address().map(Object::toString).orElse(web.address());
    }

    @Override
    public List<String> startupMessage(Store store, WebServer web) {
        String address = address(web);
        List<String> lines = new ArrayList<>();
        lines.add("Onsite is at " + address + " (press Ctrl+C to stop it)");
        if (!address.equals(web.address())) {
            lines.add("This server listens on " + web.address());
        }
        if (!settings.judging()) {
            lines.add("This server doesn't judge. Submissions wait unless a worker is running: ./onsite worker");
        }
        new InvitationService(store, context.clock())
                .first()
                .ifPresent(path -> lines.add("To become its first administrator, open " + address + path));
        return lines;
    }
}
