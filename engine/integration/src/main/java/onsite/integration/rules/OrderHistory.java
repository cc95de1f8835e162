package onsite.integration.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Predicate;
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

/// Order history: the program serves the API, and Onsite changes orders while it reads the pages of their list.
final class OrderHistory implements Rules {
    private static final int NOON = 1_767_268_800;
    private static final String RESTARTED = "then your program was killed and restarted";
    private static final String AWKWARD = "Ash & Zoë, \"100%\" oak + elm";
    private static final int UNLIMITED = Integer.MAX_VALUE;
    private static final Expectation UNKNOWN = Expectation.error("A deleted or unknown order", 404, "not_found");
    private static final Expectation INVALID = Expectation.error("An invalid parameter", 400, "invalid_request");
    private static final Expectation UNTAGGED = Expectation.error("An update without If-Match", 428, "etag_required");
    private static final Expectation STALE = Expectation.error("An update with an old ETag", 412, "etag_mismatch");

    /// Has every change from one status to another, and one to the same status.
    private static final List<String> STATUSES =
            List.of("shipped", "canceled", "paid", "shipped", "paid", "canceled", "shipped", "shipped");

    private final ScenarioLog<Order> log;
    private final Map<String, Stored> issued = new HashMap<>();
    private final Map<ScenarioItem<Order>, Stored> live = new LinkedHashMap<>();

    private enum Change implements ScenarioFault {
        DELETED,
        ADDED_LATE,
        DELETED_ONCE_SEEN,
        DELETED_AFTER_A_PAGE,
        UPDATED,
        PLACED_AGAIN
    }

    record Order(String customer, int total, int placedAt) {}

    /// @param write the latest one, whose response has the ETag
    private record Stored(ScenarioItem<Order> item, String id, int sequence, String status, Exchange write) {
        JsonNode json() {
            Order it = item.data();
            return Message.object(
                    "id", id, "customer", it.customer, "total", it.total, "placed_at", it.placedAt, "status", status);
        }

        Request request(String method, Object... fields) {
            return Request.of(method + " /orders/" + id, fields);
        }

        String etag() {
            return write.response().header("ETag");
        }
    }

    OrderHistory(ScenarioLog<Order> log) {
        this.log = log;
    }

    static List<ScenarioItem<Order>> items(int part, int seed, Random random) {
        var changes = new ArrayList<List<ScenarioFault>>(Collections.nCopies(part < 3 ? 9 : 4, List.of()));
        for (Change change : List.of(Change.values()).subList(0, part < 3 ? 1 : part + 1)) {
            changes.addAll(Collections.nCopies(2, List.of(change)));
        }
        changes.add(part >= 3 && seed % 2 == 0 ? List.of(Change.PLACED_AGAIN) : List.of());
        Collections.shuffle(changes, random);
        // A program that saves everything at once loses only a change that comes last.
        changes.add(List.of(part == 4 && seed % 2 == 0 ? Change.UPDATED : Change.DELETED));
        return ScenarioItem.numbered(1, changes, n -> {
            int total = List.of(0, 900, 2500, 12000).get((n + seed) / 2 % 4);
            return new Order(n % 2 == 0 ? AWKWARD : "Ash", total, NOON + 60 * ((2 * n + seed) % 3));
        });
    }

    @Override
    public Response answer(Exchange exchange) {
        return Response.error(404, "not_found", "Your program is the API, and has nothing to call.");
    }

    @Override
    public void play(Program program) throws IOException, InterruptedException {
        program.listen("serve");
        for (ScenarioItem<Order> item : log.items()) {
            Stored order = create(program, item);
            if (item.has(Change.DELETED) || item.has(Change.ADDED_LATE)) {
                delete(program, item);
            } else if (item.has(Change.UPDATED)) {
                update(program, order, STATUSES.get(item.number() % 3));
            }
        }
        if (log.part() >= 3) {
            list(program, "", _ -> true, 2);
        }
        list(program, "", _ -> true, UNLIMITED);
        if (log.part() == 2 || log.part() == 3) {
            search(program, log.part() == 2 ? UNLIMITED : 1);
        }
        for (ScenarioItem<Order> item : log.items()) {
            if (item.has(Change.PLACED_AGAIN)) {
                placeAgain(program, item);
            }
        }
        for (Stored order : List.copyOf(live.values())) {
            Exchange read = program.send(order.request("GET"));
            new Expectation("read", "Reading an order", 200, order.json()).check(log, order.item, order.write, read);
            if (log.part() == 4 && !read.response().header("ETag").equals(order.etag())) {
                fail("etag", order, "has another ETag, although it hasn't changed", read);
            } else if (order.item.has(Change.UPDATED)) {
                for (String status : STATUSES) {
                    order = update(program, order, status);
                }
            }
        }
    }

