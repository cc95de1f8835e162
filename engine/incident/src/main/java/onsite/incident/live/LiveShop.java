package onsite.incident.live;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.AlertRule;
import onsite.incident.drill.ChangeLogEntry;
import onsite.incident.drill.EnvironmentParameter;
import onsite.incident.drill.Evidence;
import onsite.incident.drill.EvidencePattern;
import onsite.incident.drill.FeatureFlag;
import onsite.incident.drill.IncidentSignal;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.PerSecondTraffic;
import onsite.incident.drill.ReleaseSources;
import onsite.incident.drill.ScriptedEvent;
import onsite.incident.drill.ShopConfiguration;
import onsite.incident.drill.ShopScenario;
import onsite.runner.sandbox.BuildFolder;

/// A running shop with simulated customers. [ShopLauncher#start] starts one. Thread-safe.
///
/// It stops when it's closed, when Onsite's process ends, or after two hours.
public final class LiveShop implements AutoCloseable {
    private static final Duration CALM_WITHIN = Duration.ofMinutes(1);
    private static final int MINUTES_PER_DAY = 24 * 60;

    /// The first second in which a clue was visible, and the evidence that matched.
    public record Sighting(int second, Evidence evidence, Evidence.Fact fact) {}

    private final ShopScenario scenario;
    private final SupervisorClient supervisor;
    private final Path folder;
    private final ZoneOffset zone;
    private final TrafficRecorder results = new TrafficRecorder();
    private final TelemetryAggregator observations = new TelemetryAggregator();
    private final LogFiles files;
    private final ShopConfiguration configuration;
    private final ServerFleet fleet;
    private final ActionExecutor operator;
    private final ShopTelemetry telemetry;

