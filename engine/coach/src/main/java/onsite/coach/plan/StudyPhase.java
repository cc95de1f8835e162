package onsite.coach.plan;

import onsite.exercise.KebabCaseEnum;

/// The phases of the standard 12-week plan, scaled to the plan's actual length. The last two weeks are for mock
/// interviews.
public enum StudyPhase implements KebabCaseEnum {
    FOUNDATIONS("Foundations"),
    INTERMEDIATE("Intermediate"),
    ADVANCED("Advanced"),
    MOCKS("Mocks");

    private final String label;

    StudyPhase(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    /// @param day from 0
    /// @param days the total number of study days
    static StudyPhase of(int day, int days) {
        // In twelfths: 4 weeks, 4 weeks, 2 and 2.
        long twelfth = 12L * day / days;
        if (twelfth < 4) {
            return FOUNDATIONS;
        }
        if (twelfth < 8) {
            return INTERMEDIATE;
        }
        return twelfth < 10 ? ADVANCED : MOCKS;
    }
}
