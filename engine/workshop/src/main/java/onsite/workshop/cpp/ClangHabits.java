package onsite.workshop.cpp;

import java.util.List;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import onsite.exercise.Submission;

/// Rewrites two things that LeetCode's recent clang compiles, and older compilers don't. Every line stays where it is.
final class ClangHabits {
    /// Compilers' words for them.
    static final Pattern REFUSAL =
            Pattern.compile("before 'this'|variably-modified|expected parameter declarator|explicit object");

    /// C++23's recursive lambda: `auto dfs = [&](this auto&& dfs, int i)`.
    private static final Pattern RECURSIVE =
            Pattern.compile("\\bauto\\s+(\\w+)\\s*=\\s*\\[[^\\]]*]\\s*\\(\\s*(this)\\s+[^,()]*?(\\w+)\\s*(?=[,)])");

    /// An array or a table whose width is a variable. g++ can't capture one in a recursive lambda.
    private static final Pattern TABLE = Pattern.compile(
            "\\b(int|bool|char|double|long long|long|vector<int>) +(\\w+)(?:\\[([^\\[\\]\\n]+)])?\\[([^\\[\\]\\n]*[a-z][^\\[\\]\\n]*)] *;");

    private final String bare;

    /// Replacements by their start.
    private final TreeMap<Integer, Edit> edits = new TreeMap<>();

    private record Edit(int end, String text) {}

    private ClangHabits(String source) {
        this.bare = CppLanguage.SYNTAX.blank().apply(source);
    }

    static Submission rewritten(Submission submission) {
        var files = new TreeMap<>(submission.files());
        files.replaceAll((_, source) -> new ClangHabits(source).applyTo(source));
        return new Submission(submission.exercise(), submission.language(), files, submission.statedTime());
    }

    private String applyTo(String source) {
        for (MatchResult lambda : RECURSIVE.matcher(bare).results().toList()) {
            edits.put(lambda.start(2), new Edit(lambda.end(2), "    "));
            for (MatchResult call : inScope(
                    lambda, "(?<![\\w.>:])(" + lambda.group(1) + "|" + lambda.group(3) + ")\\s*\\((?=\\s*(\\))?)")) {
                edits.put(call.end(), new Edit(call.end(), call.group(1) + (call.group(2) == null ? ", " : "")));
            }
        }
        for (MatchResult table : TABLE.matcher(bare).results().toList()) {
            String name = table.group(2);
            String declaration = "OnsiteTable<%1$s> onsite_%2$s = {size_t(%3$s), size_t(%4$s)}; "
                    + (table.group(3) == null
                            ? "%1$s* %2$s = onsite_%2$s[0];"
                            : "OnsiteTable<%1$s>& %2$s = onsite_%2$s;");
            String rows = table.group(3) == null ? "1" : table.group(3);
            edits.put(
                    table.start(),
                    new Edit(table.end(), declaration.formatted(table.group(1), name, rows, table.group(4))));
            inScope(table, "\\bsizeof *(?:\\( *" + name + " *\\)|" + name + "\\b(?!\\[))")
                    .forEach(size -> edits.put(size.start(), new Edit(size.end(), "onsite_" + name + ".bytes")));
        }
        var text = new StringBuilder(source);
        edits.reversed().forEach((start, edit) -> text.replace(start, edit.end(), edit.text()));
        return text.toString();
    }

    /// The matches from a declaration to the end of its block.
    private List<MatchResult> inScope(MatchResult declaration, String regex) {
        int end = declaration.end();
        for (int depth = 0; end < bare.length() && depth >= 0; end++) {
            depth += bare.charAt(end) == '{' ? 1 : bare.charAt(end) == '}' ? -1 : 0;
        }
        return Pattern.compile(regex)
                .matcher(bare)
                .region(declaration.end(), end)
                .results()
                .toList();
    }
}
