package onsite.app.platform.modelclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.langchain4j.agent.tool.ToolExecutionRequest;
import dev.langchain4j.agent.tool.ToolSpecification;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ChatMessage;
import dev.langchain4j.data.message.SystemMessage;
import dev.langchain4j.data.message.ToolExecutionResultMessage;
import dev.langchain4j.data.message.UserMessage;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import onsite.app.platform.modelclient.ChatServer.Response;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// An interviewer's turn in each provider's own protocol. The replies follow the examples in their documentation.
@Timeout(60)
class ProviderProtocolsTest {
    private static final String KEY = "sk-secret-0123456789";
    private static final List<ToolSpecification> TOOLS = List.of(ToolSpecification.builder()
            .name("judge")
            .description("Runs the tests.")
            .build());

    private final ChatServer server;
    private final List<String> seen = new ArrayList<>();
    private final List<TokenUsage> used = new ArrayList<>();
    private final List<ChatMessage> messages = new ArrayList<>(List.of(
            SystemMessage.from("Interview."),
            UserMessage.from("Hi."),
            AiMessage.from("Go on."),
            UserMessage.from("Done.")));

    ProviderProtocolsTest() throws IOException {
        server = new ChatServer();
        server.neverStream(); // sends each recording as it is
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /// Thoughts, "Let me run it.", and a call of `judge`: one chunk on each line.
    private static String recording(ServerKind kind) {
        return switch (kind) {
            case OPENAI, LLAMA_CPP -> """
                    {'choices':[{'index':0,'delta':{'role':'assistant','reasoning_content':'It looks wrong.'}}]}
                    {'choices':[{'index':0,'delta':{'content':'Let me '},'finish_reason':null}]}
                    {'choices':[{'index':0,'delta':{'content':'run it.'},'finish_reason':null}]}
                    {'choices':[{'delta':{'tool_calls':[{'index':0,'id':'call_1','type':'function','function':{'name':'judge','arguments':''}}]}}]}
                    {'choices':[{'delta':{'tool_calls':[{'index':0,'function':{'arguments':'{\\'input\\':'}}]}}]}
                    {'choices':[{'delta':{'tool_calls':[{'index':0,'function':{'arguments':'\\'all\\'}'}}]}}]}
                    {'choices':[{'index':0,'delta':{},'finish_reason':'tool_calls'}]}
                    {'choices':[],'usage':{'prompt_tokens':1200,'completion_tokens':30,'total_tokens':1230,'prompt_tokens_details':{'cached_tokens':1024}}}
                    """;
            case ANTHROPIC -> """
                    {'type':'message_start','message':{'id':'msg_1','role':'assistant','content':[],'usage':{'input_tokens':100,'cache_creation_input_tokens':76,'cache_read_input_tokens':1024,'output_tokens':1}}}
                    {'type':'content_block_start','index':0,'content_block':{'type':'thinking','thinking':''}}
                    {'type':'content_block_delta','index':0,'delta':{'type':'thinking_delta','thinking':'It looks wrong.'}}
                    {'type':'content_block_delta','index':0,'delta':{'type':'signature_delta','signature':'c2lnbmVk'}}
                    {'type':'content_block_stop','index':0}
                    {'type':'ping'}
                    {'type':'content_block_start','index':1,'content_block':{'type':'text','text':''}}
                    {'type':'content_block_delta','index':1,'delta':{'type':'text_delta','text':'Let me '}}
                    {'type':'content_block_delta','index':1,'delta':{'type':'text_delta','text':'run it.'}}
                    {'type':'content_block_stop','index':1}
                    {'type':'content_block_start','index':2,'content_block':{'type':'tool_use','id':'toolu_1','name':'judge','input':{}}}
                    {'type':'content_block_delta','index':2,'delta':{'type':'input_json_delta','partial_json':'{\\'input\\':'}}
                    {'type':'content_block_delta','index':2,'delta':{'type':'input_json_delta','partial_json':'\\'all\\'}'}}
                    {'type':'content_block_stop','index':2}
                    {'type':'message_delta','delta':{'stop_reason':'tool_use'},'usage':{'output_tokens':30}}
                    {'type':'message_stop'}
                    """;
            case GEMINI -> """
                    {'candidates':[{'content':{'role':'model','parts':[{'text':'It looks wrong.','thought':true}]}}]}
                    {'candidates':[{'content':{'role':'model','parts':[{'text':'Let me '}]}}]}
                    {'candidates':[{'content':{'role':'model','parts':[{'text':'run it.'}]}}]}
                    {'candidates':[{'content':{'role':'model','parts':[{'functionCall':{'name':'judge','args':{'input':'all'}},'thoughtSignature':'c2lnbmVk'}]}}]}
                    {'candidates':[{'content':{'role':'model','parts':[{'text':''}]},'finishReason':'STOP'}],'usageMetadata':{'promptTokenCount':1200,'cachedContentTokenCount':1024,'candidatesTokenCount':10,'thoughtsTokenCount':20,'totalTokenCount':1230}}
                    """;
            case OLLAMA -> """
                    {'message':{'role':'assistant','content':'','thinking':'It looks wrong.'},'done':false}
                    {'message':{'role':'assistant','content':'Let me '},'done':false}
                    {'message':{'role':'assistant','content':'run it.'},'done':false}
                    {'message':{'role':'assistant','content':'','tool_calls':[{'function':{'name':'judge','arguments':{'input':'all'}}}]},'done':false}
                    {'message':{'role':'assistant','content':''},'done':true,'done_reason':'stop','prompt_eval_count':1200,'eval_count':30}
                    """;
        };
    }

    private static Response streaming(ServerKind kind, String chunks) {
        return ChatServer.responding(chunks.lines()
                .map(chunk -> switch (kind) {
                    case OLLAMA -> chunk + "\n";
                    case ANTHROPIC -> "event: " + chunk.split("'", -1)[3] + "\ndata: " + chunk + "\n\n";
                    default -> "data: " + chunk + "\r\n\r\n";
                })
                .collect(Collectors.joining()));
    }

    private AiMessage turn(ServerKind kind) throws Unavailable {
        String address = server.address() + (kind == ServerKind.GEMINI ? "beta/openai" : "");
        var endpoint = new LlmEndpoint(URI.create(address), "tiny", KEY);
        return TestClients.of(endpoint, ModelLimits.USUAL, ModelProfile.of(kind), used)
                .turn(messages, TOOLS, seen::add);
    }

    private AiMessage sendResult(ServerKind kind, AiMessage reply) throws Unavailable {
        messages.add(reply);
        messages.add(
                ToolExecutionResultMessage.from(reply.toolExecutionRequests().getFirst(), "3 tests fail."));
        return turn(kind);
    }

    private JsonNode sent() {
        return server.requests().getLast().body();
    }

    @ParameterizedTest
    @CsvSource({
        "https://api.openai.com/v1, OPENAI",
        "https://api.anthropic.com/v1, ANTHROPIC",
        "https://generativelanguage.googleapis.com/v1beta/openai, GEMINI",
        "https://openrouter.ai/api/v1, OPENAI"
    })
    void aSavedAddressDecidesTheProtocol(URI address, ServerKind kind) {
        assertThat(ServerKind.at(address)).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OPENAI    | /v1/chat/completions | /reasoning_effort | none | 1024 | /messages/4/reasoning_content | It looks wrong.
            ANTHROPIC | /v1/messages | /output_config/effort | low | 1024 | /messages/3/content/0/signature | c2lnbmVk
            GEMINI    | /v1beta/models/tiny:streamGenerateContent | /generationConfig/thinkingConfig/thinkingLevel | low | 1024 | /contents/3/parts/2/thoughtSignature | c2lnbmVk
            OLLAMA    | /api/chat | /think | false | 0 | /messages/4/tool_calls/0/function/arguments/input | all
            """)
    void aTurnStreamsItsWordsAndGoesOnAfterATool(
            ServerKind kind, String path, String limit, String effort, int cached, String pointer, String sentBack)
            throws Exception {
        server.behave(_ -> streaming(kind, recording(kind)));

        AiMessage reply = turn(kind);

        assertThat(reply.text()).isEqualTo("Let me run it.");
        assertThat(seen).containsExactly("Let me ", "Let me run ", "Let me run it.");
        ToolExecutionRequest call = reply.toolExecutionRequests().getFirst();
        assertThat(call.name()).isEqualTo("judge");
        assertThat(call.arguments()).isEqualToIgnoringWhitespace("{\"input\":\"all\"}");
        assertThat(used).containsExactly(new TokenUsage(0, 1_200, cached, 30));
        assertThat(server.requests().getFirst().path()).isEqualTo(path);
        assertThat(server.requests().getFirst().authorization()).endsWith(KEY);
        assertThat(sent().at(limit).asText()).isEqualTo(effort);
        assertThat(sent().path("tools").toString()).contains("Runs the tests.");

        sendResult(kind, reply);
        assertThat(sent().at(pointer).asText()).as(sent().toString()).isEqualTo(sentBack);
        assertThat(sent().toString()).contains("3 tests fail.");
    }

    @Test
    void anthropicCachesAllThatTheNextTurnRepeats() throws Exception {
        server.behave(_ -> streaming(ServerKind.ANTHROPIC, recording(ServerKind.ANTHROPIC)));
        sendResult(ServerKind.ANTHROPIC, turn(ServerKind.ANTHROPIC));

        assertThat(sent().findValues("cache_control")).hasSize(3);
        assertThat(List.of("/tools/0", "/system/0", "/messages/1/content/0"))
                .allMatch(pointer -> sent().at(pointer).has("cache_control"));
    }

    @ParameterizedTest
    @EnumSource(names = {"OPENAI", "ANTHROPIC", "GEMINI", "OLLAMA"})
    void aStreamWithoutItsEndIsRefused(ServerKind kind) {
        List<String> chunks = recording(kind).lines().toList();
        server.behave(_ -> streaming(kind, String.join("\n", chunks.subList(0, chunks.size() - 2))));

        assertThatThrownBy(() -> turn(kind)).hasMessageContaining("broke off");
        assertThat(server.requests()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ANTHROPIC | "stop_reason":"tool_use" | "stop_reason":"refusal"    | content filter
            ANTHROPIC | "stop_reason":"tool_use" | "stop_reason":"max_tokens" | ran out of tokens
            GEMINI    | STOP                     | SAFETY                     | content filter
            GEMINI    | STOP                     | MAX_TOKENS                 | ran out of tokens
            GEMINI    | STOP                     | MALFORMED_FUNCTION_CALL    | garbled a call
            OLLAMA    | "stop"                   | "length"                   | ran out of tokens
            OPENAI    | :"tool_calls"            | :"length"                  | ran out of tokens
            """)
    void anUnfinishedReplyIsRefused(ServerKind kind, String usual, String ending, String sentence) {
        server.behave(
                _ -> new Response(200, streaming(kind, recording(kind)).body().replace(usual, ending)));

        assertThatThrownBy(() -> turn(kind)).hasMessageContaining(sentence);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ANTHROPIC | 401 | {'type':'error','error':{'type':'authentication_error','message':'invalid x-api-key'}} | 1 | rejected your key
            ANTHROPIC | 429 | {'type':'error','error':{'type':'rate_limit_error','message':'Slow down'}} | 3 | is busy
            ANTHROPIC | 200 | {'type':'error','error':{'type':'overloaded_error','message':'Overloaded'}} | 3 | Overloaded
            ANTHROPIC | 400 | {'type':'error','error':{'message':'prompt is too long: 210000 tokens > 200000 maximum'}} | 1 | fit into the context
            GEMINI    | 400 | {'error':{'code':400,'message':'API key not valid.','status':'INVALID_ARGUMENT'}} | 1 | rejected your key
            GEMINI    | 429 | {'error':{'code':429,'message':'Quota exceeded.','status':'RESOURCE_EXHAUSTED'}} | 3 | your quota
            GEMINI    | 200 | {'promptFeedback':{'blockReason':'PROHIBITED_CONTENT'}} | 1 | content filter
            OLLAMA    | 404 | {'error':'model tiny not found'} | 1 | has no model called tiny
            OLLAMA    | 400 | {'error':'registry.ollama.ai/library/tiny:latest does not support tools'} | 1 | can't call tools
            OPENAI    | 200 | {'choices':[{'delta':{'content':{'text':'sk-secret-0123456789'}}}]} | 1 | can't read the reply
            """)
    void aFailureNamesItsCause(ServerKind kind, int status, String body, int requests, String sentence) {
        server.behave(_ -> status == 200 ? streaming(kind, body) : new Response(status, body.replace('\'', '"')));

        assertThatThrownBy(() -> turn(kind)).hasMessageContaining(sentence).hasMessageNotContaining(KEY);
        assertThat(server.requests()).hasSize(requests);
    }

    @ParameterizedTest
    @CsvSource({
        "ANTHROPIC, output_config, This model does not support the effort parameter., max_tokens",
        "GEMINI, thinkingLevel, Thinking level is not supported for this model., thinkingBudget",
        "OPENAI, reasoning_content, property reasoning_content is unsupported, reasoning_effort"
    })
    void whatAModelRefusesIsLeftOut(ServerKind kind, String field, String refusal, String kept) throws Exception {
        server.behave(request -> request.body().findValue(field) != null
                ? new Response(400, refusal)
                : streaming(kind, recording(kind)));

        assertThat(sendResult(kind, turn(kind)).text()).isEqualTo("Let me run it.");
        assertThat(sent().findValue(kept)).isNotNull();
    }

    @ParameterizedTest
    @EnumSource(names = {"OPENAI", "ANTHROPIC"})
    void brokenArgumentsReachTheCallerButNeverGoBack(ServerKind kind) throws Exception {
        server.behave(_ -> streaming(kind, recording(kind).replace("\\'all\\'}", "oops")));

        AiMessage reply = turn(kind);
        sendResult(kind, reply);

        assertThat(reply.toolExecutionRequests().getFirst().arguments()).contains("oops");
        assertThat(sent().toString()).doesNotContain("oops");
    }

    @Test
    void callsInOnePieceGetIdsAndTheModelMayKeepQuietAfterward() throws Exception {
        server.behave(_ -> ChatServer.responding("""
                {'choices': [{'message': {'content': null, 'tool_calls': [
                  {'id': 'a', 'type': 'function', 'function': {'name': 'judge', 'arguments': '{}'}},
                  {'id': 'b', 'type': 'function', 'function': {'name': 'hint', 'arguments': '{}'}},
                  {'type': 'function', 'function': {'name': 'end'}}
                ]}}]}
                """));

        AiMessage reply = turn(ServerKind.OPENAI);
        assertThat(reply.toolExecutionRequests())
                .extracting(ToolExecutionRequest::name)
                .containsExactly("judge", "hint", "end");
        assertThat(reply.toolExecutionRequests())
                .extracting(ToolExecutionRequest::id)
                .doesNotContain("")
                .doesNotHaveDuplicates();

        server.behave(_ -> ChatServer.saying(""));
        assertThat(sendResult(ServerKind.OPENAI, reply).text()).isNull();
    }
}
