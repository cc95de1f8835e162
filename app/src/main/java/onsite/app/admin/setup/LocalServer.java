package onsite.app.admin.setup;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import onsite.app.platform.modelclient.LlmEndpoint;
import onsite.app.platform.modelclient.ModelListing;

/// A program on the candidate's computer that serves language models.
///
/// @param name of the program that usually has this port
/// @param models empty until it has been asked
public record LocalServer(String name, URI address, List<String> models) {

    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /// @param host the candidate's computer, as Onsite reaches it
    static List<LocalServer> usual(String host) {
        return List.of(at("Ollama", host, 11_434), at("LM Studio", host, 1_234), at("llama.cpp", host, 8_080));
    }

    private static LocalServer at(String name, String host, int port) {
        return new LocalServer(name, URI.create("http://" + host + ":" + port + "/v1"), List.of());
    }

    /// Asks all at once, and returns those that have a model.
    static List<LocalServer> withModels(List<LocalServer> servers) {
        return withModels(servers, PATIENCE);
    }

    static List<LocalServer> withModels(List<LocalServer> servers, Duration patience) {
        List<CompletableFuture<LocalServer>> asked = servers.stream()
                .map(server -> CompletableFuture.supplyAsync(() -> server.ask(patience), Thread::startVirtualThread))
                .toList();
        return asked.stream()
                .map(CompletableFuture::join)
                .filter(server -> !server.models.isEmpty())
                .toList();
    }

    private LocalServer ask(Duration patience) {
        try {
            return new LocalServer(name, address, ModelListing.of(new LlmEndpoint(address, "", ""), patience));
        } catch (Unavailable _) {
            return this;
        }
    }
}
