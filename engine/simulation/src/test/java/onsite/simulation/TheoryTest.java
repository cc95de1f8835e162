package onsite.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.simulation.run.ConfidenceInterval;
import onsite.simulation.run.Simulation;
import onsite.simulation.run.SimulationResult;
import onsite.simulation.theory.QueueingFormulas;
import onsite.simulation.theory.QueueingNetworkAnalyzer;
import onsite.simulation.theory.QueueingPrediction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares measurements with closed forms. Every one has to be inside the confidence interval, and
/// the interval has to be narrow.
class TheoryTest {
    private static final int REQUESTS = 400_000;
    private static final double NARROW = 0.16;

    record Case(String name, String design, Function<SimulationResult, ConfidenceInterval> measured, double theory) {
        @Override
        public String toString() {
            return name;
        }
    }

    static List<Case> cases() {
        List<Case> cases = new ArrayList<>();
        for (double busy : new double[] {0.3, 0.5, 0.7, 0.8, 0.9}) {
            cases.add(wait("M/M/1", 1, busy, "exponential 1s", QueueingFormulas.waitMMc(busy, 1, 1)));
            // The latency is exponential, too.
            cases.add(new Case(
                    "p99 of M/M/1, busy " + busy,
                    one(1, busy, "exponential 1s", ""),
                    run -> run.whole().all().latency(99),
                    Math.log(100) / (1 - busy)));
        }
        for (int servers : new int[] {2, 4, 16, 64}) {
            for (double busy : new double[] {0.6, 0.85}) {
                if (servers < 64 || busy > 0.8) {
                    cases.add(wait(
                            "M/M/" + servers,
                            servers,
                            busy,
                            "exponential 1s",
                            QueueingFormulas.waitMMc(busy * servers, 1, servers)));
                }
            }
        }
        cases.addAll(limited());
        cases.add(wait("M/D/1", 1, 0.5, "constant 1s", QueueingFormulas.waitMG1(0.5, 1, 0)));
        cases.add(wait("M/D/1", 1, 0.8, "constant 1s", QueueingFormulas.waitMG1(0.8, 1, 0)));
        cases.add(wait("M/E3/1", 1, 0.7, "erlang 3 1s", QueueingFormulas.waitMG1(0.7, 1, 1 / 3.0)));
        cases.add(wait(
                "M/G/1, lognormal", 1, 0.6, "lognormal 1s 0.8", QueueingFormulas.waitMG1(0.6, 1, Math.expm1(0.64))));
        cases.add(wait("M/H2/1", 1, 0.6, "hyperexponential 1s 4", QueueingFormulas.waitMG1(0.6, 1, 4)));
        cases.addAll(networks());
        for (int calls : new int[] {2, 10, 100}) {
            for (double share : new double[] {0.5, 0.99}) {
                cases.add(slowestOf(calls, share));
            }
        }
        cases.add(lru(8, 2, 1));
        cases.add(lru(8, 4, 0.5));
        cases.add(lru(7, 3, 2));
        cases.add(lru(9, 4, 1));
        return cases;
    }

    private static List<Case> limited() {
        List<Case> cases = new ArrayList<>();
        double[][] each = {{1, 0.8, 5}, {1, 1, 10}, {1, 2, 10}, {4, 0.9, 4}, {4, 1.5, 20}};
        for (double[] numbers : each) {
            int servers = (int) numbers[0];
            int queue = (int) numbers[2];
            var theory = QueueingFormulas.limited(numbers[1] * servers, 1, servers, queue);
            String name = "M/M/%d/%d, busy %s".formatted(servers, servers + queue, numbers[1]);
            String design = one(servers, numbers[1], "exponential 1s", ", queue: " + queue);
            cases.add(new Case(name + ": wait", design, api(), theory.meanWait()));
            cases.add(new Case(
                    name + ": rejected",
                    design,
                    run -> run.whole().component("api").rejectedShare(),
                    theory.rejected()));
        }
        // Erlang B doesn't depend on the distribution.
        cases.add(new Case(
                "M/G/5/5: rejected",
                one(5, 0.8, "lognormal 1s 1", ", queue: 0"),
                run -> run.whole().component("api").rejectedShare(),
                QueueingFormulas.erlangB(4, 5)));
        return cases;
    }

