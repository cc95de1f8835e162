package onsite.app.models;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A client for OpenAI-compatible chat completions. It never follows a redirect, so the key only goes to the address
/// that the candidate entered. Thread-safe.
///
/// @param patience the timeout for a whole reply
public record LanguageModelClient(LlmEndpoint server, Duration patience) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int RESPONSE_BYTES_MAX = 1 << 20;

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

    /// Blocks until the model replies, so don't call it while a page loads.
    ///
    /// @return the reply without `<think>` blocks
    public String reply(List<Message> messages, int tokensMax) throws Unavailable {
        long deadline = System.nanoTime() + patience.toNanos();
        HttpResponse<String> response = post(body(messages).put("max_tokens", tokensMax), deadline);
        if (response.statusCode() == 400 && response.body().contains("max_completion_tokens")) {
            response = post(body(messages).put("max_completion_tokens", tokensMax), deadline);
        }
        if (response.statusCode() != 200) {
            throw new Unavailable(refusal(response.statusCode()));
        }
        String text = content(response.body())
                .replaceAll("(?s)<think>.*?(?:</think>|$)", "")
                .strip();
        if (text.isEmpty()) {
            throw new Unavailable(server.model() + " sent an empty reply.");
        }
        return server.key().isEmpty() ? text : text.replace(server.key(), "…");
    }

    private ObjectNode body(List<Message> messages) {
        ObjectNode body = JSON.createObjectNode().put("model", server.model()).put("stream", false);
        return body.set("messages", JSON.valueToTree(messages));
    }

    private HttpResponse<String> post(ObjectNode body, long deadline) throws Unavailable {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server.address() + "/chat/completions"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body.toString()));
        if (!server.key().isEmpty()) {
            request.header("Authorization", "Bearer " + server.key());
        }
        HttpClient client = HttpClient.newBuilder()
                .followRedirects(HttpClient.Redirect.NEVER)
                .version(HttpClient.Version.HTTP_1_1) // some servers choke on an upgrade
                .build();
        try {
            return client.sendAsync(request.build(), BodyHandlers.limiting(BodyHandlers.ofString(), RESPONSE_BYTES_MAX))
                    .get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new Unavailable(server.model() + " took too long to reply.");
        } catch (ExecutionException e) {
            throw new Unavailable("Onsite got no reply from " + server.host() + ".");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unavailable("Onsite stopped waiting for " + server.model() + ".");
        } finally {
            client.shutdownNow(); // hangs up, so that the server can stop computing
        }
    }

    private String content(String response) throws Unavailable {
        try {
            JsonNode message = JSON.readTree(response).at("/choices/0/message");
            if (message.isObject()) {
                return message.path("content").asText("");
            }
        } catch (IOException e) {
            // Reported by the exception below.
        }
        throw new Unavailable(server.address() + " doesn't speak the OpenAI protocol.");
    }

    private String refusal(int status) {
        return switch (status) {
            case 301, 302, 303, 307, 308 ->
                server.host() + " redirects to another address, which Onsite doesn't follow.";
            case 401, 403 -> server.host() + (server.key().isEmpty() ? " needs a key." : " rejected your key.");
            case 404 -> server.address() + " has no model called " + server.model() + ".";
            case 429 -> server.host() + " is busy, or you've used up your quota.";
            default -> server.host() + " returned status " + status + ".";
        };
    }
}
