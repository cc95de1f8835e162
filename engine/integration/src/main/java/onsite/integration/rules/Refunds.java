package onsite.integration.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import onsite.integration.scenario.Exchange;
import onsite.integration.scenario.Expectation;
import onsite.integration.scenario.Message;
import onsite.integration.scenario.Program;
import onsite.integration.scenario.Request;
import onsite.integration.scenario.Response;
import onsite.integration.scenario.Rules;
import onsite.integration.scenario.ScenarioFault;
import onsite.integration.scenario.ScenarioItem;
import onsite.integration.scenario.ScenarioLog;

/// Refunds: the program serves the API, and Onsite is both its client and its bank. An item is the amount of two
/// payments, such as `pay_3a` and `pay_3b`.
final class Refunds implements Rules {
    private static final String ROUTE = "POST /refunds";
    private static final String KEY = "Idempotency-Key";
    private static final int CONFLICTS_MAX = 10;
    private static final long PAYMENT_MAX = 1_000_000_000_000L;
    private static final List<String> NOT_REFUNDS =
            List.of("", "{\"payment\":", "[]", "null", "7", "{\"amount\":5}", "{\"payment\":7}", "{\"payment\":null}");
    private static final Expectation INVALID_BODY = Expectation.error("An invalid body", 400, "invalid_request");
    private static final Expectation BANK_REFUSED = Expectation.error("A refund that the bank refuses", 402, "refused");
    private static final Expectation UNKNOWN = Expectation.error("An unknown ID", 404, "not_found");
    private static final Expectation TOO_LARGE = Expectation.error("A refund beyond the balance", 422, "too_much");
    private static final Expectation REUSED = Expectation.error("Another refund with a used key", 422, "key_reused");

    private final ScenarioLog<Long> log;
    private final Map<String, Long> paidOut = new HashMap<>();
    private final Map<String, Long> refunded = new HashMap<>();
    private final Map<String, Exchange> refunds = new LinkedHashMap<>();

    /// Two each for parts 2 and 3, and the rest for part 4.
    private enum Trial implements ScenarioFault {
        INVALID,
        TOO_MUCH,
        RETRY,
        SAME_BODY,
        REFUSED,
        RACE_RETRY,
        RACE_KEY,
        RACE_TOO_MUCH,
        RACE_FITS,
        RACE_REST,
        SLOW,
        SLOW_WITH_RETRY
    }

    Refunds(ScenarioLog<Long> log) {
        this.log = log;
    }

    static List<ScenarioItem<Long>> items(int part, int seed, Random random) {
        List<Trial> all = List.of(Trial.values());
        List<Trial> own = all.subList(Math.max(0, 2 * part - 4), part == 4 ? all.size() : 2 * part - 2);
        var trials = new ArrayList<>(ScenarioFault.spread(own, List.of(), 0, random));
        trials.add(part == 4 ? List.of(Trial.RACE_FITS, Trial.REFUSED) : List.of());
        trials.add(part == 4 ? List.of(Trial.RACE_RETRY, Trial.REFUSED) : List.of());
        List<ScenarioItem<Long>> items = ScenarioItem.numbered(1, trials, _ -> 1000L * random.nextInt(1, 5 + seed));
        items.add(new ScenarioItem<>(items.size() + 1, PAYMENT_MAX, List.of()));
        return items;
    }

    @Override
    public Response answer(Exchange exchange) {
        Request request = exchange.request();
        String payment = request.field("payment");
        ScenarioItem<Long> item =
                log.item("pay_", payment.replaceFirst("[ab]$", "")).orElse(null);
        if (!request.route().equals("POST /payouts")) {
            return Response.error(404, "not_found", "The bank has only POST /payouts.");
        } else if (item == null || !request.json().path("amount").toString().matches("[1-9]\\d{0,17}")) {
            log.fail("bad-payout", "A payout needs a known payment, and a whole amount above 0.", exchange);
            return Response.error(400, "invalid_request", "Send a payment and an amount.");
        } else if (log.strikes(item, Trial.REFUSED)) {
            return Response.error(402, "refused", "Nothing was paid out.");
        }
        long total = paidOut.merge(payment, request.json().path("amount").asLong(), Long::sum);
        exchange.note("the bank has paid out %s of %s".formatted(total, item.data()));
        if (total > item.data()) {
            String message =
                    "You paid out %s for %s, but the customer paid only %s.".formatted(total, payment, item.data());
            log.fail("overpaid", item, message, exchange);
        }
        return Response.of(201, "status", "paid");
    }

