package onsite.runner.go;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.harness.SourceBlanker;

/// Moves a submission into the program's main package, whatever its own package is called.
///
/// A second package would have to be compiled separately, which takes a tenth of the time to a
/// verdict. Line numbers don't change.
final class GoMainPackageRewriter {
    private static final Pattern CLAUSE = Pattern.compile("\\bpackage\\s+([\\p{L}_][\\p{L}\\p{Nd}_]*)");
    private static final Pattern MAIN = Pattern.compile("\\bfunc\\s+(main)\\s*\\(");
    private static final Pattern ANY_CLAUSE = Pattern.compile("\\s*+package[ \\t]++([^\\s;]++)");

    private GoMainPackageRewriter() {}

    /// Repairs a package that's named after a folder such as `0001-two-sum`, and keeps its length.
    static String withValidName(String source) {
        Matcher clause = ANY_CLAUSE.matcher(SourceBlanker.go(source));
        if (!clause.lookingAt()) {
            return source;
        }
        String name = clause.group(1).replaceAll("^\\p{Nd}|[^\\p{L}\\p{Nd}_]", "p");
        return source.substring(0, clause.start(1)) + name + source.substring(clause.end(1));
    }

    /// Renames the submission's own `main`, because the judge needs that name. The function is
    /// compiled but never called. A file from another package stays as it is, and the compiler
    /// rejects it.
    static String of(String source, String packageName) {
        String bare = SourceBlanker.go(source);
        var program = new StringBuilder(source);
        Matcher main = MAIN.matcher(bare);
        while (main.find()) {
            program.replace(main.start(1), main.end(1), "_   ");
        }
        Matcher clause = CLAUSE.matcher(bare);
        if (clause.find() && clause.group(1).equals(packageName)) {
            program.replace(clause.start(1), clause.end(1), "main" + place(bare, clause.end(1)));
        }
        return program.toString();
    }

    /// A `line` directive that restores the position of what follows, if anything follows on the same line.
    private static String place(String source, int at) {
        int lineEnd = source.indexOf('\n', at);
        if (source.substring(at, lineEnd < 0 ? source.length() : lineEnd).isBlank()) {
            return "";
        }
        String before = source.substring(0, at);
        long line = 1 + before.chars().filter(character -> character == '\n').count();
        String start = before.substring(before.lastIndexOf('\n') + 1);
        int column = 1 + start.getBytes(StandardCharsets.UTF_8).length;
        return "/*line :" + line + ":" + column + "*/";
    }
}
