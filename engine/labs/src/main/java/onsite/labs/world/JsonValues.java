package onsite.labs.world;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// JSON conversion for the values that servers and clients exchange: null, booleans, strings, lists, maps and numbers.
/// Integers are always `Long`s.
public final class JsonValues {
    private static final int SHOWN = 60;
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_LONG_FOR_INTS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private JsonValues() {}

    public static String json(@Nullable Object value) {
        if (value == null || value instanceof Long || value instanceof Boolean) {
            return String.valueOf(value);
        }
        try {
            return JSON.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// @throws ApiMisuseException if it isn't JSON, or has a number with more than 64 bits
    public static @Nullable Object parse(String json) {
        try {
            return json.equals("null") ? null : JSON.readValue(json, Object.class);
        } catch (JsonProcessingException e) {
            throw new ApiMisuseException(
                    cut(json, SHOWN) + " isn't a value that Onsite can read. Numbers have at most 64 bits");
        }
    }

    /// @throws ApiMisuseException if it isn't a list
    public static List<@Nullable Object> list(String json) {
        if (parse(json) instanceof List<?> list) {
            return Collections.unmodifiableList(list);
        }
        throw new ApiMisuseException(cut(json, SHOWN) + " isn't a list");
    }

    /// @throws IllegalArgumentException if the text doesn't fit the record
    public static <T> T read(String json, Class<T> type) {
        try {
            T value = JSON.readValue(json, type);
            if (value == null) {
                throw new IllegalArgumentException("it's null");
            }
            return value;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    e.getCause() instanceof IllegalArgumentException own ? own.getMessage() : e.getOriginalMessage(),
                    e);
        }
    }

    /// Formats a value for a message: strings are quoted, and long values truncated.
    public static String text(@Nullable Object value) {
        return cut(json(value), SHOWN);
    }

    static String cut(String text, int length) {
        return text.length() <= length ? text : text.substring(0, length - 1) + "…";
    }

    static List<@Nullable Object> normal(List<?> values) {
        List<@Nullable Object> copy = new ArrayList<>(values.size());
        for (Object value : values) {
            if (value instanceof Integer number) {
                copy.add(number.longValue());
            } else {
                copy.add(value instanceof List<?> list ? normal(list) : value);
            }
        }
        return Collections.unmodifiableList(copy);
    }
}
