package onsite.integration.rules;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import onsite.integration.rules.Refunds.Trial;
import onsite.integration.scenario.Exchange;
import onsite.integration.scenario.Expectation;
import onsite.integration.scenario.Message;
import onsite.integration.scenario.Program;
import onsite.integration.scenario.Request;
import onsite.integration.scenario.Response;
import onsite.integration.scenario.ScenarioItem;
import onsite.integration.scenario.ScenarioLog;

/// Sends the requests of one [Trial] to the program, and checks its responses.
final class RefundClient {
    private static final String ROUTE = "POST /refunds";
    private static final String KEY = "Idempotency-Key";
    private static final int CONFLICTS_MAX = 10;
    private static final List<String> NOT_REFUNDS =
            List.of("", "{\"payment\":", "[]", "null", "7", "{\"amount\":5}", "{\"payment\":7}", "{\"payment\":null}");
    private static final Expectation INVALID_BODY = Expectation.error("An invalid body", 400, "invalid_request");
    private static final Expectation BANK_REFUSED = Expectation.error("A refund that the bank refuses", 402, "refused");
    private static final Expectation UNKNOWN = Expectation.error("An unknown ID", 404, "not_found");
    private static final Expectation TOO_LARGE = Expectation.error("A refund beyond the balance", 422, "too_much");
    private static final Expectation REUSED = Expectation.error("Another refund with a used key", 422, "key_reused");

    private final Program program;
    private final ScenarioLog<Long> log;
    private final Refunds.Ledger ledger;
    private final ScenarioItem<Long> item;
    private final String otherPayment;
    private final String payment;
    private final String key;
    private final long quarter;
    private final Request oneQuarter;
    private final Request threeQuarters;
    private final Request remainder;
    private final Request quarterWithKey;
    private final Request quarterOfOther;

    RefundClient(Program program, ScenarioLog<Long> log, Refunds.Ledger ledger, ScenarioItem<Long> item) {
        this.program = program;
        this.log = log;
        this.ledger = ledger;
        this.item = item;
        this.otherPayment = Refunds.paymentId(item, "b");
        this.payment = Refunds.paymentId(item, "a");
        this.key = "key-" + item.number();
        this.quarter = item.data() / 4;
        this.oneQuarter = refund(payment, quarter);
        this.threeQuarters = refund(payment, 3 * quarter);
        this.remainder = Request.of(ROUTE, "payment", payment);
        this.quarterWithKey = oneQuarter.withHeader(KEY, key);
        this.quarterOfOther = refund(otherPayment, quarter);
    }

    void runTrial() throws IOException, InterruptedException {
        if (item.faults().isEmpty()) {
            tryValidRefunds();
            return;
        }
        switch ((Trial) item.faults().getFirst()) {
            case INVALID -> tryInvalidRequests();
            case TOO_MUCH -> tryExceedingTheBalance();
            case RETRY -> tryReusingKeys();
            case SAME_BODY -> tryEqualRequestsWithUnusedKeys();
            case REFUSED -> tryAgainAfterBankRefuses();
            case RACE_RETRY -> raceWithOwnRetry();
            case RACE_KEY -> checkSecond(REUSED, race(quarterWithKey, quarterOfOther.withHeader(KEY, key)));
            case RACE_TOO_MUCH -> checkSecond(TOO_LARGE, race(threeQuarters, refund(payment, quarter + 1)));
            case RACE_FITS -> expectCreated(race(oneQuarter, threeQuarters).second());
            case RACE_REST -> expectCreated(race(oneQuarter, remainder).second());
            case SLOW -> expectCreated(race(oneQuarter, quarterOfOther).second());
            case SLOW_WITH_RETRY -> raceWithRetryAndOtherPayment();
        }
    }

    private void tryValidRefunds() throws IOException, InterruptedException {
        expectCreated(send(oneQuarter));
        expectCreated(send(threeQuarters));
        expectCreated(send(refund(otherPayment, 1)));
        check(UNKNOWN, get("/refunds/none"));
        check(UNKNOWN, get("/payments/none"));
    }

