package onsite.app.platform.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.sql.Types;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.platform.text.Json;
import onsite.app.platform.text.RecordJson;
import onsite.catalog.file.Sha256Builder;
import onsite.exercise.ComplexityClass;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.TestScope;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.argument.AbstractArgumentFactory;
import org.jdbi.v3.core.argument.Argument;
import org.jdbi.v3.core.argument.ArgumentFactory;
import org.jdbi.v3.core.config.ConfigRegistry;
import org.jspecify.annotations.Nullable;

/// Converts structured values to and from columns: JSON, or a keyword.
public final class ColumnCodecs {
    public static final ObjectMapper JSON = Json.MAPPER;

    private ColumnCodecs() {}

    public static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new StoreException("The database holds damaged JSON.", e);
        }
    }

    static String files(Map<String, String> files) {
        return JSON.valueToTree(files).toString();
    }

    static SortedMap<String, String> readFiles(String text) {
        SortedMap<String, String> files = new TreeMap<>();
        json(text)
                .properties()
                .forEach(field -> files.put(field.getKey(), field.getValue().asText()));
        return files;
    }

    /// Ids are text, and times are milliseconds since 1970.
    public static Jdbi register(Jdbi jdbi) {
        text(jdbi, SubmissionId.class, SubmissionId::new, SubmissionId::text);
        text(jdbi, ExerciseId.class, ExerciseId::of, ExerciseId::text);
        jdbi.registerColumnMapper(Instant.class, (row, place, _) -> RecordJson.time(row.getLong(place)));
        jdbi.registerArgument(new AbstractArgumentFactory<Instant>(Types.BIGINT) {
            @Override
            protected Argument build(Instant value, ConfigRegistry config) {
                return (place, statement, _) -> statement.setLong(place, value.toEpochMilli());
            }
        });
        return jdbi;
    }

    /// Replaces NUL, which PostgreSQL text can't contain. JSON escapes it, so this only affects drafts and search
    /// terms.
    static void replaceNul(Jdbi jdbi) {
        jdbi.registerArgument(new AbstractArgumentFactory<String>(Types.VARCHAR) {
            @Override
            protected Argument build(String value, ConfigRegistry config) {
                return (place, statement, _) -> statement.setString(place, value.replace('\0', '\ufffd'));
            }
        });
    }

    private static <T> void text(Jdbi jdbi, Class<T> type, Function<String, T> read, Function<T, String> write) {
        jdbi.registerColumnMapper(type, (row, place, _) -> read.apply(row.getString(place)));
        jdbi.registerArgument((ArgumentFactory) (_, value, _) -> type.isInstance(value)
                ? Optional.of((place, statement, _) -> statement.setString(place, write.apply(type.cast(value))))
                : Optional.empty());
    }

    /// @throws IllegalArgumentException if there is none
    static Language language(String id) {
        return Language.ofAny(id)
                .orElseThrow(() -> new IllegalArgumentException("'language' must be one of "
                        + Stream.of(Language.values()).map(Language::id).collect(Collectors.joining(", "))
                        + ", not "
                        + DisplaySanitizer.quoted(id)));
    }

    static @Nullable String growth(Optional<ComplexityClass> growth) {
        return growth.map(ComplexityClass::notation).orElse(null);
    }

    static Optional<ComplexityClass> readGrowth(@Nullable String notation) {
        return Optional.ofNullable(notation)
                .map(text -> ComplexityClass.of(text)
                        .orElseThrow(() -> new StoreException("'" + text + "' is not a complexity class.")));
    }

    static String scopeWord(TestScope scope) {
        return switch (scope) {
            case TestScope.All() -> "all";
            case TestScope.Samples() -> "samples";
            case TestScope.Custom(var inputs) -> "custom";
        };
    }

    static @Nullable String inputs(TestScope scope) {
        return scope instanceof TestScope.Custom(var inputs)
                ? JSON.valueToTree(inputs).toString()
                : null;
    }

    static TestScope readScope(String word, @Nullable String inputs) {
        return switch (word) {
            case "all" -> new TestScope.All();
            case "samples" -> new TestScope.Samples();
            case "custom" -> new TestScope.Custom(readInputs(inputs == null ? "[]" : inputs));
            default -> throw new StoreException("'" + word + "' is not a set of tests.");
        };
    }

    private static List<String> readInputs(String text) {
        return json(text).valueStream().map(JsonNode::asText).toList();
    }

    /// How a secret is stored, so that nobody can look it up.
    public static String hash(String secret) {
        return HexFormat.of().formatHex(Sha256Builder.newDigest().digest(secret.getBytes(StandardCharsets.UTF_8)));
    }
}
