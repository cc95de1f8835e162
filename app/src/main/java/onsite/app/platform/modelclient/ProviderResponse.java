package onsite.app.platform.modelclient;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.text.Json;

/// An HTTP response from a model's provider, and what it says about a failure.
///
/// @param headers by their names in lowercase
record ProviderResponse(int httpStatus, Map<String, String> headers, String body) {

    /// The status that the provider means. OpenRouter sends 200 as soon as the model starts, and reports a later
    /// failure in the body.
    int status() {
        if (httpStatus != 200 || !hasErrorInside()) {
            return httpStatus;
        }
        int code = error().path("code").asInt();
        return code >= 400 && code < 600 ? code : 502;
    }

    private boolean hasErrorInside() {
        return !error().isMissingNode()
                || json().at("/choices/0/finish_reason").asText().equals("error");
    }

    boolean mentions(String regex) {
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE).matcher(body).find();
    }

    boolean isBadRequest() {
        return status() == 400 || status() == 413 || status() == 422;
    }

    /// Gemini reports this with 400.
    boolean rejectsKey() {
        return isBadRequest() && mentions("api[ _]key");
    }

    boolean lacksRoute() {
        return (status() == 404 || status() == 405) && !mentions("\\bmodel(?:\\b|_)");
    }

    /// In the words of Ollama, OpenRouter, Gemini, vLLM or llama.cpp.
    boolean refusesTools() {
        return mentions("not support (?:tools|function)|support tool use|function calling is not enabled"
                + "|enable-auto-tool-choice|tools param requires");
    }

    boolean needsResponsesApi() {
        return mentions("only supported in v1/responses");
    }

    /// Anthropic reports this with 400, and OpenAI with 429.
    boolean isOutOfCredit() {
        return status() == 402 || mentions("insufficient_quota|credit balance");
    }

    boolean exceedsContext() {
        return status() >= 400
                && status() != 429
                && mentions(
                        "context[ _](?:length|size|window)|(?:prompt|input) is too long|input token count|\\bn_ctx\\b");
    }

    /// The provider's own words; may be empty, and may contain the key.
    String reason() {
        JsonNode json = json();
        if (!json.isObject()) {
            return body.stripLeading().matches("(?s)[<{\\[].*") ? "" : body;
        }
        JsonNode error = error();
        return Stream.of(
                        error,
                        error.path("message"),
                        error.at("/metadata/raw"),
                        json.path("message"),
                        json.path("detail"))
                .filter(JsonNode::isTextual)
                .map(JsonNode::asText)
                .distinct()
                .collect(Collectors.joining(": "));
    }

    /// How long the provider asks a client to wait. Gemini says so in the body.
    Optional<Duration> retryAfter() {
        return seconds(header("retry-after-ms"))
                .map(wait -> wait.dividedBy(1000))
                .or(() -> seconds(header("retry-after")))
                .or(() -> seconds(error().findPath("retryDelay").asText().replaceFirst("s$", "")));
    }

    /// Like OpenAI's SDK, Onsite repeats 408, 409, 429 and 5xx, waits as long as the provider asks, and otherwise backs
    /// off exponentially. Unless a person is waiting, it outlasts a limit on requests per minute.
    ///
    /// @return empty if the request shouldn't be repeated
    Optional<Duration> pauseBeforeRetry(int retries, boolean isUrgent) {
        int status = status();
        boolean isBusy = status == 429 || status == 503 || status == 529;
        boolean mayPass = (isBusy || status == 408 || status == 409 || status >= 500)
                && !isOutOfCredit()
                && !header("x-should-retry").equals("false");
        if (!mayPass || retries >= (isBusy && !isUrgent ? 6 : 2)) {
            return Optional.empty();
        }
        Duration pauseMax = Duration.ofSeconds(isUrgent ? 10 : 120);
        return Optional.of(retryAfter().orElse(Duration.ofSeconds(1L << retries)))
                .filter(pause -> pause.compareTo(pauseMax) <= 0);
    }

    private String header(String name) {
        return headers.getOrDefault(name, "").strip();
    }

    private static Optional<Duration> seconds(String number) {
        return number.matches("\\d{1,12}(?:\\.\\d{1,9})?")
                ? Optional.of(Duration.parse("PT" + number + "S"))
                : Optional.empty();
    }

    private JsonNode error() {
        JsonNode json = json();
        return Stream.of(json.path("error"), json.at("/choices/0/error"))
                .filter(error -> error.isTextual() ? !error.asText().isBlank() : !error.isEmpty())
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /// Gemini wraps an error in a list.
    JsonNode json() {
        JsonNode json = parse(body);
        return json.isArray() ? json.path(0) : json;
    }

    /// A missing node unless the whole text is one JSON value.
    static JsonNode parse(String text) {
        try {
            return Json.MAPPER
                    .reader()
                    .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readTree(text);
        } catch (IOException _) {
            return MissingNode.getInstance();
        }
    }
}
