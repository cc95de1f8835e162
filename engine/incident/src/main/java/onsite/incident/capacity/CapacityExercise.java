package onsite.incident.capacity;

import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.exercise.KebabCaseEnum;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.AlertRule;
import onsite.incident.drill.ChangeLogEntry;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.ReleasePatch;
import onsite.incident.drill.ShopScenario;
import onsite.incident.drill.ShopService;
import onsite.incident.drill.UserJourney;

/// A capacity exercise.
public enum CapacityExercise implements KebabCaseEnum {
    HOW_MANY_CUSTOMERS(
            "How many customers can we take?",
            "Sales grow every month. When does checkout break?",
            "Find the highest load at which 99% of checkouts take at most a second. On an average day, we get 3 checkouts a second, and on Saturdays three times that. Sales grow by 6% a month. In how many months do we miss the objective on a Saturday?"),
    THIRD_SERVER(
            "Does a third server help?",
            "What do more servers buy you?",
            "Each orders server has 3 threads, and payments has one server with 4. An orders thread waits for payments, and a payments thread waits for the bank, which takes 200 ms. Everything else takes a few milliseconds. Predict how many checkouts a second the shop can complete."),
    SMALLEST_POOL(
            "How small can the pool be?",
            "Is your pool still large enough when a server dies?",
            "Two orders servers share 16 checkouts a second, and each has its own pool of database connections. Choose the smallest pool with which 99% of checkouts still take at most a second after one of the servers has died.");

    static final int BANK_MILLIS = 200;
    static final int SATURDAY = 9;
    static final double GROWTH = 1.06;
    static final int POOL_LOAD = 16;

    private static final int USUAL_CONNECTIONS = 8;
    private static final String CHARGE = "payments.post(\"/charges\", fields)";

    /// The shop's configuration for one run.
    ///
    /// @param load checkouts per second
    /// @param servers the number of orders servers that get requests
    /// @param connections each server's pool size
    public record Setup(int load, int servers, int connections) {}

    /// An integer input field.
    public record Field(String name, String label, int least, int most) {}

    private final String title;
    private final String question;
    private final String task;

    CapacityExercise(String title, String question, String task) {
        this.title = title;
        this.question = question;
        this.task = task;
    }

    public String title() {
        return title;
    }

    public String question() {
        return question;
    }

    public String task() {
        return task;
    }

    /// Returns the parameter that candidates vary in their own runs; empty if they have to predict.
    public Optional<Field> knob() {
        return switch (this) {
            case HOW_MANY_CUSTOMERS -> Optional.of(new Field("value", "Checkouts a second", 1, 40));
            case THIRD_SERVER -> Optional.empty();
            case SMALLEST_POOL -> Optional.of(new Field("value", "Connections in each pool", 1, 16));
        };
    }

    /// Returns the setup for a candidate's own run, with this value for [#knob].
    public Setup trial(int value) {
        return this == SMALLEST_POOL ? new Setup(POOL_LOAD, 2, value) : new Setup(value, 2, USUAL_CONNECTIONS);
    }

    public List<Field> answers() {
        return switch (this) {
            case HOW_MANY_CUSTOMERS ->
                List.of(
                        new Field("load", "Highest load, checkouts a second", 1, 40),
                        new Field("months", "Months until it breaks", 0, 120));
            case THIRD_SERVER ->
                List.of(
                        new Field("one", "With one orders server", 1, 999),
                        new Field("two", "With two", 1, 999),
                        new Field("three", "With three", 1, 999));
            case SMALLEST_POOL -> List.of(new Field("pool", "Smallest pool", 1, 16));
        };
    }

    /// The runs that check an answer.
    ///
    /// @param answer a number for each of [#answers]
    public List<Setup> checks(List<Integer> answer) {
        int first = answer.getFirst();
        return switch (this) {
            case HOW_MANY_CUSTOMERS -> List.of(trial(first), trial(Math.ceilDiv(first * 5, 4)));
            // Slightly above each setup's capacity, so that no client times out.
            case THIRD_SERVER ->
                List.of(
                        new Setup(17, 1, USUAL_CONNECTIONS),
                        new Setup(23, 2, USUAL_CONNECTIONS),
                        new Setup(23, 3, USUAL_CONNECTIONS));
            case SMALLEST_POOL ->
                IntStream.of(first, first - 1)
                        .filter(pool -> pool > 0)
                        .mapToObj(pool -> new Setup(POOL_LOAD, 1, pool))
                        .toList();
        };
    }

    /// Returns the theoretical maximum of checkouts per second, counting only the wait for the bank.
    double capacity(Setup setup) {
        int slots = Math.min(paymentsThreads(), setup.servers() * ordersThreads());
        int pools = this == SMALLEST_POOL ? setup.servers() * setup.connections() : slots;
        return Math.min(slots, pools) * 1000.0 / BANK_MILLIS;
    }

    int ordersThreads() {
        return this == THIRD_SERVER ? 3 : 24;
    }

    int paymentsThreads() {
        return this == SMALLEST_POOL ? 24 : 4;
    }

    public ShopScenario scenario() {
        List<OperatorAction> setup = new ArrayList<>();
        setup.add(new OperatorAction(ActionType.SET, "threads of orders", ordersThreads()));
        setup.add(new OperatorAction(ActionType.SET, "threads of payments", paymentsThreads()));
        if (this == THIRD_SERVER) {
            setup.add(new OperatorAction(ActionType.ADD_SERVER, "orders"));
        }
        return new ShopScenario(
                LocalTime.of(11, 0),
                new AlertRule(UserJourney.BUY, 100, 10),
                setup,
                List.of(),
                this == SMALLEST_POOL ? List.of(holdingAConnection()) : List.of());
    }

    /// Returns a release that holds a database connection during the payment, like code that wraps a whole checkout
    /// in a transaction.
    private static ChangeLogEntry holdingAConnection() {
        var edit = new ReleasePatch("var charge = " + CHARGE + ";", "var charge = database.with(_ -> " + CHARGE + ");");
        var release =
                new ChangeLogEntry.Release(ShopService.ORDERS, 42, "Orders.java", List.of(edit), Optional.empty());
        return new ChangeLogEntry(
                Optional.of(release),
                Optional.empty(),
                Optional.of("2 months"),
                "Mara",
                "Keep a connection during the payment",
                0);
    }

    /// The same shop as a file for the simulator.
    public String architecture(Setup setup) {
        boolean pooled = this == SMALLEST_POOL;
        return """
        load: {rate: %d/s, arrivals: constant}
        entry: orders
        run: {warmup: 3s, duration: 20s}
        components:
          orders: {servers: %d, service: constant 4ms, blocking: true, calls: [%s]}
        %s  payments: {servers: %d, service: constant 2ms, blocking: true, calls: [bank]}
          bank: {servers: 1000, service: constant %dms}
        """.formatted(
                        setup.load(),
                        setup.servers() * ordersThreads(),
                        pooled ? "pool" : "payments",
                        pooled
                                ? "  pool: {kind: pool, servers: "
                                        + setup.servers() * setup.connections()
                                        + ", blocking: true, calls: [payments]}\n"
                                : "",
                        paymentsThreads(),
                        BANK_MILLIS);
    }
}
