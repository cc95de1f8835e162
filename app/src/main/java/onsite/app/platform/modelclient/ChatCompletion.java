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
/// @param promptTokens how many tokens the model read; 0 if the server doesn't say
/// @param ollama whether Ollama sent it
record ChatCompletion(String text, boolean cutOff, boolean filtered, long promptTokens, boolean ollama) {

    /// Many chat templates put the opening tag into the prompt, so a closing tag alone ends the thoughts, too.
    private static final Pattern THOUGHTS = Pattern.compile(
            "(?s)\\A.*(?:</(?:think|thinking|thought)>|\\[/THINK])" + "|(?:<(?:think|thinking|thought)>|\\[THINK]).*");

    /// Tokenizers split text at least this finely: into words, numbers and runs of punctuation.
    private static final Pattern PIECE = Pattern.compile("[^\\s\\p{L}\\p{N}]?\\p{L}+|\\p{N}+|[^\\s\\p{L}\\p{N}]+");

    /// Leaves room for a tokenizer that merges some pieces.
    private static final double TOKENS_PER_PIECE_MIN = 0.9;

    /// Empty if the body isn't a chat completion.
    static Optional<ChatCompletion> parse(String body) {
        JsonNode response;
        try {
            response = Json.MAPPER.readTree(body);
        } catch (IOException e) {
            return Optional.empty();
        }
        return Optional.of(response.at("/choices/0"))
                .filter(choice -> choice.path("message").isObject())
                .map(choice -> new ChatCompletion(
                        THOUGHTS.matcher(text(choice.at("/message/content")))
                                .replaceAll("")
                                .strip(),
                        choice.path("finish_reason").asText().matches("(?:model_)?length"),
                        choice.path("finish_reason").asText().equals("content_filter"),
                        response.at("/usage/prompt_tokens").asLong(),
                        response.path("system_fingerprint").asText().equals("fp_ollama")));
    }

    /// @param content a string, or a list of typed parts
    private static String text(JsonNode content) {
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
        return promptTokens >= 1_000 && (promptTokens < pieces * TOKENS_PER_PIECE_MIN || isCutByOllama());
    }

    /// Ollama cuts a prompt to exactly its context, or in later versions to half of it plus 2.
    /// Its contexts are powers of two, unless somebody chose another size.
    private boolean isCutByOllama() {
        return ollama && (Long.bitCount(promptTokens) == 1 || Long.bitCount(promptTokens - 2) == 1);
    }
}
