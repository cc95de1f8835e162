package onsite.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import onsite.catalog.text.ErrorText;
import onsite.exercise.Type;

/// Parses one value of a known type, and reports what was expected if that fails.
final class NotationValueParser {
    private NotationValueParser() {}

    /// @param owner the value's name in error messages
    /// @throws InputNotationException at the value's line
    static JsonNode read(String owner, Type type, InputScanner.Raw raw) {
        JsonNode value = LimitedJsonParser.read(raw.text())
                .orElseThrow(() -> new InputNotationException(raw.line(), notJson(owner, type, raw.text())));
        Optional<String> mismatch = JsonSignatureValidator.mismatch(type, value);
        if (mismatch.isPresent()) {
            throw new InputNotationException(raw.line(), owner + ": " + mismatch.get());
        }
        return value;
    }

    private static String notJson(String owner, Type type, String text) {
        return "%s must be %s, and %s is not a JSON value%s"
                .formatted(owner, ExampleValues.of(type), ErrorText.quoted(text), hint(text));
    }

    private static String hint(String text) {
        if (text.contains("'")) {
            return ": put strings in double quotes";
        }
        return switch (text) {
            case "True", "False" -> ": write " + text.toLowerCase(java.util.Locale.ROOT);
            case "None", "nil", "nullptr" -> ": write null, or [] for an empty list or tree";
            default -> "";
        };
    }
}
