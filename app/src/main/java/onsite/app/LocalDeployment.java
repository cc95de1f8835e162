package onsite.app;

import io.javalin.http.Context;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import onsite.app.admin.jvm.BackgroundAotTraining;
import onsite.app.exercises.incident.RunningShopRegistry;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.RunningServerInfo;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.PerPersonCache;
import onsite.app.platform.context.SubjectSource;
import onsite.app.platform.modelclient.LanguageModelSettings;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.database.DatabaseMaintenance;
import onsite.app.platform.submissions.Graders;
import onsite.app.platform.submissions.JudgingLocks;
import onsite.app.platform.submissions.JudgingMetrics;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.submissions.SubmissionService;
import onsite.app.platform.web.AccessToken;
import onsite.app.platform.web.RequestGuard;
import onsite.app.platform.web.RouteTable;
import onsite.app.platform.web.Routes;
import onsite.app.platform.web.WebServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The single-user deployment: a SQLite file with backups, no sign-in, and the command line as a client.
record LocalDeployment(CommandContext context, DataFolder home, int port) implements Deployment {
    private static final Logger log = LoggerFactory.getLogger(LocalDeployment.class);

    /// Set by the `Containerfile`.
    private static final String IN_CONTAINER = "ONSITE_IN_CONTAINER";

    @Override
    public Store openStore() {
        return Store.open(home.database(), context.migrations());
    }

    @Override
    public SharedProgramRunner programRunner() {
        return context.runnerForServer();
    }

    @Override
    public Judging judging(Store store, Graders graders, SharedProgramRunner shared, JudgingMetrics metrics) {
        var submissions = new SubmissionService(
                graders,
                shared::mayRun,
                store.submissions(),
                JudgingLocks.open(home.claims()),
                metrics,
                context.clock(),
                new SecureRandom());
        return new Judging(submissions, submissions::close);
    }

    @Override
    public LanguageModelSettings languageModel() {
        return new LanguageModelSettings(home.directory());
    }

    @Override
    public RunningShopRegistry shops(SharedProgramRunner shared, Path folder) {
        return new RunningShopRegistry(shared, folder);
    }

    @Override
    public PersonId person(Context request) {
        return PersonId.LOCAL;
    }

    @Override
    public List<Routes> routes(AppContext app, SubjectSource rounds) {
        return List.of();
    }

    @Override
    public CompletableFuture<?> preload(PerPersonCache<PracticeHistory> practice) {
        Executor threads =
                task -> Thread.ofPlatform().daemon().name("remembering").start(task);
        return CompletableFuture.supplyAsync(() -> practice.of(PersonId.LOCAL), threads)
                .thenCompose(history -> {
                    if (BackgroundAotTraining.isDue()) { // then the lists of exercises aren't cached yet, either
                        var _ = CompletableFuture.runAsync(history.exercises()::loadAll, threads);
                    }
                    return history.readAhead(threads);
                })
                .exceptionally(e -> {
                    log.debug("the practice history can't be read ahead; the first page that needs it tries again", e);
                    return null;
                });
    }

    @Override
    public WebServer listen(RouteTable site, Optional<Supplier<RouteTable>> latest, MeterRegistry registry) {
        var random = new SecureRandom();
        var guard = new RequestGuard(random);
        AccessToken token = AccessToken.of(home, random);
        return "yes".equals(context.environment().get(IN_CONTAINER))
                ? WebServer.startInContainer(port, site, latest, guard, token, registry)
                : WebServer.start(port, site, latest, guard, token, registry);
    }

    @Override
    public Runnable startBackgroundTasks(Store store, WebServer web) {
        var maintenance = new DatabaseMaintenance(store, context.clock(), ZoneId.systemDefault());
        Optional<RunningServerInfo> announced = announce(web.port());
        return () -> {
            announced.ifPresent(this::withdraw);
            maintenance.close();
        };
    }

    /// Tells the command line where this server is. If that fails, the command line starts its own judge.
    private Optional<RunningServerInfo> announce(int taken) {
        try {
            return Optional.of(RunningServerInfo.announce(home, taken, context.environment()));
        } catch (IOException e) {
            log.warn("the command line can't find this server: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private void withdraw(RunningServerInfo announced) {
        try {
            announced.withdraw(home);
        } catch (IOException e) {
            log.debug("this server's file can't be deleted; the command line ignores it", e);
        }
    }

    @Override
    public List<String> startupMessage(Store store, WebServer web) {
        List<String> lines = new ArrayList<>();
        lines.add("Onsite is at " + WebServer.address(web.port()) + " (press Ctrl+C to stop it)");
        if (web.needsToken()) {
            lines.add("The first time, open " + web.token().link(web.port()));
        }
        return lines;
    }
}
