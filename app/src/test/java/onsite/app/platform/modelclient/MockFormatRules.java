package onsite.app.platform.modelclient;

import static onsite.app.platform.modelclient.OpenAiMock.bad;

import com.fasterxml.jackson.databind.JsonNode;
import onsite.app.platform.modelclient.HostedProviderMock.Answer;
import org.jspecify.annotations.Nullable;

/// The `response_format` checks that several provider mocks share.
final class MockFormatRules {
    private MockFormatRules() {}

    /// OpenAI's error for a request's `response_format`, or null if it is fine.
    static @Nullable Answer openAiRefusal(JsonNode request) {
        if (!request.hasNonNull("response_format")) return null;
        String type = request.at("/response_format/type").asText();
        if (type.equals("json_object") && !request.path("messages").toString().matches("(?is).*json.*"))
            return bad(
                    "messages",
                    null,
                    "'messages' must contain the word 'json' in some form, to use "
                            + "'response_format' of type 'json_object'.");
        return type.matches("json_object|text")
                ? null
                : bad("response_format.type", "invalid_value", "Invalid value: '" + type + "'.");
    }
}
