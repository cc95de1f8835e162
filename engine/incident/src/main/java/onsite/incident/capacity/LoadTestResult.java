package onsite.incident.capacity;

import java.util.List;
import java.util.Objects;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.EnvironmentParameter;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.PerSecondTraffic;
import onsite.incident.drill.RequestStats;
import onsite.incident.drill.ShopService;
import onsite.incident.drill.ShopSetting;
import onsite.incident.drill.UserJourney;
import onsite.incident.live.LiveShop;
import onsite.incident.live.ServerStatus;
import onsite.incident.shift.ShiftEvent;

/// The results of one load test of the shop.
///
/// @param answered checkouts that got a response during the run
/// @param missed checkouts that failed, or took over a second
/// @param median milliseconds, as is `p99`
/// @param gauges averages over the run
/// @param charged checkouts that payments completed, even if the customer had given up by then
public record LoadTestResult(
        CapacityExercise.Setup setup,
        int answered,
        int failed,
        int missed,
        int median,
        int p99,
        Gauges gauges,
        int charged) {

    public static final int SECONDS = 20;

    private static final int OBJECTIVE_MILLIS = 1_000;

    /// The fraction of its theoretical capacity that an overloaded shop reaches, unless it's starved of CPU.
    private static final double EFFICIENCY = 0.88;

    private static final int RISING_SECONDS = 3;
    private static final int DRAINING_SECONDS_MAX = 40;

    /// Averages in tenths, summed over the servers.
    ///
    /// @param paying busy threads in payments
    /// @param connections database connections in use in orders
    /// @param waiting threads in orders waiting for a connection
    public record Gauges(int paying, int connections, int waiting) {}

    public boolean meetsObjective() {
        return answered > 0 && missed * 100 <= answered + failed;
    }

    /// Whether the run missed the objective despite spare threads and connections. Then the host was the
    /// bottleneck, and the run is inconclusive.
    public boolean isDisturbed(CapacityExercise exercise) {
        return !meetsObjective() && throughput() < EFFICIENCY * exercise.capacity(setup);
    }

    /// Checkouts per second that payments completed.
    public double throughput() {
        return (double) charged / SECONDS;
    }

    /// Runs one load test. Takes about half a minute, and leaves the shop nearly idle.
    public static LoadTestResult take(LiveShop shop, CapacityExercise.Setup setup) throws InterruptedException {
        prepare(shop, setup);
        shop.setEnvironment(EnvironmentParameter.BUY, setup.load());
        int from = shop.now() + RISING_SECONDS;
        int to = from + SECONDS;
        shop.awaitSecond(to);
        shop.setEnvironment(EnvironmentParameter.BUY, 1);
        RequestStats buy = PerSecondTraffic.sum(shop.seconds(), UserJourney.BUY, from, to);
        var gauges = new Gauges(
                tenths(shop, "payments", "http.server.active_requests", from),
                tenths(shop, "orders", "db.client.connection.used", from),
                tenths(shop, "orders", "db.client.connection.pending_requests", from));
        int late = (int) buy.millis().stream()
                .filter(millis -> millis > OBJECTIVE_MILLIS)
                .count();
        int charged = shop.telemetry().routes().stream()
                .filter(route -> route.service().equals(ShopService.PAYMENTS.id()))
                .flatMap(route -> route.requests().stream().skip(from).limit(SECONDS))
                .mapToInt(Integer::intValue)
                .sum();
        return new LoadTestResult(
                setup,
                buy.millis().size(),
                buy.failed(),
                buy.failed() + late,
                buy.percentileMillis(50),
                buy.percentileMillis(99),
                gauges,
                charged);
    }

    private static void prepare(LiveShop shop, CapacityExercise.Setup setup) throws InterruptedException {
        shop.setEnvironment(EnvironmentParameter.BANK, CapacityExercise.BANK_MILLIS);
        List<ServerStatus> orders = shop.telemetry().servers().stream()
                .filter(server -> server.service() == ShopService.ORDERS)
                .toList();
        if (!Objects.equals(orders.getFirst().settings().get(ShopSetting.CONNECTIONS), setup.connections())) {
            shop.act(new OperatorAction(ActionType.SET, "connections of orders", setup.connections()));
        }
        for (int i = 0; i < orders.size(); i++) {
            boolean wanted = i < setup.servers();
            if (wanted != (orders.get(i).state() == ServerStatus.State.SERVING)) {
                shop.act(new OperatorAction(
                        wanted ? ActionType.PUT_BACK : ActionType.TAKE_OUT,
                        orders.get(i).name()));
            }
        }
        int latest = shop.now() + DRAINING_SECONDS_MAX;
        while (shop.now() < latest && hasBacklog(shop)) {
            shop.awaitSecond(shop.now() + 1);
        }
    }

    /// Whether requests from the previous run are still draining.
    private static boolean hasBacklog(LiveShop shop) {
        RequestStats recent = PerSecondTraffic.sum(shop.seconds(), UserJourney.BUY, shop.now() - 2, shop.now());
        return recent.all() == 0
                || recent.all() > 8
                || recent.failed() > 0
                || recent.percentileMillis(100) > 2 * CapacityExercise.BANK_MILLIS;
    }

    private static int tenths(LiveShop shop, String service, String name, int from) {
        double sum = shop.telemetry().gauges().stream()
                .filter(gauge ->
                        gauge.server().startsWith(service) && gauge.name().equals(name))
                .mapToDouble(gauge -> gauge.values().stream()
                        .skip(from)
                        .limit(SECONDS)
                        .filter(value -> !value.isNaN())
                        .mapToDouble(Double::doubleValue)
                        .average()
                        .orElse(0))
                .sum();
        return (int) Math.round(10 * sum);
    }

    public ShiftEvent.Run toEvent(int second) {
        return new ShiftEvent.Run(
                second,
                setup.load(),
                setup.servers(),
                setup.connections(),
                answered,
                failed,
                missed,
                median,
                p99,
                gauges.paying(),
                gauges.connections(),
                gauges.waiting(),
                charged);
    }

    public static LoadTestResult of(ShiftEvent.Run run) {
        return new LoadTestResult(
                new CapacityExercise.Setup(run.load(), run.servers(), run.pool()),
                run.answered(),
                run.failed(),
                run.missed(),
                run.median(),
                run.p99(),
                new Gauges(run.paying(), run.connections(), run.waiting()),
                run.charged());
    }
}
