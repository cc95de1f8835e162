import static java.time.temporal.ChronoUnit.DAYS;

import java.time.LocalDate;

/// On what terms we lend a kind of item.
///
/// @param limit how many a member can have at a time
/// @param days until it's due
record Terms(int limit, int days, int centsPerDayLate) {
    static Terms of(Kind kind) {
        return switch (kind) {
            case BOOK -> new Terms(2, 21, 25);
            case FILM -> new Terms(1, 7, 100);
        };
    }

    /// In cents.
    long lateFee(LocalDate start, LocalDate today) {
        long daysLate = DAYS.between(start.plusDays(days), today);
        return Math.max(0, daysLate) * centsPerDayLate;
    }
}
