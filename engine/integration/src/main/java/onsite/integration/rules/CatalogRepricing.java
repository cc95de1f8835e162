package onsite.integration.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import onsite.integration.scenario.Exchange;
import onsite.integration.scenario.Program;
import onsite.integration.scenario.Request;
import onsite.integration.scenario.Response;
import onsite.integration.scenario.Rules;
import onsite.integration.scenario.ScenarioFault;
import onsite.integration.scenario.ScenarioItem;
import onsite.integration.scenario.ScenarioLog;

/// Reprice the catalog: start a sale and undo it, while a colleague edits the same products.
final class CatalogRepricing implements Rules {
    private static final int PAGE_SIZE = 10;
    private static final int ROWS_MAX = 10;
    private static final int WRITES_MAX = 20;
    private static final int FAILURES_MAX = 3;

    /// At 15%, 25% and 30% off, some of these end in half a cent. At 30%, floating point rounds the last two down.
    private static final List<Integer> PRICES = List.of(1130, 2011, 4492, 3370, 7999, 1285, 1295);

    private final ScenarioLog<Product> log;
    private final int percent;
    private final String category;
    private final Map<String, Product> products = new LinkedHashMap<>();
    private final Map<String, Discount> discounts = new HashMap<>();
    private final Map<String, Exchange> lastSeen = new HashMap<>();
    private final List<String> news = new ArrayList<>();
    private Phase phase = Phase.SALE;
    private int writes;

    private enum Event {
        RENAMED,
        MARKED_UP,
        MARKED_DOWN,
        MOVED,
        DELETED,
        BUSY
    }

    private enum Phase {
        SALE,
        BETWEEN,
        UNDO
    }

    /// During a run, it strikes just before a write, so no read can be recent enough.
    private record Fault(Event event, Phase phase) implements ScenarioFault {}

    record Product(String id, String name, String category, long price, String etag) {
        Product next(String name, String category, long price) {
            return new Product(id, name, category, price, Integer.toHexString(Objects.hash(etag, name, price)));
        }
    }

    private record Discount(long before, long after) {}

    private record Result(String id, int status, String etag) {}

    CatalogRepricing(ScenarioLog<Product> log) {
        this.log = log;
        percent = 10 + 5 * log.part();
        category = category(log.part());
        log.items().forEach(item -> products.put(item.data().id(), item.data()));
    }

    private static String category(int part) {
        return part == 2 ? "dining" : "kitchen";
    }

    static List<ScenarioItem<Product>> items(int part, int seed, Random random) {
        List<Fault> all = Stream.of(Phase.values())
                .flatMap(phase -> Stream.of(Event.values()).map(event -> new Fault(event, phase)))
                .filter(each -> part >= (each.phase != Phase.SALE ? 4 : each.event == Event.BUSY ? 3 : 2))
                .toList();
        var faults = new ArrayList<>(ScenarioFault.spread(all, all, 2, random));
        for (Fault each : all) {
            if (each.phase != Phase.BETWEEN && (each.event == Event.BUSY || each.event == Event.RENAMED)) {
                faults.add(Collections.nCopies(FAILURES_MAX, each));
            } else if (each.phase != Phase.BETWEEN && each.event == Event.DELETED) {
                faults.add(List.of(new Fault(Event.RENAMED, each.phase), each));
            }
        }
        faults.addAll(Collections.nCopies((part < 3 ? 14 : 34) - faults.size(), List.of()));
        Collections.shuffle(faults, random);
        return ScenarioItem.numbered(1, faults, n -> {
            boolean elsewhere = faults.get(n - 1).isEmpty() && n % 3 == seed % 3;
            String category = category(part) + (elsewhere ? "-tools" : "");
            return new Product("p_" + n, n + "\" crêpe pan", category, PRICES.get(n % PRICES.size()), "e" + n);
        });
    }

