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
    private static final long PAYMENT_MAX = 1_000_000_000_000L;

    private final ScenarioLog<Long> log;
    private final Ledger ledger = new Ledger();

    /// The money that has moved in this run.
    static final class Ledger {
        /// By payment, the total that the bank paid out.
        final Map<String, Long> paidOut = new HashMap<>();

        /// By payment, the total of the refunds that the program confirmed.
        final Map<String, Long> refunded = new HashMap<>();

        /// By refund ID, the exchange that created it.
        final Map<String, Exchange> refunds = new LinkedHashMap<>();
    }

    /// The situations that a [RefundClient] puts the program in.
    enum Trial implements ScenarioFault {
        INVALID(2),
        TOO_MUCH(2),
        RETRY(3),
        SAME_BODY(3),
        REFUSED(4),
        RACE_RETRY(4),
        RACE_KEY(4),
        RACE_TOO_MUCH(4),
        RACE_FITS(4),
        RACE_REST(4),
        SLOW(4),
        SLOW_WITH_RETRY(4);

        /// The part of the exercise that tests it.
        private final int part;

        Trial(int part) {
            this.part = part;
        }
    }

    Refunds(ScenarioLog<Long> log) {
        this.log = log;
    }

    static List<ScenarioItem<Long>> items(int part, int seed, Random random) {
        List<Trial> own =
                Stream.of(Trial.values()).filter(trial -> trial.part == part).toList();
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
        long total = ledger.paidOut.merge(payment, request.json().path("amount").asLong(), Long::sum);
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
        var payments = new ArrayList<Object>();
        for (ScenarioItem<Long> item : log.items()) {
            payments.add(Message.object("id", paymentId(item, "a"), "amount", item.data()));
            payments.add(Message.object("id", paymentId(item, "b"), "amount", item.data()));
        }
        program.folder().write("payments.json", payments.toString().getBytes(UTF_8));
        program.listen("serve");
        for (ScenarioItem<Long> item : log.items()) {
            var client = new RefundClient(program, log, ledger, item);
            client.runTrial();
            client.audit(paymentId(item, "a"));
            client.audit(paymentId(item, "b"));
        }
    }

    static String paymentId(ScenarioItem<Long> item, String letter) {
        return "pay_" + item.number() + letter;
    }
}
