package onsite.incident.live;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A JSON line that a server printed: a log message, a finished span, or its gauges.
record TelemetryLine(JsonNode json, long epochMillis) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> STRUCTURE = Set.of(
            "time",
            "service.name",
            "service.instance.id",
            "span",
            "ms",
            "trace_id",
            "span_id",
            "parent_id",
            "db.query.text");

    /// Empty for anything but a JSON object with a time.
    static Optional<TelemetryLine> parse(String text) {
        try {
            JsonNode json = JSON.readTree(text);
            return Optional.of(new TelemetryLine(
                    json,
                    OffsetDateTime.parse(json.path("time").asText()).toInstant().toEpochMilli()));
        } catch (JsonProcessingException | DateTimeParseException | ArithmeticException _) {
            return Optional.empty();
        }
    }

    /// Returns a field, or an empty string if it's missing.
    String text(String key) {
        return json.path(key).asText();
    }

    String server() {
        return text("service.instance.id");
    }

    boolean isSpan() {
        return json.has("span");
    }

    double millis() {
        return json.path("ms").asDouble();
    }

    /// Returns the HTTP status, or 0 if it isn't a request.
    int status() {
        return json.path("http.response.status_code").asInt();
    }

    /// Returns the second in which it was written; for a span, its end.
    long epochSecond() {
        return (epochMillis + (long) millis()) / 1_000;
    }

    Map<String, String> attributes() {
        var attributes = new HashMap<String, String>();
        json.properties().stream()
                .filter(each -> !STRUCTURE.contains(each.getKey()))
                .forEach(each -> attributes.put(each.getKey(), each.getValue().asText()));
        return attributes;
    }
}
