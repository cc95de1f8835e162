package onsite.integration.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import onsite.integration.scenario.Exchange;
import onsite.integration.scenario.Message;
import onsite.integration.scenario.Program;
import onsite.integration.scenario.Response;
import onsite.integration.scenario.Rules;
import onsite.integration.scenario.ScenarioFault;
import onsite.integration.scenario.ScenarioItem;
import onsite.integration.scenario.ScenarioLog;

/// Reconcile the payouts: the shop's orders, and the API of Saguaro Bank. An item is one of the bank's days. Its number
/// is the day of the month, and its data is the amount of its first order, in cents.
final class ReconcilePayouts implements Rules {
    private static final int PAGE_SIZE = 5;
    private static final Map<ScenarioFault, Order> EXTRA_ORDERS = Map.of(
            Fault.FIRST_SECOND, new Order("00:00:00", "31.00", "USD", "paid"),
            Fault.CANCELED_ORDER, new Order("11:03:15", "64.50", "USD", "canceled"),
            Fault.HALF_CENT, new Order("12:47:02", "5.00", "USD", "paid"),
            Fault.FLOAT_TRAP, new Order("13:26:44", "30.00", "USD", "paid"),
            Fault.BELOW_THE_FEE, new Order("16:41:18", "0.10", "USD", "paid"),
            Fault.YEN, new Order("18:20:51", "2500", "JPY", "paid"),
            Fault.EUROS, new Order("20:05:09", "10.00", "EUR", "paid"),
            Fault.LAST_SECOND, new Order("23:59:59", "8.20", "USD", "paid"));

    private final ScenarioLog<Integer> log;
    private final List<Payout> payouts = new ArrayList<>();
    private final Map<ScenarioItem<Integer>, Exchange> filed = new HashMap<>();
    private final Fee fee;
    private final String month;

    /// In the order of the parts that bring them. Those after `KILLED` occur only in fixed combinations.
    enum Fault implements ScenarioFault {
        CANCELED_ORDER,
        RETURNED,
        SHORT,
        LAST_SECOND,
        NO_PAYOUT,
        OVERPAID,
        FIRST_SECOND,
        EUROS,
        YEN,
        HALF_CENT,
        ALREADY_FILED,
        ERROR_BEFORE,
        ERROR_AFTER,
        CLOSED_AFTER,
        KILLED,
        KILLED_BEFORE,
        CLOSED_BEFORE,
        NO_PAID_ORDER,
        FLOAT_TRAP,
        BELOW_THE_FEE
    }

    /// @param time at the bank
    private record Order(String time, String amount, String currency, String status) {}

    private record Fee(int basisPoints, int fixed) {}

    /// What the bank owes for a paid order.
    private record Credit(Order order, long cents, long fees) {
        String describe() {
            return "%s %s is %s%s"
                    .formatted(order.amount, order.currency, cents, fees == 0 ? "" : " less " + fees + " in fees");
        }
    }

    private record Payout(String id, String day, long amount, String status) {}

    ReconcilePayouts(ScenarioLog<Integer> log) {
        this.log = log;
        fee = log.part() < 3 ? new Fee(0, 0) : log.part() == 3 ? new Fee(290, 30) : new Fee(205, 25);
        // Every time zone with daylight saving time is wrong in one of these.
        month = log.part() == 3 ? "2026-01-" : "2026-03-";
        for (ScenarioItem<Integer> day : log.items()) {
            if (day.has(Fault.RETURNED)) {
                payouts.add(new Payout("po_" + (payouts.size() + 1), month + day.number(), expected(day), "returned"));
            }
            if (!day.has(Fault.NO_PAYOUT)) {
                payouts.add(new Payout("po_" + (payouts.size() + 1), month + day.number(), paid(day), "paid"));
            }
        }
    }

    static List<ScenarioItem<Integer>> items(int part, int seed, Random random) {
        Fault last = seed % 2 == 0 ? Fault.KILLED : Fault.CLOSED_AFTER;
        List<Fault> lastOfPart = List.of(Fault.SHORT, Fault.FIRST_SECOND, Fault.HALF_CENT, last);
        List<Fault> all = List.copyOf(EnumSet.range(Fault.CANCELED_ORDER, lastOfPart.get(part - 1)));
        var sets = new ArrayList<>(ScenarioFault.spread(all, all, part < 4 ? 3 : 0, random));
        // On the 10th, the fee on ten euros depends on rounding them first.
        sets.addFirst(part < 3 ? List.of() : List.of(Fault.EUROS, Fault.FLOAT_TRAP, Fault.BELOW_THE_FEE));
        if (part == 4) {
            sets.add(List.of(Fault.ERROR_BEFORE, seed % 2 == 0 ? Fault.ERROR_AFTER : Fault.ERROR_BEFORE));
            sets.add(seed % 2 == 0 ? List.of(Fault.KILLED_BEFORE) : Collections.nCopies(2, Fault.CLOSED_BEFORE));
        }
        List<ScenarioItem<Integer>> days = ScenarioItem.numbered(10, sets, _ -> 1_000 + random.nextInt(9_000));
        if (part > 1) {
            days.add(new ScenarioItem<>(30, 2_500, List.of(Fault.NO_PAID_ORDER, Fault.OVERPAID)));
            days.add(new ScenarioItem<>(31, 2_500, List.of(Fault.RETURNED, Fault.NO_PAYOUT, Fault.LAST_SECOND)));
        }
        return days;
    }

