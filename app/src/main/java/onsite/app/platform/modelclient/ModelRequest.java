package onsite.app.platform.modelclient;

import dev.langchain4j.agent.tool.ToolExecutionRequest;
import dev.langchain4j.agent.tool.ToolSpecification;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ChatMessage;
import dev.langchain4j.data.message.SystemMessage;
import dev.langchain4j.data.message.ToolExecutionResultMessage;
import dev.langchain4j.data.message.UserMessage;
import dev.langchain4j.model.chat.request.ChatRequest;
import dev.langchain4j.model.chat.request.ResponseFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One request for a reply, for any provider.
///
/// @param isUrgent whether a person waits for it, so that the model shouldn't think long
record ModelRequest(
        List<ChatMessage> messages,
        List<ToolSpecification> tools,
        ReplyFormat format,
        ModelLimits limits,
        boolean isUrgent) {

    /// Code takes more tokens than prose, which has about four characters in each.
    private static final int CHARACTERS_PER_TOKEN = 3;

    private static final int REPLY_TOKENS_USUAL = 4_096;

    /// Tokenizers split text at least this finely: into words, numbers and runs of punctuation.
    private static final Pattern PIECE = Pattern.compile("[^\\s\\p{L}\\p{N}]?\\p{L}+|\\p{N}+|[^\\s\\p{L}\\p{N}]+");

    /// Leaves room for a tokenizer that merges some pieces.
    private static final double TOKENS_PER_PIECE_MIN = 0.9;

    boolean wantsJson() {
        return format != ReplyFormat.TEXT;
    }

    /// Doubles the context in the settings until the request fits, as far as the model allows. The steps are large
    /// because Ollama loads the model again for each new size.
    int contextTokens(ModelProfile profile) {
        int characters =
                messages.stream().mapToInt(message -> text(message).length()).sum();
        int needed = characters / CHARACTERS_PER_TOKEN + Math.min(limits.tokensMax(), REPLY_TOKENS_USUAL);
        int context = limits.contextTokens();
        while (context < needed) {
            context *= 2;
        }
        return profile.contextMax() == 0 ? context : Math.min(context, profile.contextMax());
    }

    /// Whether the server dropped part of the instructions or the last message, which some do without an error.
    /// Losing older turns is harmless.
    boolean wasCutTo(long tokensRead) {
        long pieces = Stream.of(messages.getFirst(), messages.getLast())
                .distinct()
                .mapToLong(message -> PIECE.matcher(text(message)).results().count())
                .sum();
        // No context is that small, so a lower count has another meaning, such as "not cached".
        return tokensRead >= 1_000 && tokensRead < pieces * TOKENS_PER_PIECE_MIN;
    }

    /// The request as this model's server takes it.
    ChatRequest toChatRequest(ModelProfile profile) {
        List<ChatMessage> sent = new ArrayList<>(messages);
        sent.replaceAll(message -> message instanceof AiMessage reply ? withValidArguments(reply) : message);
        if (profile.needs(Workaround.NO_SYSTEM_ROLE) && sent.getFirst() instanceof SystemMessage system) {
            sent.removeFirst();
            sent.set(0, UserMessage.from(system.text() + "\n\n" + text(sent.getFirst())));
        }
        if (profile.kind() == ServerKind.ANTHROPIC) {
            markForCaching(sent);
        }
        var request = ChatRequest.builder().messages(sent).toolSpecifications(tools);
        // Anthropic only takes a schema.
        if (wantsJson() && profile.kind() != ServerKind.ANTHROPIC && !profile.needs(Workaround.NO_JSON_MODE)) {
            request.responseFormat(ResponseFormat.JSON);
        }
        return request.build();
    }

    /// The next turn repeats the conversation up to the interviewer's last words, and changes the rest.
    private static void markForCaching(List<ChatMessage> sent) {
        for (int i = sent.size() - 1; i >= 0; i--) {
            if (sent.get(i) instanceof AiMessage reply && !reply.hasToolExecutionRequests()) {
                sent.set(
                        i,
                        reply.toBuilder()
                                .attributes(Map.of("cache_control", "ephemeral"))
                                .build());
                return;
            }
        }
    }

    /// Servers refuse a conversation with broken arguments, even if their own model wrote them.
    private static AiMessage withValidArguments(AiMessage reply) {
        List<ToolExecutionRequest> calls = reply.toolExecutionRequests().stream()
                .map(call ->
                        ProviderResponse.parse(String.valueOf(call.arguments())).isObject()
                                ? call
                                : call.toBuilder().arguments("{}").build())
                .toList();
        return reply.toBuilder().toolExecutionRequests(calls).build();
    }

    static String text(ChatMessage message) {
        return switch (message) {
            case SystemMessage system -> system.text();
            case UserMessage user -> user.singleText();
            case AiMessage reply -> Objects.requireNonNullElse(reply.text(), "");
            case ToolExecutionResultMessage result -> result.text();
            default -> "";
        };
    }
}
