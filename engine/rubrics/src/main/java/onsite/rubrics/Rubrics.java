package onsite.rubrics;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import onsite.exercise.interview.Level;
import onsite.rubrics.Rubric.Criterion;

/// Loads the rubrics. Thread-safe.
public final class Rubrics {

    private static final Map<String, String> PRINCIPLES =
            Resources.textsByKey(Resources.yaml("rubrics/principles.yaml"));
    private static final Map<AnswerType, Rubric> LOADED = new ConcurrentHashMap<>();

    private Rubrics() {}

    static Rubric of(AnswerType type) {
        return LOADED.computeIfAbsent(type, _ -> read(type));
    }

    /// What somebody does in a story that shows a value, in the past tense and without a subject.
    ///
    /// @param theme the id of a behavioral question's theme
    /// @param label its name, for a theme that an author added
    public static String principle(String theme, String label) {
        return PRINCIPLES.getOrDefault(theme, "did something specific that shows “" + label + "”");
    }

    private static Rubric read(AnswerType type) {
        JsonNode file = Resources.yaml("rubrics/" + type.id() + ".yaml");
        return new Rubric(
                file.required("name").asText(),
                file.required("criteria")
                        .valueStream()
                        .flatMap(entry -> entry.has("include")
                                ? Resources.yaml("rubrics/"
                                                + entry.get("include").asText() + ".yaml")
                                        .valueStream()
                                : Stream.of(entry))
                        .map(Rubrics::criterion)
                        .toList(),
                Resources.texts(file.required("deeper")));
    }

    private static Criterion criterion(JsonNode node) {
        return new Criterion(
                node.required("id").asText(),
                node.required("name").asText(),
                node.optional("needed").map(level -> Level.of(level.asText()).orElseThrow()),
                node.path("scope").asBoolean(),
                node.required("asks").asText(),
                node.required("probe").asText());
    }
}
