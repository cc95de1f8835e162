package onsite.app.platform.modelclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import onsite.app.platform.modelclient.ChatServer.Response;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import onsite.app.platform.text.RecordJson;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(60)
class StreamingTest {
    private static final String KEY = "sk-secret-0123456789";
    private static final String TEXT = "You found the bug yourself.\nNext time, say what it costs — “O(n)” 🙂.";

    private final ChatServer server;
    private ServerKind kind = ServerKind.OPENAI;
    private final List<String> seen = new ArrayList<>();
    private final List<TokenUsage> used = new ArrayList<>();

    StreamingTest() throws IOException {
        server = new ChatServer();
        server.behave(_ -> ChatServer.saying(TEXT));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private LanguageModelClient model(Duration patience) {
        return TestClients.of(
                new LlmEndpoint(URI.create(server.address()), "tiny", KEY),
                new ModelLimits(patience, 50, 16_384),
                ModelProfile.of(kind),
                used);
    }

    private String stream() throws Unavailable {
        return model(Duration.ofMinutes(1)).stream("Hello", seen::add);
    }

    private void speak(ServerKind kind) {
        this.kind = kind;
        server.behave(
                _ -> ChatServer.responding(
                        kind == ServerKind.OLLAMA
                                ? "{'message':{'content':'One two three four.'},'done':true,'prompt_eval_count':12,'eval_count':5}"
                                : "{'choices':[{'message':{'content':'One two three four.'}}],'usage':{'prompt_tokens':12,'completion_tokens':5}}"));
    }

    @Test
    void theFirstWordsArriveWhileTheServerHoldsTheRest() throws Exception {
        MockStream.Hold hold = server.holdStreams();

        String reply = model(Duration.ofMinutes(1)).stream("Hello", text -> {
            seen.add(text);
            hold.release();
        });

        assertThat(reply).isEqualTo(TEXT);
        assertThat(seen).startsWith("You ").endsWith(TEXT).allMatch(TEXT::startsWith);
    }

    @ParameterizedTest
    @EnumSource(names = {"OPENAI", "OLLAMA"})
    void aStreamIsMetered(ServerKind kind) throws Exception {
        speak(kind);

        assertThat(stream()).isEqualTo("One two three four.");
        assertThat(seen).hasSizeGreaterThan(2);
        assertThat(used).containsExactly(new TokenUsage(0, 12, 0, 5));
    }

    @Test
    void noThoughtAndNoPartOfTheKeyIsEverShown() throws Exception {
        server.behave(_ -> ChatServer.saying("<think>They seem nervous to me.</think>\nYour key is " + KEY + " now."));

        assertThat(stream()).isEqualTo("Your key is … now.");
        assertThat(seen).allMatch("Your key is … now."::startsWith);
    }

    @Test
    void onlyHarmonysFinalChannelIsShown() throws Exception {
        server.behave(_ -> ChatServer.saying("<|channel|>analysis<|message|>Let me think.<|end|>"
                + "<|start|>assistant<|channel|>final<|message|>Use a map.<|return|>"));

        assertThat(stream()).isEqualTo("Use a map.");
        assertThat(seen).allMatch("Use a map."::startsWith);
    }

    @Test
    void aModelThatStartsWithUnmarkedThoughtsIsOnlyShownAfterThemFromThenOn() throws Exception {
        server.behave(_ -> ChatServer.saying("They seem nervous to me.</think>Take your time with it."));
        LanguageModelClient model = model(Duration.ofMinutes(1));
        model.stream("Hello", _ -> {});

        model.stream("Hello", seen::add);
        assertThat(seen).hasSizeGreaterThan(1).allMatch("Take your time with it."::startsWith);
    }

    @Test
    void aServerMayReplyInOnePiece() throws Exception {
        server.neverStream();
        server.behave(_ -> ChatServer.responding("{\n 'choices': [\n  {'message': {'content': 'Hi there.'}}\n ]\n}\n"));

        assertThat(stream()).isEqualTo("Hi there.");
        assertThat(seen).endsWith("Hi there.").allMatch("Hi there."::startsWith);
    }

    @Test
    void commentsReasoningAndCarriageReturnsAreSkipped() throws Exception {
        server.behave(_ -> ChatServer.responding("""
                : PROCESSING

                event: message
                data:{'choices':[{'delta':{'content':null,'reasoning_content':'Hm, well.'}}]}

                data: {'choices':[{'delta':{'content':'Hi there.'},'finish_reason':'stop'}]}

                data: {'choices':null,'usage':{'prompt_tokens':3,'completion_tokens':2}}

                data: [DONE]""".replace("\n", "\r\n")));

        assertThat(stream()).isEqualTo("Hi there.");
        assertThat(used).containsExactly(new TokenUsage(0, 3, 0, 2));
    }

    @ParameterizedTest
    @CsvSource({"stream_options, Unknown field stream_options", "stream, You must be verified to stream this model"})
    void aRefusedFieldIsLeftOutFromThenOn(String field, String refusal) throws Exception {
        server.behave(request -> request.body().path(field).toString().contains("true")
                ? new Response(400, refusal)
                : ChatServer.saying(TEXT));

        LanguageModelClient model = model(Duration.ofMinutes(1));

        assertThat(model.stream("Hello", seen::add)).isEqualTo(TEXT);
        assertThat(model.stream("Hello", seen::add)).isEqualTo(TEXT);
        assertThat(server.requests()).hasSize(3);
        assertThat(RecordJson.read(RecordJson.write(model.profile()), ModelProfile.class))
                .isEqualTo(model.profile());
    }

    @ParameterizedTest
    @EnumSource(names = {"OPENAI", "OLLAMA"})
    void aStreamThatBreaksOffOrFailsIsNotRepeated(ServerKind kind) {
        speak(kind);

        server.holdStreams().breakOff();
        assertThatThrownBy(this::stream).isInstanceOf(Unavailable.class).hasMessageContaining("broke off");
        server.holdStreams().fail();
        assertThatThrownBy(this::stream).isInstanceOf(Unavailable.class).hasMessageContaining("The model crashed.");
        assertThat(server.requests()).hasSize(2);
    }

    @Test
    void aStreamWithADamagedChunkIsRefused() {
        server.behave(_ -> ChatServer.responding("""
                data: {'choices':[{'delta':{'content':'Do not

                data: {'choices':[{'delta':{'content':' do that.'},'finish_reason':'stop'}]}
                """));

        assertThatThrownBy(this::stream).hasMessageContaining("broke off");
    }

    @Test
    void anErrorBeforeTheFirstWordIsRetried() throws Exception {
        server.behave(_ -> server.requests().size() == 1
                ? ChatServer.responding("data: {'error':{'code':429,'message':'Busy'}}\n\n")
                : ChatServer.saying(TEXT));

        assertThat(stream()).isEqualTo(TEXT);
    }

    @ParameterizedTest
    @CsvSource({"length, ran out of tokens", "content_filter, content filter"})
    void anUnfinishedReplyIsRefused(String finish, String sentence) {
        server.behave(_ -> ChatServer.responding(
                "{'choices':[{'message':{'content':'You did'},'finish_reason':'" + finish + "'}]}"));

        assertThatThrownBy(this::stream).hasMessageContaining(sentence);
    }

    @Test
    void aStalledStreamTimesOut() {
        server.holdStreams();

        assertThatThrownBy(() -> model(Duration.ofMillis(50)).stream("Hello", seen::add))
                .hasMessage("tiny took too long to reply.");
    }
}