    @Override
    public Response answer(Exchange exchange) {
        Request request = exchange.request();
        String id = request.route().replaceFirst("^\\w+ /v1/products/(?=p_)", "");
        boolean isWrite = !request.method().equals("GET");
        if (isWrite && log.part() == 1) {
            log.fail("preview-writes", "A preview may only read, but you sent a write request.", exchange);
        } else if (isWrite && log.part() >= 3 && ++writes > WRITES_MAX) {
            log.fail("too-many-writes", "You sent more than 20 write requests in one run.", exchange);
        }
        Response response = switch (request.route().replaceFirst("p_\\d+$", "ID")) {
            case "GET /v1/products" -> page(exchange);
            case "GET /v1/products/ID" -> read(exchange, id);
            case "PUT /v1/products/ID" -> put(exchange, id);
            case "POST /v1/bulk" -> bulk(exchange);
            default -> Response.NOT_FOUND;
        };
        news.forEach(exchange::note);
        news.clear();
        return response;
    }

    private Response page(Exchange exchange) {
        String asked = exchange.request().query("after").orElse("");
        int after = asked.matches("\\d{1,9}") ? Integer.parseInt(asked) : 0;
        // The second page is empty.
        int from = after > PAGE_SIZE ? after - PAGE_SIZE : after;
        int size = after == PAGE_SIZE ? 0 : PAGE_SIZE;
        List<Product> data = log.items().stream()
                .skip(from)
                .limit(size)
                .map(item -> products.get(item.data().id()))
                .filter(Objects::nonNull)
                .toList();
        data.forEach(product -> lastSeen.put(product.id, exchange));
        boolean last = from + size >= log.items().size();
        exchange.showResponse(data.stream().map(Product::id).toList() + (last ? "" : " and a Link"));
        Response page = Response.of(200, "data", data);
        return last ? page : page.withHeader("Link", "</v1/products?after=" + (after + PAGE_SIZE) + ">; rel=\"next\"");
    }

    private Response read(Exchange exchange, String id) {
        lastSeen.put(id, exchange);
        return products.containsKey(id) ? Response.of(200, "data", products.get(id)) : Response.NOT_FOUND;
    }

    private Response put(Exchange exchange, String id) {
        Request request = exchange.request();
        Result result = write(exchange, id, request.header("If-Match"), request.json());
        return Response.of(result.status, "id", id, "status", result.status, "etag", result.etag);
    }

    private Response bulk(Exchange exchange) {
        JsonNode rows = exchange.request().json().path("rows");
        if (!rows.isArray() || rows.size() > ROWS_MAX) {
            return Response.error(400, "bad_rows", "Send a list of at most 10 rows.");
        }
        var results = new ArrayList<Result>();
        rows.forEach(row -> results.add(
                write(exchange, row.path("id").asText(), row.path("etag").asText(), row)));
        var failed = results.stream()
                .filter(row -> row.status != 200)
                .map(row -> row.id + ": " + row.status)
                .toList();
        exchange.showRequest(results.stream().map(Result::id).toList().toString());
        exchange.showResponse(failed.isEmpty() ? "all saved" : "all saved except " + failed);
        return Response.of(200, "results", results);
    }

