package onsite.harness;

import java.util.Locale;

/// Compares names the way people do: `twoSum`, `two_sum` and `TwoSum` are the same.
public final class Names {
    /// The type that the judge adds to solutions with the signature of a well-known problem. Its
    /// methods come before all others.
    public static final String ADAPTER = "ForOnsite";

    private Names() {}

    public static boolean alike(String one, String other) {
        return letters(one).equals(letters(other));
    }

    private static String letters(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }
}
