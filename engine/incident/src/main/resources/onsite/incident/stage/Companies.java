package stage;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import shop.Form;

/// The bank, the partner for suggestions, the warehouse and the mail provider. They aren't ours, so
/// they write no logs.
final class Companies {
    private static final int LARGE_CENTS = 10_000;
    private static final int LARGE_MILLIS = 600;
    private static final int SLOW_MILLIS = 1_200;
    private static final int WAREHOUSE_MILLIS = 150;

    private interface Service {
        Map<String, String> answer(Map<String, String> fields) throws InterruptedException;
    }

    private final Map<String, Integer> dials;
    private final Servers servers;
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicInteger cards = new AtomicInteger();
    private final Map<String, Map<String, String>> answers = new ConcurrentHashMap<>();
    private final Map<String, List<Integer>> charges = new ConcurrentHashMap<>();
    private final Set<String> mails = ConcurrentHashMap.newKeySet();
    private Certificates certificates;
    private boolean isRenewed = true;

    Companies(Map<String, Integer> dials, Servers servers) {
        this.dials = dials;
        this.servers = servers;
    }

    /// @param tls for the bank. It's slow to start, so only drills about certificates pay for it
    synchronized void open(boolean tls) throws IOException, GeneralSecurityException {
        HttpServer http = HttpServer.create(Ports.nextAddress(), 200);
        serve(http, "/suggestions", _ -> after(dials.get("partner"), Map.of("teas", "7,42,99")));
        serve(http, "/reservations", _ -> after(WAREHOUSE_MILLIS, Map.of("state", "reserved")));
        serve(http, "/mails", this::mail);
        start(http, "http", "partner", "warehouse", "mail", "bank");
        if (tls) {
            certificates = new Certificates();
            HttpsServer https = HttpsServer.create(Ports.nextAddress(), 200);
            https.setHttpsConfigurator(new HttpsConfigurator(certificates.serverContext()));
            start(https, "https", "bank");
            servers.share(
                    "certificate", certificates.until(Instant.now().plus(Duration.ofHours(1))));
            isRenewed = false;
        }
    }

    private void start(HttpServer server, String scheme, String... names) {
        serve(server, "/charges", this::charge);
        server.setExecutor(Supervisor.THREADS);
        server.start();
        for (String name : names) {
            servers.share(name, scheme + "://127.0.0.1:" + server.getAddress().getPort());
        }
    }

    private static void serve(HttpServer server, String path, Service service) {
        server.createContext(
                path,
                exchange -> {
                    try (exchange) {
                        var fields =
                                Form.decode(
                                        new String(
                                                exchange.getRequestBody().readAllBytes(),
                                                StandardCharsets.UTF_8));
                        byte[] body =
                                Form.encode(service.answer(fields))
                                        .getBytes(StandardCharsets.UTF_8);
                        exchange.sendResponseHeaders(200, body.length);
                        exchange.getResponseBody().write(body);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    private static Map<String, String> after(int millis, Map<String, String> answer)
            throws InterruptedException {
        Thread.sleep(millis);
        return answer;
    }

    private Map<String, String> mail(Map<String, String> fields) {
        mails.addAll(List.of(fields.get("orders").split(",")));
        return Map.of("state", "sent");
    }

    /// Charges once for each reference, whether or not the caller waits for the answer.
    private Map<String, String> charge(Map<String, String> fields) throws InterruptedException {
        int cents = Integer.parseInt(fields.get("cents"));
        boolean slow = Customers.isAmong(calls.incrementAndGet(), dials.get("slow-bank"));
        return after(
                dials.get("bank")
                        + (cents >= LARGE_CENTS ? LARGE_MILLIS : 0)
                        + (slow ? SLOW_MILLIS : 0),
                answers.computeIfAbsent(
                        fields.get("reference"), _ -> decide(fields.get("order"), cents)));
    }

    private Map<String, String> decide(String order, int cents) {
        int card = cards.incrementAndGet();
        if (Customers.isAmong(card, dials.get("referred"))) {
            return Map.of("state", "declined", "code", "call_your_bank");
        }
        if (Customers.isAmong(card + 50, dials.get("declined"))) {
            return Map.of("state", "declined", "code", "insufficient_funds");
        }
        charges.computeIfAbsent(order, _ -> new CopyOnWriteArrayList<>()).add(cents);
        return Map.of("state", "paid");
    }

    List<Integer> takeCharges(String order) {
        return Objects.requireNonNullElse(charges.remove(order), List.of());
    }

    boolean takeMail(String order) {
        return mails.remove(order);
    }

    /// Nobody knows in advance when a shift begins, so the last date of our copy is set only now.
    synchronized void expire() throws GeneralSecurityException {
        if (!isRenewed) {
            servers.share("certificate", certificates.until(Instant.now()));
        }
    }

    synchronized String renew() throws GeneralSecurityException {
        if (isRenewed) {
            throw new Supervisor.Refusal("Payments already has the bank's newest certificate.");
        }
        isRenewed = true;
        servers.share("certificate", certificates.until(Instant.now().plus(Duration.ofDays(365))));
        return "Installed the bank's newest certificate.";
    }
}
