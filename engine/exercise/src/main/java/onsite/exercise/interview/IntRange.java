package onsite.exercise.interview;

/// An inclusive range of integers, in the unit of the field that holds it.
///
/// @param least at least 0
/// @param most at least `least`
public record IntRange(int least, int most) {
    public IntRange {
        if (least < 0 || most < least) {
            throw new IllegalArgumentException(
                    "a span goes from a number that is not negative up to one that is not smaller, not from %s to %s"
                            .formatted(least, most));
        }
    }

    public IntRange plus(IntRange other) {
        return new IntRange(least + other.least, most + other.most);
    }

    public boolean contains(int number) {
        return least <= number && number <= most;
    }

    /// Such as `5–7`, or `5`.
    @Override
    public String toString() {
        return least == most ? String.valueOf(least) : least + "–" + most;
    }
}
