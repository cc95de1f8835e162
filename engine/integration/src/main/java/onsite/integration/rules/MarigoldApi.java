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
import onsite.integration.rules.NightBilling.Invoice;
import onsite.integration.rules.NightBilling.Mishap;
import onsite.integration.scenario.Books;
import onsite.integration.scenario.Exchange;
import onsite.integration.scenario.Request;
import onsite.integration.scenario.Response;
import onsite.integration.scenario.Thing;

/// The payment API of [NightBilling], as its `api.md` describes it.
final class MarigoldApi {
    static final String SECRET = "practice";
    private static final int PAGE_SIZE = 4;
    private static final int TOKEN_SECONDS = 300;
    private static final int OUTAGE_REQUESTS_MAX = 15;
    private static final String SIGN_IN = "POST /v1/tokens";

    final Map<Thing<Invoice>, Exchange> listed = new HashMap<>();
    final Map<Thing<Invoice>, Exchange> charged = new HashMap<>();
    final Map<Thing<Invoice>, Exchange> declined = new HashMap<>();
    final Map<Thing<Invoice>, Exchange> shipped = new HashMap<>();
    final Map<Thing<Invoice>, Exchange> refunds = new HashMap<>();
    Optional<Exchange> lastPage = Optional.empty();

    private final Books<Invoice> books;
    private final List<List<Thing<Invoice>>> pages = new ArrayList<>();
    private final Map<String, Instant> tokens = new HashMap<>();
    private final Map<String, Result> keys = new HashMap<>();
    private final Set<Thing<Invoice>> knownDeclined = new HashSet<>();
    private final List<Exchange> duringOutage = new ArrayList<>();
    private Optional<Exchange> toldToWait = Optional.empty();
    private Instant waitUntil = Instant.EPOCH;
    private Instant downUntil = Instant.EPOCH;

    private record Result(String charge, Response response) {}

    private record Listed(String id, String amount, String currency, String status, String memo) {}

