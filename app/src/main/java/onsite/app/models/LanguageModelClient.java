package onsite.app.models;

import com.fasterxml.jackson.databind.ObjectMapper;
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
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import onsite.app.outbound.EnvironmentProxySelector;
import onsite.app.outbound.OutboundHttp;

/// A client for OpenAI-compatible chat completions. It never follows a redirect, so the key only goes to the address
/// that the candidate entered. Thread-safe.
///
/// @param patience the timeout for a whole reply
/// @param tokensMax the limit for a reply, including the model's thoughts
public record LanguageModelClient(LlmEndpoint server, Duration patience, int tokensMax) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int RESPONSE_BYTES_MAX = 1 << 20;
    private static final String CONTEXT = "context[ _](?:length|size|window)|(?:prompt|input) is too long";

    /// @param role `system`, `user` or `assistant`
    public record Message(String role, String content) {}

    /// The message is one sentence for the candidate. It never quotes the server, which might
    /// repeat the key.
    public static final class Unavailable extends Exception {
        private static final long serialVersionUID = 1;

        Unavailable(String sentence) {
            super(sentence);
        }

        public String sentence() {
            return String.valueOf(getMessage());
        }
    }

    private record Response(int status, String body) {
        boolean mentions(String regex) {
            return Pattern.compile(regex, Pattern.CASE_INSENSITIVE)
                    .matcher(body)
                    .find();
        }

        /// Whether the server refuses the request because of this.
        boolean objectsTo(String regex) {
            return (status == 400 || status == 413 || status == 422) && mentions(regex);
        }
    }

    /// Blocks until the model replies, so don't call it while a page loads.
    ///
    /// @return the whole reply, without the model's thoughts
    public String reply(List<Message> messages) throws Unavailable {
        Response response = request(messages);
        if (response.status() != 200) {
            throw new Unavailable(refusal(response));
        }
        ChatCompletion completion = ChatCompletion.parse(response.body())
                .orElseThrow(() -> new Unavailable(server.address() + " doesn't speak the OpenAI protocol."));
        if (completion.missedPartOf(messages)) {
            throw new Unavailable(contextTooSmall());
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
    private Response request(List<Message> messages) throws Unavailable {
        long deadline = System.nanoTime() + patience.toNanos();
        Response response = post(body(messages).put("max_tokens", tokensMax), deadline);
        if (response.objectsTo("max_completion_tokens")) {
            response = post(body(messages).put("max_completion_tokens", tokensMax), deadline);
        }
        return response.objectsTo("tokens|" + CONTEXT) ? post(body(messages), deadline) : response;
    }

    private ObjectNode body(List<Message> messages) {
        ObjectNode body = JSON.createObjectNode().put("model", server.model()).put("stream", false);
        return body.set("messages", JSON.valueToTree(messages));
    }

    private Response post(ObjectNode body, long deadline) throws Unavailable {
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
                    out.write(JSON.writeValueAsBytes(body));
                }
                return read(connection, deadline);
            } finally {
                connection.disconnect(); // hangs up, so that the server can stop computing
            }
        } catch (SocketTimeoutException e) {
            throw new Unavailable(server.model() + " took too long to reply.");
        } catch (IOException e) {
            throw new Unavailable(unreachable());
        }
    }

    private static Response read(HttpURLConnection connection, long deadline) throws IOException {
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
        return new Response(status, body.toString(StandardCharsets.UTF_8));
    }

    private String refusal(Response response) {
        if (response.objectsTo(CONTEXT)) {
            return contextTooSmall();
        }
        return switch (response.status()) {
            case 301, 302, 303, 307, 308 ->
                server.host() + " redirects to another address, which Onsite doesn't follow.";
            case 401, 403 -> server.host() + (server.key().isEmpty() ? " needs a key." : " rejected your key.");
            case 404, 405 ->
                response.mentions("\\bmodel(?:\\b|_)|" + Pattern.quote(server.model()))
                        ? server.address() + " has no model called " + server.model() + "."
                        : server.address() + " has no chat API, so check the address, which usually ends in /v1.";
            case 407 -> unreachable();
            case 429 -> server.host() + " is busy, or you've used up your quota.";
            default -> server.host() + " returned status " + response.status() + ".";
        };
    }

    private String unreachable() {
        return EnvironmentProxySelector.explainFailure(server.address())
                .orElse("Onsite got no reply from " + server.host() + ".");
    }

    private String contextTooSmall() {
        return "This request doesn't fit into the context of " + server.model()
                + ", so raise that to 16,384 tokens or more on your server (in Ollama, set OLLAMA_CONTEXT_LENGTH).";
    }
}
