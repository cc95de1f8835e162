package onsite.app.platform.modelclient;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;

/// Asks a server which models it has.
public final class ModelListing {

    /// The protocol doesn't say what a model is for, so this goes by its name.
    private static final Pattern NOT_FOR_CHAT = Pattern.compile(
            "(?i)embed|whisper|tts|transcribe|realtime|audio|dall-e|image|moderation|\\b(?:veo|sora|aqa|lyria|davinci|babbage)\\b");

    private ModelListing() {}

    /// @param server its model is ignored
    /// @return the names of its chat models, sorted; empty if it lists none
    public static List<String> of(LlmEndpoint server, Duration patience) throws Unavailable {
        var errors = new ProviderErrors(server);
        long deadline = System.nanoTime() + patience.toNanos();
        try {
            ProviderResponse response = ProviderHttp.send(
                    URI.create(server.address() + "/models"), ProviderHttp.headers(server, ""), new byte[0], deadline);
            if ((response.status() == 400 || response.status() == 401)
                    && !server.key().isEmpty()) {
                ProviderResponse second = likeAnthropic(server, deadline);
                response = second.status() == 200 ? second : response;
            }
            if (response.status() == 404 || response.status() == 405) {
                return List.of();
            }
            if (response.status() != 200) {
                throw new Unavailable(errors.explain(response));
            }
            return names(response.json());
        } catch (IOException e) {
            throw new Unavailable(errors.unreachable(e));
        }
    }

    /// Anthropic's list wants the key in a header of its own.
    private static ProviderResponse likeAnthropic(LlmEndpoint server, long deadline) throws IOException {
        Map<String, String> headers = Map.of("x-api-key", server.key(), "anthropic-version", "2023-06-01");
        return ProviderHttp.send(URI.create(server.address() + "/models?limit=1000"), headers, new byte[0], deadline);
    }

    private static List<String> names(JsonNode list) {
        return list.path("data")
                .valueStream()
                .map(model -> model.path("id").asText("").replaceFirst("^models/", ""))
                .filter(name -> !name.isBlank() && !NOT_FOR_CHAT.matcher(name).find())
                .distinct()
                .sorted()
                .toList();
    }
}
