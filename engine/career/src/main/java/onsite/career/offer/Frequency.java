package onsite.career.offer;

/// How often shares vest.
public enum Frequency {
    MONTHLY(1),
    QUARTERLY(3),
    YEARLY(12);

    private final int months;

    Frequency(int months) {
        this.months = months;
    }

    /// The number of months between vesting dates.
    public int months() {
        return months;
    }
}