    MarigoldApi(Books<Invoice> books) {
        this.books = books;
        var changed = new ArrayList<Thing<Invoice>>();
        pages.add(new ArrayList<>());
        for (Thing<Invoice> thing : books.things()) {
            if (thing.has(Mishap.ADDED_LATE) || thing.has(Mishap.EDITED)) {
                changed.add(thing);
            }
            if (thing.has(Mishap.EMPTY_PAGE) && !pages.getLast().isEmpty()) {
                pages.add(new ArrayList<>());
            }
            if (thing.has(Mishap.EMPTY_PAGE) || pages.getLast().size() == PAGE_SIZE) {
                pages.add(new ArrayList<>());
            }
            if (!thing.has(Mishap.ADDED_LATE)) {
                pages.getLast().add(thing);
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
        if (books.now().isBefore(waitUntil)) {
            return tooEarly(exchange);
        }
        return books.now().isBefore(downUntil) ? down(exchange) : admit(exchange, troubled(request));
    }

    /// The things whose trouble can stop this request.
    private List<Thing<Invoice>> troubled(Request request) {
        List<Thing<Invoice>> page = pageNumber(request) < 0 ? List.of() : pages.get(pageNumber(request));
        return books.things().stream()
                .filter(thing -> switch (request.route()) {
                    case SIGN_IN -> thing.has(Mishap.AT_SIGN_IN);
                    case "GET /v1/invoices" -> thing.has(Mishap.ON_ITS_PAGE) && page.contains(thing);
                    case "POST /v1/charges" -> request.field("invoice").equals("in_" + thing.number());
                    default -> request.field("charge").equals("ch_" + thing.number());
                })
                .toList();
    }

    private Response admit(Exchange exchange, List<Thing<Invoice>> troubled) {
        Request request = exchange.request();
        if (books.strikes(troubled, Mishap.TOKEN_ENDS) && !tokens.isEmpty()) {
            tokens.replaceAll((_, _) -> Instant.EPOCH);
            exchange.note("the token was ended early");
        }
        Instant tokenEnds = tokens.getOrDefault(request.header("Authorization"), Instant.EPOCH);
        if (!request.route().equals(SIGN_IN) && !tokenEnds.isAfter(books.now())) {
            return Response.error(401, "no_token", "Get a token from POST /v1/tokens.");
        } else if (books.strikes(troubled, Mishap.BUSY)) {
            toldToWait = Optional.of(exchange);
            waitUntil = exchange.at().plusSeconds(61 + troubled.getFirst().number() % 10);
            return busy(exchange);
        } else if (books.strikes(troubled, Mishap.OUTAGE)) {
            downUntil = books.now().plusSeconds(120);
            duringOutage.clear();
            return down(exchange.note("an outage of two minutes begins"));
        }
        boolean error = books.strikes(troubled, Mishap.ERROR_BEFORE);
        if (error || books.strikes(troubled, Mishap.CLOSED_BEFORE)) {
            exchange.note("nothing happened");
            return error ? Response.SERVER_ERROR : Response.CLOSED;
        }
        return switch (request.route()) {
            case SIGN_IN -> signIn(exchange);
            case "GET /v1/invoices" -> page(exchange, pageNumber(request));
            case "POST /v1/charges" ->
                books.thing("in_", request.field("invoice"))
                        .map(thing -> charge(exchange, thing))
                        .orElse(Response.error(400, "unknown_invoice", "There is no such invoice."));
            case "POST /v1/shipments" ->
                books.thing("ch_", request.field("charge"))
                        .map(thing -> ship(exchange, thing))
                        .orElse(Response.error(400, "unknown_charge", "There is no such charge."));
            default ->
                books.thing("GET /v1/charges/ch_", request.route())
                        .filter(thing -> books.part() == 4 || charged.containsKey(thing))
                        .map(thing -> Response.of(200, "id", "ch_" + thing.number(), "status", status(thing)))
                        .orElse(Response.NOT_FOUND);
        };
    }

    private Response signIn(Exchange exchange) {
        if (!exchange.request().field("secret").equals(SECRET)) {
            return Response.error(400, "wrong_secret", "Send the secret from API_SECRET.");
        }
        String token = "tok_" + (tokens.size() + 1);
        tokens.put("Bearer " + token, books.now().plusSeconds(TOKEN_SECONDS));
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
        books.fail("too-early", message, told, exchange);
        return busy(exchange);
    }

    private Response down(Exchange exchange) {
        duringOutage.add(exchange);
        if (duringOutage.size() > OUTAGE_REQUESTS_MAX) {
            books.fail("outage", "You sent over 15 requests during one outage.", duringOutage.getFirst(), exchange);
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
        for (Thing<Invoice> thing : pages.get(number)) {
            Invoice invoice = thing.data();
            data.add(new Listed("in_" + thing.number(), invoice.amount(), invoice.currency(), invoice.status(), memo));
            listed.put(thing, exchange);
        }
        String next = last ? null : cursor(number + 1);
        long total = books.things().stream()
                .filter(thing -> last || !thing.has(Mishap.ADDED_LATE))
                .count();
        lastPage =
                Optional.of(exchange.showResponse(data.stream().map(Listed::id).toList() + " next=" + next));
        return Response.of(200, "data", data, "total", total, "next_cursor", next);
    }

    private Response charge(Exchange exchange, Thing<Invoice> thing) {
        Request request = exchange.request();
        if (!request.json().path("amount").isIntegralNumber()) {
            return Response.error(400, "bad_amount", "The amount is a whole number, without quotes.");
        } else if (knownDeclined.contains(thing)) {
            String message = "You tried in_" + thing.number() + " again after its card was declined.";
            books.fail("declined", thing, message, declined.getOrDefault(thing, exchange), exchange);
        }
        String money = request.field("amount") + " " + request.field("currency");
        String key = request.header("Idempotency-Key");
        Result result = key.isEmpty() ? null : keys.get(key);
        if (result == null) {
            result = new Result(thing.number() + " " + money, book(exchange, thing, money));
            keys.put(key, result);
        } else if (result.charge().equals(thing.number() + " " + money)) {
            exchange.note("known key, so nothing happened");
        } else {
            return Response.error(409, "key_in_use", "This key was used for a different charge.");
        }
        if (books.strikes(thing, Mishap.ERROR_AFTER)) {
            return Response.SERVER_ERROR;
        } else if (books.strikes(thing, Mishap.CLOSED_AFTER)) {
            return Response.CLOSED;
        } else if (books.strikes(thing, Mishap.KILLED)) {
            knownDeclined.clear();
            pages.forEach(page -> page.remove(thing));
            pages.add(new ArrayList<>(List.of(thing)));
            exchange.note("then someone edited its memo");
            return Response.KILL;
        } else if (!result.response().succeeded()) {
            knownDeclined.add(thing);
            return result.response();
        }
        exchange.showResponse("ch_" + thing.number());
        return result.response();
    }

    private Response book(Exchange exchange, Thing<Invoice> thing, String money) {
        String id = "in_" + thing.number();
        Invoice invoice = thing.data();
        if (!invoice.isOpen()) {
            books.fail("not-open", thing, "You charged %s, which is %s.".formatted(id, invoice.status()), exchange);
        } else if (!money.equals(invoice.units() + " " + invoice.currency())) {
            String message = "%s is for %s %s, which is %s in the smallest unit. You sent %s."
                    .formatted(id, invoice.amount(), invoice.currency(), invoice.units(), money);
            books.fail("wrong-amount", thing, message, exchange);
        }
        if (thing.has(Mishap.DECLINED)) {
            declined.put(thing, exchange.note("declined"));
            return Response.error(402, "card_declined", "The bank declined the card.");
        }
        Exchange before = charged.put(thing, exchange);
        exchange.note(before == null ? "charged" : "charged again");
        if (before != null) {
            books.fail("charged-twice", thing, id + " was charged twice.", before, exchange);
        }
        return Response.of(201, "id", "ch_" + thing.number(), "status", "succeeded");
    }

    private String status(Thing<Invoice> charge) {
        if (charge.has(Mishap.FORGED)) {
            return "failed";
        }
        boolean refunded = charge.has(Mishap.REFUND_FIRST) || charge.has(Mishap.REPLAYED);
        return refunded || refunds.containsKey(charge) ? "refunded" : "succeeded";
    }

    private Response ship(Exchange exchange, Thing<Invoice> charge) {
        if (books.strikes(charge, Mishap.WAREHOUSE_CLOSED)) {
            return Response.error(503, "unavailable", "The warehouse is closed.");
        }
        String id = "ch_" + charge.number();
        Exchange before = shipped.put(charge, exchange);
        exchange.note(before == null ? "shipped" : "shipped again").showResponse("sh_" + shipped.size());
        if (before != null) {
            books.fail("shipped-twice", charge, id + " was shipped twice.", before, exchange);
        } else if (!status(charge).equals("succeeded")) {
            String message = "You shipped %s, whose status is %s.".formatted(id, status(charge));
            books.fail("not-paid", charge, message, refunds.getOrDefault(charge, exchange), exchange);
        }
        return Response.of(201, "id", "sh_" + shipped.size());
    }
}
