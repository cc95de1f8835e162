package onsite.judge.source;

import java.util.regex.Pattern;

/// Looks for the ways in which Python code can remember something from one call to the next. When
/// in doubt, it says that the code can.
public final class SharedState {
    /// `global`, an attribute of a class, or a default argument that can change.
    private static final Pattern IN_A_FUNCTION =
            Pattern.compile(
                    "\\bglobal\\b|__class__|\\btype\\(self\\)|\\b(?:cls|[A-Z]\\w*+)\\.\\w"
                            + "|\\bdef\\s++\\w++\\s*+\\([^)=]*+=[^)]*?[\\[{(]");

    /// Definitions, imports, and constants without brackets. A decorator may be a cache.
    private static final Pattern HARMLESS_OUTSIDE =
            Pattern.compile("(?:class|import|from)\\b[^=]*|@staticmethod|pass|[^(\\[{@]*");

    private SharedState() {}

    public static boolean isPossibleIn(SourceText python) {
        if (IN_A_FUNCTION.matcher(python.bare()).find()) {
            return true;
        }
        int function = Integer.MAX_VALUE; // the indentation of the outermost `def` around a line
        for (String line : python.bare().lines().filter(each -> !each.isBlank()).toList()) {
            int indentation = line.length() - line.stripLeading().length();
            if (indentation <= function) {
                boolean begins = line.stripLeading().startsWith("def ");
                function = begins ? indentation : Integer.MAX_VALUE;
                if (!begins && !HARMLESS_OUTSIDE.matcher(line.strip()).matches()) {
                    return true;
                }
            }
        }
        return false;
    }
}
