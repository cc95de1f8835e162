package onsite.app.platform.modelclient;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import onsite.app.platform.text.Json;

/// Asks Ollama whether it passes a model's requests on to another host. A name doesn't tell, because a model can be
/// copied to any name, at any time. The questions contain only that name. Thread-safe.
final class RemoteHostLookup {
    private static final int OLLAMA_PORT = 11434;
    private static final Duration PAGE_PATIENCE = Duration.ofSeconds(3);
    private static final Duration REQUEST_PATIENCE = Duration.ofSeconds(15);

    /// How long pages leave a server alone that isn't Ollama, or hangs.
    private static final Duration REST = Duration.ofSeconds(30);

    /// @param askAgainAt as in [System#nanoTime]
    private record Known(String remoteHost, long askAgainAt) {}

    /// By [LlmEndpoint#modelDigest].
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    /// For a page. If the server doesn't reply at once, its last reply stands, and [#confirm] has the last word.
    LlmEndpoint locate(LlmEndpoint server) {
        Known before = known.get(server.modelDigest());
        String remoteHost = before == null ? "" : before.remoteHost();
        if (before == null ? mayBeOllama(server) : System.nanoTime() - before.askAgainAt() >= 0) {
            try {
                remoteHost = ask(server, PAGE_PATIENCE);
            } catch (IOException e) {
                remember(server, remoteHost, e instanceof SocketTimeoutException ? REST : Duration.ZERO);
            }
        }
        return server.withRemoteHost(remoteHost);
    }

    /// Call this right before each request.
    ///
    /// @param server as the person saw it
    /// @param isOllama whether an earlier reply has shown that
    /// @throws Unavailable if the request would now go somewhere else, or the server can't tell
    void confirm(LlmEndpoint server, boolean isOllama) throws Unavailable {
        if (!isOllama && !mayBeOllama(server)) {
            return;
        }
        try {
            LlmEndpoint now = server.withRemoteHost(ask(server, REQUEST_PATIENCE));
            if (now.isPassedOn() && !now.consentAddress().equals(server.consentAddress())) {
                throw new Unavailable(server.model() + " now runs on " + now.recipient()
                        + ", so Onsite sent it nothing. Reload the page, and try again.");
            }
        } catch (ServerError e) {
            throw new Unavailable(server.host() + " didn't say where " + server.model()
                    + " runs, so Onsite sent it nothing. Try again in a moment.");
        } catch (IOException e) {
            throw new Unavailable(new ProviderErrors(server).unreachable(e));
        }
    }

    /// The most tokens that the model takes, or 0 if Ollama doesn't say. Empty unless its own API answers.
    static Optional<Integer> ollamaContext(LlmEndpoint server) {
        try {
            JsonNode model = show(server, System.nanoTime() + REQUEST_PATIENCE.toNanos());
            JsonNode facts = model.path("model_info");
            int context = facts.path(facts.path("general.architecture").asText() + ".context_length")
                    .asInt();
            return model.has("details") || facts.isObject() ? Optional.of(context) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static final class ServerError extends IOException {
        private static final long serialVersionUID = 1;
    }

    private static boolean mayBeOllama(LlmEndpoint server) {
        return server.isLoopback() || server.address().getPort() == OLLAMA_PORT;
    }

    /// Tries the list first, because `/api/show` reads the model's file.
    ///
    /// @return empty if the model runs on that server, or the server isn't Ollama
    private String ask(LlmEndpoint server, Duration patience) throws IOException {
        long deadline = System.nanoTime() + patience.toNanos();
        JsonNode models = send(server, "/api/tags", "", deadline).json().path("models");
        Optional<JsonNode> listed = models.valueStream()
                .filter(each -> withTag(each.path("name").asText()).equals(withTag(server.model())))
                .findFirst();
        String remoteHost = remoteHost(listed.isPresent() ? listed.get() : show(server, deadline));
        remember(server, remoteHost, models.isArray() ? Duration.ZERO : REST);
        return remoteHost;
    }

    private static JsonNode show(LlmEndpoint server, long deadline) throws IOException {
        String body =
                Json.MAPPER.createObjectNode().put("model", server.model()).toString();
        ProviderResponse response = send(server, "/api/show", body, deadline);
        if (response.httpStatus() >= 500 && response.httpStatus() != 501) {
            throw new ServerError();
        }
        return response.json();
    }

    private static ProviderResponse send(LlmEndpoint server, String path, String body, long deadline)
            throws IOException {
        return ProviderHttp.send(
                URI.create(server.address().toString().replaceFirst("/v1$", "") + path),
                ProviderHttp.headers(server, body.isEmpty() ? "" : "application/json"),
                body.getBytes(StandardCharsets.UTF_8),
                deadline);
    }

    private static String withTag(String name) {
        return name.contains(":") ? name : name + ":latest";
    }

    /// Ollama reports a URL, such as `https://ollama.com:443`.
    private static String remoteHost(JsonNode model) {
        String host = model.path("remote_host").asText("").replaceAll("^\\w+://(?:[^/]*@)?|(?::443)?(?:/.*)?$", "");
        boolean hasOnlyModel =
                host.isEmpty() && !model.path("remote_model").asText("").isEmpty();
        return hasOnlyModel ? LlmEndpoint.OLLAMA_CLOUD : host;
    }

    private void remember(LlmEndpoint server, String remoteHost, Duration rest) {
        known.put(server.modelDigest(), new Known(remoteHost, System.nanoTime() + rest.toNanos()));
    }
}
