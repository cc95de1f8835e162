package onsite.app.interview.conversation;

import java.util.Optional;
import onsite.interviewer.Move;

/// The stages of a coding round's outline that the conversation leads to.
public enum CodingStage {
    APPROACH(1),
    CODE(2),
    TEST(3),
    COMPLEXITY(4);

    private final int index;

    CodingStage(int index) {
        this.index = index;
    }

    public int index() {
        return index;
    }

    /// The stage that the round has reached when the interviewer does this.
    public static Optional<CodingStage> after(Move move) {
        return switch (move) {
            case ASK_APPROACH -> Optional.of(APPROACH);
            case GO_AHEAD -> Optional.of(CODE);
            case CHALLENGE, ASK_TO_SUBMIT -> Optional.of(TEST);
            default -> Optional.empty();
        };
    }
}