    /// Part 3 needs more orders than the largest page holds, and part 4 a new order as the last change before a kill.
    private void placeAgain(Program program, ScenarioItem<Order> item) throws IOException, InterruptedException {
        for (int total = 1; total <= (log.part() == 3 ? 100 : 1); total++) {
            create(program, new ScenarioItem<>(item.number(), new Order("Elm", total, NOON), List.of()));
        }
        if (log.part() == 3) {
            list(program, "", _ -> true, 100);
            list(program, "", _ -> true, UNLIMITED);
        } else {
            log.exchanges().getLast().note(RESTARTED);
            program.restart();
        }
    }

    private void search(Program program, int limit) throws IOException, InterruptedException {
        list(program, "sort=total", _ -> true, limit);
        list(program, "customer=Ash&sort=placed_at", it -> it.customer.equals("Ash"), limit);
        Predicate<Order> early = it -> it.customer.equals(AWKWARD) && it.placedAt < NOON + 120;
        list(program, "customer=" + encode(AWKWARD) + "&before=" + (NOON + 120) + "&sort=-placed_at", early, limit);
        list(program, "from=" + (NOON + 60) + "&sort=-total", it -> it.placedAt >= NOON + 60, Math.max(limit, 3));
        list(program, "from=" + (NOON + 60) + "&before=" + (NOON + 120), it -> it.placedAt == NOON + 60, limit);
        list(program, "customer=ash", _ -> false, limit);
        list(program, "before=0", _ -> false, limit);
        for (String query : limit == UNLIMITED
                ? List.of("sort=customer", "sort=-id", "sort=--total", "from=x", "from=1.5", "before=x", "before=1.5")
                : List.of("limit=0", "limit=-1", "limit=101", "limit=two", "limit=1.5", "limit=2&cursor=nonsense")) {
            INVALID.check(log, log.items().getFirst(), program.send(Request.of("GET /orders?" + query)));
        }
    }

    private Stored create(Program program, ScenarioItem<Order> item) throws IOException, InterruptedException {
        Order it = item.data();
        Exchange call = program.send(
                Request.of("POST /orders", "customer", it.customer, "total", it.total, "placed_at", it.placedAt));
        var order = new Stored(item, call.response().field("id"), issued.size(), "open", call);
        Stored earlier = issued.put(order.id, order);
        if (earlier != null) {
            fail("id", earlier, "was used as an ID twice", call);
        } else if (call.response().succeeded() && !order.id.matches(Expectation.ID)) {
            log.fail("id", item, "A new order needs an ID of letters, digits, _ and -.", call);
        }
        new Expectation("create", "A new order", 201, order.json()).check(log, item, call);
        live.put(item, order);
        return order;
    }

    private void delete(Program program, ScenarioItem<Order> item) throws IOException, InterruptedException {
        Stored order = live.remove(item);
        if (order != null) {
            Exchange call = program.send(order.request("DELETE"));
            Expectation.of("delete", "Deleting an order", 204).check(log, item, call);
            if (log.part() == 1) {
                for (String method : List.of("GET", "DELETE")) {
                    UNKNOWN.check(log, item, call, program.send(order.request(method)));
                    UNKNOWN.check(log, item, program.send(Request.of(method + " /orders/none")));
                }
            } else if (log.part() == 4 && item.has(Change.DELETED)) {
                Request patch = order.request("PATCH", "status", "paid").withHeader("If-Match", order.etag());
                UNKNOWN.check(log, item, call, program.send(patch));
            }
        }
    }

    private Stored update(Program program, Stored old, String status) throws IOException, InterruptedException {
        Request cancel = old.request("PATCH", "status", "canceled");
        UNTAGGED.check(log, old.item, program.send(cancel));
        Exchange call = program.send(old.request("PATCH", "status", status).withHeader("If-Match", old.etag()));
        var order = new Stored(old.item, old.id, old.sequence, status, call);
        boolean changes = !status.equals(old.status);
        boolean retagged = !List.of("", old.etag()).contains(order.etag());
        if (old.etag().isEmpty() || (changes && call.response().succeeded() && !retagged)) {
            fail("etag", old, "needs a different ETag header for each of its versions", call);
        }
        new Expectation("update", "An update with the current ETag", 200, order.json()).check(log, old.item, call);
        if (changes) {
            STALE.check(log, old.item, call, program.send(cancel.withHeader("If-Match", old.etag())));
        } else if (!order.etag().equals(old.etag())) {
            fail("etag", old, "has to keep its ETag, because it already had this status", call);
        }
        live.put(old.item, order);
        issued.put(order.id, order);
        return order;
    }

