package onsite.app.platform.modelclient;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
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
                && mentions("context[ _](?:length|size|window)|(?:prompt|input) is too long|\\bn_ctx\\b");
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
                .or(this::untilRetryDate)
                .or(() -> seconds(error().findPath("retryDelay").asText().replaceFirst("s$", "")));
    }

    String header(String name) {
        return headers.getOrDefault(name, "").strip();
    }

    private static Optional<Duration> seconds(String number) {
        return number.matches("\\d{1,12}(?:\\.\\d{1,9})?")
                ? Optional.of(Duration.parse("PT" + number + "S"))
                : Optional.empty();
    }

    /// Measured by the provider's clock, which may differ from ours.
    private Optional<Duration> untilRetryDate() {
        try {
            Duration wait = Duration.between(date("date"), date("retry-after"));
            return Optional.of(wait.isNegative() ? Duration.ZERO : wait);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private ZonedDateTime date(String name) {
        return ZonedDateTime.parse(header(name), DateTimeFormatter.RFC_1123_DATE_TIME);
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
        try {
            JsonNode json = Json.MAPPER.readTree(body);
            return json.isArray() ? json.path(0) : json;
        } catch (IOException e) {
            return MissingNode.getInstance();
        }
    }
}
