package onsite.app.platform.command;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the LeetCode number from a solution's file or folder name, such as `1.two-sum.py`, `0001-two-sum`,
/// `_1_TwoSum.java` or `lc1.go`, or from the header that an editor plugin writes.
public final class LeetCodeNumberParser {
    /// A name that only ends with a number, such as `attempt2`, doesn't count. Nor does a date, or
    /// `3sum`.
    private static final Pattern NUMBERED =
            Pattern.compile("(?i)[_\\[]?(?:leet-?code|lc|problem|no|[pqs])?[-_. ]?0*([1-9]\\d{0,3})"
                    + "(?![-_.]\\d\\d[-_.]\\d)(?:[^a-z0-9].*)?");

    private static final Pattern HEADER = Pattern.compile("@lc +(?:app=\\S+ +)?id=0*([1-9]\\d{0,3})\\b");

    private LeetCodeNumberParser() {}

    /// @param name without its extension
    /// @return such as `LeetCode 1`
    public static Optional<String> alias(String name) {
        Matcher matcher = NUMBERED.matcher(name);
        return matcher.matches() ? Optional.of("LeetCode " + matcher.group(1)) : Optional.empty();
    }

    /// Reads a comment such as `@lc app=leetcode id=1 lang=python3` or `@lc id=1`.
    public static Optional<String> aliasInHeader(String source) {
        return HEADER.matcher(source).results().findFirst().map(found -> "LeetCode " + found.group(1));
    }
}
