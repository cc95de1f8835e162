package onsite.app.platform.text;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.impl.LaissezFaireSubTypeValidator;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.StdScalarSerializer;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Evidence;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.ComplexityClaim;
import onsite.exercise.Judgement.Counterexample;
import onsite.exercise.Judgement.FollowUp;
import onsite.exercise.Judgement.MeasuredMemory;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.Slug;
import onsite.exercise.Verdict;

/// The JSON mapping of records in the database, exports and responses: ids as strings, times and durations in
/// milliseconds. Every component is required, unless it's an `Optional`. Where a sealed interface or [Evidence] is
/// declared, the field `type` has the simple name of the record.
public final class RecordJson {
    public static final Instant TIME_END = Instant.parse("2200-01-01T00:00:00Z");

    /// Caches parsed ids: the same ones recur over years of practice, and validating one takes longer than reading
    /// the rest of its record.
    private static final Map<String, ExerciseId> EXERCISES = new ConcurrentHashMap<>();

    private static final int EXERCISES_MAX = 20_000;

    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .annotationIntrospector(new Ids())
            .addModule(new Jdk8Module())
            .addModule(scalars())
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .addMixIn(CaseResult.class, JudgementJson.Case.class)
            .addMixIn(Counterexample.class, JudgementJson.Counterexample.class)
            .addMixIn(FollowUp.class, JudgementJson.FollowUp.class)
            .addMixIn(MeasuredMemory.class, JudgementJson.Memory.class)
            .addMixIn(MeasuredMemory.Amount.class, JudgementJson.Amount.class)
            .enable(DeserializationFeature.USE_LONG_FOR_INTS)
            .setDefaultTyping(new NamedByType())
            .registerSubtypes(JudgementJson.EVIDENCE)
            .build();

    /// Only accepts the names of subtypes that it knows, never that of any class.
    private static final class NamedByType extends ObjectMapper.DefaultTypeResolverBuilder {
        private static final long serialVersionUID = 1;

        NamedByType() {
            super(ObjectMapper.DefaultTyping.OBJECT_AND_NON_CONCRETE, LaissezFaireSubTypeValidator.instance);
            init(JsonTypeInfo.Id.SIMPLE_NAME, null)
                    .inclusion(JsonTypeInfo.As.PROPERTY)
                    .typeProperty("type");
        }

        @Override
        public boolean useForType(JavaType type) {
            return type.hasRawClass(Evidence.class)
                    || (type.isInterface() && type.getRawClass().isSealed());
        }
    }

    private RecordJson() {}