    @Override
    public void play(Program program) throws IOException, InterruptedException {
        var payments = log.items().stream()
                .flatMap(it -> Stream.of("a", "b").map(end -> Message.object("id", id(it, end), "amount", it.data())));
        program.folder().write("payments.json", payments.toList().toString().getBytes(UTF_8));
        program.listen("serve");
        for (ScenarioItem<Long> item : log.items()) {
            var client = new Client(program, item);
            client.runTrial();
            client.audit(id(item, "a"));
            client.audit(id(item, "b"));
        }
    }

    private static String id(ScenarioItem<Long> item, String letter) {
        return "pay_" + item.number() + letter;
    }

    private static Request refund(String payment, Object amountJson) {
        return Request.withText(ROUTE, "{\"payment\":\"%s\",\"amount\":%s}".formatted(payment, amountJson));
    }

    /// Sends the requests about one item.
    private final class Client {
        private final Program program;
        private final ScenarioItem<Long> item;

        Client(Program program, ScenarioItem<Long> item) {
            this.program = program;
            this.item = item;
        }

        void runTrial() throws IOException, InterruptedException {
            String payment = id(item, "a");
            String key = "key-" + item.number();
            long quarter = item.data() / 4;
            Request small = refund(payment, quarter);
            Request large = refund(payment, 3 * quarter);
            Request rest = Request.of(ROUTE, "payment", payment);
            Request keyed = small.withHeader(KEY, key);
            Request elsewhere = refund(id(item, "b"), quarter);
            switch (item.faults().isEmpty() ? null : (Trial) item.faults().getFirst()) {
                case null -> {
                    created(send(small));
                    created(send(large));
                    created(send(refund(id(item, "b"), 1)));
                    check(UNKNOWN, get("/refunds/none"));
                    check(UNKNOWN, get("/payments/none"));
                }
                case INVALID -> {
                    for (String amount : List.of("0", "-5", "12.5", "\"500\"", "true", "false", "null", "[5]")) {
                        check(INVALID_BODY, send(refund(payment, amount)));
                    }
                    for (String body : NOT_REFUNDS) {
                        check(INVALID_BODY, send(Request.withText(ROUTE, body)));
                    }
                    check(INVALID_BODY, send(refund("none", 0)));
                    check(UNKNOWN, send(refund("none", 5)));
                    check(UNKNOWN, send(Request.of(ROUTE, "payment", "")));
                }
                case TOO_MUCH -> {
                    check(TOO_LARGE, send(refund(payment, (1L << 32) + 1)));
                    check(TOO_LARGE, created(send(small)), send(refund(payment, 3 * quarter + 1)));
                    check(TOO_LARGE, send(refund(payment, Long.MAX_VALUE)));
                    check(TOO_LARGE, created(send(rest)), send(rest));
                    check(TOO_LARGE, send(refund(payment, 1)));
                }
                case RETRY -> {
                    Exchange first = created(send(keyed));
                    for (Request other : List.of(
                            refund(payment, 1),
                            refund(payment, 5 * quarter),
                            rest,
                            elsewhere,
                            refund("none", quarter))) {
                        check(REUSED, first, send(other.withHeader(KEY, key)));
                    }
                    check(INVALID_BODY, first, send(refund(payment, 0).withHeader(KEY, key)));
                    Exchange whole = created(send(rest.withHeader(KEY, key + "b")));
                    replayed(whole, send(rest.withHeader(KEY, key + "b")));
                    check(REUSED, whole, send(large.withHeader(KEY, key + "b")));
                    Request restElsewhere = Request.of(ROUTE, "payment", id(item, "b"));
                    check(REUSED, whole, send(restElsewhere.withHeader(KEY, key + "b")));
                    Request reordered = Request.of(ROUTE, "amount", quarter, "payment", payment);
                    replayed(first, send(reordered.withHeader(KEY, key)));
                }
                case SAME_BODY -> {
                    check(TOO_LARGE, send(refund(payment, 5 * quarter).withHeader(KEY, key)));
                    check(UNKNOWN, send(refund("none", quarter).withHeader(KEY, key)));
                    check(INVALID_BODY, send(refund(payment, 0).withHeader(KEY, key)));
                    for (Request request : List.of(keyed, small.withHeader(KEY, key.replace('k', 'K')), small, small)) {
                        created(send(request));
                    }
                }
                case REFUSED -> {
                    check(BANK_REFUSED, send(rest.withHeader(KEY, key)));
                    created(send(large.withHeader(KEY, key)));
                }
                case RACE_RETRY -> {
                    Exchange[] both = race(keyed, keyed);
                    boolean refused = item.has(Trial.REFUSED);
                    replayed(refused ? created(both[1]) : both[0], refused ? send(keyed) : both[1]);
                }
                case RACE_KEY -> check(REUSED, race(keyed, elsewhere.withHeader(KEY, key)));
                case RACE_TOO_MUCH -> check(TOO_LARGE, race(large, refund(payment, quarter + 1)));
                case RACE_FITS -> created(race(small, large)[1]);
                case RACE_REST -> created(race(small, rest)[1]);
                case SLOW -> created(race(small, elsewhere)[1]);
                case SLOW_WITH_RETRY -> {
                    Exchange[] all = race(keyed, keyed, elsewhere.withHeader(KEY, key + "b"));
                    replayed(all[0], all[1]);
                    created(all[2]);
                }
            }
        }

