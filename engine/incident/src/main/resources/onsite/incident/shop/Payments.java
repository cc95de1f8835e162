package shop;

import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Asks the customer's bank for the money.
final class Payments {
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Database database;
    private final Dependency bank;
    private final Settings settings;
    private final Telemetry telemetry;

    Payments(Database database, Dependency bank, Settings settings, Telemetry telemetry) {
        this.database = database;
        this.bank = bank;
        this.settings = settings;
        this.telemetry = telemetry;
    }

    Server.Response charge(Server.Request request) throws SQLException {
        if (request.number("key") < settings.number("oldest-key")) {
            return new Server.Response(401, "This API key is no longer valid");
        }
        String order = request.text("order");
        int cents = request.number("cents");
        // The bank charges once for each reference, however often we ask.
        String reference = "order-" + order;
        long began = System.nanoTime();
        var answer =
                bank.post(
                        "/charges", Map.of("reference", reference, "order", order, "cents", cents));
        if (System.nanoTime() - began > SLOW_NANOS) {
            telemetry.warn("The bank took more than 500 ms");
        }
        if (answer.containsKey("code")) {
            telemetry.warn("The bank declined a card: " + answer.get("code"));
        } else {
            String sql = "INSERT OR IGNORE INTO charges VALUES (?, ?, ?)";
            database.with(db -> db.run(sql, reference, order, cents));
        }
        return new Server.Response(200, Form.encode(answer));
    }
}
