package onsite.integration.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import onsite.exercise.text.HumanFormat;
import onsite.integration.rules.NightBilling.Fault;
import onsite.integration.rules.NightBilling.Invoice;
import onsite.integration.scenario.Exchange;
import onsite.integration.scenario.Request;
import onsite.integration.scenario.Response;
import onsite.integration.scenario.ScenarioItem;
import onsite.integration.scenario.ScenarioLog;

/// The payment API of [NightBilling], as its `api.md` describes it.
final class MarigoldApi {
    static final String SECRET = "practice";
    private static final int PAGE_SIZE = 4;
    private static final int TOKEN_SECONDS = 300;
    private static final int OUTAGE_REQUESTS_MAX = 15;
    private static final String SIGN_IN = "POST /v1/tokens";

    final Map<ScenarioItem<Invoice>, Exchange> listed = new HashMap<>();
    final Map<ScenarioItem<Invoice>, Exchange> charged = new HashMap<>();
    final Map<ScenarioItem<Invoice>, Exchange> declined = new HashMap<>();
    final Map<ScenarioItem<Invoice>, Exchange> shipped = new HashMap<>();
    final Map<ScenarioItem<Invoice>, Exchange> refunds = new HashMap<>();
    Optional<Exchange> lastPage = Optional.empty();

    private final ScenarioLog<Invoice> log;
    private final List<List<ScenarioItem<Invoice>>> pages = new ArrayList<>();
    private final Map<String, Instant> tokens = new HashMap<>();
    private final Map<String, Result> keys = new HashMap<>();
    private final Set<ScenarioItem<Invoice>> knownDeclined = new HashSet<>();
    private final List<Exchange> duringOutage = new ArrayList<>();
    private Optional<Exchange> toldToWait = Optional.empty();
    private Instant waitUntil = Instant.EPOCH;
    private Instant downUntil = Instant.EPOCH;

    private record Result(String charge, Response response) {}

    private record Listed(String id, String amount, String currency, String status, String memo) {}

    MarigoldApi(ScenarioLog<Invoice> log) {
        this.log = log;
        var changed = new ArrayList<ScenarioItem<Invoice>>();
        pages.add(new ArrayList<>());
        for (ScenarioItem<Invoice> item : log.items()) {
            if (item.has(Fault.ADDED_LATE) || item.has(Fault.EDITED)) {
                changed.add(item);
            }
            if (item.has(Fault.EMPTY_PAGE) && !pages.getLast().isEmpty()) {
                pages.add(new ArrayList<>());
            }
            if (item.has(Fault.EMPTY_PAGE) || pages.getLast().size() == PAGE_SIZE) {
                pages.add(new ArrayList<>());
            }
            if (!item.has(Fault.ADDED_LATE)) {
                pages.getLast().add(item);
            }
        }
        if (!changed.isEmpty()) {
            pages.add(changed);
        }
    }

    Response answer(Exchange exchange) {
        Request request = exchange.request();
        String key = request.header("Idempotency-Key");
        exchange.showRequest(String.join(
                " ",
                request.field("charge") + request.field("invoice"),
                request.field("amount"),
                request.field("currency"),
                key.isEmpty() ? "" : "key=" + HumanFormat.truncate(key, 16)));
        if (log.now().isBefore(waitUntil)) {
            return tooEarly(exchange);
        }
        return log.now().isBefore(downUntil) ? down(exchange) : admit(exchange, faulty(request));
    }

    /// The items whose faults can stop this request.
    private List<ScenarioItem<Invoice>> faulty(Request request) {
        List<ScenarioItem<Invoice>> page = pageNumber(request) < 0 ? List.of() : pages.get(pageNumber(request));
        return log.items().stream()
                .filter(item -> switch (request.route()) {
                    case SIGN_IN -> item.has(Fault.AT_SIGN_IN);
                    case "GET /v1/invoices" -> item.has(Fault.ON_ITS_PAGE) && page.contains(item);
                    case "POST /v1/charges" -> request.field("invoice").equals("in_" + item.number());
                    default -> request.field("charge").equals("ch_" + item.number());
                })
                .toList();
    }

