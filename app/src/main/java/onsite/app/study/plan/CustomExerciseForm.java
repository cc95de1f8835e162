package onsite.app.study.plan;

import io.javalin.http.Context;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.app.platform.html.Form;
import onsite.app.platform.registry.CustomExercise;
import onsite.app.platform.web.FormParams;
import onsite.career.typed.InputParser;
import onsite.exercise.Difficulty;

/// The form that adds an exercise from another site.
final class CustomExerciseForm extends Form {
    private CustomExerciseForm(Map<String, String> values) {
        super(values);
    }

    static CustomExerciseForm empty() {
        return new CustomExerciseForm(Map.of("difficulty", "medium", "minutes", "35"));
    }

    static CustomExerciseForm typed(Context context) {
        return new CustomExerciseForm(FormParams.typed(
                context, List.of("name", "link", "topic", "difficulty", "minutes"), Integer.MAX_VALUE));
    }

    /// Empty if validation fails.
    Optional<CustomExercise> exercise(String id, Set<String> topics, Instant now) {
        if (!has("name") || value("name").length() > CustomExercise.NAME_MAX) {
            complain("name", "Enter a name of at most " + CustomExercise.NAME_MAX + " characters.");
        }
        if (has("link") && !CustomExercise.isLink(value("link"))) {
            complain("link", "This is not a link. Links start with https:// or http://.");
        }
        if (has("topic") && !topics.contains(value("topic"))) {
            complain("topic", "Choose a topic from the list.");
        }
        Optional<Difficulty> difficulty = Difficulty.of(value("difficulty"));
        if (difficulty.isEmpty()) {
            complain("difficulty", "Choose easy, medium or hard.");
        }
        int minutes = read("minutes", text -> InputParser.duration(text, ChronoUnit.MINUTES))
                .map(time -> (int) time.toMinutes())
                .orElse(0);
        if (minutes < 1 || minutes > CustomExercise.MINUTES_MAX) {
            complain("minutes", "Enter 1 to " + CustomExercise.MINUTES_MAX + " minutes.");
        }
        if (hasComplaints()) {
            return Optional.empty();
        }
        return difficulty.map(
                it -> new CustomExercise(id, value("name"), value("link"), value("topic"), it, minutes, now));
    }
}
