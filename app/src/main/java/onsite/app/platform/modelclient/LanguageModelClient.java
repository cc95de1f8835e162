package onsite.app.platform.modelclient;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.app.platform.outbound.OutboundHttp;
import onsite.app.platform.text.Json;
import onsite.rubrics.ServerReading;

/// A client for OpenAI-compatible chat completions. It never follows a redirect, so the key only goes to the address
/// that the candidate entered. Thread-safe.
///
/// @param patience the timeout for a whole reply, including retries
/// @param tokensMax the limit for a reply, including the model's thoughts
public record LanguageModelClient(LlmEndpoint server, Duration patience, int tokensMax) {
    private static final int RESPONSE_BYTES_MAX = 1 << 20;

    /// The time limit in Setup is for one short remark, and a reading is much longer.
    private static final int READING_PATIENCE_FACTOR = 8;

    /// @param role `system`, `user` or `assistant`
    public record Message(String role, String content) {}

    /// The message is for the candidate, and never contains the key.
    public static final class Unavailable extends Exception {
        private static final long serialVersionUID = 1;

        Unavailable(String sentence) {
            super(sentence);
        }

        public String sentence() {
            return String.valueOf(getMessage());
        }
    }

    /// This model as a reader, which gets more time and more retries.
    public ServerReading<Unavailable> reader() {
        var patient = new LanguageModelClient(server, patience.multipliedBy(READING_PATIENCE_FACTOR), tokensMax);
        return new ServerReading<>(conversation -> patient.reply(inTurns(conversation), RetryPolicy.BACKGROUND));
    }

    private static List<Message> inTurns(List<String> conversation) {
        return IntStream.range(0, conversation.size())
                .mapToObj(i -> new Message(i % 2 == 0 ? "user" : "assistant", conversation.get(i)))
                .toList();
    }

    /// Blocks until the model replies, so don't call it while a page loads.
    ///
    /// @return the whole reply, without the model's thoughts
    public String reply(List<Message> messages) throws Unavailable {
        return reply(messages, RetryPolicy.INTERACTIVE);
    }

    private String reply(List<Message> messages, RetryPolicy policy) throws Unavailable {
        ProviderResponse response = request(messages, policy);
        if (response.status() != 200) {
            throw new Unavailable(errors().explain(response));
        }
        ChatCompletion completion = ChatCompletion.parse(response.body())
                .orElseThrow(() -> new Unavailable(server.address() + " doesn't speak the OpenAI protocol."));
        if (completion.missedPartOf(messages)) {
            throw new Unavailable(errors().contextTooSmall());
        }
        if (completion.filtered()) {
            throw new Unavailable("The content filter of " + server.host() + " stopped the reply.");
        }
        if (completion.cutOff()) {
            throw new Unavailable(server.model()
                    + " ran out of tokens before it finished, so turn off its thinking, give it a larger context,"
                    + " or raise “tokens” in language-model.properties.");
        }
        if (completion.text().isEmpty()) {
            throw new Unavailable(server.model() + " sent an empty reply.");
        }
        return server.redact(completion.text());
    }

    /// Servers disagree on the limit's name, and some refuse a limit that's beyond their own.
    private ProviderResponse request(List<Message> messages, RetryPolicy policy) throws Unavailable {
        long deadline = System.nanoTime() + patience.toNanos();
        ProviderResponse response = postWithRetries(body(messages).put("max_tokens", tokensMax), policy, deadline);
        if (response.objectsTo("max_completion_tokens")) {
            response = postWithRetries(body(messages).put("max_completion_tokens", tokensMax), policy, deadline);
        }
        return response.objectsTo("tokens") || response.exceedsContext()
                ? postWithRetries(body(messages), policy, deadline)
                : response;
    }

    private ProviderResponse postWithRetries(ObjectNode body, RetryPolicy policy, long deadline) throws Unavailable {
        for (int retries = 0; ; retries++) {
            ProviderResponse response = post(body, deadline);
            Optional<Duration> delay = policy.delay(response, retries, Duration.ofNanos(deadline - System.nanoTime()));
            if (delay.isEmpty()) {
                return response;
            }
            try {
                Thread.sleep(delay.get());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return response;
            }
        }
    }

    private ObjectNode body(List<Message> messages) {
        ObjectNode body =
                Json.MAPPER.createObjectNode().put("model", server.model()).put("stream", false);
        return body.set("messages", Json.MAPPER.valueToTree(messages));
    }

    private ProviderResponse post(ObjectNode body, long deadline) throws Unavailable {
        try {
            HttpURLConnection connection = OutboundHttp.open(
                    URI.create(server.address() + "/chat/completions"), Duration.ofNanos(deadline - System.nanoTime()));
            try {
                connection.setRequestProperty("Content-Type", "application/json");
                if (!server.key().isEmpty()) {
                    connection.setRequestProperty("Authorization", "Bearer " + server.key());
                }
                connection.setDoOutput(true);
                try (OutputStream out = connection.getOutputStream()) {
                    out.write(Json.MAPPER.writeValueAsBytes(body));
                }
                return read(connection, deadline);
            } finally {
                connection.disconnect(); // hangs up, so that the server can stop computing
            }
        } catch (SocketTimeoutException e) {
            throw new Unavailable(server.model() + " took too long to reply.");
        } catch (IOException e) {
            throw new Unavailable(errors().unreachable());
        }
    }

    private static ProviderResponse read(HttpURLConnection connection, long deadline) throws IOException {
        int status = connection.getResponseCode();
        var body = new ByteArrayOutputStream();
        try (InputStream in = status < 400
                ? connection.getInputStream()
                : Objects.requireNonNullElseGet(connection.getErrorStream(), InputStream::nullInputStream)) {
            var buffer = new byte[8192];
            // Some servers send spaces while the model works, so no single read times out.
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                body.write(buffer, 0, count);
                if (deadline - System.nanoTime() < 0) {
                    throw new SocketTimeoutException();
                }
                if (body.size() > RESPONSE_BYTES_MAX) {
                    throw new IOException("the response is too large");
                }
            }
        }
        return new ProviderResponse(status, headers(connection), body.toString(StandardCharsets.UTF_8));
    }

    private static Map<String, String> headers(HttpURLConnection connection) {
        Map<String, String> headers = new HashMap<>();
        connection.getHeaderFields().forEach((name, values) -> {
            if (name != null) { // the status line has none
                headers.put(name.toLowerCase(Locale.ROOT), values.getFirst());
            }
        });
        return headers;
    }

    private ProviderErrors errors() {
        return new ProviderErrors(server);
    }
}
