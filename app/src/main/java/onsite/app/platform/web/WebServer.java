package onsite.app.platform.web;

import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import io.javalin.router.InternalRouter;
import io.javalin.util.JavalinBindException;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Servlet;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import onsite.app.platform.store.DatabaseDownException;
import onsite.app.platform.store.DiskFullException;
import onsite.app.platform.store.StoreBusyException;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.store.StoreUnusableException;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.systems.blocks.http.HttpMethodRules;
import org.eclipse.jetty.http.MimeTypes;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The HTTP server. In single-user mode, it listens on loopback only, unless it runs in a container.
public final class WebServer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(WebServer.class);

    /// Each client that waits for a verdict holds a thread.
    private static final int THREADS_MAX = 2000;

    private static final String LOOPBACK = "127.0.0.1";

    /// No page of ours sends binary messages.
    private static final int BINARY_BYTES_MAX = 1024;

    /// Limit on queued WebSocket messages for a browser that doesn't read. Sending more fails.
    private static final int UNREAD_MAX = 64;

    /// WebSocket idle timeout. Our pages ping every 30 seconds.
    private static final Duration IDLE_MAX = Duration.ofMinutes(2);

    private final Javalin javalin;
    private final String listen;

    /// Empty for a group, whose people sign in.
    private final Optional<LocalUserCheckHandler> door;

    private WebServer(Javalin javalin, String listen, Optional<LocalUserCheckHandler> door) {
        this.javalin = javalin;
        this.listen = listen;
        this.door = door;
    }

    /// @param port 0 picks a free one
    /// @param latest supplies the current site, for hot reload in development
    /// @throws PortInUse if another program has the port
    public static WebServer start(
            int port,
            RouteTable site,
            Optional<Supplier<RouteTable>> latest,
            RequestGuard guard,
            AccessToken token,
            MeterRegistry registry) {
        var ownerOnly = new LocalUserCheckHandler(token, SocketOwnerLookup.OF_THIS_MACHINE);
        return start(LOOPBACK, port, site, latest, guard, Optional.of(ownerOnly), registry);
    }

    /// Listens on every interface, because a published port doesn't arrive on loopback. Every request needs the token,
    /// because a connection may belong to a relay that serves all of the host's accounts.
    public static WebServer startInContainer(
            int port,
            RouteTable site,
            Optional<Supplier<RouteTable>> latest,
            RequestGuard guard,
            AccessToken token,
            MeterRegistry registry) {
        var tokenOnly = new LocalUserCheckHandler(token, SocketOwnerLookup.NONE);
        return start("0.0.0.0", port, site, latest, guard, Optional.of(tokenOnly), registry);
    }

    /// Does the slow part of startup that needs no site, so that another thread can do it early.
    public static Assets prepare() {
        var _ = MimeTypes.DEFAULTS; // Jetty first reads all of Java's locales
        return Assets.load();
    }

    /// Accepts any connection, so the site's first routes must authenticate requests.
    ///
    /// @param listen the IP address of a network interface
    public static WebServer startForGroup(
            String listen,
            int port,
            RouteTable site,
            Optional<Supplier<RouteTable>> latest,
            RequestGuard guard,
            MeterRegistry registry) {
        return start(listen, port, site, latest, guard, Optional.empty(), registry);
    }

    private static WebServer start(
            String listen,
            int port,
            RouteTable site,
            Optional<Supplier<RouteTable>> latest,
            RequestGuard guard,
            Optional<LocalUserCheckHandler> door,
            MeterRegistry registry) {
        Javalin javalin = Javalin.create(config -> {
            config.jetty.modifyServer(server -> door.ifPresent(server::setHandler));
            configure(config, site, guard, registry);
            usePlatformThreads(config);
            Function<RouteTable, Servlet> serving =
                    now -> Javalin.create(fresh -> configure(fresh, now, guard, registry))
                            .javalinServlet();
            latest.ifPresent(sites -> follow(config, new HotReloadFilter(sites, serving)));
        });
        try {
            return new WebServer(javalin.start(listen, port), listen, door);
        } catch (JavalinBindException e) {
            javalin.stop();
            throw new PortInUse(port, e);
        }
    }

    /// Another program listens on the port.
    public static final class PortInUse extends RuntimeException {
        PortInUse(int port, Throwable cause) {
            super(
                    "Port "
                            + port
                            + " is in use, perhaps by another Onsite: stop that program, or choose"
                            + " another port with --port.",
                    cause);
        }
    }

    /// Nothing preempts a virtual thread, and each core has one carrier. So on two cores, two
    /// requests that compute, or wait inside native code, would stop all others. The operating
    /// system shares the cores among platform threads.
    private static void usePlatformThreads(JavalinConfig config) {
        var threads = new QueuedThreadPool(THREADS_MAX, 8);
        threads.setName("request");
        threads.setDaemon(true);
        config.concurrency.useVirtualThreads = false;
        config.jetty.threadPool = threads;
    }

    private static void follow(JavalinConfig config, HotReloadFilter latest) {
        config.jetty.modifyServletContextHandler(
                context -> context.addFilter(latest, "/*", EnumSet.of(DispatcherType.REQUEST)));
    }

    private static void configure(JavalinConfig config, RouteTable site, RequestGuard guard, MeterRegistry registry) {
        ErrorPage errorPage = site.errorPage();
        config.startup.showJavalinBanner = false;
        config.startup.showOldJavalinVersionWarning = false;
        config.startup.startupWatcherEnabled = false;
        config.http.maxRequestSize = RequestBody.FORM_BYTES_MAX;
        var methods = new HttpMethodRules(config);
        config.jetty.modifyHttpConfiguration(http -> http.setSendServerVersion(false));
        var metrics = new HttpMetrics(registry);
        config.routes.before(metrics::before);
        config.routes.before(guard::check);
        config.routes.before(WebServer::refuseMultipart);
        config.routes.wsBeforeUpgrade(guard::checkUpgrade);
        config.jetty.modifyWebSocketServletFactory(factory -> {
            factory.setMaxTextMessageSize(RequestBody.BYTES_MAX);
            factory.setMaxBinaryMessageSize(BINARY_BYTES_MAX);
            factory.setIdleTimeout(IDLE_MAX);
            factory.setMaxOutgoingFrames(UNREAD_MAX);
        });
        site.routes().forEach(each -> each.addTo(config.routes));
        config.routes.exception(
                RefusalException.class, (e, context) -> answer(context, ProblemDetail.of(e), errorPage));
        config.routes.exception(
                HttpResponseException.class, (e, context) -> answer(context, problem(e, context, methods), errorPage));
        config.routes.exception(StoreException.class, (e, context) -> answerStoreFailure(context, e, errorPage));
        config.routes.exception(Exception.class, (e, context) -> answerFailure(context, e, errorPage));
        config.routes.after(metrics::after);
    }

    private static void answerStoreFailure(Context context, StoreException e, ErrorPage errorPage) {
        String detail = String.valueOf(e.getMessage());
        if (e instanceof DiskFullException || e instanceof StoreBusyException) {
            log.warn("{}", detail);
        }
        switch (e) {
            case DiskFullException _ -> answer(context, new ProblemDetail(507, "Disk full", detail), errorPage);
            case StoreBusyException _ -> answer(context, new ProblemDetail(503, "Database busy", detail), errorPage);
            case DatabaseDownException _ -> answer(context, new ProblemDetail(503, "Database down", detail), errorPage);
            case StoreUnusableException _ ->
                answer(context, new ProblemDetail(503, "Onsite can't use your data", detail), errorPage);
            case StoreException _ -> answerFailure(context, e, errorPage);
        }
    }

    private static void answerFailure(Context context, Exception e, ErrorPage errorPage) {
        if (Stream.iterate((Throwable) e, each -> each != null, Throwable::getCause)
                .anyMatch(EofException.class::isInstance)) {
            log.debug("{} {}: the client is gone", context.method(), context.path(), e);
            return;
        }
        log.error("{} {} failed", context.method(), context.path(), e);
        answer(
                context,
                new ProblemDetail(500, "Internal error", "Something went wrong in Onsite. Its log has the details."),
                errorPage);
    }

    /// Our pages never send multipart forms. Refusing them means that no code has to parse them.
    private static void refuseMultipart(Context context) {
        String type = context.contentType();
        if (type != null && type.toLowerCase(Locale.ROOT).startsWith("multipart/")) {
            throw Refusals.malformed(
                    "Multipart request",
                    "Onsite doesn't read multipart requests: send JSON to the API, and forms as"
                            + " application/x-www-form-urlencoded.");
        }
    }

    private static ProblemDetail problem(HttpResponseException e, Context context, HttpMethodRules methods) {
        return switch (e.getStatus()) {
            case 404 -> new ProblemDetail(404, "Not found", "There is nothing at " + context.path() + ".");
            case 405 ->
                new ProblemDetail(
                        405,
                        "Method not allowed",
                        context.path() + " accepts " + methods.allow(context) + ", but not " + context.method() + ".");
            case 413 -> new ProblemDetail(413, "Too much text", RequestBody.tooLarge(RequestBody.FORM_BYTES_MAX));
            default -> new ProblemDetail(e.getStatus(), "Refused", String.valueOf(e.getMessage()));
        };
    }

    private static void answer(Context context, ProblemDetail problem, ErrorPage errorPage) {
        context.status(problem.status());
        if (problem.status() == 503) {
            context.header("Retry-After", "5");
        }
        String accept = context.header("Accept");
        boolean person = accept != null
                && accept.contains("text/html")
                && !context.path().startsWith("/api/");
        if (person) {
            errorPage.show(context, problem);
        } else {
            context.result(problem.json(context.path()).toString()).contentType(ProblemDetail.CONTENT_TYPE);
        }
    }

    public int port() {
        return javalin.port();
    }

    /// Javalin's router, which lists every route.
    public InternalRouter router() {
        return javalin.unsafe.internalRouter;
    }

    /// The server's base URL.
    public String address() {
        return "http://" + (listen.contains(":") ? "[" + listen + "]" : listen) + ":" + port();
    }

    /// The base URL of a server on this machine.
    public static String address(int port) {
        return "http://" + LOOPBACK + ":" + port;
    }

    public AccessToken token() {
        return door.orElseThrow().token();
    }

    /// Whether even the owner's browser has to show the [AccessToken].
    public boolean needsToken() {
        return SocketOwnerLookup.isWsl()
                || !door.orElseThrow().knowsAccounts(new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), port()));
    }

    @Override
    public void close() {
        javalin.stop();
    }
}