    /// Reads every page, and changes orders in between.
    private void list(Program program, String query, Predicate<Order> filter, int limit)
            throws IOException, InterruptedException {
        Comparator<Stored> ascending = Comparator.comparingLong(
                        (Stored it) -> query.endsWith("total") ? it.item.data().total : it.item.data().placedAt)
                .thenComparingInt(Stored::sequence);
        Comparator<Stored> sort = query.matches(".*sort=\\w+") ? ascending : ascending.reversed();
        for (ScenarioItem<Order> item : log.items()) {
            if (item.has(Change.ADDED_LATE)) {
                delete(program, item);
            } else if (!item.has(Change.DELETED) && !live.containsKey(item)) {
                create(program, item);
            }
        }
        var due = new ArrayList<>(live.values().stream()
                .filter(it -> filter.test(it.item.data()))
                .sorted(sort)
                .toList());
        var seen = new ArrayList<Stored>();
        String first = "GET /orders?" + query + (limit == UNLIMITED ? "" : "&limit=" + limit);
        for (String route = first; !route.isEmpty(); ) {
            Exchange page = program.send(Request.of(route.replace("?&", "?").replaceFirst("\\?$", "")));
            JsonNode data = page.response().json().path("data");
            String cursor = page.response().field("next_cursor");
            if (page.response().status() != 200 || !data.isArray()) {
                log.fail("list", "A valid request for the list has to get status 200, and a list in \"data\".", page);
            } else if (!page.response().json().path("next_cursor").toString().matches("(?s)|null|\".+\"")) {
                log.fail("cursor", "\"next_cursor\" has to be a nonempty string, or null on the last page.", page);
            } else if (data.size() > limit || (data.size() < limit && !cursor.isEmpty())) {
                String size = limit == UNLIMITED ? "all the orders" : limit + " orders, or fewer if it's the last one";
                log.fail("page-size", "This page has to have " + size + ".", page);
            }
            page.showResponse(data.findValuesAsText("id") + (cursor.isEmpty() ? "" : " next=" + cursor));
            data.forEach(listedJson -> seen.add(checkListed(page, listedJson, seen, filter, sort)));
            due.removeIf(order -> seen.contains(order) || !live.containsKey(order.item));
            if (!due.isEmpty() && (cursor.isEmpty() || sort.compare(due.getFirst(), seen.getLast()) < 0)) {
                fail("skipped", due.getFirst(), "is missing from the list", page);
            }
            if (log.part() == 4 && route.equals(first) && limit != UNLIMITED) {
                page.note(RESTARTED);
                program.restart();
            }
            changeOrders(program, seen);
            route = cursor.isEmpty() ? "" : first + "&cursor=" + encode(cursor);
        }
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, UTF_8).replace("+", "%20");
    }

    private Stored checkListed(
            Exchange page, JsonNode listedJson, List<Stored> seen, Predicate<Order> filter, Comparator<Stored> sort) {
        String id = listedJson.path("id").asText();
        Stored order = issued.get(id);
        if (order == null || !live.containsValue(order)) {
            log.fail("not-an-order", "The list has “" + id + "”, which was deleted or never existed.", page);
        } else if (seen.contains(order)) {
            fail("repeated", order, "is in the list twice", page);
        } else if (!filter.test(order.item.data())) {
            fail("filter", order, "is in the list, but doesn't match the filter", page);
        } else if (!seen.isEmpty() && sort.compare(seen.getLast(), order) > 0) {
            fail("sort", order, "has to come before " + seen.getLast().id, page);
        } else {
            Expectation.difference(order.json(), listedJson)
                    .ifPresent(it -> fail("fields", order, "needs " + it, page));
        }
        return Objects.requireNonNull(order); // a broken rule ends the run either way
    }

    private void fail(String rule, Stored order, String predicate, Exchange proof) {
        log.fail(rule, order.item, order.id + " " + predicate + ".", order.write, proof);
    }

    private void changeOrders(Program program, List<Stored> seen) throws IOException, InterruptedException {
        for (ScenarioItem<Order> item : log.items()) {
            if (item.has(Change.ADDED_LATE) && !live.containsKey(item)) {
                create(program, item);
            } else if (item.has(Change.DELETED_AFTER_A_PAGE)
                    || (item.has(Change.DELETED_ONCE_SEEN) && seen.contains(live.get(item)))) {
                delete(program, item);
            }
        }
    }
}
