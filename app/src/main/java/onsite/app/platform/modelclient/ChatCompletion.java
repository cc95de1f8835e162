package onsite.app.platform.modelclient;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.app.platform.modelclient.LanguageModelClient.Message;
import onsite.app.platform.text.Json;

/// A server's response to a chat request.
///
/// @param text what the model said, without its thoughts
/// @param cutOff whether it ran out of tokens; the text may then be unfinished thoughts without any tag
/// @param filtered whether the provider's content filter stopped it
/// @param server that sent it, as far as the response shows
record ChatCompletion(String text, boolean cutOff, boolean filtered, TokenUsage usage, Dialect.Server server) {

    /// Many chat templates put the opening tag into the prompt, so a closing tag alone ends the thoughts, too.
    private static final Pattern THOUGHTS = Pattern.compile(
            "(?s)\\A.*(?:</(?:think|thinking|thought)>|\\[/THINK])" + "|(?:<(?:think|thinking|thought)>|\\[THINK]).*");

    /// Tokenizers split text at least this finely: into words, numbers and runs of punctuation.
    private static final Pattern PIECE = Pattern.compile("[^\\s\\p{L}\\p{N}]?\\p{L}+|\\p{N}+|[^\\s\\p{L}\\p{N}]+");

    /// Leaves room for a tokenizer that merges some pieces.
    private static final double TOKENS_PER_PIECE_MIN = 0.9;

    private static final double TOKENS_PER_PIECE_USUAL = 1.2;

    /// Empty if the body isn't a chat completion.
    static Optional<ChatCompletion> parse(String body) {
        JsonNode response;
        try {
            response = Json.MAPPER.readTree(body);
        } catch (IOException e) {
            return Optional.empty();
        }
        if (response.path("message").isObject() && response.has("done")) {
            var usage = new TokenUsage(
                    0,
                    response.path("prompt_eval_count").asLong(),
                    0,
                    response.path("eval_count").asLong());
            return Optional.of(of(response, response.path("done_reason").asText(), usage, Dialect.Server.OLLAMA));
        }
        JsonNode counts = response.path("usage");
        long cached = Math.max(
                counts.at("/prompt_tokens_details/cached_tokens").asLong(),
                response.at("/timings/cache_n").asLong());
        long prompt = counts.path("prompt_tokens").asLong();
        // Gemini only counts a model's thoughts in the total.
        long reply = Math.max(
                counts.path("completion_tokens").asLong(),
                counts.path("total_tokens").asLong() - prompt);
        var usage = new TokenUsage(0, prompt, cached, reply);
        return Optional.of(response.at("/choices/0"))
                .filter(choice -> choice.path("message").isObject())
                .map(choice -> of(choice, choice.path("finish_reason").asText(), usage, server(response)));
    }

    private static ChatCompletion of(JsonNode choice, String finish, TokenUsage usage, Dialect.Server server) {
        String text = withoutThoughts(text(choice.at("/message/content"))).strip();
        return new ChatCompletion(
                text, finish.matches("(?:model_)?length"), finish.equals("content_filter"), usage, server);
    }

    static String withoutThoughts(String content) {
        return THOUGHTS.matcher(content).replaceAll("");
    }

    private static Dialect.Server server(JsonNode response) {
        if (response.path("system_fingerprint").asText().equals("fp_ollama")) {
            return Dialect.Server.OLLAMA;
        }
        return response.at("/timings/prompt_n").isNumber() ? Dialect.Server.LLAMA_CPP : Dialect.Server.UNKNOWN;
    }

    /// @param content a string, or a list of typed parts
    static String text(JsonNode content) {
        return content.isArray()
                ? content.valueStream()
                        .filter(part -> part.path("type").asText().equals("text"))
                        .map(part -> part.path("text").asText(""))
                        .collect(Collectors.joining())
                : content.asText("");
    }

    /// Whether the server dropped part of the instructions or the last message, which Ollama does without an error.
    /// Losing older turns is harmless.
    boolean missedPartOf(List<Message> prompt) {
        long pieces = IntStream.range(0, prompt.size())
                .filter(i -> i == 0 || i == prompt.size() - 1)
                .mapToLong(i -> PIECE.matcher(prompt.get(i).content()).results().count())
                .sum();
        // No context is that small, so a lower count has another meaning, such as "not cached".
        long read = usage.prompt();
        return read >= 1_000
                && (read < pieces * TOKENS_PER_PIECE_MIN
                        || (read < pieces * TOKENS_PER_PIECE_USUAL && isCutByOllama()));
    }

    /// Ollama cuts a prompt to exactly its context, or in later versions to half of it plus 2.
    /// Its contexts are powers of two, unless somebody chose another size.
    private boolean isCutByOllama() {
        return server == Dialect.Server.OLLAMA
                && (Long.bitCount(usage.prompt()) == 1 || Long.bitCount(usage.prompt() - 2) == 1);
    }
}
