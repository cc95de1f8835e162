package onsite.app;

import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import onsite.app.admin.jvm.BackgroundAotTraining;
import onsite.app.exercises.systems.LiveSystemRegistry;
import onsite.app.interview.friend.LocalNetworkSharing;
import onsite.app.interview.friend.RoomPresenceRegistry;
import onsite.app.interview.speech.AudioBuffers;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.context.PerPersonCache;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.database.SqliteNativeLibrary;
import onsite.app.platform.submissions.Graders;
import onsite.app.platform.submissions.JudgingMetrics;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.submissions.SubmissionService;
import onsite.app.platform.web.AccessToken;
import onsite.app.platform.web.Assets;
import onsite.app.platform.web.RouteTable;
import onsite.app.platform.web.Templates;
import onsite.app.platform.web.WebServer;
import onsite.catalog.snapshot.LoadedContent;
import onsite.catalog.snapshot.ReloadingCache;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The web app with everything it needs, wired by hand.
///
/// @param stops shutdown actions, in order
public record Server(Deployment deployment, Store store, WebServer web, List<Runnable> stops) implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Server.class);

    private static final Duration RECOVERY_PAUSE = Duration.ofSeconds(30);

    /// Delays the program runner, whose processes would compete with the first page for CPU. Counts from when the
    /// journal has been loaded.
    private static final Duration HEAD_START = Duration.ofMillis(400);

    /// Without an AOT cache, the first page takes longer. The program runner probably also has to build its own
    /// caches and Go's library, which keeps every core busy.
    private static final Duration UNTRAINED_HEAD_START = Duration.ofSeconds(3);

    public static Server start(CommandContext context, int port) {
        return start(context, port, Optional.empty());
    }

    static Server start(CommandContext context, int port, Optional<Path> templates) {
        return start(context, new LocalDeployment(context, context.home(), port), templates);
    }

    /// Opens the store, binds the port, then resumes judging pending submissions.
    ///
    /// @param templates the template source folder, in development: enables hot reloading of templates, scripts,
    ///     styles and content
    static Server start(CommandContext context, Deployment deployment, Optional<Path> templates) {
        DataFolder home = context.home();
        Future<Store> opening = begun("opening-store", () -> openStore(deployment));
        Future<Assets> preparing = begun("preparing-web", WebServer::prepare);
        var content = new AtomicReference<>(read(context, opening));
        var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        var garbage = new JvmGcMetrics();
        garbage.bindTo(registry);
        List.of(
                        new JvmMemoryMetrics(),
                        new JvmThreadMetrics(),
                        new ClassLoaderMetrics(),
                        new ProcessorMetrics(),
                        new UptimeMetrics())
                .forEach(metrics -> metrics.bindTo(registry));
        var random = new SecureRandom();
        Assets assets = awaited(preparing);
        Store store = awaited(opening);
        registry.more().counter("onsite.store.queries", List.of(), store, Store::queries);
        registry.more().counter("onsite.store.writing.seconds", List.of(), store, Store::writingSeconds);
        registry.more().counter("onsite.store.waiting.seconds", List.of(), store, Store::waitingSeconds);
        SharedProgramRunner shared = deployment.programRunner();
        Deployment.Judging judging = deployment.judging(
                store,
                Graders.of(id -> context.grader(id, content.get(), shared), store, shared),
                shared,
                new JudgingMetrics(registry));
        SubmissionService submissions = judging.submissions();
        var systems = new LiveSystemRegistry(home.directory().resolve("systems/watched"));
        var recordings = new AudioBuffers(home.directory(), context.clock());
        var shops = deployment.shops(shared, home.directory().resolve("shops"));
        var live = new RoomPresenceRegistry(store.signals());
        var network = new LocalNetworkSharing(context.environment());
        var siteFactory = new RouteTableFactory(
                context,
                home,
                store,
                context.models(),
                deployment,
                shared,
                submissions,
                live,
                network,
                systems,
                shops,
                recordings,
                templates
                        .map(folder ->
                                Templates.inDevelopment(folder, home.cache().resolve("templates"), shared::protection))
                        .orElseGet(() -> Templates.precompiled(assets, shared::protection)),
                registry,
                random);
        PerPersonCache<PracticeHistory> practice = siteFactory.practice(content.get());
        var reading = deployment.preload(practice);
        RouteTableFactory.Site site = siteFactory.site(content.get(), practice);
        Optional<Supplier<RouteTable>> latest = templates.map(_ -> new ReloadingCache<>(context.content(), () -> {
            LoadedContent now = read(context);
            content.set(now);
            return siteFactory.site(now, siteFactory.practice(now)).routes();
        }));
        try {
            WebServer web = deployment.listen(site.routes(), latest, registry);
            var results = new ResultSweeper(store, site.keepResults());
            List<Runnable> stops = List.of(
                    deployment.startBackgroundTasks(store, web),
                    systems::close,
                    shops::close,
                    judging.stop(),
                    network::close,
                    web::close,
                    live::close,
                    recordings::close,
                    results::close,
                    shared::close,
                    store::close,
                    garbage::close);
            var training = BackgroundAotTraining.ifDue(() -> submissions.underWay() > 0);
            Duration headStart = training.isPresent() ? UNTRAINED_HEAD_START : HEAD_START;
            var _ = reading.thenRun(() -> shared.openAfter(headStart)).thenRun(results::sweepInBackground);
            // Any earlier, the program runner could block on a cache that the training builds slowly.
            training.ifPresent(due -> shared.whenOpen(due::start));
            submissions.recoverEvery(RECOVERY_PAUSE);
            return new Server(deployment, store, web, stops);
        } catch (WebServer.PortInUse e) {
            recordings.close();
            judging.stop().run();
            shared.close();
            store.close();
            throw e;
        }
    }

    private static Store openStore(Deployment deployment) {
        SqliteNativeLibrary.unpack();
        return deployment.openStore();
    }

    /// Loads the content while the store is opening. Closes the store if loading fails.
    private static LoadedContent read(CommandContext context, Future<Store> opening) {
        try {
            return read(context);
        } catch (RuntimeException e) {
            awaited(opening).close();
            throw e;
        }
    }

    private static LoadedContent read(CommandContext context) {
        LoadedContent content = context.loadContent();
        content.diagnostics().forEach(diagnostic -> log.warn("left out: {}", diagnostic));
        return content;
    }

    private static <T> Future<T> begun(String name, Callable<T> work) {
        var task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name(name).start(task);
        return task;
    }

    private static <T> T awaited(Future<T> task) {
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the start was interrupted", e);
        }
    }

    public String address() {
        return web.address();
    }

    AccessToken token() {
        return web.token();
    }

    /// The lines to print once the server is ready.
    public List<String> startupMessage() {
        return deployment.startupMessage(store, web);
    }

    /// Stored submissions that haven't been judged yet resume on the next start.
    @Override
    public void close() {
        stops.forEach(Runnable::run);
    }
}
