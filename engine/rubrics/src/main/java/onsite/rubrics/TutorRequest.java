package onsite.rubrics;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/// What the tutor asks a model.
///
/// @param statement the exercise, without solutions or notes
/// @param facts the prepared questions, by id
/// @param notes what the tutor knows and the candidate doesn't, by name; never reference code
/// @param work the candidate's code; may be empty
/// @param conversation ends with the question
/// @param wantsRepair whether a line needs a repair as its proof. Only for replies that the candidate never sees
public record TutorRequest(
        String statement,
        SequencedMap<String, String> facts,
        SequencedMap<String, String> notes,
        String work,
        List<Exchange> conversation,
        boolean wantsRepair) {

    /// Keeps a long conversation within a small context.
    private static final int EXCHANGES_MAX = 40;

    public String text() {
        String repair = wantsRepair ? "\n" + Resources.text("repair.md").strip() : "";
        return Resources.prompt("tutor.md", Map.of("round", json(), "repair", repair));
    }

    private String json() {
        ObjectNode round = Resources.JSON.createObjectNode().put("statement", statement);
        round.set("facts", Resources.JSON.valueToTree(facts));
        round.set("private", Resources.JSON.valueToTree(notes));
        if (!work.isBlank()) {
            round.set("work", Resources.JSON.valueToTree(work.lines().toList()));
        }
        int size = conversation.size();
        round.set(
                "conversation",
                Resources.JSON.valueToTree(conversation.subList(Math.max(0, size - EXCHANGES_MAX), size)));
        return round.toPrettyString();
    }
}
