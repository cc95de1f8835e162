package onsite.incident.live;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import onsite.catalog.text.ErrorText;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.FeatureFlag;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.ShopConfiguration;
import onsite.incident.drill.ShopScenario;
import onsite.incident.drill.ShopService;
import onsite.incident.drill.ShopSetting;

/// Manages a shop's servers: which ones exist, which release they run, and which get requests.
///
/// Changes run one at a time, and take seconds. [#servers] never waits for them.
final class ServerFleet {
    /// A new server gets requests after it has passed health checks for this long.
    private static final Duration HEALTH_CHECKS = Duration.ofSeconds(2);

    private static final Duration BACKOFF = Duration.ofSeconds(10);

    /// The jar of each release.
    interface Jars {
        Path of(ShopService service, int release);
    }

    private record Running(int release, ServerStatus.State state) {}

    private final SupervisorClient supervisor;
    private final ShopConfiguration configuration;
    private final Jars jars;
    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private final Map<ShopService, Integer> releases = new ConcurrentHashMap<>();
    private final Set<String> takenOut = ConcurrentHashMap.newKeySet();
    private final Map<String, Object> locks = new ConcurrentHashMap<>();

    ServerFleet(SupervisorClient supervisor, ShopConfiguration configuration, Jars jars) {
        this.supervisor = supervisor;
        this.configuration = configuration;
        this.jars = jars;
    }

    /// Starts all servers in parallel.
    void open(ShopScenario scenario) {
        for (ShopService service : ShopService.values()) {
            releases.put(service, scenario.releases().deployed(service));
            int added =
                    Collections.frequency(scenario.before(), new OperatorAction(ActionType.ADD_SERVER, service.id()));
            for (int i = 1; i <= Math.min(service.serversMax(), service.servers() + added); i++) {
                launch(service.server(i));
            }
        }
        for (String name : running.keySet()) {
            supervisor.ask("await", name);
            admit(name);
        }
    }

    int release(ShopService service) {
        return releases.getOrDefault(service, 0);
    }

    List<ServerStatus> servers() {
        return running.entrySet().stream()
                .map(each -> new ServerStatus(
                        each.getKey(),
                        ShopService.of(each.getKey()),
                        each.getValue().release(),
                        each.getValue().state(),
                        configuration.of(each.getKey())))
                .sorted(Comparator.comparing(ServerStatus::service).thenComparing(ServerStatus::name))
                .toList();
    }

    /// @param place a service, or one of its servers
    /// @throws ShopException if there is no such server
    List<String> names(String place) {
        List<String> all = servers().stream().map(ServerStatus::name).toList();
        List<String> names = all.stream()
                .filter(name -> name.equals(place) || name.startsWith(place + "-"))
                .toList();
        if (names.isEmpty()) {
            throw ShopException.refused(
                    "There is no server " + ErrorText.quoted(place) + ": use " + ErrorText.either(all) + ".");
        }
        return names;
    }

    private void launch(String name) {
        int release = release(ShopService.of(name));
        running.put(name, new Running(release, ServerStatus.State.STARTING));
        supervisor.ask(
                "launch",
                name,
                release,
                jars.of(ShopService.of(name), release),
                configuration.value(ShopSetting.MEMORY, name),
                settings(name));
    }

    private String settings(String name) {
        var all = new StringJoiner("&");
        configuration.of(name).forEach((setting, value) -> all.add(setting.id() + "=" + value));
        for (FeatureFlag feature : FeatureFlag.values()) {
            all.add(feature.id() + "=" + configuration.isOn(feature));
        }
        return all.toString();
    }

    /// Pushes the settings and feature flags to every server.
    void configure() {
        running.keySet().forEach(name -> supervisor.ask("configure", name, settings(name)));
        supervisor.ask("sale", configuration.isOn(FeatureFlag.SALE));
    }

    private void admit(String name) {
        boolean serving = !takenOut.contains(name);
        supervisor.ask("route", name, serving);
        mark(name, serving ? ServerStatus.State.SERVING : ServerStatus.State.TAKEN_OUT);
    }

    private void mark(String name, ServerStatus.State state) {
        running.computeIfPresent(name, (_, old) -> new Running(old.release(), state));
    }

    private Object lock(String name) {
        return locks.computeIfAbsent(name, _ -> new Object());
    }

    private boolean is(String name, ServerStatus.State state) {
        Running server = running.get(name);
        return server != null && server.state() == state;
    }

    /// Starts or restarts a server.
    void replace(String name) throws InterruptedException {
        synchronized (lock(name)) {
            mark(name, ServerStatus.State.STARTING);
            supervisor.ask("stop", name);
            launch(name);
            try {
                supervisor.ask("await", name);
            } catch (ShopException e) {
                mark(name, ServerStatus.State.DOWN);
                throw e;
            }
            Thread.sleep(HEALTH_CHECKS);
            admit(name);
        }
    }

    void deploy(ShopService service, int release) throws InterruptedException {
        releases.put(service, release);
        for (String name : names(service.id())) {
            replace(name);
        }
    }

    void takeOut(String name, boolean out) {
        synchronized (lock(name)) {
            if (!(out ? takenOut.add(name) : takenOut.remove(name))) {
                throw ShopException.refused(name + (out ? " is already out." : " hasn't been taken out."));
            }
            if (!is(name, ServerStatus.State.DOWN)) {
                admit(name);
            }
        }
    }

    /// Kills a server, which stays down until it's restarted.
    void kill(String name) {
        supervisor.ask("kill", name);
        mark(name, ServerStatus.State.DOWN);
    }

    /// Restarts a crashed server after a backoff, unless somebody else restarts it first.
    void crashed(String name) throws InterruptedException {
        Running down;
        synchronized (lock(name)) {
            mark(name, ServerStatus.State.DOWN);
            down = running.get(name);
        }
        Thread.sleep(BACKOFF);
        synchronized (lock(name)) {
            if (down != null && is(name, ServerStatus.State.DOWN)) {
                replace(name);
            }
        }
    }
}