    private void tryInvalidRequests() throws IOException, InterruptedException {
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

    private void tryExceedingTheBalance() throws IOException, InterruptedException {
        check(TOO_LARGE, send(refund(payment, (1L << 32) + 1)));
        check(TOO_LARGE, expectCreated(send(oneQuarter)), send(refund(payment, 3 * quarter + 1)));
        check(TOO_LARGE, send(refund(payment, Long.MAX_VALUE)));
        check(TOO_LARGE, expectCreated(send(remainder)), send(remainder));
        check(TOO_LARGE, send(refund(payment, 1)));
    }

    private void tryReusingKeys() throws IOException, InterruptedException {
        Exchange first = expectCreated(send(quarterWithKey));
        for (Request other : List.of(
                refund(payment, 1), refund(payment, 5 * quarter), remainder, quarterOfOther, refund("none", quarter))) {
            check(REUSED, first, send(other.withHeader(KEY, key)));
        }
        check(INVALID_BODY, first, send(refund(payment, 0).withHeader(KEY, key)));
        Exchange whole = expectCreated(send(remainder.withHeader(KEY, key + "b")));
        expectReplay(whole, send(remainder.withHeader(KEY, key + "b")));
        check(REUSED, whole, send(threeQuarters.withHeader(KEY, key + "b")));
        Request remainderOfOther = Request.of(ROUTE, "payment", otherPayment);
        check(REUSED, whole, send(remainderOfOther.withHeader(KEY, key + "b")));
        Request reordered = Request.of(ROUTE, "amount", quarter, "payment", payment);
        expectReplay(first, send(reordered.withHeader(KEY, key)));
    }

    private void tryEqualRequestsWithUnusedKeys() throws IOException, InterruptedException {
        check(TOO_LARGE, send(refund(payment, 5 * quarter).withHeader(KEY, key)));
        check(UNKNOWN, send(refund("none", quarter).withHeader(KEY, key)));
        check(INVALID_BODY, send(refund(payment, 0).withHeader(KEY, key)));
        for (Request request :
                List.of(quarterWithKey, oneQuarter.withHeader(KEY, key.replace('k', 'K')), oneQuarter, oneQuarter)) {
            expectCreated(send(request));
        }
    }

    private void tryAgainAfterBankRefuses() throws IOException, InterruptedException {
        check(BANK_REFUSED, send(remainder.withHeader(KEY, key)));
        expectCreated(send(threeQuarters.withHeader(KEY, key)));
    }

    private void raceWithOwnRetry() throws IOException, InterruptedException {
        Race race = race(quarterWithKey, quarterWithKey);
        if (item.has(Trial.REFUSED)) {
            // The bank refused the first request, so its retry is the one that creates the refund.
            Exchange retry = expectCreated(race.second());
            expectReplay(retry, send(quarterWithKey));
        } else {
            expectReplay(race.first(), race.second());
        }
    }

    private void raceWithRetryAndOtherPayment() throws IOException, InterruptedException {
        Race race = race(quarterWithKey, quarterWithKey, quarterOfOther.withHeader(KEY, key + "b"));
        expectReplay(race.first(), race.second());
        expectCreated(race.last());
    }

    private static Request refund(String payment, Object amountJson) {
        return Request.withText(ROUTE, "{\"payment\":\"%s\",\"amount\":%s}".formatted(payment, amountJson));
    }

    /// Sends the other requests while the first waits for the bank, and checks the first.
    private Race race(Request first, Request... others) throws IOException, InterruptedException {
        program.hold(payout -> payout.field("payment").equals(payment));
        Exchange held = sendOnce(first);
        var calls = new ArrayList<>(List.of(held));
        for (Request other : others) {
            calls.add(sendOnce(other).note("sent while the bank's answer was on its way"));
        }
        Exchange last = calls.getLast();
        boolean lastIsForOtherPayment = item.has(Trial.SLOW) || item.has(Trial.SLOW_WITH_RETRY);
        if (lastIsForOtherPayment && (program.isStuck(last) || isConflict(last))) {
            log.fail(
                    "blocked",
                    item,
                    "A refund had to wait for another payment's payout.",
                    calls.toArray(Exchange[]::new));
        }
        program.release();
        Exchange checked = item.has(Trial.REFUSED) ? check(BANK_REFUSED, held) : expectCreated(held);
        for (int i = 1; i < calls.size(); i++) {
            if (isConflict(calls.get(i))) {
                calls.set(i, send(others[i - 1]));
            }
        }
        return new Race(checked, calls.get(1), calls.getLast());
    }

    /// The final answers to overlapping requests. With two requests, `last` is `second`.
    private record Race(Exchange first, Exchange second, Exchange last) {}

    private void checkSecond(Expectation expected, Race race) {
        check(expected, race.first(), race.second());
    }

    private static boolean isConflict(Exchange exchange) {
        return exchange.response().status() == 409;
    }

    /// Pauses after a 409, because a program may release its lock a moment after it has answered.
    private Exchange send(Request request) throws IOException, InterruptedException {
        Exchange exchange = sendOnce(request);
        for (int sent = 1; sent < CONFLICTS_MAX && isConflict(exchange); sent++) {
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

    /// Checks that a request created a new refund, and enters it in the ledger.
    private Exchange expectCreated(Exchange call) throws IOException, InterruptedException {
        String paymentId = call.request().field("payment");
        long amount =
                call.request().json().path("amount").asLong(item.data() - ledger.refunded.getOrDefault(paymentId, 0L));
        String id = call.response().field("id");
        check(Expectation.of("create", "A valid, new refund", 201, "payment", paymentId, "amount", amount), call);
        ledger.refunded.merge(paymentId, amount, Long::sum);
        boolean isString = call.response().json().path("id").isTextual();
        if (ledger.refunds.put(id, call) != null || !isString || !id.matches(Expectation.ID)) {
            log.fail("id", item, "Each refund needs its own ID: a string of letters, digits, _ and -.", call);
        }
        return call;
    }

    /// Checks that a retry gets the same response as the original request.
    private void expectReplay(Exchange original, Exchange retry) {
        var sameResponse = new Expectation(
                "replay", "A retry with the same key", 201, original.response().json());
        check(sameResponse, original, retry);
    }

    /// Checks that the bank's payouts, the payment's balance and its refunds all agree.
    void audit(String paymentId) throws IOException, InterruptedException {
        long sum = ledger.refunded.getOrDefault(paymentId, 0L);
        long paid = ledger.paidOut.getOrDefault(paymentId, 0L);
        if (paid != sum) {
            String message =
                    "The refunds of %s add up to %s, but you had the bank pay out %s.".formatted(paymentId, sum, paid);
            log.fail("payouts", item, message);
        }
        var balance = Message.object("id", paymentId, "amount", item.data(), "refunded", sum);
        check(new Expectation("balance", "Reading " + paymentId, 200, balance), get("/payments/" + paymentId));
        for (Exchange call : ledger.refunds.values()) {
            if (call.request().field("payment").equals(paymentId)) {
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
