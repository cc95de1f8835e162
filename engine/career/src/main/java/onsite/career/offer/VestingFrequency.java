package onsite.career.offer;

/// How often shares vest.
public enum VestingFrequency {
    MONTHLY(1),
    QUARTERLY(3),
    YEARLY(12);

    private final int months;

    VestingFrequency(int months) {
        this.months = months;
    }

    /// The number of months between vesting dates.
    public int months() {
        return months;
    }
}
