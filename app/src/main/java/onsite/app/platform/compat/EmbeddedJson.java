package onsite.app.platform.compat;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;

/// The JSON inside a judgement's strings. Its names are those of the records' components, so keep them.
final class EmbeddedJson {
    /// Omits nulls, so that a field that an older version didn't write stays absent.
    private static final JsonMapper JSON = JsonMapper.builder()
            .defaultPropertyInclusion(JsonInclude.Value.construct(Include.NON_NULL, Include.ALWAYS))
            .build();

    private EmbeddedJson() {}

    static String write(Object value) {
        return JSON.valueToTree(value).toString();
    }

    /// @throws IllegalArgumentException if the text doesn't fit the type
    static <T> T read(String json, Class<T> type) {
        try {
            T value = JSON.readValue(json, type);
            if (value == null) {
                throw new IllegalArgumentException(type.getSimpleName() + " is null");
            }
            return value;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(type.getSimpleName() + " is damaged", e);
        }
    }
}
