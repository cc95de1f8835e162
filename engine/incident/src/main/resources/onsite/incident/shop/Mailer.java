package shop;

import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Sends the confirmations in the table `outbox`, the oldest first.
final class Mailer {
    private static final int ATTEMPTS_MAX = 3;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Database database;
    private final Dependency mail;
    private final Settings settings;
    private final Telemetry telemetry;

    Mailer(Database database, Dependency mail, Settings settings, Telemetry telemetry) {
        this.database = database;
        this.mail = mail;
        this.settings = settings;
        this.telemetry = telemetry;
    }

    void start() {
        Thread.ofPlatform()
                .daemon()
                .name("worker-1")
                .start(() -> {
                    while (true) {
                        try {
                            if (settings.isOn("serving")) {
                                sendAll();
                            }
                        } catch (SQLException e) {
                            telemetry.error("The queue can't be updated", e);
                        }
                        LockSupport.parkNanos(PAUSE_NANOS);
                    }
                });
    }

    /// Stops at a message that fails, so that confirmations stay in order.
    private void sendAll() throws SQLException {
        String sql = "SELECT * FROM outbox WHERE state = 'waiting' ORDER BY id LIMIT 100";
        var orders = new LinkedHashMap<String, String>();
        for (var message : database.with(db -> db.run(sql))) {
            try {
                long order = Long.parseLong(Form.decode(message.get("body")).get("order"));
                orders.put(message.get("id"), String.valueOf(order));
            } catch (RuntimeException e) {
                failed(message.get("id"), e);
                break;
            }
        }
        if (!orders.isEmpty()) {
            send(orders);
        }
    }

    /// @param orders by the id of their message
    private void send(LinkedHashMap<String, String> orders) throws SQLException {
        try (var _ = telemetry.begin("send confirmations")) {
            mail.post("/mails", Map.of("orders", String.join(",", orders.values())));
            String sql = "DELETE FROM outbox WHERE state = 'waiting' AND id <= ?";
            database.with(db -> db.run(sql, orders.lastEntry().getKey()));
        } catch (Dependency.Unavailable e) {
            failed(orders.firstEntry().getKey(), e);
        }
    }

    private void failed(String id, RuntimeException cause) throws SQLException {
        telemetry.error("Message " + id + " wasn't sent", cause);
        try (var db = database.open()) {
            db.run("UPDATE outbox SET attempts = attempts + 1 WHERE id = ?", id);
            String sql = "UPDATE outbox SET state = 'dead' WHERE id = ? AND attempts >= ?";
            db.run(sql, id, ATTEMPTS_MAX);
        }
    }
}