    private static List<Case> networks() {
        String jackson = """
                load: {rate: 0.5/s}
                run: {warmup: 2000s, duration: 600000s}
                entry: a
                components:
                  a: {servers: 1, service: exponential 1s, calls: [{to: b}, {to: c, share: 0.4}]}
                  b: {servers: 2, service: exponential 3s, calls: [{to: c}]}
                  c: {servers: 1, service: exponential 1s}
                """;
        double a = QueueingFormulas.waitMMc(0.5, 1, 1);
        double b = QueueingFormulas.waitMMc(0.5, 3, 2);
        double c = QueueingFormulas.waitMMc(0.7, 1, 1);
        return List.of(
                new Case("Jackson: a", jackson, wait("a"), a),
                new Case("Jackson: b", jackson, wait("b"), b),
                new Case("Jackson: c", jackson, wait("c"), c),
                new Case(
                        "Jackson: latency",
                        jackson,
                        run -> run.whole().all().meanLatency(),
                        a + 1 + b + 3 + 1.4 * (c + 1)),
                closed(5),
                closed(20));
    }

    /// A closed network, by mean value analysis: a request meets the queues of a network with one
    /// user less.
    private static Case closed(int users) {
        double[] service = {1, 0.7};
        double[] queue = {0, 0};
        double latency = 0;
        for (int n = 1; n <= users; n++) {
            double[] time = {service[0] * (1 + queue[0]), service[1] * (1 + queue[1])};
            latency = time[0] + time[1];
            double rate = n / (10 + latency);
            queue = new double[] {rate * time[0], rate * time[1]};
        }
        return new Case(
                "closed network with " + users + " users",
                """
                load: {users: %d, think: exponential 10s}
                run: {warmup: 1000s, duration: 500000s}
                entry: a
                components:
                  a: {servers: 1, service: exponential 1s, calls: [{to: b}]}
                  b: {servers: 1, service: exponential 700ms}
                """.formatted(users),
                run -> run.whole().all().meanLatency(),
                latency);
    }

    private static Case slowestOf(int calls, double share) {
        return new Case(
                "p%.0f of the slowest of %d".formatted(100 * share, calls),
                """
                load: {rate: 100/s}
                run: {warmup: 10s, duration: %ds}
                entry: api
                components:
                  api:
                    servers: 1000
                    service: constant 0s
                    calls: [{to: shard, times: %d, parallel: true}]
                  shard: {servers: 100000, service: exponential 1s}
                """.formatted(20_000 / (calls + 9), calls),
                run -> run.whole().all().latency(100 * share),
                -Math.log(1 - Math.pow(share, 1.0 / calls)));
    }

    /// A miss takes a second, so the mean latency is the share of misses.
    private static Case lru(int keys, int capacity, double skew) {
        double[] popularity = new double[keys];
        double sum = 0;
        for (int i = 0; i < keys; i++) {
            popularity[i] = Math.pow(i + 1, -skew);
            sum += popularity[i];
        }
        for (int i = 0; i < keys; i++) {
            popularity[i] /= sum;
        }
        return new Case(
                "misses of LRU with %d of %d keys, skew %s".formatted(capacity, keys, skew),
                """
                load: {rate: 0.01/s}
                run: {warmup: 10000s, duration: 2000000s}
                entry: cache
                components:
                  cache:
                    servers: 1000
                    service: constant 0s
                    keys: %d
                    capacity: %d
                    skew: %s
                    misses: [{to: db}]
                  db: {servers: 1000, service: constant 1s}
                """.formatted(keys, capacity, skew),
                run -> run.whole().all().meanLatency(),
                1 - hits(popularity, capacity, 0, 0, 1));
    }

    /// King's formula (1971): the cache has the keys that were used last, in some order. Sums up
    /// the chance of each order.
    ///
    /// @param used a bit for each key that is in the cache so far
    /// @param usedShare how popular they are together
    private static double hits(double[] popularity, int left, int used, double usedShare, double chance) {
        if (left == 0) {
            return chance * usedShare;
        }
        double sum = 0;
        for (int i = 0; i < popularity.length; i++) {
            if ((used >> i & 1) == 0) {
                sum += hits(
                        popularity,
                        left - 1,
                        used | 1 << i,
                        usedShare + popularity[i],
                        chance * popularity[i] / (1 - usedShare));
            }
        }
        return sum;
    }

