package onsite.rubrics;

import java.util.Map;

/// The interviewer's request, with a tutor's instructions.
///
/// @param wantsRepair whether a line needs a repair as its proof. Only for replies that the candidate never sees
public record TutorRequest(TurnRequest turn, boolean wantsRepair) {
    public String text() {
        String repair = wantsRepair ? "\n" + Resources.text("repair.md").strip() : "";
        return Resources.prompt("tutor.md", Map.of("round", turn.json(), "repair", repair));
    }
}
