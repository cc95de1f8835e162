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
import onsite.integration.scenario.Books;
import onsite.integration.scenario.Exchange;
import onsite.integration.scenario.Expectation;
import onsite.integration.scenario.Message;
import onsite.integration.scenario.Program;
import onsite.integration.scenario.Request;
import onsite.integration.scenario.Response;
import onsite.integration.scenario.Rules;
import onsite.integration.scenario.Thing;
import onsite.integration.scenario.Trouble;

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

    private final Books<Order> books;
    private final Map<String, Stored> issued = new HashMap<>();
    private final Map<Thing<Order>, Stored> live = new LinkedHashMap<>();

    private enum Change implements Trouble {
        DELETED,
        ADDED_LATE,
        DELETED_ONCE_SEEN,
        DELETED_AFTER_A_PAGE,
        UPDATED,
        PLACED_AGAIN
    }

    record Order(String customer, int total, int placedAt) {}

    /// @param write the latest one, whose response has the ETag
    private record Stored(Thing<Order> thing, String id, int sequence, String status, Exchange write) {
        JsonNode json() {
            Order it = thing.data();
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

    OrderHistory(Books<Order> books) {
        this.books = books;
    }

    static List<Thing<Order>> things(int part, int seed, Random random) {
        var changes = new ArrayList<List<Trouble>>(Collections.nCopies(part < 3 ? 9 : 4, List.of()));
        for (Change change : List.of(Change.values()).subList(0, part < 3 ? 1 : part + 1)) {
            changes.addAll(Collections.nCopies(2, List.of(change)));
        }
        changes.add(part >= 3 && seed % 2 == 0 ? List.of(Change.PLACED_AGAIN) : List.of());
        Collections.shuffle(changes, random);
        // A program that saves everything at once loses only a change that comes last.
        changes.add(List.of(part == 4 && seed % 2 == 0 ? Change.UPDATED : Change.DELETED));
        return Thing.numbered(1, changes, n -> {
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
        for (Thing<Order> thing : books.things()) {
            Stored order = create(program, thing);
            if (thing.has(Change.DELETED) || thing.has(Change.ADDED_LATE)) {
                delete(program, thing);
            } else if (thing.has(Change.UPDATED)) {
                update(program, order, STATUSES.get(thing.number() % 3));
            }
        }
        if (books.part() >= 3) {
            list(program, "", _ -> true, 2);
        }
        list(program, "", _ -> true, UNLIMITED);
        if (books.part() == 2 || books.part() == 3) {
            search(program, books.part() == 2 ? UNLIMITED : 1);
        }
        for (Thing<Order> thing : books.things()) {
            if (thing.has(Change.PLACED_AGAIN)) {
                placeAgain(program, thing);
            }
        }
        for (Stored order : List.copyOf(live.values())) {
            Exchange read = program.send(order.request("GET"));
            new Expectation("read", "Reading an order", 200, order.json()).check(books, order.thing, order.write, read);
            if (books.part() == 4 && !read.response().header("ETag").equals(order.etag())) {
                fail("etag", order, "has another ETag, although it hasn't changed", read);
            } else if (order.thing.has(Change.UPDATED)) {
                for (String status : STATUSES) {
                    order = update(program, order, status);
                }
            }
        }
    }

    /// Part 3 needs more orders than the largest page holds, and part 4 a new order as the last change before a kill.
    private void placeAgain(Program program, Thing<Order> thing) throws IOException, InterruptedException {
        for (int total = 1; total <= (books.part() == 3 ? 100 : 1); total++) {
            create(program, new Thing<>(thing.number(), new Order("Elm", total, NOON), List.of()));
        }
        if (books.part() == 3) {
            list(program, "", _ -> true, 100);
            list(program, "", _ -> true, UNLIMITED);
        } else {
            books.exchanges().getLast().note(RESTARTED);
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
            INVALID.check(books, books.things().getFirst(), program.send(Request.of("GET /orders?" + query)));
        }
    }

    private Stored create(Program program, Thing<Order> thing) throws IOException, InterruptedException {
        Order it = thing.data();
        Exchange call = program.send(
                Request.of("POST /orders", "customer", it.customer, "total", it.total, "placed_at", it.placedAt));
        var order = new Stored(thing, call.response().field("id"), issued.size(), "open", call);
        Stored earlier = issued.put(order.id, order);
        if (earlier != null) {
            fail("id", earlier, "was used as an ID twice", call);
        } else if (call.response().succeeded() && !order.id.matches(Expectation.ID)) {
            books.fail("id", thing, "A new order needs an ID of letters, digits, _ and -.", call);
        }
        new Expectation("create", "A new order", 201, order.json()).check(books, thing, call);
        live.put(thing, order);
        return order;
    }

    private void delete(Program program, Thing<Order> thing) throws IOException, InterruptedException {
        Stored order = live.remove(thing);
        if (order != null) {
            Exchange call = program.send(order.request("DELETE"));
            Expectation.of("delete", "Deleting an order", 204).check(books, thing, call);
            if (books.part() == 1) {
                for (String method : List.of("GET", "DELETE")) {
                    UNKNOWN.check(books, thing, call, program.send(order.request(method)));
                    UNKNOWN.check(books, thing, program.send(Request.of(method + " /orders/none")));
                }
            } else if (books.part() == 4 && thing.has(Change.DELETED)) {
                Request patch = order.request("PATCH", "status", "paid").withHeader("If-Match", order.etag());
                UNKNOWN.check(books, thing, call, program.send(patch));
            }
        }
    }

    private Stored update(Program program, Stored old, String status) throws IOException, InterruptedException {
        Request cancel = old.request("PATCH", "status", "canceled");
        UNTAGGED.check(books, old.thing, program.send(cancel));
        Exchange call = program.send(old.request("PATCH", "status", status).withHeader("If-Match", old.etag()));
        var order = new Stored(old.thing, old.id, old.sequence, status, call);
        boolean changes = !status.equals(old.status);
        boolean retagged = !List.of("", old.etag()).contains(order.etag());
        if (old.etag().isEmpty() || (changes && call.response().succeeded() && !retagged)) {
            fail("etag", old, "needs a different ETag header for each of its versions", call);
        }
        new Expectation("update", "An update with the current ETag", 200, order.json()).check(books, old.thing, call);
        if (changes) {
            STALE.check(books, old.thing, call, program.send(cancel.withHeader("If-Match", old.etag())));
        } else if (!order.etag().equals(old.etag())) {
            fail("etag", old, "has to keep its ETag, because it already had this status", call);
        }
        live.put(old.thing, order);
        issued.put(order.id, order);
        return order;
    }

    /// Reads every page, and changes orders in between.
    private void list(Program program, String query, Predicate<Order> filter, int limit)
            throws IOException, InterruptedException {
        Comparator<Stored> ascending = Comparator.comparingLong(
                        (Stored it) -> query.endsWith("total") ? it.thing.data().total : it.thing.data().placedAt)
                .thenComparingInt(Stored::sequence);
        Comparator<Stored> sort = query.matches(".*sort=\\w+") ? ascending : ascending.reversed();
        for (Thing<Order> thing : books.things()) {
            if (thing.has(Change.ADDED_LATE)) {
                delete(program, thing);
            } else if (!thing.has(Change.DELETED) && !live.containsKey(thing)) {
                create(program, thing);
            }
        }
        var due = new ArrayList<>(live.values().stream()
                .filter(it -> filter.test(it.thing.data()))
                .sorted(sort)
                .toList());
        var seen = new ArrayList<Stored>();
        String first = "GET /orders?" + query + (limit == UNLIMITED ? "" : "&limit=" + limit);
        for (String route = first; !route.isEmpty(); ) {
            Exchange page = program.send(Request.of(route.replace("?&", "?").replaceFirst("\\?$", "")));
            JsonNode data = page.response().json().path("data");
            String cursor = page.response().field("next_cursor");
            if (page.response().status() != 200 || !data.isArray()) {
                books.fail("list", "A valid request for the list has to get status 200, and a list in \"data\".", page);
            } else if (!page.response().json().path("next_cursor").toString().matches("(?s)|null|\".+\"")) {
                books.fail("cursor", "\"next_cursor\" has to be a nonempty string, or null on the last page.", page);
            } else if (data.size() > limit || (data.size() < limit && !cursor.isEmpty())) {
                String size = limit == UNLIMITED ? "all the orders" : limit + " orders, or fewer if it's the last one";
                books.fail("page-size", "This page has to have " + size + ".", page);
            }
            page.showResponse(data.findValuesAsText("id") + (cursor.isEmpty() ? "" : " next=" + cursor));
            data.forEach(item -> seen.add(checkListed(page, item, seen, filter, sort)));
            due.removeIf(order -> seen.contains(order) || !live.containsKey(order.thing));
            if (!due.isEmpty() && (cursor.isEmpty() || sort.compare(due.getFirst(), seen.getLast()) < 0)) {
                fail("skipped", due.getFirst(), "is missing from the list", page);
            }
            if (books.part() == 4 && route.equals(first) && limit != UNLIMITED) {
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
            Exchange page, JsonNode item, List<Stored> seen, Predicate<Order> filter, Comparator<Stored> sort) {
        String id = item.path("id").asText();
        Stored order = issued.get(id);
        if (order == null || !live.containsValue(order)) {
            books.fail("not-an-order", "The list has “" + id + "”, which was deleted or never existed.", page);
        } else if (seen.contains(order)) {
            fail("repeated", order, "is in the list twice", page);
        } else if (!filter.test(order.thing.data())) {
            fail("filter", order, "is in the list, but doesn't match the filter", page);
        } else if (!seen.isEmpty() && sort.compare(seen.getLast(), order) > 0) {
            fail("sort", order, "has to come before " + seen.getLast().id, page);
        } else {
            Expectation.difference(order.json(), item).ifPresent(it -> fail("fields", order, "needs " + it, page));
        }
        return Objects.requireNonNull(order); // a broken rule ends the run either way
    }

    private void fail(String rule, Stored order, String predicate, Exchange proof) {
        books.fail(rule, order.thing, order.id + " " + predicate + ".", order.write, proof);
    }

    private void changeOrders(Program program, List<Stored> seen) throws IOException, InterruptedException {
        for (Thing<Order> thing : books.things()) {
            if (thing.has(Change.ADDED_LATE) && !live.containsKey(thing)) {
                create(program, thing);
            } else if (thing.has(Change.DELETED_AFTER_A_PAGE)
                    || (thing.has(Change.DELETED_ONCE_SEEN) && seen.contains(live.get(thing)))) {
                delete(program, thing);
            }
        }
    }
}
