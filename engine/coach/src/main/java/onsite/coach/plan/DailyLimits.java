package onsite.coach.plan;

/// Daily caps on problems and reviews, which grow with the day's length.
///
/// @param minutes the day's total
record DailyLimits(int minutes) {
    /// Enough for ten new cards a day and their reviews.
    static final int CARD_MINUTES_MAX = 30;

    private static final int CARD_MINUTES_MIN = 5;

    /// The cap on new problems: three at two hours a day, five at four.
    ///
    /// @param followsPaths then most problems are easy, so a long day holds more of them
    int problems(boolean followsPaths) {
        return Math.max(heavy() + 1, followsPaths ? minutes / 35 : 0);
    }

    /// The cap on new medium and hard problems.
    int heavy() {
        return Math.max(2, minutes / 60);
    }

    int hard() {
        return heavy() / 2;
    }

    /// The cap on card time, so that reviews and cards together take at most a quarter of the day.
    int cardMinutes(int reviewed) {
        return Math.clamp(minutes / 4 - reviewed, CARD_MINUTES_MIN, CARD_MINUTES_MAX);
    }

    /// A fifth of the day in steps of five minutes, or enough for one review if that takes at most a quarter.
    int reviewMinutes() {
        return Math.max(Math.clamp(minutes / 4, 1, 10), minutes / 25 * 5);
    }
}
