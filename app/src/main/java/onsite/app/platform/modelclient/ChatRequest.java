package onsite.app.platform.modelclient;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import onsite.app.platform.modelclient.LanguageModelClient.Message;
import onsite.app.platform.text.Json;
import onsite.rubrics.TurnRequest;

/// One request for a reply, in a server's [Dialect].
///
/// @param soFar gets the reply while it arrives; empty to have it sent in one piece
record ChatRequest(
        LlmEndpoint server,
        ModelLimits limits,
        List<Message> messages,
        ReplyFormat format,
        Optional<Consumer<String>> soFar) {

    ChatRequest(LlmEndpoint server, ModelLimits limits, List<Message> messages, ReplyFormat format) {
        this(server, limits, messages, format, Optional.empty());
    }

    boolean streams(Dialect dialect) {
        return soFar.isPresent() && dialect.takesStream();
    }

    URI address(Dialect dialect) {
        String base = server.address().toString();
        return URI.create(
                dialect.server() == Dialect.Server.OLLAMA
                        ? base.replaceFirst("/v1$", "") + "/api/chat"
                        : base + "/chat/completions");
    }

    ObjectNode body(Dialect dialect) {
        ObjectNode body =
                Json.MAPPER.createObjectNode().put("model", server.model()).put("stream", streams(dialect));
        body.set("messages", Json.MAPPER.valueToTree(messages));
        return dialect.server() == Dialect.Server.OLLAMA ? forOllama(body, dialect) : forOpenAi(body, dialect);
    }

    private boolean limitsThinking(Dialect dialect) {
        return format == ReplyFormat.TURN && !dialect.effort().isEmpty();
    }

    private ObjectNode forOpenAi(ObjectNode body, Dialect dialect) {
        if (streams(dialect) && dialect.takesStreamOptions()) {
            body.putObject("stream_options").put("include_usage", true);
        }
        if (!dialect.tokenLimit().isEmpty()) {
            body.put(dialect.tokenLimit(), limits.tokensMax());
        }
        if (limitsThinking(dialect)) {
            body.put("reasoning_effort", dialect.effort());
            if (dialect.server() == Dialect.Server.LLAMA_CPP) {
                body.putObject("chat_template_kwargs").put("enable_thinking", false);
            }
        }
        if (dialect.takes(format) && format == ReplyFormat.TURN) {
            body.putObject("response_format")
                    .put("type", "json_schema")
                    .putObject("json_schema")
                    .put("name", "turn")
                    .put("strict", true)
                    .putRawValue("schema", new RawValue(TurnRequest.schema()));
        } else if (dialect.takes(format)) {
            body.putObject("response_format").put("type", "json_object");
        }
        return body;
    }

    private ObjectNode forOllama(ObjectNode body, Dialect dialect) {
        body.putObject("options").put("num_ctx", limits.contextTokens()).put("num_predict", limits.tokensMax());
        // gpt-oss ignores `false`, and only takes a level.
        if (limitsThinking(dialect)
                && (dialect.effort().equals("low") || server.model().startsWith("gpt-oss"))) {
            body.put("think", "low");
        } else if (limitsThinking(dialect)) {
            body.put("think", false);
        }
        if (dialect.takes(format) && format == ReplyFormat.TURN) {
            body.putRawValue("format", new RawValue(TurnRequest.schema()));
        } else if (dialect.takes(format)) {
            body.put("format", "json");
        }
        return body;
    }
}
