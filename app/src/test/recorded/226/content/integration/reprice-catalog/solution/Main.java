import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

public class Main {
    private static final Path JOURNAL = Path.of("sale.json");
    private static final Api API = new Api();

    public static void main(String[] args) throws Exception {
        switch (args[0]) {
            case "preview" -> preview(args[1], Integer.parseInt(args[2]));
            case "sale" -> sale(args[1], Integer.parseInt(args[2]));
            default -> undo();
        }
    }

    private static void preview(String category, int percent)
            throws IOException, InterruptedException {
        for (Product product : API.listProducts()) {
            if (product.category().equals(category)) {
                System.out.println(
                        product.id() + " " + product.price() + " " + product.discounted(percent));
            }
        }
    }

    private static void sale(String category, int percent)
            throws IOException, InterruptedException {
        ToLongFunction<Product> salePrice =
                it -> it.category().equals(category) ? it.discounted(percent) : it.price();
        Files.writeString(JOURNAL, Json.write(reprice(salePrice)));
    }

    private static void undo() throws IOException, InterruptedException {
        Json changes = Json.parse(Files.readString(JOURNAL));
        reprice(product -> oldPrice(product, changes.get(product.id())));
    }

    private static long oldPrice(Product product, Json change) {
        boolean onSale = !change.isNull() && change.get("after").asLong() == product.price();
        return onSale ? change.get("before").asLong() : product.price();
    }

    /** Gives every product its new price, and returns what changed, by ID. */
    private static Map<String, Map<String, Long>> reprice(ToLongFunction<Product> newPrice)
            throws IOException, InterruptedException {
        var changes = new HashMap<String, Map<String, Long>>();
        var queue = new ArrayDeque<>(API.listProducts());
        while (true) {
            queue.removeIf(product -> newPrice.applyAsLong(product) == product.price());
            if (queue.isEmpty()) {
                return changes;
            }
            var batch = new ArrayList<Product>();
            while (batch.size() < Api.ROWS_MAX && !queue.isEmpty()) {
                batch.add(queue.remove());
            }
            var statuses =
                    API.save(batch.stream().map(it -> it.row(newPrice.applyAsLong(it))).toList());
            for (int i = 0; i < batch.size(); i++) {
                Product product = batch.get(i);
                var change =
                        Map.of("before", product.price(), "after", newPrice.applyAsLong(product));
                switch (statuses.get(i)) {
                    case 200 -> changes.put(product.id(), change);
                    // Any field may have changed, so decide again from a fresh copy.
                    case 412, 503 -> API.read(product.id()).ifPresent(queue::add);
                    case 404 -> {} // It was deleted.
                    default -> throw new IOException("Larkspur refused " + product.id());
                }
            }
        }
    }
}