    public static String write(Object value) {
        try {
            return MAPPER.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// @param declared a sealed interface, so that the record is named
    public static <T> String write(T value, Class<T> declared) {
        try {
            return MAPPER.writerFor(declared).writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// An object that fields can be added to.
    public static ObjectNode tree(Record value) {
        return MAPPER.valueToTree(value);
    }

    /// @throws IllegalArgumentException if it's invalid; the message says why
    public static <T> T read(String json, Class<T> type) {
        return read(() -> MAPPER.readValue(json, type));
    }

    /// Reads an object, ignoring unknown fields.
    ///
    /// @throws IllegalArgumentException if it's invalid; the message says why
    public static <T> T read(JsonNode json, Class<T> type) {
        return read(() -> lenient(type).readValue(json));
    }

    /// Reads a string, ignoring unknown fields.
    static <T> T readKnown(String json, Class<T> type) {
        return read(() -> lenient(type).readValue(json));
    }

    /// Reads the value at the parser's current token, ignoring unknown fields.
    static <T> T readKnown(JsonParser json, Class<T> type) {
        return read(() -> lenient(type).readValue(json));
    }

    private static ObjectReader lenient(Class<?> type) {
        return MAPPER.readerFor(type).without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    }

    private interface Reading<T> {
        T read() throws IOException;
    }

    private static <T> T read(Reading<T> reading) {
        try {
            return reading.read();
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(complaint(e), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The error message from the record's constructor, or else one that names the component.
    private static String complaint(JsonProcessingException e) {
        Throwable cause = e;
        while (cause.getCause() != null && cause instanceof JsonProcessingException) {
            cause = cause.getCause();
        }
        List<JsonMappingException.Reference> path =
                e instanceof JsonMappingException mapping ? mapping.getPath() : List.of();
        String name = path.stream()
                .map(JsonMappingException.Reference::getFieldName)
                .filter(Objects::nonNull)
                .reduce("body", (_, last) -> last);
        return switch (cause) {
            case InvalidFormatException wrong
            when wrong.getTargetType().isEnum() ->
                "'%s' must be one of %s, not %s"
                        .formatted(
                                name,
                                Stream.of(wrong.getTargetType().getEnumConstants())
                                        .map(each -> id((Enum<?>) each))
                                        .collect(Collectors.joining(", ")),
                                DisplaySanitizer.quoted(wrong.getValue()));
            case InvalidTypeIdException wrong
            when wrong.getTypeId() != null -> "there is no type " + DisplaySanitizer.quoted(wrong.getTypeId());
            case UnrecognizedPropertyException _ -> "there is no field " + DisplaySanitizer.quoted(name);
            case JsonProcessingException _ -> "'" + name + "' is missing or has another type";
            default -> String.valueOf(cause.getMessage());
        };
    }

    /// Serializes enums by their ids, and finds the records of a sealed interface.
    private static final class Ids extends JacksonAnnotationIntrospector {
        private static final long serialVersionUID = 1;

        @Override
        public List<NamedType> findSubtypes(Annotated type) {
            return type instanceof AnnotatedClass && type.getRawType().isSealed()
                    ? Stream.of(type.getRawType().getPermittedSubclasses())
                            .map(NamedType::new)
                            .toList()
                    : List.of();
        }

        @Override
        public String[] findEnumValues(MapperConfig<?> config, AnnotatedClass type, Enum<?>[] values, String[] names) {
            Arrays.setAll(names, i -> id(values[i]));
            return names;
        }
    }

    private static String id(Enum<?> value) {
        return switch (value) {
            case KebabCaseEnum each -> each.id();
            case Verdict verdict -> verdict.code();
            case ComplexityClass growth -> growth.notation();
            case ComplexityClaim.Outcome outcome -> outcome.words();
            case MeasuredMemory.Kind kind -> kind.word();
            default -> value.name();
        };
    }

    private static SimpleModule scalars() {
        var module = new SimpleModule();
        text(module, Slug.class, Slug::text, Slug::new);
        text(module, ExerciseId.class, ExerciseId::text, RecordJson::exercise);
        text(module, LocalDate.class, LocalDate::toString, RecordJson::date);
        text(module, LocalTime.class, LocalTime::toString, LocalTime::parse);
        millis(module, Instant.class, Instant::toEpochMilli, RecordJson::time);
        millis(module, Duration.class, Duration::toMillis, Duration::ofMillis);
        return module;
    }

    /// @throws IllegalArgumentException unless the time is between 1970 and 2199
    public static Instant time(long millis) {
        Instant at = Instant.ofEpochMilli(millis);
        if (at.isBefore(Instant.EPOCH) || !at.isBefore(TIME_END)) {
            throw new IllegalArgumentException("a time must be between 1970 and 2199, not " + at);
        }
        return at;
    }

    /// @throws IllegalArgumentException if it isn't the id of an exercise
    public static ExerciseId exercise(String text) {
        ExerciseId known = EXERCISES.get(text);
        if (known != null) {
            return known;
        }
        if (EXERCISES.size() > EXERCISES_MAX) {
            EXERCISES.clear();
        }
        return EXERCISES.computeIfAbsent(text, ExerciseId::of);
    }

    private static LocalDate date(String text) {
        LocalDate date = LocalDate.parse(text);
        if (date.getYear() < 1970 || date.getYear() > 2199) {
            throw new IllegalArgumentException("a date must be between 1970 and 2199, not " + text);
        }
        return date;
    }

    private static <T> void text(
            SimpleModule module, Class<T> type, Function<T, String> write, Function<String, T> read) {
        add(module, type, (value, json) -> json.writeString(write.apply(value)), json -> read.apply(json.getText()));
    }

    private static <T> void millis(
            SimpleModule module, Class<T> type, Function<T, Long> write, Function<Long, T> read) {
        add(
                module,
                type,
                (value, json) -> json.writeNumber(write.apply(value)),
                json -> read.apply(json.getLongValue()));
    }

    private interface Writer<T> {
        void write(T value, JsonGenerator json) throws IOException;
    }

    private interface Reader<T> {
        T read(JsonParser json) throws IOException;
    }

    private static <T> void add(SimpleModule module, Class<T> type, Writer<T> writer, Reader<T> reader) {
        module.addSerializer(type, new StdScalarSerializer<>(type) {
            @Override
            public void serialize(T value, JsonGenerator json, SerializerProvider context) throws IOException {
                writer.write(value, json);
            }
        });
        module.addDeserializer(type, new StdScalarDeserializer<T>(type) {
            @Override
            public T deserialize(JsonParser json, DeserializationContext context) throws IOException {
                try {
                    return reader.read(json);
                } catch (IllegalArgumentException | DateTimeException e) {
                    throw JsonMappingException.from(json, e.getMessage(), e);
                }
            }
        });
    }
}
