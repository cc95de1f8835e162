package onsite.catalog.interview;

import onsite.exercise.KebabCaseEnum;
import onsite.exercise.interview.RoundType;

/// A kind of round. `interview/bars` says what a yes is in each, and `interview/interviewers` how to hold it.
public enum Bar implements KebabCaseEnum {
    CODING,
    DESIGN,
    OBJECT_DESIGN,
    BEHAVIORAL,
    PROJECT,
    DEBUGGING,
    PRACTICAL,
    CODE_REVIEW,
    INCIDENT,
    KNOWLEDGE;

    /// @param isQuestion whether the exercise is answered in words alone
    public static Bar of(RoundType type, boolean isQuestion) {
        return switch (type) {
            case CODING -> CODING;
            case DESIGN -> DESIGN;
            case OBJECT_DESIGN -> isQuestion ? KNOWLEDGE : OBJECT_DESIGN;
            case BEHAVIORAL, CROSS_FUNCTIONAL -> BEHAVIORAL;
            case PROJECT -> PROJECT;
            case DEBUGGING -> DEBUGGING;
            case CODE_REVIEW -> CODE_REVIEW;
            case DOMAIN, INTEGRATION, ASSISTED, LEVELS -> isQuestion ? KNOWLEDGE : PRACTICAL;
        };
    }
}
