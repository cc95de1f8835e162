package stage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import shop.Form;
import shop.Telemetry;

/// People who look at tea or buy some, a crawler, and the monitor. They come at a fixed rate,
/// however slow the shop is. Once a second, this reports how their requests ended.
final class Customers {
    private static final long SECOND = 1_000;
    private static final int TEAS = 228;
    private static final int GIFT_BOXES = 12;
    private static final int REGULARS = 15;
    private static final long CONFIRMATION_MILLIS = 10_000;
    private static final long STATEMENT_MILLIS = 3_000;

    private record Paid(String order, int cents, long at) {}

    private final Map<String, Integer> dials;
    private final Balancer balancer;
    private final Companies companies;
    private final Administrator administrator;
    private final Telemetry monitor = new Telemetry("monitor", "monitor", "");
    private final Telemetry support = new Telemetry("support", "support", "");
    private final ScheduledExecutorService arrivals = Executors.newSingleThreadScheduledExecutor();
    private final Random random = new Random(1);
    private final AtomicInteger views = new AtomicInteger();
    private final AtomicInteger baskets = new AtomicInteger();
    private final AtomicInteger overcharged = new AtomicInteger();
    private final Collection<Paid> awaitingMail = new ConcurrentLinkedQueue<>();
    private final Collection<Paid> awaitingStatement = new ConcurrentLinkedQueue<>();
    private Map<String, List<Object>> results = new HashMap<>();
    private volatile String monitored = "/categories/20";
    private volatile boolean sale;

    Customers(
            Map<String, Integer> dials,
            Balancer balancer,
            Companies companies,
            Administrator administrator) {
        this.dials = dials;
        this.balancer = balancer;
        this.companies = companies;
        this.administrator = administrator;
    }

    /// Whether the nth of something is among a share of them. That spreads them evenly, so a drill
    /// doesn't depend on luck.
    static boolean isAmong(int n, int percent) {
        return n * 37 % 100 < percent;
    }

    void sale(boolean on) {
        sale = on;
    }

    String monitor(String path) {
        if (path.equals(monitored)) {
            throw new Supervisor.Refusal("The monitor already checks " + path + ".");
        }
        monitored = path;
        return "The monitor now checks " + path + ".";
    }

    String refund() {
        int count = overcharged.getAndSet(0);
        if (count == 0) {
            throw new Supervisor.Refusal("Nobody is waiting for a refund.");
        }
        return "Refunded " + count + (count == 1 ? " customer." : " customers.");
    }

    void come() {
        // The first requests make every server load its classes, so they aren't counted.
        for (int i = 0; i < 2; i++) {
            balancer.send("monitor", monitored + "?account=1", "");
            balancer.send("198.51.100.1", "/orders", "basket=3");
        }
        for (long second = System.currentTimeMillis() / SECOND; ; second++) {
            long left = (second + 1) * SECOND - System.currentTimeMillis();
            if (left > 0) {
                schedule(dials.get("browse"), left, this::browse);
                schedule(dials.get("buy"), left, this::buy);
                schedule(
                        dials.get("crawler"),
                        left,
                        () -> balancer.send("203.0.113.77", "/search?word=oolong", ""));
                schedule(1, left, this::check);
            }
            while (System.currentTimeMillis() < (second + 1) * SECOND) {
                LockSupport.parkUntil((second + 1) * SECOND);
            }
            awaitingMail.removeIf(this::hasReadMail);
            awaitingStatement.removeIf(this::hasReadStatement);
            administrator.reportGauges();
            Supervisor.tell(Map.of("second", second, "results", takeResults()));
        }
    }

    private void schedule(int count, long withinMillis, Runnable request) {
        for (int i = 0; i < count; i++) {
            arrivals.schedule(
                    () -> Supervisor.THREADS.execute(request),
                    random.nextLong(withinMillis),
                    TimeUnit.MILLISECONDS);
        }
    }

    /// @param result milliseconds, or why it failed
    private synchronized void count(String journey, Object result) {
        results.computeIfAbsent(journey, _ -> new ArrayList<>()).add(result);
    }

