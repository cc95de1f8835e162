package onsite.exercise.interview;

import java.util.Optional;
import onsite.exercise.KebabCaseEnum;

/// The type of an interview round.
public enum RoundType implements KebabCaseEnum {
    CODING("Coding", true, 1),
    DESIGN("System design", true, 1),
    OBJECT_DESIGN("Object design", true, 1),
    DOMAIN("Domain", true, 4),
    CODE_REVIEW("Code review", true, 1),
    DEBUGGING("Bug squash", true, 1),
    INTEGRATION("Integration", true, 1),
    PROJECT("Past project", true, 1),
    BEHAVIORAL("Behavioral", false, 3),
    CROSS_FUNCTIONAL("Cross-functional", false, 2),
    ASSISTED("Assisted coding", true, 1),
    LEVELS("Coding in levels", true, 1);

    private final String label;
    private final boolean technical;
    private final int questionsUsual;

    RoundType(String label, boolean technical, int questionsUsual) {
        this.label = label;
        this.technical = technical;
        this.questionsUsual = questionsUsual;
    }

    public String label() {
        return label;
    }

    /// Whether it tests technical skills rather than people skills.
    public boolean isTechnical() {
        return technical;
    }

    /// The usual number of exercises in a round of this type.
    public int questionsUsual() {
        return questionsUsual;
    }

    /// Whether its exercises are programs that Onsite tests: written in a coding round or level by level, fixed in
    /// a debugging round, or changed with an assistant. All other types use questions.
    public boolean takesProblems() {
        return this == CODING || this == DEBUGGING || this == ASSISTED || this == LEVELS;
    }

    public static Optional<RoundType> of(String id) {

        return KebabCaseEnum.of(RoundType.class, id);
    }
}
