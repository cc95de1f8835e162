package onsite.exercise.interview;

import onsite.exercise.Identified;

/// How often a theme is asked about.
public enum Frequency implements Identified {
    /// Asked only by companies that favor it.
    NONE,
    LOW,
    MEDIUM,
    HIGH,
    VERY_HIGH
}
