package shop;

import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.HttpsURLConnection;

/// Another service that this one calls, and waits for.
final class Dependency {
    /// It broke, or took too long.
    static final class Unavailable extends RuntimeException {
        Unavailable(String sentence, Throwable cause) {
            super(sentence, cause);
        }
    }

    private final String name;
    private final Settings settings;
    private final Telemetry telemetry;
    private final AtomicInteger turn = new AtomicInteger();
    private BankCertificate certificate;

    Dependency(String name, Settings settings, Telemetry telemetry) {
        this.name = name;
        this.settings = settings;
        this.telemetry = telemetry;
    }

    /// @throws Unavailable if no attempt succeeded
    Map<String, String> post(String path, Map<String, ?> fields) {
        for (int retry = 0; ; retry++) {
            try (var span = telemetry.begin("call " + name)) {
                span.put("http.request.resend_count", retry);
                try {
                    return send(path, fields, span.traceparent());
                } catch (IOException e) {
                    span.put("error.type", e.getClass().getSimpleName());
                    if (retry >= settings.number("retries", 0)) {
                        throw new Unavailable("The call to " + name + " failed", e);
                    }
                    telemetry.warn("Calling " + name + " again: " + e.getMessage());
                }
            }
        }
    }

    private Map<String, String> send(String path, Map<String, ?> fields, String traceparent)
            throws IOException {
        int timeout = settings.number("timeout", 3_000);
        var connection = (HttpURLConnection) address(path, timeout).openConnection();
        if (connection instanceof HttpsURLConnection secure) {
            certificate().secure(secure);
        }
        connection.setConnectTimeout(timeout);
        connection.setReadTimeout(timeout);
        connection.setRequestProperty("traceparent", traceparent);
        connection.setRequestProperty("X-Caller", settings.text("name"));
        connection.setDoOutput(true);
        try (var output = connection.getOutputStream()) {
            output.write(Form.encode(fields).getBytes(StandardCharsets.UTF_8));
        }
        int status = connection.getResponseCode();
        try (var input = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            String body =
                    input == null ? "" : new String(input.readAllBytes(), StandardCharsets.UTF_8);
            if (status >= 400) {
                throw new IOException("HTTP " + status + ", " + body);
            }
            return Form.decode(body);
        }
    }

    /// Its servers take turns. While it has none, such as during a restart, callers wait for one.
    URL address(String path, int timeoutMillis) throws IOException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        do {
            String[] servers = settings.text(name).split(",");
            if (!servers[0].isEmpty()) {
                return URI.create(
                                servers[Math.floorMod(turn.getAndIncrement(), servers.length)]
                                        + path)
                        .toURL();
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        } while (end - System.nanoTime() > 0);
        throw new ConnectException("No server of " + name + " is ready");
    }

    private synchronized BankCertificate certificate() throws IOException {
        if (certificate == null) {
            certificate = new BankCertificate(settings);
        }
        return certificate;
    }
}
