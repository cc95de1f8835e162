package onsite.systems.blocks.ratelimit;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// How many requests a client may send in a period, written as `100/10s`.
public record Limit(int requests, long periodMillis) {
    private static final Pattern TEXT = Pattern.compile("(\\d{1,6})/(\\d{1,5})(ms|s|m|h)");
    private static final long DAY = 86_400_000;

    /// @throws IllegalArgumentException with a user-facing message
    public Limit {
        if (requests < 1 || periodMillis < 1 || periodMillis > DAY) {
            throw new IllegalArgumentException("A limit allows at least 1 request, in a period of up to 24h.");
        }
    }

    /// @throws IllegalArgumentException with a user-facing message
    public static Limit parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("Write a limit as 100/10s, 5/1m or 1000/1h.");
        }
        long unit = switch (parts.group(3)) {
            case "ms" -> 1;
            case "s" -> 1_000;
            case "m" -> 60_000;
            default -> 3_600_000;
        };
        return new Limit(Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2)) * unit);
    }
}
