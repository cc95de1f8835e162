package onsite.app.platform.rounds;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.app.platform.compat.TopicEncoding;
import onsite.app.platform.rounds.MockEventLog.Event;
import onsite.app.platform.rounds.MockEventLog.Kind;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.RecordJson;
import onsite.exercise.ExerciseId;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Topic;
import org.jspecify.annotations.Nullable;

/// Converts a [MockEvent] to and from its stored kind and body.
///
/// Reading is lenient, because an event may be old, imported or damaged. A field that's missing or unusable is empty,
/// false or −1. Only a required id or enum has no such default, and makes its record unreadable.
public final class MockEventCodec {
    /// The value of a missing number, instead of −1.
    @Retention(RetentionPolicy.RUNTIME)
    @interface Default {
        int value();
    }

    /// Marks a list that leaves out its unreadable elements, instead of being unreadable itself.
    @Retention(RetentionPolicy.RUNTIME)
    @interface SkipUnreadable {}

    private static final Map<Class<?>, Function<String, Optional<?>>> PARSERS = Map.ofEntries(
            Map.entry(String.class, Optional::of),
            Map.entry(SessionId.class, SessionId::of),
            Map.entry(SubmissionId.class, SubmissionId::of),
            Map.entry(Slug.class, text -> Optional.of(text).filter(Slug::isSlug).map(Slug::new)),
            Map.entry(RoundType.class, RoundType::of));

    private static final Map<Class<?>, Function<JsonNode, Object>> CONVERTERS = Map.of(
            boolean.class,
            JsonNode::asBoolean,
            long.class,
            JsonNode::asLong,
            Integer.class,
            JsonNode::asInt,
            OptionalInt.class,
            json -> json.isInt() ? OptionalInt.of(json.intValue()) : OptionalInt.empty(),
            OptionalDouble.class,
            MockEventCodec::chance,
            Topic.class,
            MockEventCodec::topic);

    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .annotationIntrospector(new LenientFields())
            .addModule(new Jdk8Module())
            .addModule(new SimpleModule()
                    .addSerializer(KebabCaseEnum.class, new IdWriter())
                    .addSerializer(Topic.class, new TopicWriter())
                    .addSerializer(SessionId.class, ToStringSerializer.instance)
                    .addSerializer(SubmissionId.class, ToStringSerializer.instance)
                    .addSerializer(ExerciseId.class, ToStringSerializer.instance)
                    .addSerializer(Slug.class, ToStringSerializer.instance))
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build()
            .setDefaultPropertyInclusion(Include.NON_ABSENT);

    private MockEventCodec() {}

    private static Class<? extends MockEvent> type(Kind kind) {
        return switch (kind) {
            case ROUND -> RoundPlan.class;
            case LOOP -> InterviewLoopPlan.class;
            case LINK -> MockEvent.Link.class;
            case BEGUN -> MockEvent.Begun.class;
            case STAGE -> MockEvent.Stage.class;
            case ITEM -> MockEvent.Moved.class;
            case ASKED -> MockEvent.Asked.class;
            case SAID -> MockEvent.Said.class;
            case HINT -> MockEvent.Hint.class;
            case APPROACH -> MockEvent.Approach.class;
            case TEST -> MockEvent.Test.class;
            case COMPLEXITY -> MockEvent.Complexity.class;
            case RUN -> MockEvent.Run.class;
            case SUBMITTED -> MockEvent.Submitted.class;
            case NOTES -> MockEvent.Notes.class;
            case PAUSED -> MockEvent.Paused.class;
            case RESUMED -> MockEvent.Resumed.class;
            case ENDED -> MockEvent.Ended.class;
            case PREDICTED -> MockEvent.Predicted.class;
            case GRADED -> MockEvent.Graded.class;
            case OPENED -> MockEvent.Opened.class;
            case SCORED -> MockEvent.Scored.class;
            case EXTRA -> MockEvent.Extra.class;
            case RETRIED -> MockEvent.Retried.class;
            case WITHDRAWN -> MockEvent.Withdrawn.class;
            case CONFIRMED -> MockEvent.Confirmed.class;
            case DISMISSED -> MockEvent.Dismissed.class;
        };
    }

    /// Returns the event's sequence number.
    public static int append(MockEventLog log, SessionId session, MockEvent event, Instant at) {
        Kind kind = Stream.of(Kind.values())
                .filter(each -> type(each).isInstance(event))
                .findFirst()
                .orElseThrow();
        return log.append(session, kind, body(event), at).seq();
    }