        /// Sends the other requests while the first waits for the bank, and checks the first.
        private Exchange[] race(Request first, Request... others) throws IOException, InterruptedException {
            program.hold(payout -> payout.field("payment").equals(id(item, "a")));
            var calls = new Exchange[others.length + 1];
            calls[0] = sendOnce(first);
            for (int i = 1; i < calls.length; i++) {
                calls[i] = sendOnce(others[i - 1]).note("sent while the bank's answer was on its way");
            }
            Exchange last = calls[others.length];
            if ((item.has(Trial.SLOW) || item.has(Trial.SLOW_WITH_RETRY))
                    && (program.isStuck(last) || last.response().status() == 409)) {
                log.fail("blocked", item, "A refund had to wait for another payment's payout.", calls);
            }
            program.release();
            calls[0] = item.has(Trial.REFUSED) ? check(BANK_REFUSED, calls[0]) : created(calls[0]);
            for (int i = 1; i < calls.length; i++) {
                calls[i] = calls[i].response().status() == 409 ? send(others[i - 1]) : calls[i];
            }
            return calls;
        }

        /// Pauses after a 409, because a program may release its lock a moment after it has answered.
        private Exchange send(Request request) throws IOException, InterruptedException {
            Exchange exchange = sendOnce(request);
            for (int sent = 1; sent < CONFLICTS_MAX && exchange.response().status() == 409; sent++) {
                Thread.sleep(100);
                exchange = sendOnce(request);
            }
            return exchange;
        }

        private Exchange get(String path) throws IOException, InterruptedException {
            return send(Request.of("GET " + path));
        }

        private Exchange sendOnce(Request request) throws IOException, InterruptedException {
            return program.send(request, sent -> sent.showRequest(request.text() + " " + request.header(KEY)));
        }

        private Exchange created(Exchange call) throws IOException, InterruptedException {
            String payment = call.request().field("payment");
            long amount = call.request().json().path("amount").asLong(item.data() - refunded.getOrDefault(payment, 0L));
            String id = call.response().field("id");
            check(Expectation.of("create", "A valid, new refund", 201, "payment", payment, "amount", amount), call);
            refunded.merge(payment, amount, Long::sum);
            boolean isString = call.response().json().path("id").isTextual();
            if (refunds.put(id, call) != null || !isString || !id.matches(Expectation.ID)) {
                log.fail("id", item, "Each refund needs its own ID: a string of letters, digits, _ and -.", call);
            }
            return call;
        }

        private void replayed(Exchange... firstAndRetry) {
            Response first = firstAndRetry[0].response();
            check(new Expectation("replay", "A retry with the same key", 201, first.json()), firstAndRetry);
        }

        void audit(String payment) throws IOException, InterruptedException {
            long sum = refunded.getOrDefault(payment, 0L);
            long paid = paidOut.getOrDefault(payment, 0L);
            if (paid != sum) {
                String message = "The refunds of %s add up to %s, but you had the bank pay out %s."
                        .formatted(payment, sum, paid);
                log.fail("payouts", item, message);
            }
            var balance = Message.object("id", payment, "amount", item.data(), "refunded", sum);
            check(new Expectation("balance", "Reading " + payment, 200, balance), get("/payments/" + payment));
            for (Exchange call : refunds.values()) {
                if (call.request().field("payment").equals(payment)) {
                    Response refund = call.response();
                    Exchange read = get("/refunds/" + refund.field("id"));
                    check(new Expectation("read", "Reading a refund", 200, refund.json()), call, read);
                }
            }
        }

        private Exchange check(Expectation expected, Exchange... proof) {
            return expected.check(log, item, proof);
        }
    }
}