    private Response admit(Exchange exchange, List<ScenarioItem<Invoice>> faulty) {
        Request request = exchange.request();
        if (log.strikes(faulty, Fault.TOKEN_ENDS) && !tokens.isEmpty()) {
            tokens.replaceAll((_, _) -> Instant.EPOCH);
            exchange.note("the token was ended early");
        }
        Instant tokenEnds = tokens.getOrDefault(request.header("Authorization"), Instant.EPOCH);
        if (!request.route().equals(SIGN_IN) && !tokenEnds.isAfter(log.now())) {
            return Response.error(401, "no_token", "Get a token from POST /v1/tokens.");
        } else if (log.strikes(faulty, Fault.BUSY)) {
            toldToWait = Optional.of(exchange);
            waitUntil = exchange.at().plusSeconds(61 + faulty.getFirst().number() % 10);
            return busy(exchange);
        } else if (log.strikes(faulty, Fault.OUTAGE)) {
            downUntil = log.now().plusSeconds(120);
            duringOutage.clear();
            return down(exchange.note("an outage of two minutes begins"));
        }
        boolean error = log.strikes(faulty, Fault.ERROR_BEFORE);
        if (error || log.strikes(faulty, Fault.CLOSED_BEFORE)) {
            exchange.note("nothing happened");
            return error ? Response.SERVER_ERROR : Response.CLOSED;
        }
        return switch (request.route()) {
            case SIGN_IN -> signIn(exchange);
            case "GET /v1/invoices" -> page(exchange, pageNumber(request));
            case "POST /v1/charges" ->
                log.item("in_", request.field("invoice"))
                        .map(item -> charge(exchange, item))
                        .orElse(Response.error(400, "unknown_invoice", "There is no such invoice."));
            case "POST /v1/shipments" ->
                log.item("ch_", request.field("charge"))
                        .map(item -> ship(exchange, item))
                        .orElse(Response.error(400, "unknown_charge", "There is no such charge."));
            default ->
                log.item("GET /v1/charges/ch_", request.route())
                        .filter(item -> log.part() == 4 || charged.containsKey(item))
                        .map(item -> Response.of(200, "id", "ch_" + item.number(), "status", status(item)))
                        .orElse(Response.NOT_FOUND);
        };
    }

    private Response signIn(Exchange exchange) {
        if (!exchange.request().field("secret").equals(SECRET)) {
            return Response.error(400, "wrong_secret", "Send the secret from API_SECRET.");
        }
        String token = "tok_" + (tokens.size() + 1);
        tokens.put("Bearer " + token, log.now().plusSeconds(TOKEN_SECONDS));
        exchange.showResponse(token);
        return Response.of(201, "token", token, "expires_in", TOKEN_SECONDS);
    }

    private Response busy(Exchange exchange) {
        long seconds = Math.ceilDiv(Duration.between(exchange.at(), waitUntil).toMillis(), 1_000);
        return Response.error(429, "too_many_requests", "Please wait.")
                .withHeader("Retry-After", Long.toString(seconds));
    }

    private Response tooEarly(Exchange exchange) {
        Exchange told = toldToWait.orElseThrow();
        long waited = Duration.between(told.at(), exchange.at()).toSeconds();
        String message = "You were told to wait %s seconds, but waited only %s."
                .formatted(told.response().header("Retry-After"), waited);
        log.fail("too-early", message, told, exchange);
        return busy(exchange);
    }

    private Response down(Exchange exchange) {
        duringOutage.add(exchange);
        if (duringOutage.size() > OUTAGE_REQUESTS_MAX) {
            log.fail("outage", "You sent over 15 requests during one outage.", duringOutage.getFirst(), exchange);
        }
        return Response.error(503, "unavailable", "We are down.");
    }

    private static String cursor(int page) {
        return "c" + Integer.toHexString(page * 127);
    }

    /// -1 for an unknown cursor.
    private int pageNumber(Request request) {
        var cursors = IntStream.range(0, pages.size()).mapToObj(MarigoldApi::cursor);
        return cursors.toList().indexOf(request.query("cursor").orElse(cursor(0)));
    }

    private Response page(Exchange exchange, int number) {
        if (number < 0) {
            return Response.error(400, "unknown_cursor", "Use the next_cursor of the previous page.");
        }
        boolean last = number == pages.size() - 1;
        String memo = last ? "Call first" : "";
        var data = new ArrayList<Listed>();
        for (ScenarioItem<Invoice> item : pages.get(number)) {
            Invoice invoice = item.data();
            data.add(new Listed("in_" + item.number(), invoice.amount(), invoice.currency(), invoice.status(), memo));
            listed.put(item, exchange);
        }
        String next = last ? null : cursor(number + 1);
        long total = log.items().stream()
                .filter(item -> last || !item.has(Fault.ADDED_LATE))
                .count();
        lastPage =
                Optional.of(exchange.showResponse(data.stream().map(Listed::id).toList() + " next=" + next));
        return Response.of(200, "data", data, "total", total, "next_cursor", next);
    }

