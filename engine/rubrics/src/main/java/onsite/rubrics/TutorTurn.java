package onsite.rubrics;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// A model's reply to a [TutorRequest], before any of its claims is checked.
///
/// @param help as in [Turn.Speech]
/// @param input one that the code supposedly fails on; may be empty
/// @param line where the bug supposedly is
/// @param repair the replacement for each line; empty to delete it
public record TutorTurn(
        List<String> facts, String words, int help, String input, Optional<Line> line, Map<Line, String> repair) {
    /// @param file may be empty
    /// @param number 1-based
    public record Line(String file, int number) {}

    public TutorTurn {
        facts = List.copyOf(facts);
        repair = Map.copyOf(repair);
    }

    /// Empty if the reply has no such object, or the model didn't count its help.
    public static Optional<TutorTurn> parse(String reply) {
        return JsonReplies.objectWith(reply, "say")
                .filter(json -> json.path("help").asText().matches("[012]"))
                .map(TutorTurn::of);
    }

    private static TutorTurn of(JsonNode json) {
        String file = json.path("file").asText("");
        var repair = new HashMap<Line, String>();
        for (JsonNode edit : json.path("repair")) {
            repair.put(
                    new Line(edit.path("file").asText(file), edit.path("line").asInt()),
                    edit.path("text").asText(""));
        }
        int line = json.path("line").asInt();
        return new TutorTurn(
                Resources.texts(json.path("facts")),
                json.path("say").asText("").strip(),
                json.path("help").asInt(),
                input(json.path("input")),
                line == 0 ? Optional.empty() : Optional.of(new Line(file, line)),
                repair);
    }

    /// Some models send the arguments as JSON.
    private static String input(JsonNode given) {
        if (given.isObject()) {
            return given.propertyStream()
                    .map(each -> each.getKey() + " = " + each.getValue())
                    .collect(Collectors.joining("\n"));
        }
        return given.isArray() ? given.toString() : given.asText("").strip();
    }
}
