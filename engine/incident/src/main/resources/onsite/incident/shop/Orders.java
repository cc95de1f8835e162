package shop;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/// Writes an order down, asks for the money, and queues the confirmation.
final class Orders {
    private final Database database;
    private final Stock stock;
    private final Dependency payments;
    private final Settings settings;
    private final Telemetry telemetry;

    Orders(
            Database database,
            Stock stock,
            Dependency payments,
            Settings settings,
            Telemetry telemetry) {
        this.database = database;
        this.stock = stock;
        this.payments = payments;
        this.settings = settings;
        this.telemetry = telemetry;
    }

    Server.Response place(Server.Request request) throws SQLException {
        List<String> basket = List.of(request.text("basket").split(","));
        int cents = database.with(db -> total(db, basket));
        telemetry.note("order.cents", cents);
        stock.reserve(basket);
        String id = database.with(db -> insert(db, request.text("basket"), cents));
        telemetry.note("order.id", id);
        var fields = Map.of("order", id, "cents", cents, "key", settings.text("key"));
        var charge = payments.post("/charges", fields);
        database.with(db -> settle(db, id, charge.get("state")));
        return charge.get("state").equals("paid")
                ? new Server.Response(201, "order=" + id)
                : new Server.Response(402, "Your bank declined the card.");
    }

    private int total(Database.Session db, List<String> basket) throws SQLException {
        int total = 0;
        for (String product : basket) {
            var tea = db.one("SELECT cents, discount FROM products WHERE id = ?", product);
            int cents = Integer.parseInt(tea.get("cents"));
            int discount = settings.isOn("sale") ? Integer.parseInt(tea.get("discount")) : 0;
            total += cents - cents * discount / 100;
        }
        return total;
    }

    private static String insert(Database.Session db, String basket, int cents)
            throws SQLException {
        String sql = "INSERT INTO orders (basket, total) VALUES (?, ?) RETURNING id";
        return db.one(sql, basket, cents).get("id");
    }

    /// A trigger queues the confirmation in the same transaction.
    private static Object settle(Database.Session db, String id, String state) throws SQLException {
        return db.run("UPDATE orders SET state = ? WHERE id = ?", state, id);
    }
}
