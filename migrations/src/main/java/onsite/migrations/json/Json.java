package onsite.migrations.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.ExerciseId;
import onsite.exercise.KebabCaseEnum;
import onsite.interviewer.Topic;

/// Maps the engine's records as format 234 stores them: enums by their ids, times and durations in milliseconds.
public final class Json {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .annotationIntrospector(new Ids())
            .addModule(new Jdk8Module())
            .addModule(times())
            .addModule(new SimpleModule("ids").addSerializer(ExerciseId.class, exerciseIds()))
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .addMixIn(Topic.class, NamedByType.class)
            .registerSubtypes(Topic.class.getPermittedSubclasses())
            .build();

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
    private interface NamedByType {}

    private Json() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /// Empty unless the text is a JSON object.
    public static Optional<ObjectNode> object(String text) {
        return parse(text) instanceof ObjectNode object ? Optional.of(object) : Optional.empty();
    }

    /// Missing if the text isn't JSON.
    public static JsonNode parse(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JsonProcessingException _) {
            return MissingNode.getInstance();
        }
    }

    /// @param name of a file beside the class
    public static JsonNode resource(Class<?> owner, String name) {
        try (InputStream in = Objects.requireNonNull(owner.getResourceAsStream(name), name)) {
            return MAPPER.readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static ArrayNode array(Stream<? extends JsonNode> elements) {
        ArrayNode array = MAPPER.createArrayNode();
        elements.forEach(array::add);
        return array;
    }

    public static JsonNode write(Object value) {
        return MAPPER.valueToTree(value);
    }

    /// @throws IllegalArgumentException if it doesn't fit
    public static <T> T read(JsonNode json, Class<T> type) {
        return Optional.ofNullable(MAPPER.convertValue(json, type))
                .orElseThrow(() -> new IllegalArgumentException("a " + type.getSimpleName() + " is missing"));
    }

    private static final class Ids extends JacksonAnnotationIntrospector {
        private static final long serialVersionUID = 1;

        @Override
        public String[] findEnumValues(MapperConfig<?> config, AnnotatedClass type, Enum<?>[] values, String[] names) {
            Arrays.setAll(names, i -> values[i] instanceof KebabCaseEnum each ? each.id() : values[i].name());
            return names;
        }
    }

    private static StdDelegatingSerializer exerciseIds() {
        return new StdDelegatingSerializer(new StdConverter<ExerciseId, String>() {
            @Override
            public String convert(ExerciseId id) {
                return id.text();
            }
        });
    }

    private static SimpleModule times() {
        return new SimpleModule()
                .addSerializer(Duration.class, new StdDelegatingSerializer(new StdConverter<Duration, Long>() {
                    @Override
                    public Long convert(Duration duration) {
                        return duration.toMillis();
                    }
                }))
                .addSerializer(Instant.class, new StdDelegatingSerializer(new StdConverter<Instant, Long>() {
                    @Override
                    public Long convert(Instant time) {
                        return time.toEpochMilli();
                    }
                }))
                .addDeserializer(Duration.class, new StdDelegatingDeserializer<>(new StdConverter<Long, Duration>() {
                    @Override
                    public Duration convert(Long millis) {
                        return Duration.ofMillis(millis);
                    }
                }))
                .addDeserializer(Instant.class, new StdDelegatingDeserializer<>(new StdConverter<Long, Instant>() {
                    @Override
                    public Instant convert(Long millis) {
                        return Instant.ofEpochMilli(millis);
                    }
                }));
    }
}
