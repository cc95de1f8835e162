package onsite.app.platform.modelclient;

import java.util.ArrayList;
import java.util.List;

/// Clients for mocks on loopback, whose address doesn't tell their kind.
final class TestClients {
    private TestClients() {}

    static LanguageModelClient of(LlmEndpoint server, ModelLimits limits) {
        return of(server, limits, ModelProfile.of(ServerKind.OPENAI), new ArrayList<>());
    }

    /// @param used gets the tokens of each reply
    static LanguageModelClient of(LlmEndpoint server, ModelLimits limits, ModelProfile known, List<TokenUsage> used) {
        var meter = new Meter() {
            @Override
            public void count(TokenUsage usage) {
                used.add(usage);
            }
        };
        return new LanguageModelClient(server, limits, new RemoteHostLookup()).with(meter, known, _ -> {});
    }
}
