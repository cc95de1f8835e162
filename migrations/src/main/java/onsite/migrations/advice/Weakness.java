package onsite.migrations.advice;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import onsite.exercise.text.HumanFormat;
import onsite.migrations.advice.Timeline.Entry;
import onsite.migrations.advice.Timeline.Kind;
import onsite.migrations.advice.Timeline.Moment;
import onsite.migrations.json.Json;

/// Something to work on. Backticks in its sentences mark code.
///
/// @param habit its id
/// @param what what happened; may be empty
/// @param why why an interviewer cares
/// @param better what would have been better; may be empty
public record Weakness(
        String habit, Weight weight, String title, String what, String why, String better, String drill, Scene scene) {
    private static final JsonNode HABITS = Json.resource(Weakness.class, "habits.json");

    /// Heaviest first.
    public enum Weight {
        DECISIVE,
        MAJOR,
        MINOR
    }

    /// @param fix how the candidate changed the code afterward
    public record Scene(Optional<Moment> moment, List<Excerpt> excerpts, Optional<Fix> fix) {
        public static final Scene NONE = new Scene(Optional.empty(), List.of());

        public Scene(Optional<Moment> moment, List<Excerpt> excerpts) {
            this(moment, excerpts, Optional.empty());
        }

        public static Scene at(Moment moment, List<Entry> shown) {
            return new Scene(
                    Optional.of(moment), shown.stream().map(Excerpt::of).toList());
        }

        public static Scene of(Optional<Entry> entry) {
            return entry.map(it -> at(it.moment(), List.of(it))).orElse(NONE);
        }

        /// A question with its answer, or the moment after it if it got none.
        public static Scene ofQuestion(Entry question, Timeline timeline) {
            return timeline.replyTo(question)
                    .map(answer -> at(answer.moment(), List.of(question, answer)))
                    .orElseGet(() -> at(question.moment().justAfter(), List.of(question)));
        }
    }

    /// @param before file contents by name, like `after`
    public record Fix(Map<String, String> before, Map<String, String> after) {}

    /// With the habit's usual reason and drill.
    public Weakness(String habit, Weight weight, String title, String what, String better, Scene scene) {
        this(habit, weight, title, what, text(habit, "why"), better, text(habit, "drill"), scene);
    }

    /// With the habit's goal as its title.
    public Weakness(String habit, Weight weight, String what, String better, Scene scene) {
        this(habit, weight, text(habit, "goal"), what, better, scene);
    }

    private static String text(String habit, String field) {
        return HABITS.required(habit).required(field).asText();
    }

    /// The longest time between two of the candidate's messages about one exercise, from 8 minutes on.
    public static Optional<Weakness> ofSilence(Timeline timeline) {
        return timeline.of(Kind.CANDIDATE).stream()
                .gather(Gatherers.windowSliding(2))
                .max(Comparator.comparing(Weakness::length))
                .filter(gap -> length(gap).toMinutes() >= 8)
                .map(gap -> new Weakness(
                        "thinking-aloud",
                        length(gap).toMinutes() >= 12 ? Weight.MAJOR : Weight.MINOR,
                        "The interviewer heard nothing from you for "
                                + length(gap).toMinutes() + " minutes",
                        "Your next message came at "
                                + HumanFormat.clock(gap.getLast().moment().clock())
                                + ". If you talked without the microphone on, ignore this.",
                        "Every minute or two, say in one sentence what you're working on, or what you're unsure about.",
                        Scene.at(gap.getFirst().moment().justAfter(), List.of(gap.getFirst()))));
    }

    private static Duration length(List<Entry> gap) {
        return gap.getLast().moment().clock().minus(gap.getFirst().moment().clock());
    }

    /// How a model's coaching refers to it.
    String key() {
        return habit + "/" + Integer.toHexString((title + better).hashCode());
    }
}
