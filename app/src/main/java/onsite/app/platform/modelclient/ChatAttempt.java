package onsite.app.platform.modelclient;

import dev.langchain4j.agent.tool.ToolExecutionRequest;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ToolExecutionResultMessage;
import dev.langchain4j.model.chat.response.ChatResponse;
import dev.langchain4j.model.chat.response.StreamingChatResponseHandler;
import dev.langchain4j.model.output.FinishReason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import org.jspecify.annotations.Nullable;

/// Sends a request once, and checks its reply. Nothing that it passes on has the key, or thoughts among its words.
final class ChatAttempt implements StreamingChatResponseHandler {

    /// Many chat templates put the opening tag into the prompt, so a closing tag alone ends the thoughts, too.
    /// In gpt-oss's harmony format, only the final channel is for people.
    private static final Pattern THOUGHTS_END = Pattern.compile(
            "(?s)\\A.*(?:</(?:think|thinking|thought)>|\\[/THINK]|<\\|channel\\|>final.*?<\\|message\\|>)");

    private static final Pattern THOUGHTS_START =
            Pattern.compile("(?s)(?:<(?:think|thinking|thought)>|\\[THINK]|<\\|(?:start|channel|end|return)\\|>).*");

    private final LlmEndpoint server;
    private final ModelProfile profile;
    private final ModelRequest request;
    private final Consumer<String> soFar;
    private final ProviderErrors errors;
    private final StringBuilder content = new StringBuilder();
    private String shown = "";
    private String ending = "";
    private boolean isUnreadable;
    private @Nullable ChatResponse response;

    /// @param soFar gets the text up to its last finished word, whenever that changes
    ChatAttempt(LlmEndpoint server, ModelProfile profile, ModelRequest request, Consumer<String> soFar) {
        this.server = server;
        this.profile = profile;
        this.request = request;
        this.soFar = soFar;
        errors = new ProviderErrors(server);
    }

    /// Blocks until the reply is complete.
    ///
    /// @param deadline as in [System#nanoTime]
    /// @throws ChatTransport.Refused for a provider's error before any text, which another try may get past
    ChatResponse send(long deadline) throws Unavailable {
        var models = new ProviderModels(server, profile, request);
        var http = new ChatTransport(deadline, models::amend);
        try {
            models.on(http).chat(request.toChatRequest(profile), this);
        } catch (ChatTransport.Refused e) {
            if (content.isEmpty()) {
                throw e;
            }
            throw new Unavailable(errors.explain(e.response));
        } catch (UncheckedIOException e) {
            if (e.getCause() instanceof SocketTimeoutException) {
                throw new Unavailable(server.model() + " took too long to reply.");
            }
            throw new Unavailable(http.hasBegun() ? errors.brokeOff() : errors.unreachable(new IOException(e)));
        } catch (RuntimeException _) {
            isUnreadable = true; // its message may quote the reply, so it isn't logged
        }
        if (isUnreadable) {
            throw new Unavailable("Onsite can't read the reply from " + server.host() + ".");
        }
        ending = http.ending();
        // Ollama's client only completes with the last chunk.
        if (response == null
                || (ending.isEmpty() && response.finishReason() == null && profile.kind() != ServerKind.OLLAMA)) {
            throw new Unavailable(errors.brokeOff());
        }
        return response;
    }

    /// An unfinished word could be the start of the key, or of a tag such as `<think>`.
    @Override
    public void onPartialResponse(String piece) {
        content.append(piece);
        if (piece.chars().noneMatch(Character::isWhitespace)
                || (profile.needs(Workaround.LATE_PREVIEW)
                        && !THOUGHTS_END.matcher(content).find())) {
            return;
        }
        int end = content.length();
        while (!Character.isWhitespace(content.charAt(end - 1))) {
            end--;
        }
        String words = words(content.substring(0, end)).stripLeading();
        if (!words.equals(shown)) {
            shown = words;
            soFar.accept(words);
        }
    }

    @Override
    public void onCompleteResponse(ChatResponse complete) {
        response = complete;
    }

    @Override
    public void onError(Throwable error) {
        isUnreadable = true;
    }

    private String words(String text) {
        String afterThoughts = THOUGHTS_END.matcher(text).replaceFirst("");
        return server.redact(THOUGHTS_START.matcher(afterThoughts).replaceFirst(""));
    }

    /// Whether the reply started with thoughts that only their end gave away.
    boolean hadUnmarkedThoughts() {
        return THOUGHTS_END.matcher(content).find()
                && !THOUGHTS_START.matcher(content.toString().stripLeading()).lookingAt();
    }

    /// The reply, if it's whole and has words or calls of tools. After a tool's result, it may have neither.
    AiMessage check(ChatResponse complete) throws Unavailable {
        if (request.wasCutTo(TokenUsage.reportedIn(complete).prompt())) {
            throw new Unavailable(errors.contextTooSmall(profile, request));
        }
        if (complete.finishReason() == FinishReason.CONTENT_FILTER
                || ending.matches("(?i)content_filter.*|safety|prohibited_content|recitation|refusal")) {
            throw new Unavailable("The content filter of " + server.host() + " stopped the reply.");
        }
        if (complete.finishReason() == FinishReason.LENGTH
                || ending.matches("(?:model_)?length|MAX_TOKENS|model_context.*")) {
            throw new Unavailable(server.model()
                    + " ran out of tokens before it finished, so choose another model, or raise “tokens” in"
                    + " language-model.properties.");
        }
        if (ending.equals("MALFORMED_FUNCTION_CALL")) {
            throw new Unavailable(server.model() + " garbled a call of a tool, so try again.");
        }
        AiMessage reply = complete.aiMessage();
        String words = words(Objects.requireNonNullElse(reply.text(), "")).strip();
        // LM Studio takes the JSON that it forces out of a reasoning model for thoughts.
        String thoughts = Objects.requireNonNullElse(reply.thinking(), "").strip();
        if (words.isEmpty()
                && request.wantsJson()
                && ProviderResponse.parse(thoughts).isObject()) {
            words = server.redact(thoughts);
        }
        boolean mayBeEmpty =
                reply.hasToolExecutionRequests() || request.messages().getLast() instanceof ToolExecutionResultMessage;
        if (words.isEmpty() && !mayBeEmpty) {
            throw new Unavailable(server.model() + " sent an empty reply, so try again, or choose another model.");
        }
        return reply.toBuilder()
                .text(words.isEmpty() ? null : words)
                .toolExecutionRequests(reply.toolExecutionRequests().stream()
                        .map(this::repaired)
                        .toList())
                .build();
    }

    /// Some servers send no ID, but want one with the result. Mistral's has to be nine letters or digits.
    private ToolExecutionRequest repaired(ToolExecutionRequest call) {
        String id = "".equals(call.id())
                ? UUID.randomUUID().toString().replace("-", "").substring(0, 9)
                : call.id();
        return call.toBuilder()
                .id(id)
                .arguments(server.redact(Objects.requireNonNullElse(call.arguments(), "")))
                .build();
    }
}
