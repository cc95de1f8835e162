package onsite.harness;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Adds the usual imports to a solution. They import whole packages, so that the solution's own
/// types and single-type imports take precedence. They go after the package clause or at the very
/// beginning, so that line numbers don't change.
final class DefaultImports {
    private static final Pattern PACKAGE = Pattern.compile("\\s*+package\\s++[^;{}]{1,1000}+;");

    /// javac takes a millisecond to list each package that is imported this way, so we import
    /// rarely used packages only if the source contains one of their names.
    private static final Pattern FUNCTION =
            Pattern.compile("Function\\b|Supplier\\b|Consumer\\b|Predicate\\b|Operator\\b");

    private static final Pattern STREAM = Pattern.compile("Stream\\b|\\bCollectors?\\b");
    private static final Pattern MATH =
            Pattern.compile("\\bBig(?:Integer|Decimal)\\b|\\bRoundingMode\\b|\\bMathContext\\b");
    private static final Pattern ATOMIC = Pattern.compile("\\bAtomic[A-Z]");
    private static final Pattern CONCURRENT = Pattern.compile(
            "\\b(?:Concurrent|CopyOnWrite)[A-Z]|Blocking(?:Queue|Deque)\\b|\\b(?:ThreadLocalRandom|TimeUnit|Executors)\\b");
    private static final Pattern REGEX = Pattern.compile("\\bPattern\\.[a-z]");
    private static final Pattern IO = Pattern.compile(
            "(?:Reader|Writer|putStream|PrintStream|IOException)\\b|\\b(?:File\\w*|Serializable|StreamTokenizer)\\b");
    private static final Pattern TEXT = Pattern.compile("(?:Decimal|Number|Date)Format\\b");
    private static final int TAB = 8;

    private final String text;
    private final int line;
    private final int column;
    private final int length;

    /// @param bare the source without comments and literals
    DefaultImports(String source, String bare) {
        Matcher matcher = PACKAGE.matcher(bare);
        int at = matcher.lookingAt() ? matcher.end() : 0;
        var imports = new StringBuilder();
        add("java.util.*", !bare.contains("import java.util.*;"), imports);
        add("java.util.function.*", FUNCTION.matcher(bare).find(), imports);
        add("java.util.stream.*", STREAM.matcher(bare).find(), imports);
        add("java.math.*", MATH.matcher(bare).find(), imports);
        add("java.util.concurrent.*", CONCURRENT.matcher(bare).find(), imports);
        add("java.util.concurrent.atomic.*", ATOMIC.matcher(bare).find(), imports);
        add("java.util.regex.*", REGEX.matcher(bare).find(), imports);
        add("java.io.*", IO.matcher(bare).find(), imports);
        add("java.text.*", TEXT.matcher(bare).find(), imports);
        add("javafx.util.*", PairShim.isMissing(source), imports);
        while (imports.length() % TAB != 0) { // so that a tab after them ends at the same column
            imports.append(' ');
        }
        this.text = source.substring(0, at) + imports + source.substring(at);
        this.line =
                1 + (int) source.substring(0, at).chars().filter(c -> c == '\n').count();
        this.column = at - (source.lastIndexOf('\n', at - 1) + 1);
        this.length = imports.length();
    }

    private static void add(String types, boolean needed, StringBuilder imports) {
        if (needed) {
            imports.append(" import ").append(types).append(';');
        }
    }

    String text() {
        return text;
    }

    /// The column in the candidate's source for a column that javac reports; both count from 1.
    long columnOf(long line, long column) {
        return line == this.line && column > this.column + length ? column - length : column;
    }
}