    private Response charge(Exchange exchange, ScenarioItem<Invoice> item) {
        Request request = exchange.request();
        if (!request.json().path("amount").isIntegralNumber()) {
            return Response.error(400, "bad_amount", "The amount is a whole number, without quotes.");
        } else if (knownDeclined.contains(item)) {
            String message = "You tried in_" + item.number() + " again after its card was declined.";
            log.fail("declined", item, message, declined.getOrDefault(item, exchange), exchange);
        }
        String money = request.field("amount") + " " + request.field("currency");
        String key = request.header("Idempotency-Key");
        Result result = key.isEmpty() ? null : keys.get(key);
        if (result == null) {
            result = new Result(item.number() + " " + money, book(exchange, item, money));
            keys.put(key, result);
        } else if (result.charge().equals(item.number() + " " + money)) {
            exchange.note("known key, so nothing happened");
        } else {
            return Response.error(409, "key_in_use", "This key was used for a different charge.");
        }
        if (log.strikes(item, Fault.ERROR_AFTER)) {
            return Response.SERVER_ERROR;
        } else if (log.strikes(item, Fault.CLOSED_AFTER)) {
            return Response.CLOSED;
        } else if (log.strikes(item, Fault.KILLED)) {
            knownDeclined.clear();
            pages.forEach(page -> page.remove(item));
            pages.add(new ArrayList<>(List.of(item)));
            exchange.note("then someone edited its memo");
            return Response.KILL;
        } else if (!result.response().succeeded()) {
            knownDeclined.add(item);
            return result.response();
        }
        exchange.showResponse("ch_" + item.number());
        return result.response();
    }

    private Response book(Exchange exchange, ScenarioItem<Invoice> item, String money) {
        String id = "in_" + item.number();
        Invoice invoice = item.data();
        if (!invoice.isOpen()) {
            log.fail("not-open", item, "You charged %s, which is %s.".formatted(id, invoice.status()), exchange);
        } else if (!money.equals(invoice.units() + " " + invoice.currency())) {
            String message = "%s is for %s %s, which is %s in the smallest unit. You sent %s."
                    .formatted(id, invoice.amount(), invoice.currency(), invoice.units(), money);
            log.fail("wrong-amount", item, message, exchange);
        }
        if (item.has(Fault.DECLINED)) {
            declined.put(item, exchange.note("declined"));
            return Response.error(402, "card_declined", "The bank declined the card.");
        }
        Exchange before = charged.put(item, exchange);
        exchange.note(before == null ? "charged" : "charged again");
        if (before != null) {
            log.fail("charged-twice", item, id + " was charged twice.", before, exchange);
        }
        return Response.of(201, "id", "ch_" + item.number(), "status", "succeeded");
    }

    private String status(ScenarioItem<Invoice> charge) {
        if (charge.has(Fault.FORGED)) {
            return "failed";
        }
        boolean refunded = charge.has(Fault.REFUND_FIRST) || charge.has(Fault.REPLAYED);
        return refunded || refunds.containsKey(charge) ? "refunded" : "succeeded";
    }

    private Response ship(Exchange exchange, ScenarioItem<Invoice> charge) {
        if (log.strikes(charge, Fault.WAREHOUSE_CLOSED)) {
            return Response.error(503, "unavailable", "The warehouse is closed.");
        }
        String id = "ch_" + charge.number();
        Exchange before = shipped.put(charge, exchange);
        exchange.note(before == null ? "shipped" : "shipped again").showResponse("sh_" + shipped.size());
        if (before != null) {
            log.fail("shipped-twice", charge, id + " was shipped twice.", before, exchange);
        } else if (!status(charge).equals("succeeded")) {
            String message = "You shipped %s, whose status is %s.".formatted(id, status(charge));
            log.fail("not-paid", charge, message, refunds.getOrDefault(charge, exchange), exchange);
        }
        return Response.of(201, "id", "sh_" + shipped.size());
    }
}
