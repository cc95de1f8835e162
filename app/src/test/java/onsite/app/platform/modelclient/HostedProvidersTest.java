package onsite.app.platform.modelclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import onsite.app.platform.modelclient.LanguageModelClient.Message;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Each provider of Setup, against a mock that was written from its documentation, without knowing this client.
class HostedProvidersTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final List<Message> SAMPLE = List.of(new Message("user", "Reply in JSON."));

    static Stream<Named<Callable<HostedProviderMock>>> providers() {
        return Stream.of(
                Named.of("OpenAI", OpenAiMock::new),
                Named.of("Anthropic", AnthropicMock::new),
                Named.of("Gemini", GeminiMock::new),
                Named.of("OpenRouter", OpenRouterMock::new));
    }

    /// [ProviderProtocolsTest] has the others' own protocols.
    static Stream<Named<Callable<HostedProviderMock>>> withOpenAisProtocol() {
        return Stream.of(Named.of("OpenAI", OpenAiMock::new), Named.of("OpenRouter", OpenRouterMock::new));
    }

    private static LlmEndpoint endpoint(HostedProviderMock provider, String model, String key) {
        return new LlmEndpoint(URI.create(provider.address()), model, key);
    }

    private static LanguageModelClient client(LlmEndpoint server) {
        return TestClients.of(server, ModelLimits.USUAL);
    }

    @ParameterizedTest
    @MethodSource("providers")
    void itsListHasItsChatModelsAndNoOthers(Callable<HostedProviderMock> start) throws Exception {
        try (HostedProviderMock provider = start.call()) {
            assertThat(ModelListing.of(endpoint(provider, "", HostedProviderMock.KEY), PATIENCE))
                    .filteredOn(name -> !name.equals(OpenAiMock.RESPONSES_ONLY))
                    .containsExactlyInAnyOrderElementsOf(provider.chatModels());
        }
    }

    @ParameterizedTest
    @MethodSource("withOpenAisProtocol")
    void eachModelRepliesAndNothingIsRefusedTwice(Callable<HostedProviderMock> start) throws Exception {
        try (HostedProviderMock provider = start.call()) {
            for (String name : provider.chatModels()) {
                List<TokenUsage> used = new ArrayList<>();
                LanguageModelClient model = TestClients.of(
                        endpoint(provider, name, HostedProviderMock.KEY),
                        ModelLimits.USUAL,
                        ModelProfile.of(ServerKind.OPENAI),
                        used);
                replyInEachFormat(model);
                int refused = provider.refused();
                replyInEachFormat(model);

                assertThat(provider.refused()).as(name).isEqualTo(refused);
                assertThat(provider.accepted()
                                .getLast()
                                .at("/response_format/type")
                                .asText())
                        .as(name)
                        .isEqualTo("json_object");
                assertThat(used).allMatch(usage -> usage.prompt() == 1_200 && usage.reply() >= 30);
            }
        }
    }

    private static void replyInEachFormat(LanguageModelClient model) throws Exception {
        for (ReplyFormat format : List.of(ReplyFormat.TEXT, ReplyFormat.JSON)) {
            assertThat(model.reply(SAMPLE, format)).isEqualTo(HostedProviderMock.REPLY);
        }
    }

    @ParameterizedTest
    @MethodSource("withOpenAisProtocol")
    void aWrongKeyIsCalledThat(Callable<HostedProviderMock> start) throws Exception {
        try (HostedProviderMock provider = start.call()) {
            LanguageModelClient model =
                    client(endpoint(provider, provider.chatModels().getFirst(), "sk-wrong-0123456789"));

            assertThatThrownBy(() -> model.reply(SAMPLE, ReplyFormat.TEXT)).hasMessageContaining("rejected your key");
            assertThat(provider.refused()).isEqualTo(1);
        }
    }

    @Test
    void eachOpenAiModelStreamsAndAStreamCanBreakOff() throws Exception {
        try (var provider = new OpenAiMock()) {
            for (String name : provider.chatModels()) {
                assertThat(client(endpoint(provider, name, HostedProviderMock.KEY)).stream("Hello", _ -> {}))
                        .isEqualTo(HostedProviderMock.REPLY);
            }
            assertThat(provider.accepted()).allMatch(request -> request.has("stream_options"));

            provider.holdStreams().breakOff();
            LanguageModelClient model = client(endpoint(provider, "gpt-5.1", HostedProviderMock.KEY));
            assertThatThrownBy(() -> model.stream("Hello", _ -> {})).hasMessageContaining("broke off");
        }
    }

    @Test
    void aModelForAnotherApiIsCalledThat() throws Exception {
        try (var provider = new OpenAiMock()) {
            LanguageModelClient model = client(endpoint(provider, OpenAiMock.RESPONSES_ONLY, HostedProviderMock.KEY));

            assertThatThrownBy(() -> model.reply(SAMPLE, ReplyFormat.JSON))
                    .hasMessageContaining("only works with OpenAI's Responses API");
        }
    }
}