    public static ObjectNode body(MockEvent event) {
        return MAPPER.valueToTree(event);
    }

    /// @return empty if it's unreadable
    public static Optional<MockEvent> read(Event event) {
        JsonNode body = TopicEncoding.inRound(event.body(), MockEventCodec::json);
        return bind(body, type(event.kind())).map(MockEvent.class::cast);
    }

    /// @return empty if it's unreadable, or of another type
    public static <T extends MockEvent> Optional<T> read(Event event, Class<T> type) {
        return type(event.kind()) == type ? read(event).map(type::cast) : Optional.empty();
    }

    /// The body of a round's first event, for a copy that belongs to no loop.
    public static JsonNode withoutLoop(Event first) {
        return first.body().<ObjectNode>deepCopy().without("loop");
    }

    /// Whether a round's first event names a loop, even an unreadable one.
    public static boolean namesLoop(Event first) {
        return first.body().has("loop");
    }

    private static <T> Optional<T> bind(JsonNode json, Class<T> type) {
        try {
            return Optional.ofNullable(MAPPER.treeToValue(json, type));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    private static OptionalDouble chance(JsonNode json) {
        double chance = json.asDouble(-1);
        return chance >= 0 && chance <= 1 ? OptionalDouble.of(chance) : OptionalDouble.empty();
    }

    private static Topic topic(JsonNode json) {
        try {
            return json.isObject() ? RecordJson.read(json, Topic.class) : Topic.NONE;
        } catch (IllegalArgumentException _) {
            return Topic.NONE;
        }
    }

    private static JsonNode json(Topic topic) {
        return RecordJson.tree((Record) topic);
    }

    private static final class TopicWriter extends JsonSerializer<Topic> {
        @Override
        public void serialize(Topic value, JsonGenerator json, SerializerProvider context) throws IOException {
            json.writeTree(json(value));
        }
    }

    private static final class IdWriter extends JsonSerializer<KebabCaseEnum> {
        @Override
        public void serialize(KebabCaseEnum value, JsonGenerator json, SerializerProvider context) throws IOException {
            json.writeString(value.id());
        }
    }

    private static final class LenientFields extends JacksonAnnotationIntrospector {
        private static final long serialVersionUID = 1;

        @Override
        public @Nullable Object findDeserializer(Annotated member) {
            return member instanceof AnnotatedParameter field ? new FieldReader(field) : null;
        }
    }

    private static final class FieldReader extends JsonDeserializer<Object> {
        private final AnnotatedParameter field;

        FieldReader(AnnotatedParameter field) {
            this.field = field;
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context) throws IOException {
            return required(context.readTree(json), context);
        }

        @Override
        public Object getNullValue(DeserializationContext context) throws JsonMappingException {
            return required(NullNode.getInstance(), context);
        }

        @Override
        public Object getAbsentValue(DeserializationContext context) throws JsonMappingException {
            return required(MissingNode.getInstance(), context);
        }

        private Object required(JsonNode json, DeserializationContext context) throws JsonMappingException {
            return value(json, field.getType()).orElseThrow(() -> JsonMappingException.from(context, "unreadable"));
        }

        private Optional<?> value(JsonNode json, JavaType type) {
            Class<?> raw = type.getRawClass();
            if (PARSERS.containsKey(raw)) {
                return PARSERS.get(raw).apply(json.asText());
            } else if (CONVERTERS.containsKey(raw)) {
                return Optional.of(CONVERTERS.get(raw).apply(json));
            } else if (raw.isEnum()) {
                return Stream.of(raw.getEnumConstants())
                        .filter(each -> ((KebabCaseEnum) each).id().equals(json.asText()))
                        .findFirst();
            } else if (raw == int.class) {
                Default missing = field.getAnnotation(Default.class);
                return Optional.of(json.asInt(missing == null ? -1 : missing.value()));
            } else if (raw == Optional.class) {
                return Optional.of(json.isMissingNode() ? Optional.empty() : value(json, type.getContentType()));
            } else if (raw == List.class) {
                List<?> all = json.valueStream()
                        .flatMap(each -> value(each, type.getContentType()).stream())
                        .toList();
                boolean usable = all.size() == json.size() || field.hasAnnotation(SkipUnreadable.class);
                return usable ? Optional.of(all) : Optional.empty();
            } else if (raw == Map.class) {
                var all = new LinkedHashMap<String, Object>();
                json.forEachEntry(
                        (key, each) -> value(each, type.getContentType()).ifPresent(it -> all.put(key, it)));
                return Optional.of(all);
            }
            return bind(json, raw);
        }
    }
}
