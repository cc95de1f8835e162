package onsite.systems.run;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/// Warms up the JVM before a server opens its port. Each system has one: the constant `WARM_UP` of its [Traffic] class.
///
/// Java loads classes when it first needs them, and compiles what runs often, so the first requests cost many times as
/// much as later ones. We run the server's `main` twice in the same process. The first time, it gets an empty folder
/// and a private port, serves a few hundred requests, and stops. Only the compiled code remains: the real server has
/// its own data, caches and counters.
///
/// The warm-up always uses embedded storage and default options, so it reaches nothing outside.
///
/// @param servers more than one, if servers call each other. Each has a folder of its own
public record WarmUp(int servers, TrafficFactory clients) {
    /// Creates the warm-up's clients. Keep their setup short, because it delays the start.
    public interface TrafficFactory {
        Traffic connect(List<Integer> ports) throws Exception;
    }

    /// A system property for tests that send a few requests: the warm-up would be most of their
    /// time.
    static final String SKIP = "onsite.skipWarmUp";

    /// The shutdown steps of the warm-up's servers. Bound only during a warm-up.
    static final ScopedValue<List<Runnable>> CLOSING = ScopedValue.newInstance();

    /// The first requests load the classes, and Java compiles a method after 200 calls.
    private static final int REQUESTS_MIN = 40;

    private static final int REQUESTS_MAX = 400;
    private static final int CALLERS = 4;

    /// Including the start. On a busy machine, a partly warm server is better than a long wait.
    private static final Duration TIME_MAX = Duration.ofMillis(3_500);

    /// One server, which is enough for most systems.
    public WarmUp(TrafficFactory clients) {
        this(1, clients);
    }

    /// The entry point of a server's process. It warms up, waits for a line on its standard input, and starts the
    /// real server. That way, all servers warm up in parallel and still start in order.
    ///
    /// @param words the server's main class, then its arguments
    public static void main(String[] words) throws Throwable {
        Class<?> server = Class.forName(words[0]);
        String[] arguments = Arrays.copyOfRange(words, 1, words.length);
        var instance = new Instance(arguments);
        try {
            if (!Boolean.getBoolean(SKIP)) {
                of(server).run(server, instance.data().resolve(".warm-up-" + instance.number()));
            }
        } catch (Instance.Refused e) {
            // The real server will say why.
        } catch (Exception e) {
            System.err.println("Couldn't warm up, so the first requests will be slow: " + e);
        }
        int next;
        do {
            next = System.in.read();
        } while (next >= 0 && next != '\n');
        if (next < 0) {
            System.exit(0); // the start was called off
        }
        try {
            start(server, arguments);
        } catch (Exception e) {
            report(e);
            System.exit(1); // even if some of its threads are running already
        }
    }

    private static void report(Exception failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof BindException) {
            System.out.println(Instance.PORT_TAKEN);
        } else {
            failure.printStackTrace();
            String why = cause.getClass().getSimpleName() + ": " + cause.getMessage();
            System.out.println(Instance.FAILED + "A server crashed (" + SystemGuide.oneLine(why) + ").");
        }
    }

    static WarmUp of(Class<?> server) throws ReflectiveOperationException {
        return (WarmUp)
                Class.forName(server.getName() + "Clients").getField("WARM_UP").get(null);
    }

    /// @param folder is deleted before and after
    /// @throws Exception if a server doesn't start, or a request fails
    void run(Class<?> server, Path folder) throws Exception {
        long deadline = System.nanoTime() + TIME_MAX.toNanos();
        ScratchFolders.delete(folder); // the last one may have been killed halfway
        List<Integer> ports = freePorts();
        var closing = new ArrayList<Runnable>();
        try {
            for (int number = 0; number < servers; number++) {
                Path data = Files.createDirectories(folder.resolve(String.valueOf(number)));
                var launch = new LaunchOptions(ports.getFirst(), servers, data, false, Map.of());
                var arguments = Instance.arguments(number, ports, launch).toArray(String[]::new);
                ScopedValue.where(CLOSING, closing).call(() -> start(server, arguments));
            }
            try (Traffic traffic = clients.connect(ports)) {
                send(traffic, deadline);
            }
        } finally {
            closing.forEach(WarmUp::stop);
            ScratchFolders.delete(folder);
        }
    }

    private static void send(Traffic traffic, long deadline) throws InterruptedException, ExecutionException {
        var sent = new AtomicInteger();
        Callable<Boolean> caller = () -> {
            while (sent.getAndIncrement() < (System.nanoTime() < deadline ? REQUESTS_MAX : REQUESTS_MIN)) {
                traffic.request(false);
            }
            return true;
        };
        try (var callers = Executors.newFixedThreadPool(CALLERS)) {
            for (var done : callers.invokeAll(Collections.nCopies(CALLERS, caller))) {
                done.get();
            }
        }
    }

    private static boolean start(Class<?> server, String[] arguments) throws Exception {
        try {
            server.getMethod("main", String[].class).invoke(null, (Object) arguments);
            return true;
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    private static void stop(Runnable part) {
        try {
            part.run();
        } catch (RuntimeException e) {
            // On a busy machine, one step may time out. The others still have to run.
        }
    }

    private List<Integer> freePorts() throws IOException {
        var ports = new ArrayList<Integer>();
        while (ports.size() < servers) {
            try (var socket = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
                if (!ports.contains(socket.getLocalPort())) {
                    ports.add(socket.getLocalPort());
                }
            }
        }
        return ports;
    }
}
