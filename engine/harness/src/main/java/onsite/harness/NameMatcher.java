package onsite.harness;

import java.util.Locale;

/// Compares identifiers, ignoring case and underscores: `twoSum`, `two_sum` and `TwoSum` are the same.
public final class NameMatcher {
    /// The name of the adapter class that the judge adds to solutions with the signature of a well-known problem.
    /// Its methods take precedence.
    public static final String ADAPTER = "ForOnsite";

    private NameMatcher() {}

    public static boolean alike(String one, String other) {
        return letters(one).equals(letters(other));
    }

    private static String letters(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }
}
