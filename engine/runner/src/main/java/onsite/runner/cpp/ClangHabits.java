package onsite.runner.cpp;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import onsite.exercise.Submission;

/// Rewrites two things that LeetCode's recent clang compiles, and older compilers don't. Every line stays where it is.
///
/// It's tried only after the code as written has failed to compile, and no error of a rewritten version is ever shown.
/// It stays because released versions accept such code. Don't extend it: [CppFeature] names the compiler instead.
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

    /// @param isExact whether it means the same as the original, if it compiles. A replaced table doesn't: the size of
    ///     its row is a pointer's, for example
    record Rewrite(Submission code, boolean isExact) {}

    /// The versions to try, the closest first.
    static List<Rewrite> rewritesOf(Submission submission) {
        var rewrites = new ArrayList<Rewrite>();
        Submission withoutThis = rewritten(submission, ClangHabits::passLambdasToThemselves);
        if (!withoutThis.equals(submission)) {
            rewrites.add(new Rewrite(withoutThis, true));
        }
        Submission withoutTables = rewritten(withoutThis, ClangHabits::replaceTables);
        if (!withoutTables.equals(withoutThis)) {
            rewrites.add(new Rewrite(withoutTables, false));
        }
        return rewrites;
    }

    private static Submission rewritten(Submission submission, Consumer<ClangHabits> findEdits) {
        var files = new TreeMap<>(submission.files());
        files.replaceAll((_, source) -> {
            var habits = new ClangHabits(source);
            findEdits.accept(habits);
            var text = new StringBuilder(source);
            habits.edits.reversed().forEach((start, edit) -> text.replace(start, edit.end(), edit.text()));
            return text.toString();
        });
        return new Submission(submission.exercise(), submission.language(), files, submission.statedTime());
    }

    /// Drops the `this`, and turns each `dfs(i)` into `dfs(dfs, i)`.
    private void passLambdasToThemselves() {
        for (MatchResult lambda : RECURSIVE.matcher(bare).results().toList()) {
            edits.put(lambda.start(2), new Edit(lambda.end(2), "    "));
            String names = lambda.group(1) + "|" + lambda.group(3);
            for (MatchResult call : inScope(lambda, "(?<![\\w.>:])(" + names + ")\\s*\\((?=\\s*(\\))?)")) {
                boolean hasArguments = call.group(2) == null;
                edits.put(call.end(), new Edit(call.end(), call.group(1) + (hasArguments ? ", " : "")));
            }
        }
    }

    /// Replaces each table with the prelude's `OnsiteTable`, and its `sizeof` with that one's size.
    private void replaceTables() {
        for (MatchResult table : TABLE.matcher(bare).results().toList()) {
            String type = table.group(1);
            String name = table.group(2);
            boolean isFlat = table.group(3) == null;
            String storage = "OnsiteTable<%s> onsite_%s = {size_t(%s), size_t(%s)}; "
                    .formatted(type, name, isFlat ? "1" : table.group(3), table.group(4));
            String alias = isFlat
                    ? "%1$s* %2$s = onsite_%2$s[0];".formatted(type, name)
                    : "OnsiteTable<%1$s>& %2$s = onsite_%2$s;".formatted(type, name);
            edits.put(table.start(), new Edit(table.end(), storage + alias));
            for (MatchResult size : inScope(table, "\\bsizeof *(?:\\( *" + name + " *\\)|" + name + "\\b(?!\\[))")) {
                edits.put(size.start(), new Edit(size.end(), "onsite_" + name + ".bytes"));
            }
        }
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
