package onsite.app.platform.modelclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.langchain4j.agent.tool.ToolSpecification;
import dev.langchain4j.data.message.UserMessage;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import onsite.app.platform.modelclient.ChatServer.Response;
import onsite.app.platform.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What Setup's test says about a model, and what follows from it.
@Timeout(60)
class ConnectionTestTest {
    @TempDir
    private Path home;

    private ChatServer server;
    private Store store;
    private LanguageModels models;
    private ModelAccess access;

    @BeforeEach
    void start() throws Exception {
        server = new ChatServer();
        server.passCheck();
        store = Store.open(home.resolve("onsite.db"));
        models = new LanguageModels(new LanguageModelSettings(home), store, Clock.systemUTC());
        models.settings().use(new LlmEndpoint(URI.create(server.address()), "tiny", ""));
        access = models.of(store.journal().person());
        assertThat(access.canGrade(access.client("").orElseThrow())).isTrue();
    }

    @AfterEach
    void stop() {
        server.close();
        store.close();
    }

    @Test
    void itIsAStreamedTurnWithAToolAndLimitedReasoning() {
        assertThat(models.test())
                .isEqualTo(new ConnectionTest(true, "It works: tiny calls tools, so it can interview."));

        assertThat(server.requests())
                .hasSize(2)
                .allMatch(request -> request.body().path("stream").asBoolean()
                        && request.body().has("reasoning_effort"));
        assertThat(server.requests().getFirst().text()).isEqualToIgnoringWhitespace(SampleTurn.text());
        assertThat(server.requests().getLast().text()).endsWith("All 12 tests pass.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'message':{'content':''}}                      | sent an empty reply
            {'message':{'content':'banana'}}                | choose a more capable model
            {'message':{},'finish_reason':'content_filter'} | content filter
            """)
    void itFailsIfARealRequestWould(String choice, String sentence) {
        server.behave(_ -> ChatServer.responding("{'choices':[" + choice + "]}"));

        ConnectionTest test = models.test();

        assertThat(test.passed()).isFalse();
        assertThat(test.sentence()).contains(sentence).doesNotContain("It works");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aModelWithoutToolsDoesNotInterviewUntilATestShowsOtherwise(boolean refuses) {
        server.behave(request -> refuses && request.body().has("tools")
                ? new Response(400, "tiny does not support tools")
                : ChatServer.saying("{\"ready\": true}"));

        assertThat(models.test().sentence())
                .isEqualTo("It works for debriefs and the tutor, but tiny didn't call a tool, so it can't interview.");
        assertThat(access.interviewer("")).isEmpty();
        assertThat(access.interviewerName()).isEmpty();
        assertThat(access.whyGuided()).contains("This is a guided round, because tiny doesn't call tools.");
        assertThat(access.hasPassed()).isTrue();

        server.behave(_ -> new Response(401, "{}"));
        models.test();
        assertThat(access.interviewer("")).isEmpty();

        server.behave(ChatServer::passingTheTest);
        models.test();
        assertThat(access.interviewerName()).contains("tiny");
    }

    @Test
    void anUntestedModelMayTryUntilItsServerRefusesTools() {
        server.behave(_ -> new Response(400, "tiny does not support tools"));
        LanguageModelClient model = access.interviewer("").orElseThrow();
        var tools = List.of(ToolSpecification.builder().name("judge").build());

        assertThatThrownBy(() -> model.turn(List.of(UserMessage.from("Hi")), tools, _ -> {}))
                .hasMessageContaining("can't call tools");
        assertThat(access.interviewer("")).isEmpty();
    }
}
