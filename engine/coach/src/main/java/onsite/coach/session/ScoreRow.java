package onsite.coach.session;

import onsite.debrief.Fact;

/// One row of a debrief's score table.
///
/// @param most the maximum points; 0 for an informational row, which shows no boxes
/// @param value such as `3 of 4` or `$12,000`; may be empty
/// @param measured the reason for the points; each line is a paragraph, or a calculation
public record ScoreRow(String name, int points, int most, String value, String measured) {
    public ScoreRow(String name, int points, int most, String measured) {
        this(name, points, most, most == 0 ? "" : points + " of " + most, measured);
    }

    public Fact fact() {
        return new Fact(name, value, measured);
    }

    /// Rejects a stored maximum that no page could draw.
    public static void checkMaximum(int most) {
        if (most < 0 || most > 100) {
            throw new IllegalArgumentException("'most' must be from 0 to 100, not " + most);
        }
    }
}