    private final Map<EvidencePattern, Sighting> sightings = new ConcurrentHashMap<>();
    private final List<String> mishaps = new CopyOnWriteArrayList<>();
    private final ReentrantLock acting = new ReentrantLock(true);
    private final ExecutorService background = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("shop-", 1).factory());

    LiveShop(ShopScenario scenario, SupervisorClient supervisor, ServerFleet.Jars jars, Path folder, ZoneOffset zone) {
        this.scenario = scenario;
        this.supervisor = supervisor;
        this.folder = folder;
        this.zone = zone;
        files = new LogFiles(folder);
        configuration = new ShopConfiguration(scenario.before());
        fleet = new ServerFleet(supervisor, configuration, jars);
        operator = new ActionExecutor(supervisor, fleet, configuration, scenario.releases());
        var history = new ShopChangeLog(scenario, fleet);
        telemetry =
                new ShopTelemetry(supervisor, results, observations, files, fleet, () -> history.at(now(), clock(0)));
    }

    /// Returns the time zone in which the current time equals the drill's start time.
    static ZoneOffset zone(LocalTime clock, Instant now) {
        long minutes = ChronoUnit.MINUTES.between(
                LocalTime.ofInstant(now, ZoneOffset.UTC).truncatedTo(ChronoUnit.MINUTES), clock);
        int half = MINUTES_PER_DAY / 2;
        return ZoneOffset.ofTotalSeconds(60 * (Math.floorMod(minutes + half, MINUTES_PER_DAY) - half));
    }

    /// Starts the shop, and returns once all servers are up and traffic has begun.
    void open() {
        supervisor.listen(this::heard);
        supervisor.ask(
                "create",
                ReleaseSources.resource("shop/shop.sql"),
                scenario.world().stream().anyMatch(ScriptedEvent::certificateExpires));
        scenario.before().stream()
                .filter(each -> each.verb() == ActionType.RUN)
                .forEach(each -> supervisor.ask("prepare", each.target()));
        for (ChangeLogEntry change : scenario.changes().reversed()) {
            change.release()
                    .flatMap(ChangeLogEntry.Release::migration)
                    .ifPresent(sql -> supervisor.ask("migrate", change.id(), sql));
        }
        fleet.open(scenario);
        fleet.configure();
        Stream.of(EnvironmentParameter.values()).forEach(dial -> setEnvironment(dial, dial.defaultValue()));
        scenario.world().stream().filter(event -> event.at() == 0).forEach(this::happen);
        supervisor.ask("open");
    }

    /// Starts the shift after five healthy seconds, because a cold or starved JVM looks like an incident.
    void begin(List<IncidentSignal> signals) throws InterruptedException {
        if (!results.await(TrafficRecorder.CALM_SECONDS, CALM_WITHIN)) {
            throw new ShopException(
                    ShopException.Reason.BUSY,
                    "The shop didn't run smoothly for five seconds in a row, so this computer is probably too busy for a drill.");
        }
        scenario.world().stream()
                .filter(event -> event.at() > 0)
                .forEach(event -> later(() -> {
                    awaitSecond(event.at());
                    happen(event);
                }));
        later(() ->
                watch(signals.stream().flatMap(signal -> signal.when().stream()).toList()));
    }

    private interface Task {
        void run() throws InterruptedException;
    }

    private void later(Task task) {
        try {
            background.execute(() -> {
                try {
                    task.run();
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                } catch (ShopException e) {
                    if (isRunning()) {
                        mishaps.add(e.sentence());
                    }
                }
            });
        } catch (RejectedExecutionException _) {
            // The shop has closed.
        }
    }

    private void heard(TelemetryLine line, String text) throws IOException {
        if (line.json().has("results")) {
            results.add(line.json());
            files.flush();
        } else if (line.json().has("crashed")) {
            later(() -> fleet.crashed(fleet.names(line.text("crashed")).getFirst()));
        } else if (files.append(line.server(), text)) {
            observations.add(line);
        }
    }

    private void happen(ScriptedEvent event) {
        event.dials().forEach(this::setEnvironment);
        event.job().ifPresent(job -> supervisor.ask("job", job.name(), job.sql(), job.times(), job.transaction()));
        if (event.certificateExpires()) {
            supervisor.ask("expire");
        }
        event.action().ifPresent(action -> later(() -> act(action)));
    }

    private void watch(List<EvidencePattern> clues) throws InterruptedException {
        while (!sightings.keySet().containsAll(clues)) {
            int second = now();
            for (EvidencePattern clue : clues) {
                if (!sightings.containsKey(clue)) {
                    for (Evidence evidence : telemetry.visible(clue.kind())) {
                        clue.foundIn(evidence)
                                .ifPresent(fact -> sightings.putIfAbsent(clue, new Sighting(second, evidence, fact)));
                    }
                }
            }
            awaitSecond(second + 1);
        }
    }

    /// Returns the elapsed seconds of the shift: 5 when [ShopLauncher#start] returns.
    public int now() {
        return results.now();
    }

    /// The time of day in the shop, as in its logs.
    public LocalTime clock(int second) {
        return LocalTime.ofInstant(Instant.ofEpochSecond(results.window().from() + second), zone);
    }

    /// Waits until [#now] has reached this second.
    ///
    /// @throws ShopException if the shop ends first
    public void awaitSecond(int second) throws InterruptedException {
        while (!results.await(second, Duration.ofSeconds(1))) {
            if (!isRunning()) {
                throw ShopException.broken("The shop has stopped.");
            }
        }
    }

    /// Returns the customers' request results for every second so far.
    public List<PerSecondTraffic> seconds() {
        return results.seconds();
    }

    /// Returns every firing of the alert so far.
    public List<AlertRule.Page> pages() {
        return scenario.alert().pages(seconds());
    }

    public ShopTelemetry telemetry() {
        return telemetry;
    }

    /// Returns the folder with each server's log, such as `orders-1.jsonl`, and `data/shop.db`.
    public Path folder() {
        return folder;
    }

    /// Returns the first second in which a signal was visible. A dump or a query result counts only once somebody
    /// has requested it.
    public Optional<Integer> visibleSince(IncidentSignal signal) {
        return signal.when().stream()
                .flatMap(clue -> sighting(clue).stream())
                .map(Sighting::second)
                .min(Integer::compare);
    }

    public Optional<Sighting> sighting(EvidencePattern clue) {
        return Optional.ofNullable(sightings.get(clue));
    }

    /// Returns a verb's current targets; empty if it takes free text or no argument.
    public List<String> choices(ActionType verb) {
        Stream<String> more = switch (verb.target()) {
            case SERVER, SERVICE_OR_SERVER -> fleet.servers().stream().map(ServerStatus::name);
            case CLIENT ->
                telemetry.clients().stream()
                        .map(ClientTraffic::address)
                        .filter(address -> address.contains("."))
                        .sorted();
            default -> Stream.empty();
        };
        return Stream.concat(verb.target().choices().stream(), more).toList();
    }

    public boolean isOn(FeatureFlag feature) {
        return configuration.isOn(feature);
    }

    /// Performs an action and blocks until it's done, about three seconds per restarted server. Actions run one at
    /// a time.
    ///
    /// @return a confirmation message, or the rows of a SQL query
    /// @throws ShopException if the action isn't possible now
    public String act(OperatorAction action) throws InterruptedException {
        if (action.changesNothing()) {
            return telemetry.query(action.target()).text();
        }
        acting.lockInterruptibly();
        try {
            return operator.act(action);
        } finally {
            acting.unlock();
        }
    }

    /// Changes the shop's environment, such as the request rate.
    public void setEnvironment(EnvironmentParameter dial, int value) {
        if (value < 0 || value > dial.most()) {
            throw ShopException.refused("Set %s to a number from 0 to %d.".formatted(dial.id(), dial.most()));
        }
        supervisor.ask("turn", dial.id(), value);
    }

    /// Kills a server as a power failure would. It stays down until it's restarted.
    public void kill(String server) {
        fleet.kill(fleet.names(server).getFirst());
    }

    /// Returns the errors from background tasks, such as scripted events that failed.
    public List<String> backgroundErrors() {
        return List.copyOf(mishaps);
    }

    public boolean isRunning() {
        return supervisor.isRunning();
    }

    /// Returns the sandbox's total CPU time so far. Call it before closing.
    public Duration cpu() {
        return supervisor.cpu();
    }

    /// Stops every process, and deletes the database. Keeps the log files.
    @Override
    public void close() {
        supervisor.close();
        background.shutdownNow();
        try {
            files.close();
        } catch (IOException _) {
            // Only the last lines are lost.
        }
        BuildFolder.discard(folder.resolve(ShopLauncher.DATA));
    }
}