    private static List<Order> orders(ScenarioItem<Integer> day) {
        var orders = new ArrayList<Order>();
        String status = day.has(Fault.NO_PAID_ORDER) ? "canceled" : "paid";
        orders.add(new Order("09:12:40", BigDecimal.valueOf(day.data(), 2).toString(), "USD", status));
        orders.add(new Order("14:30:27", "19.99", "USD", status));
        day.faults().forEach(each -> Optional.ofNullable(EXTRA_ORDERS.get(each)).ifPresent(orders::add));
        return orders;
    }

    /// Dollars for one unit. Ten euros always come to half a cent.
    private static Map<String, String> rates(int day) {
        return new TreeMap<>(Map.of("USD", "1", "EUR", "1." + (1_005 + 20 * day), "JPY", "0.00" + (6_511 + 13 * day)));
    }

    private long expected(ScenarioItem<Integer> day) {
        return credits(day).stream().mapToLong(it -> it.cents - it.fees).sum();
    }

    private List<Credit> credits(ScenarioItem<Integer> day) {
        var credits = new ArrayList<Credit>();
        for (Order order : orders(day)) {
            var rate = new BigDecimal(rates(day.number()).get(order.currency));
            BigDecimal dollars = new BigDecimal(order.amount).multiply(rate).setScale(2, RoundingMode.HALF_UP);
            long cents = dollars.movePointRight(2).longValue();
            if (order.status.equals("paid")) {
                credits.add(new Credit(order, cents, (cents * fee.basisPoints + 5_000) / 10_000 + fee.fixed));
            }
        }
        return credits;
    }

    private String explain(ScenarioItem<Integer> day) {
        String owed = credits(day).stream().map(Credit::describe).collect(Collectors.joining(", "));
        String sent = payouts.stream()
                .filter(it -> it.day.equals(month + day.number()))
                .map(it -> it.amount + " " + it.status)
                .collect(Collectors.joining(", "));
        return " Paid orders on %s, in cents: %s. Payouts: %s."
                .formatted(month + day.number(), owed.isEmpty() ? "none" : owed, sent.isEmpty() ? "none" : sent);
    }

    /// A fault in a dispute needs a day that's short.
    private long paid(ScenarioItem<Integer> day) {
        var shortening = EnumSet.range(Fault.ALREADY_FILED, Fault.CLOSED_BEFORE);
        boolean isShort = day.has(Fault.SHORT) || shortening.stream().anyMatch(day::has);
        int direction = isShort ? -1 : day.has(Fault.OVERPAID) ? 1 : 0;
        long cents = day.number() % 2 == 0 ? 1 : 1L + day.data() % 400;
        return day.has(Fault.NO_PAYOUT) ? 0 : expected(day) + direction * cents;
    }

    private long owed(ScenarioItem<Integer> day) {
        return expected(day) - paid(day);
    }

    private String debt(ScenarioItem<Integer> day) {
        return "The bank owes you %s cent%s for %s"
                .formatted(owed(day), owed(day) == 1 ? "" : "s", month + day.number());
    }

    @Override
    public Response answer(Exchange exchange) {
        String route = exchange.request().route();
        if (route.matches("GET /v1/rates/\\d{4}-\\d\\d-\\d\\d")) {
            return Response.of(200, "rates", rates(Integer.parseInt(route.substring(route.length() - 2))));
        }
        return switch (route) {
            case "GET /v1/account" ->
                Response.of(200, "fee_percent", "" + fee.basisPoints / 100.0, "fee_fixed", fee.fixed);
            case "GET /v1/payouts" -> page(exchange);
            case "GET /v1/disputes" -> disputes();
            case "POST /v1/disputes" -> file(exchange);
            default -> Response.NOT_FOUND;
        };
    }

    private Response page(Exchange exchange) {
        Optional<String> after = exchange.request().query("starting_after");
        int from = payouts.stream().map(Payout::id).toList().indexOf(after.orElse("")) + 1;
        if (after.isPresent() && from == 0) {
            return Response.error(400, "unknown_payout", "Use the id of the last payout that you got.");
        }
        List<Payout> data = payouts.subList(from, Math.min(payouts.size(), from + PAGE_SIZE));
        boolean more = from + PAGE_SIZE < payouts.size();
        exchange.showResponse(data.stream().map(Payout::id).toList() + " has_more=" + more);
        return Response.of(200, "data", data, "has_more", more);
    }