    private Result write(Exchange exchange, String id, String etag, JsonNode body) {
        lastSeen.put(id, exchange);
        Optional<ScenarioItem<Product>> item = log.item("p_", id);
        if (item.isPresent() && log.strikes(item.get(), new Fault(Event.BUSY, phase))) {
            return new Result(id, 503, "");
        }
        item.ifPresent(it -> interfere(it, Event.RENAMED));
        Product old = products.get(id);
        if (old == null) {
            return new Result(id, 404, "");
        } else if (!etag.replace("\"", "").equals(old.etag)) {
            // A deletion that's still due comes before the product can be read again.
            item.ifPresent(it -> interfere(it, Event.DELETED));
            return new Result(id, etag.isEmpty() ? 428 : 412, old.etag);
        } else if (!body.path("price").isIntegralNumber() || !body.has("name") || !body.has("category")) {
            return new Result(id, 400, old.etag);
        }
        Product sent = old.next(
                body.path("name").asText(),
                body.path("category").asText(),
                body.path("price").asLong());
        if (!sent.name.equals(old.name) || !sent.category.equals(old.category)) {
            String predicate = "was “%s” in %s, and you overwrote that with “%s” in %s"
                    .formatted(old.name, old.category, sent.name, sent.category);
            fail("overwritten", old, predicate);
        } else if (sent.price != old.price && sent.price != wanted(old)) {
            fail("wrong-price", old, "%s, but you changed its price to %s".formatted(explain(old), sent.price));
        } else if (sent.price != old.price && phase == Phase.SALE) {
            discounts.put(id, new Discount(old.price, sent.price));
        }
        products.put(id, sent);
        return new Result(id, 200, sent.etag);
    }

    /// Makes the colleague's next edit of this phase, from `first` on. A markdown looks like the program's own.
    private void interfere(ScenarioItem<Product> item, Event first) {
        for (Event event : EnumSet.range(first, Event.DELETED)) {
            if (log.strikes(item, new Fault(event, phase))) {
                products.computeIfPresent(item.data().id, (_, old) -> switch (event) {
                    case RENAMED -> old.next("Big " + old.name, old.category, old.price);
                    case MARKED_UP -> old.next(old.name, old.category, old.price + 777);
                    case MARKED_DOWN -> old.next(old.name, old.category, discounted(old));
                    case MOVED -> old.next(old.name, "garden", old.price);
                    default -> null;
                });
                news.add("a colleague had "
                        + event.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + item.data().id);
                return;
            }
        }
    }

    /// The price that the product has to have when this run ends.
    private long wanted(Product product) {
        Discount discount = discounts.get(product.id);
        if (discount != null) {
            return phase == Phase.UNDO && product.price == discount.after ? discount.before : product.price;
        }
        return product.category.equals(category) ? discounted(product) : product.price;
    }

    private long discounted(Product product) {
        return (product.price * (100 - percent) + 50) / 100;
    }

    private String explain(Product product) {
        if (wanted(product) != product.price) {
            return "had to go from %s to %s".formatted(product.price, wanted(product));
        } else if (phase == Phase.UNDO) {
            return "didn't have your sale price";
        }
        return discounts.containsKey(product.id) ? "was already discounted" : "was in " + product.category;
    }

    @Override
    public void play(Program program) throws IOException, InterruptedException {
        List<String> printed = program.run(log.part() == 1 ? "preview" : "sale", category, "" + percent);
        var lines = new ArrayList<>(printed);
        lines.removeIf(line -> log.part() > 1 || !line.startsWith("p_"));
        for (Product product : unfinished()) {
            String line = product.id + " " + product.price + " " + wanted(product);
            if (log.part() > 1) {
                fail("not-repriced", product, "is in the sale, but still costs " + product.price);
            } else if (!lines.remove(line)) {
                fail("missing-line", product, "needs this line in your output: " + line);
            }
        }
        lines.forEach(line -> log.fail("extra-line", "Your output has one line too many: " + line));
        if (log.part() == 4) {
            phase = Phase.BETWEEN;
            log.items().forEach(it -> interfere(it, Event.RENAMED));
            news.addFirst("undo begins");
            phase = Phase.UNDO;
            writes = 0;
            program.run("undo");
            unfinished().forEach(it -> fail("not-restored", it, "has to cost " + wanted(it) + " again, but doesn't"));
        }
    }

    private List<Product> unfinished() {
        return products.values().stream()
                .filter(product -> product.price != wanted(product))
                .toList();
    }

    private void fail(String rule, Product product, String predicate) {
        Exchange proof = lastSeen.get(product.id);
        log.fail(rule, log.item("p_", product.id).orElseThrow(), product.id + " " + predicate + ".", proof);
    }
}
