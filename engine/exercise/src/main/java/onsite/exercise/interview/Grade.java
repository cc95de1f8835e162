package onsite.exercise.interview;

import java.util.Optional;
import onsite.exercise.KebabCaseEnum;

/// An interviewer's grade for one criterion or a whole round, from worst to best. There is no neutral grade: an
/// interviewer has to take a side.
public enum Grade implements KebabCaseEnum {
    STRONG_NO("Strong no", -2, 0),
    NO("No", -1, 1),
    YES("Yes", 1, 2),
    STRONG_YES("Strong yes", 2, 3);

    private final String label;
    private final int points;
    private final int rank;

    Grade(String label, int points, int rank) {
        this.label = label;
        this.points = points;
        this.rank = rank;
    }

    public String label() {
        return label;
    }

    /// From −2 to 2, without 0.
    public int points() {
        return points;
    }

    /// How many grades are below this one.
    public int rank() {
        return rank;
    }

    public boolean isForHiring() {
        return points > 0;
    }

    public static Optional<Grade> of(String id) {
        return KebabCaseEnum.of(Grade.class, id);
    }
}