    private static Case wait(String name, int servers, double busy, String service, double theory) {
        return new Case(name + ", busy " + busy, one(servers, busy, service, ""), api(), theory);
    }

    private static Function<SimulationResult, ConfidenceInterval> api() {
        return wait("api");
    }

    private static Function<SimulationResult, ConfidenceInterval> wait(String component) {
        return run -> run.whole().component(component).meanWait();
    }

    /// A single component, with a mean service time of a second.
    private static String one(int servers, double busy, String service, String more) {
        return """
        load: {rate: %s/s}
        run: {warmup: %ds, duration: %ds}
        entry: api
        components:
          api: {servers: %d, service: %s%s}
        """.formatted(
                        busy * servers,
                        REQUESTS / 100 / servers,
                        (busy > 0.85 && busy < 1 ? 4 : 1) * REQUESTS / servers,
                        servers,
                        service,
                        more);
    }

    @ParameterizedTest
    @MethodSource("cases")
    @Tag("slow")
    void measurementAgreesWithTheory(Case each) {
        ConfidenceInterval measured = each.measured.apply(Simulation.run(Designs.read(each.design)));
        assertThat(each.theory).isBetween(measured.low(), measured.high());
        // Relative to a service time, because waits can be arbitrarily short.
        assertThat(measured.high() - measured.low()).isLessThan(2 * NARROW * Math.max(1, each.theory));
    }

    /// Of 200 intervals, 2 should miss the truth. More than 9 would be bad luck once in 25,000
    /// times.
    @Tag("long")
    @Test
    void intervalsMissTheTruthAsRarelyAsTheySay() {
        int missed = 0;
        for (int seed = 1; seed <= 200; seed++) {
            SimulationResult run = Simulation.run(Designs.read("""
                                    load: {rate: 0.7/s}
                                    run: {warmup: 100s, duration: 20000s, seed: %d}
                                    entry: api
                                    components: {api: {servers: 1, service: exponential 1s}}
                                    """.formatted(seed)));
            if (!run.whole().all().meanLatency().contains(1 / 0.3)) {
                missed++;
            }
        }
        assertThat(missed).isLessThan(10);
    }

    @Test
    void formulasAgreeWithTextbooks() {
        assertThat(QueueingFormulas.erlangB(8, 10)).isCloseTo(0.1217, within(1e-4));
        assertThat(QueueingFormulas.erlangC(8, 10)).isCloseTo(0.4092, within(1e-4));
        // M/M/1/3 with equal rates: all four states are equally likely.
        assertThat(QueueingFormulas.limited(1, 1, 1, 2).rejected()).isCloseTo(0.25, within(1e-9));
        assertThat(QueueingFormulas.limited(1, 1, 1, 2).meanWait()).isCloseTo(1, within(1e-9));
    }

    @Test
    void formulasAppearOnlyWhereTheyHold() {
        String design = """
                load: {rate: 900/s}
                entry: api
                components:
                  api: {servers: 10, service: exponential 10ms, queue: 1000, calls: [{to: cache}]}
                  cache: {servers: 1, service: constant 0.2ms, hits: 0.9, misses: [{to: db}]}
                  db: {servers: 4, service: lognormal 25ms 1.0}
                """;
        assertThat(QueueingNetworkAnalyzer.of(Designs.read(design)))
                .hasEntrySatisfying("api", found -> {
                    assertThat(found.model()).isEqualTo("M/M/10");
                    assertThat(found.meanWait()).isCloseTo(QueueingFormulas.waitMMc(900, 0.01, 10), within(1e-9));
                })
                .hasEntrySatisfying("cache", found -> assertThat(found.model()).isEqualTo("M/D/1"))
                .doesNotContainKey("db");
        assertThat(QueueingNetworkAnalyzer.of(Designs.read(design.replace("900/s", "900/s, timeout: 1s"))))
                .isEmpty();
        assertThat(QueueingNetworkAnalyzer.of(Designs.read(design.replace("900/s", "900/s, arrivals: constant"))))
                .isEmpty();
        assertThat(Stream.of(QueueingNetworkAnalyzer.of(Designs.read(design.replace("900/s", "1100/s"))))
                        .flatMap(all -> all.values().stream())
                        .map(QueueingPrediction::model))
                .containsExactly("M/M/10/1010");
    }
}
