package onsite.migrations.advice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import onsite.exercise.interview.Level;
import onsite.migrations.json.Json;

/// The yes-or-no questions that a reader answered about one type of answer.
///
/// @param deeper follow-up questions that fit any claim
@JsonIgnoreProperties(ignoreUnknown = true)
public record Rubric(List<Criterion> criteria, List<RedFlag> flags, List<String> deeper) {
    private static final JsonNode ALL = Json.resource(Rubric.class, "rubrics.json");

    /// @param needed the lowest level at which a yes needs it; empty if only a strong yes does
    /// @param scope whether missing it lowers the level that the answer fits, instead of the vote
    /// @param code whether it's about the code, and quotes that
    /// @param probe the question for a candidate who hasn't covered it
    /// @param missed advice; `{note}` stands for the answer's note, as in `followUp`
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Criterion(
            String id,
            String name,
            Optional<Level> needed,
            boolean scope,
            boolean code,
            String probe,
            String missed,
            String followUp) {
        public boolean isNeededAt(Level level) {
            return needed.filter(from -> from.compareTo(level) <= 0).isPresent();
        }

        public boolean countsAt(Level level) {
            return needed.isEmpty() || isNeededAt(level);
        }
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    public record RedFlag(String id, String name, String says) {}

    /// @param type of answer, such as `story`
    public static Rubric of(String type) {
        return Json.read(ALL.required(type), Rubric.class);
    }

    public Optional<Criterion> criterion(String id) {
        return criteria.stream().filter(each -> each.id().equals(id)).findFirst();
    }
}
