package onsite.integration.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Optional;

/// The response that a program has to give. Its body may have more fields.
///
/// @param subject begins a sentence, such as `A retry with the same key`
public record Expectation(String rule, String subject, int status, JsonNode fields) {
    /// An ID that can go into a path.
    public static final String ID = "[\\w-]{1,64}";

    /// An error with this code, which also names the rule.
    public static Expectation error(String subject, int status, String code) {
        return of(code.replace('_', '-'), subject, status, "error", code);
    }

    /// @param fields as in [Message#object]
    public static Expectation of(String rule, String subject, int status, Object... fields) {
        return new Expectation(rule, subject, status, Message.object(fields));
    }

    /// Checks the last exchange of the proof, and returns it.
    public <T> Exchange check(ScenarioLog<T> log, ScenarioItem<T> blamed, Exchange... proof) {
        Response response = proof[proof.length - 1].response();
        if (response.status() != status) {
            String got = response.status() == 0 ? "the connection closed" : "got " + response.status();
            log.fail(rule, blamed, "%s has to get status %s, but %s.".formatted(subject, status, got), proof);
        }
        difference(fields, response.json())
                .ifPresent(it -> log.fail(rule, blamed, subject + " has to get " + it + ".", proof));
        return proof[proof.length - 1];
    }

    /// The first field that differs, such as `"total": 900, but yours is "900"`.
    public static Optional<String> difference(JsonNode expected, JsonNode actual) {
        for (Map.Entry<String, JsonNode> field : expected.properties()) {
            String got = actual.path(field.getKey()).toString();
            if (!got.equals(field.getValue().toString())) {
                return Optional.of("\"%s\": %s, but yours is %s"
                        .formatted(field.getKey(), field.getValue(), got.isEmpty() ? "missing" : got));
            }
        }
        return Optional.empty();
    }
}