    private synchronized Map<String, List<Object>> takeResults() {
        var taken = results;
        results = new HashMap<>();
        return taken;
    }

    private Balancer.Answer send(String journey, String client, String path, String form) {
        long began = System.nanoTime();
        Balancer.Answer answer = balancer.send(client, path, form);
        if (answer.status() < 400 || answer.status() == 402) {
            count(journey, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began));
        } else {
            count(
                    journey,
                    answer.status() == 504
                            ? "No answer within 5 seconds"
                            : "HTTP " + answer.status());
        }
        return answer;
    }

    private String address() {
        return "198.51.100." + (1 + random.nextInt(REGULARS));
    }

    /// One in ten searches. The others follow a link, and a third of them are signed in.
    private void browse() {
        int n = views.incrementAndGet();
        String visitor =
                isAmong(n, dials.get("newcomers")) ? "new-" + n : "regular-" + n % REGULARS;
        int category = administrator.product(1 + random.nextInt(TEAS + GIFT_BOXES)).category();
        String page =
                "/categories/"
                        + category
                        + "?visitor="
                        + visitor
                        + (n % 3 == 0 ? "&account=" + n % REGULARS : "");
        send("browse", address(), n % 10 == 0 ? "/search?word=summer" : page, "");
    }

    private void buy() {
        int n = baskets.incrementAndGet();
        List<Integer> basket = List.of(3 + n * 7 % (TEAS - 2));
        if (isAmong(n, dials.get("pairs"))) {
            basket = random.nextBoolean() ? List.of(1, 2) : List.of(2, 1);
        } else if (isAmong(n + 50, dials.get("gifts"))) {
            basket = List.of(TEAS + 1 + n % GIFT_BOXES);
        }
        int before = price(basket);
        String form =
                Form.encode(
                        Map.of(
                                "basket",
                                basket.stream()
                                        .map(String::valueOf)
                                        .collect(Collectors.joining(","))));
        Balancer.Answer answer = send("buy", address(), "/orders", form);
        if (answer.status() == 201) {
            // Nobody complains about a price that changed while they paid.
            var paid =
                    new Paid(
                            Form.decode(answer.body()).getOrDefault("order", ""),
                            Math.max(before, price(basket)),
                            System.currentTimeMillis());
            awaitingMail.add(paid);
            awaitingStatement.add(paid);
        }
    }

    /// As the catalog shows it.
    private int price(List<Integer> basket) {
        return basket.stream()
                .map(administrator::product)
                .mapToInt(tea -> tea.cents() - (sale ? tea.cents() * tea.discount() / 100 : 0))
                .sum();
    }

    private void check() {
        String path = monitored;
        int status = send("check", "monitor", path, "").status();
        if (status >= 400) {
            monitor.error("GET " + path + " answered with status " + status);
        }
    }

    private boolean hasReadMail(Paid paid) {
        boolean came = companies.takeMail(paid.order());
        boolean late = System.currentTimeMillis() - paid.at() > CONFIRMATION_MILLIS;
        if (came || late) {
            count("confirmation", came ? 0 : "No confirmation within 10 seconds");
        }
        return came || late;
    }

    private boolean hasReadStatement(Paid paid) {
        if (System.currentTimeMillis() - paid.at() < STATEMENT_MILLIS) {
            return false;
        }
        List<Integer> charges = companies.takeCharges(paid.order());
        int cents = charges.stream().mapToInt(Integer::intValue).sum();
        if (charges.size() > 1) {
            overcharged.incrementAndGet();
            count("statement", "Charged more than once");
            support.warn("A customer writes: I see more than one charge for order " + paid.order());
        } else if (cents > paid.cents()) {
            overcharged.incrementAndGet();
            count("statement", "Charged more than the price on the page");
            support.warn(
                    "A customer writes: order %s cost %d cents on the page, but you charged %d"
                            .formatted(paid.order(), paid.cents(), cents));
        } else {
            count("statement", 0);
        }
        return true;
    }
}
