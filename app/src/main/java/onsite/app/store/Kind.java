package onsite.app.store;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.text.RecordJson;
import onsite.career.story.Story;
import org.jspecify.annotations.Nullable;

/// The type of a journal entry.
///
/// @param word its name in the database and in exports
/// @param type of the record that an entry holds, whose constructor validates it
public record Kind<T>(String word, Class<T> type) {
    private static final Map<String, Kind<?>> ALL = new HashMap<>();

    /// Practice attempts, keyed by cause.
    static final Kind<Done> DONE = kind("done", Done.class);

    /// The rating that the person chose for a submission.
    static final Kind<DoneLog.Correction> CORRECTION = kind("correction", DoneLog.Correction.class);

    /// Clarifying questions, hints and editorials used for an exercise.
    static final Kind<InterviewLog.Step> HELP = kind("help", InterviewLog.Step.class);

    static final Kind<SessionLog.Happened> SESSION = kind("session", SessionLog.Happened.class);
    static final Kind<Applications.Entered> APPLICATION = kind("application", Applications.Entered.class);

    /// The person's email signature.
    public static final Kind<Text> SIGNATURE = kind("signature", Text.class);

    public static final Kind<Fields> NEGOTIATION = kind("negotiation", Fields.class);
    public static final Kind<Fields> DESIGN_INTERVIEW = kind("design-interview", Fields.class);

    /// The LLM interviewer's remarks.
    public static final Kind<Fields> REMARK = kind("remark", Fields.class);

    public static final Kind<Fields> CODE_REVIEW = kind("code-review", Fields.class);

    /// A step of an assisted round.
    public static final Kind<Fields> ASSISTED = kind("assisted", Fields.class);

    /// A drill or a capacity exercise.
    public static final Kind<Fields> SHIFT = kind("shift", Fields.class);

    public static final Kind<Fields> OFFER = kind("offer", Fields.class);

    /// A salary report that the person entered.
    public static final Kind<Fields> DATA_POINT = kind("data-point", Fields.class);

    /// The person's offer preferences: weights, exchange rates, goal and minimum.
    public static final Kind<Fields> WISHES = kind("wishes", Fields.class);

    public static final Kind<Story> STORY = kind("story", Story.class);
    public static final Kind<StoredTarget> TARGET = kind("target", StoredTarget.class);
    public static final Kind<OwnExercise> OWN_EXERCISE = kind("own-exercise", OwnExercise.class);

    public static final Kind<OwnCard> OWN_CARD = kind("own-card", OwnCard.class);

    /// The to-do list of a day, by its date.
    public static final Kind<DayList> DAY = kind("day", DayList.class);

    /// Speech transcripts, keyed by subject and start time.
    static final Kind<Transcript> TRANSCRIPT = kind("transcript", Transcript.class);

    /// The time zone that the person was in from then on.
    static final Kind<Text> ZONE = kind("zone", Text.class);

    /// The person's list of things that went well.
    public static final Kind<Text> WIN = kind("win", Text.class);

    /// Form values by field name.
    public record Fields(Map<String, String> fields) {
        public Fields {
            fields = Map.copyOf(fields);
        }
    }

    /// A line or two.
    public record Text(String text) {
        public static final int CHARACTERS_MAX = 500;

        public Text {
            if (text.length() > CHARACTERS_MAX) {
                throw new IllegalArgumentException("a text can have at most " + CHARACTERS_MAX + " characters");
            }
        }
    }

    private static <T> Kind<T> kind(String word, Class<T> type) {
        var kind = new Kind<>(word, type);
        ALL.put(word, kind);
        return kind;
    }

    static Collection<Kind<?>> all() {
        return List.copyOf(ALL.values());
    }

    /// @throws IllegalArgumentException if there is no such kind
    static Kind<?> of(String word) {
        Kind<?> kind = ALL.get(word);
        if (kind == null) {
            throw new IllegalArgumentException("'kind' must be one of " + ALL.keySet());
        }
        return kind;
    }

    /// @throws IllegalArgumentException if the record is invalid; the message says why
    T read(String body) {
        Optional<T> quickly = type == Done.class ? DoneText.read(body).map(type::cast) : Optional.empty();
        return quickly.orElseGet(() -> RecordJson.read(body, type));
    }

    /// @param body null for a tombstone
    /// @throws IllegalArgumentException as [#read] does
    void check(@Nullable String body) {
        if (body != null) {
            read(body);
        }
    }

    String write(T body) {
        return RecordJson.write(body);
    }
}