    private Response disputes() {
        var data = new ArrayList<JsonNode>();
        for (ScenarioItem<Integer> day : log.items()) {
            Exchange filing = filed.get(day);
            if (day.has(Fault.ALREADY_FILED)
                    || (filing != null && log.now().isAfter(filing.at().plusMillis(29_900)))) {
                long amount = owed(day) + (filing == null ? 100 : 0); // a colleague's can be off
                data.add(Message.object("day", month + day.number(), "amount", amount));
            }
        }
        return Response.of(200, "data", data);
    }

    private Response file(Exchange exchange) {
        String date = exchange.request().field("day");
        JsonNode amount = exchange.request().json().path("amount");
        Optional<ScenarioItem<Integer>> found = log.item(month, date).filter(day -> owed(day) > 0);
        exchange.showRequest(date + " " + amount);
        if (!date.matches("\\d{4}-\\d\\d-\\d\\d") || !amount.isIntegralNumber()) {
            return Response.error(400, "bad_request", "Send a day, and an amount in cents without quotes.");
        } else if (found.isEmpty()) {
            log.fail("not-short", "You disputed " + date + ", but the bank owes you nothing for that day.", exchange);
            return Response.of(201, "day", date, "amount", amount);
        }
        ScenarioItem<Integer> day = found.get();
        Optional<Response> failure = interrupt(day, Fault.ERROR_BEFORE, Fault.CLOSED_BEFORE, Fault.KILLED_BEFORE);
        if (failure.isPresent()) {
            exchange.note("nothing was filed");
            return failure.get();
        }
        Exchange before = filed.put(day, exchange.note("filed"));
        if (before != null || day.has(Fault.ALREADY_FILED)) {
            String message = "You disputed " + date + ", although that day already had a dispute.";
            log.fail("filed-twice", day, message, before == null ? exchange : before, exchange);
        } else if (amount.asLong() != owed(day)) {
            log.fail("wrong-amount", day, debt(day) + ", but you asked for " + amount + ".", exchange);
        }
        return interrupt(day, Fault.ERROR_AFTER, Fault.CLOSED_AFTER, Fault.KILLED)
                .orElse(Response.of(201, "day", date, "amount", amount));
    }

    private Optional<Response> interrupt(ScenarioItem<Integer> day, Fault error, Fault closed, Fault killed) {
        if (log.strikes(day, error)) {
            return Optional.of(Response.SERVER_ERROR);
        } else if (log.strikes(day, closed)) {
            return Optional.of(Response.CLOSED);
        }
        return log.strikes(day, killed) ? Optional.of(Response.KILL) : Optional.empty();
    }

    @Override
    public void play(Program program) throws IOException, InterruptedException {
        program.folder().write("orders.csv", csv().getBytes(UTF_8));
        if (log.part() == 1) {
            long ordered = log.items().stream().mapToLong(this::expected).sum();
            String line = "total " + ordered + " "
                    + log.items().stream().mapToLong(this::paid).sum();
            if (!program.run("totals").contains(line)) {
                String reason =
                        log.items().size() == 1 ? "." + explain(log.items().getFirst()) : "";
                log.fail("wrong-total", "Your output is missing this line: " + line + reason);
            }
        } else if (log.part() < 4) {
            new PrintedLines<>(log, month, Map.of()).check(program.run("match"), this::line, this::explain);
        } else {
            program.run("dispute");
            for (ScenarioItem<Integer> day : log.items()) {
                if (owed(day) > 0 && !filed.containsKey(day) && !day.has(Fault.ALREADY_FILED)) {
                    log.fail("not-filed", day, debt(day) + ", but it has no dispute for that day.");
                }
            }
        }
    }

    private Optional<String> line(ScenarioItem<Integer> day) {
        return day.has(Fault.NO_PAID_ORDER) ? Optional.empty() : Optional.of(expected(day) + " " + paid(day));
    }

    private String csv() {
        var lines = new ArrayList<>(List.of("id,created_at,amount,currency,status"));
        for (ScenarioItem<Integer> day : log.items()) {
            for (Order order : orders(day)) {
                Instant time = Instant.parse(month + day.number() + "T" + order.time + "-07:00");
                String utc = time.toString().replace("Z", "+00:00");
                lines.add(String.join(",", "or_" + lines.size(), utc, order.amount, order.currency, order.status));
            }
        }
        Collections.shuffle(lines.subList(1, lines.size()), new Random(lines.size()));
        return String.join("\n", lines) + "\n";
    }
}
