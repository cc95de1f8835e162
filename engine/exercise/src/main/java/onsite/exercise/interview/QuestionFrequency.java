package onsite.exercise.interview;

import onsite.exercise.KebabCaseEnum;

/// How often a theme is asked about.
public enum QuestionFrequency implements KebabCaseEnum {
    /// Asked only by companies that favor it.
    NONE,
    LOW,
    MEDIUM,
    HIGH,
    VERY_HIGH
}
