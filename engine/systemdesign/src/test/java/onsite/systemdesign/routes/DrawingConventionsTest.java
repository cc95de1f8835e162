package onsite.systemdesign.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.SplittableRandom;
import onsite.exercise.interview.Level;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.OfferedLoad;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.ReferenceDesign;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.DesignSimulator;
import onsite.systemdesign.session.DesignSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DrawingConventionsTest {
    private static final DesignInterview PAYMENTS = Candidate.interview("payment-processing");
    private static final ScaleParameters SCALE = PAYMENTS.scale(Level.JUNIOR);

    private static final String PULLED = """
            api: {kind: service, machines: 2, calls: [db]}, db: {kind: database, machines: 2},
            relay: {%s, calls: [db, queue]}, queue: {product: sqs},
            worker: {kind: worker, machines: 2, calls: [queue, bank, db]}, bank: {product: stripe}""";

    private static String text(String components) {
        return "{components: {" + components + "}}";
    }

    private static CandidateDesign read(String components) {
        return ReferenceDesign.read(text(components), PAYMENTS, SCALE);
    }

    private static void assertCallsPerRequest(CandidateDesign design, String type, String part, double calls) {
        assertThat(OfferedLoad.of(design.architecture(), type).rate(part)
                        / PAYMENTS.rates(SCALE).getOrDefault(type, 0.0))
                .as("%s at %s", type, part)
                .isCloseTo(calls, within(1e-9));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kind: worker, machines: 2", "kind: scheduler, every: 1s"})
    void aRelayPollsTheOutboxAndAWorkerPullsFromTheQueue(String relay) {
        CandidateDesign design = read(PULLED.formatted(relay));

        assertThat(design.unmet()).isEmpty();
        assertCallsPerRequest(design, "pay", "bank", 1);
        assertCallsPerRequest(design, "pay", "db", 2);
        assertCallsPerRequest(design, "lookup", "queue", 0);
        assertThat(design.remarks()).contains("Worker consumes from Queue.");
    }

    @Test
    void anInterviewReadsItsDrawingByTheConventions() {
        DesignSession session = new Candidate("payment-processing")
                .draws(text(PULLED.formatted("kind: worker, machines: 2")))
                .now();

        assertThat(session.design().drawn((_, _) -> {}).orElseThrow().broken()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "note: usual, 0.1, 500",
        "assume: {hits: 95%}, 0.05, 1000",
        "assume: {hits: 99.9%}, 0.05, 1000",
        "assume: {hits: 50%}, 0.5, 500",
        "assume: {hits: 100%}, 1, 500"
    })
    void aCacheBesideADatabaseTakesItsReadsAndOptimismCostsMoney(String settings, double misses, double dollars) {
        CandidateDesign design = read(
                "api: {kind: service, machines: 2, calls: [db, cache]}, db: {kind: database, machines: 2}, cache: {kind: cache, machines: 2, %s}"
                        .formatted(settings));

        assertCallsPerRequest(design, "lookup", "db", misses);
        assertCallsPerRequest(design, "pay", "db", 1);
        assertThat(design.architecture().component("cache").cost()).contains(dollars);
        assertThat(design.assumptions("cache")).contains("takes 0.2 ms");
    }

    @Test
    void nobodyCanAssumeAFasterThirdParty() {
        CandidateDesign design =
                read("api: {kind: service, machines: 2, calls: [bank]}, bank: {product: stripe, assume: {takes: 1ms}}");

        assertThat(design.architecture().component("bank").service())
                .isEqualTo(PAYMENTS.speeds().service(ComponentKind.EXTERNAL));
        assertThat(design.remarks()).anyMatch(remark -> remark.contains("too optimistic"));
    }

    @Test
    void aLoadBalancerPicksOneCopyAndDataFlowsToItsReader() {
        CandidateDesign design = read("""
                lb: {product: elb, calls: [Web 1, Web 2]}, Web 1: {kind: service, machines: 1},
                Web 2: {kind: service, machines: 1}, db: {product: dynamodb, calls: [Web 1, Web 2]}""");

        assertCallsPerRequest(design, "lookup", "Web 1", 0.5);
        assertCallsPerRequest(design, "lookup", "db", 1);
    }

    @Test
    void anUnsimulatedPartCostsNothingAndMeetsNoRequirement() {
        CandidateDesign design = read(
                "api: {kind: service, machines: 2, calls: [db]}, db: {kind: database, simulated: false}, Consul: {product: consul}");

        assertThat(design.cost()).isEqualTo(150);
        assertThat(design.idle()).isEmpty();
        assertThat(design.unmet()).containsAll(PAYMENTS.needs());
        assertThat(design.remarks()).contains("Consul isn't simulated.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "product: dynamodb | true",
                "product: mysql, replicas: 1 | true",
                "product: mysql, shards: 100 | false"
            })
    void aLostMachineNeedsAReplicaUnlessTheServiceIsManaged(String database, boolean survives) {
        var simulator = new DesignSimulator(
                PAYMENTS, SCALE, read("api: {kind: service, machines: 2, calls: [db]}, db: {" + database + "}"));

        assertThat(simulator.lostMachine(simulator.peak()).isEmpty()).isEqualTo(survives);
    }

    @Test
    void anyDrawingCanBeRead() {
        List<String> names = List.of("a", "b", "c", "d", "e", "f");
        List<String> options = List.of("", "", "wait: false", "for: pay", "for: lookup", "timeout: 1s, fallback: b");
        List<String> kinds = List.of(
                "service", "service", "database", "cache", "queue", "worker", "scheduler", "external", "cdn", "other");
        for (int seed = 0; seed < 200; seed++) {
            var random = new SplittableRandom(seed);
            var parts = new StringBuilder();
            for (String name : names) {
                List<String> calls = names.stream()
                        .filter(_ -> random.nextInt(3) == 0)
                        .map(to -> "{to: %s, %s}".formatted(to, options.get(random.nextInt(options.size()))))
                        .toList();
                parts.append("%s: {kind: %s, machines: 2, calls: %s},"
                        .formatted(name, kinds.get(random.nextInt(kinds.size())), calls));
            }
            Architecture design = read(parts.toString()).architecture();
            design.components()
                    .forEach((name, part) -> part.onwardCalls()
                            .forEach(call -> assertThat(CandidateDesign.reachable(design, call.to()))
                                    .as("%s in %s", name, parts)
                                    .doesNotContain(part)));
        }
    }

    @ParameterizedTest
    @CsvSource({"10s, true", "1h, false"})
    void aScheduledBulkCopyCountsIfItsFrequentEnough(String every, boolean works) {
        DesignInterview clicks = Candidate.interview("ad-clicks");
        CandidateDesign design = ReferenceDesign.read(text("""
            api: {kind: service, machines: 9, calls: [{to: raw, for: click}, {to: olap, for: report}]},
            raw: {kind: database, machines: 8}, olap: {kind: database, machines: 2},
            rollup: {kind: scheduler, every: %s, calls: [raw, olap]}""".formatted(every)), clicks, clicks.scale(Level.SENIOR));

        assertThat(design.broken().isEmpty()).isEqualTo(works);
        assertThat(OfferedLoad.of(design.architecture(), "click").rate("olap")).isZero();
    }

    @Test
    void plainArrowsAroundAQueueMeanWhatEngineersExpect() {
        CandidateDesign design = read("""
            api: {kind: service, machines: 2, calls: [db, kafka]}, db: {kind: database, machines: 2},
            kafka: {kind: queue, machines: 2, calls: [Worker 1, Worker N, DLQ, lake]}, DLQ: {product: sqs},
            Worker 1: {kind: worker, machines: 2, calls: [bank]}, Worker N: {kind: worker, machines: 2, calls: [bank]},
            bank: {kind: external}, lake: {kind: storage, calls: [spark]}, spark: {kind: worker, machines: 2}""");

        assertThat(design.unmet()).isEmpty();
        assertThat(design.idle()).isEmpty();
        assertThat(design.architecture().component("kafka").allCalls())
                .isNotEmpty()
                .noneMatch(call -> call.waits());
        assertCallsPerRequest(design, "lookup", "kafka", 0);
        assertCallsPerRequest(design, "pay", "bank", 1);
        List.of("DLQ", "lake", "spark").forEach(part -> assertCallsPerRequest(design, "pay", part, 0));
    }

    @Test
    void aGatewaySkipsOtherFeaturesButNotAuthentication() {
        CandidateDesign design = read("""
            gateway: {kind: service, machines: 2, calls: [auth, {to: payments, for: [pay, lookup]}, refunds]},
            auth: {kind: service, machines: 2}, payments: {kind: service, machines: 2}, refunds: {kind: service, machines: 2}""");

        assertCallsPerRequest(design, "pay", "auth", 1);
        assertCallsPerRequest(design, "pay", "refunds", 0);
    }

    @Test
    void repliesAndCacheFillsArentMoreCalls() {
        CandidateDesign design = read("""
            api: {kind: service, machines: 2, calls: [cache, cache]},
            cache: {kind: cache, machines: 2, calls: [api, db]}, db: {kind: database, machines: 2, calls: [api]}""");

        assertCallsPerRequest(design, "pay", "api", 1);
        assertCallsPerRequest(design, "lookup", "db", 0.1);
    }

    @Test
    void aFanOutServiceCountsAsWorkersButThePostingServiceDoesnt() {
        DesignInterview feed = Candidate.interview("news-feed");
        String drawing = text("""
            api: {kind: service, machines: 2, calls: [{to: db, for: feed}, {to: posting, for: post}]},
            posting: {kind: service, machines: 2, calls: [%s]}, db: {kind: database, machines: 2},
            fanout: {kind: service, machines: 2, calls: [timelines]}, timelines: {kind: cache, machines: 2}""");

        assertThat(ReferenceDesign.read(drawing.formatted("db, fanout"), feed, feed.scale(Level.JUNIOR))
                        .unmet())
                .isEmpty();
        assertThat(ReferenceDesign.read(drawing.formatted("db"), feed, feed.scale(Level.JUNIOR))
                        .broken())
                .isPresent();
    }

    @Test
    void aLoadBalancerRoutesByTheNamesOfItsServices() {
        CandidateDesign design = read("""
            lb: {product: elb, calls: [Lookup service, Write API]}, db: {product: dynamodb},
            Lookup service: {kind: service, machines: 2, calls: [db]}, Write API: {kind: service, machines: 2, calls: [db]}""");

        assertCallsPerRequest(design, "lookup", "Write API", 0);
        assertCallsPerRequest(design, "pay", "Write API", 1);
        assertCallsPerRequest(design, "pay", "db", 1);
    }

    @Test
    void aPaymentGoesToOneProvider() {
        CandidateDesign design = read(
                "api: {kind: service, machines: 2, calls: [Stripe, Adyen, SES]}, Stripe: {kind: external}, Adyen: {kind: external}, SES: {kind: external}");

        assertCallsPerRequest(design, "pay", "Adyen", 0.5);
        assertCallsPerRequest(design, "pay", "SES", 1);
        assertCallsPerRequest(design, "lookup", "Adyen", 0);
    }

    @Test
    void aDrawnReplicaTakesOver() {
        var simulator = new DesignSimulator(
                PAYMENTS,
                SCALE,
                read(
                        "api: {kind: service, machines: 2, calls: [db]}, db: {kind: database, machines: 1, calls: [replica]}, replica: {kind: database, machines: 1}"));

        assertThat(simulator.lostMachine(simulator.peak())).isEmpty();
    }

    @Test
    void logsAndOtherFeaturesGetNoLoadAndCostNoPoint() {
        CandidateDesign design = read("""
            api: {kind: service, machines: 2, calls: [db, bank, ELK, {to: cdn, for: pay}]}, db: {kind: database, machines: 2},
            bank: {kind: external}, ELK: {kind: index, machines: 2}, cdn: {kind: cdn},
            invoices: {kind: worker, machines: 2, calls: [db, files]}, files: {kind: storage}""");

        List.of("ELK", "invoices").forEach(part -> assertCallsPerRequest(design, "pay", part, 0));
        assertThat(design.idle()).isEmpty();
    }

    @Test
    void redisDeliversToGatewaysWhoseMachinesAddUp() {
        DesignInterview chat = Candidate.interview("chat-system");
        CandidateDesign design = ReferenceDesign.read(text("""
            sender: {kind: sockets, machines: 500, calls: [api]}, receiver: {kind: sockets, machines: 500},
            api: {kind: service, machines: 9, calls: [db, redis, push]}, db: {kind: database, machines: 9},
            redis: {product: redis, machines: 9, calls: [receiver]}, push: {kind: external}"""), chat, chat.fullScale(Level.SENIOR));

        assertThat(design.unmet(RequestPathRequirement.PEAK)).isEmpty();
        assertThat(OfferedLoad.of(design.architecture(), "history").rate("redis"))
                .isZero();
        assertThat(design.architecture().component("redis").machines()).isEqualTo(9);
    }

    @Test
    void workBehindObjectStorageStillHasToBeDone() {
        CandidateDesign design = read("""
            api: {kind: service, machines: 2, calls: [db, kafka]}, db: {product: dynamodb}, kafka: {product: sqs, calls: [lake]},
            lake: {kind: storage, calls: [worker]}, worker: {kind: worker, machines: 1, calls: [bank]}, bank: {kind: external}""");

        assertCallsPerRequest(design, "pay", "worker", 1);
    }

    @Test
    void aNightlyJobIsTooLateForAPayment() {
        CandidateDesign design = read("""
            api: {kind: service, machines: 2, calls: [db]}, db: {product: dynamodb, calls: [cron]},
            cron: {kind: scheduler, every: 24h, calls: [bank]}, bank: {kind: external}""");

        assertThat(design.broken()).isPresent();
        assertThat(design.remarks()).contains("Cron runs too rarely to pick up the writes to DB in time.");
    }

    @Test
    void anArrowBackToAGatewayIsAPush() {
        DesignInterview chat = Candidate.interview("chat-system");
        String drawing = text(
                "ws: {kind: sockets, machines: 9, calls: [api]}, api: {kind: service, machines: 2, calls: [db, ws]}, db: {product: dynamodb}");

        assertThat(ReferenceDesign.read(drawing, chat, chat.scale(Level.JUNIOR)).broken())
                .isEmpty();
    }
}
