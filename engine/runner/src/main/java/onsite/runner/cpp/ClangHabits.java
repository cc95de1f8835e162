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
    /// Matches the compiler errors that these two constructs cause.
    static final Pattern REFUSAL =
            Pattern.compile("before 'this'|variably-modified|expected parameter declarator|explicit object");

    /// C++23's recursive lambda: `auto dfs = [&](this auto&& dfs, int i)`.
    private static final Pattern RECURSIVE_LAMBDA = Pattern.compile(
            "\\bauto\\s+(?<name>\\w+)\\s*=\\s*" // auto dfs =
                    + "\\[[^\\]]*]\\s*" // [&]
                    + "\\(\\s*(?<this>this)\\s+" // (this
                    + "[^,()]*?(?<self>\\w+)\\s*(?=[,)])"); // auto&& dfs

    /// An array or a table whose width is a variable. g++ can't capture one in a recursive lambda.
    private static final Pattern TABLE = Pattern.compile("\\b(?<type>int|bool|char|double|long long|long|vector<int>)"
            + " +(?<name>\\w+)"
            + "(?:\\[(?<rows>[^\\[\\]\\n]+)])?" // only a table has rows
            + "\\[(?<columns>[^\\[\\]\\n]*[a-z][^\\[\\]\\n]*)]" // a lowercase letter suggests a variable
            + " *;");

    /// The source with its comments and literals blanked out. Offsets are the same as in the source.
    private final String code;

    /// Replacements by their start.
    private final TreeMap<Integer, Edit> edits = new TreeMap<>();

    private record Edit(int end, String text) {}

    private ClangHabits(String source) {
        this.code = CppLanguage.SYNTAX.blank().apply(source);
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
        files.replaceAll((_, source) -> rewritten(source, findEdits));
        return new Submission(submission.exercise(), submission.language(), files, submission.statedTime());
    }

    private static String rewritten(String source, Consumer<ClangHabits> findEdits) {
        var rewriter = new ClangHabits(source);
        findEdits.accept(rewriter);
        var text = new StringBuilder(source);
        // Back to front, so that the offsets of the remaining edits stay valid.
        rewriter.edits.reversed().forEach((start, edit) -> text.replace(start, edit.end(), edit.text()));
        return text.toString();
    }

    private void replace(int start, int end, String text) {
        edits.put(start, new Edit(end, text));
    }

    /// Drops the `this`, and turns each `dfs(i)` into `dfs(dfs, i)`.
    private void passLambdasToThemselves() {
        for (MatchResult lambda : RECURSIVE_LAMBDA.matcher(code).results().toList()) {
            replace(lambda.start("this"), lambda.end("this"), " ".repeat("this".length()));
            for (MatchResult call : callsOf(lambda)) {
                boolean hasArguments = call.group("closing") == null;
                String firstArgument = call.group("callee") + (hasArguments ? ", " : "");
                replace(call.end(), call.end(), firstArgument);
            }
        }
    }

    /// Each match ends right after the call's opening parenthesis.
    private List<MatchResult> callsOf(MatchResult lambda) {
        String notAMember = "(?<![\\w.>:])";
        String callee = "(?<callee>" + lambda.group("name") + "|" + lambda.group("self") + ")";
        String parenthesis = "\\s*\\((?=\\s*(?<closing>\\))?)";
        return inScope(lambda, notAMember + callee + parenthesis);
    }

    /// Replaces each table with the prelude's `OnsiteTable`, and its `sizeof` with that one's size.
    private void replaceTables() {
        for (MatchResult table : TABLE.matcher(code).results().toList()) {
            replace(table.start(), table.end(), declarationFor(table));
            String name = table.group("name");
            String inParentheses = "\\( *" + name + " *\\)";
            String withoutParentheses = name + "\\b(?!\\[)";
            String sizeOfTable = "\\bsizeof *(?:" + inParentheses + "|" + withoutParentheses + ")";
            for (MatchResult size : inScope(table, sizeOfTable)) {
                replace(size.start(), size.end(), "onsite_" + name + ".bytes");
            }
        }
    }

    /// Declares the storage, and an alias with the original name.
    private static String declarationFor(MatchResult table) {
        String type = table.group("type");
        String name = table.group("name");
        boolean isFlat = table.group("rows") == null;
        String rows = isFlat ? "1" : table.group("rows");
        String storage = "OnsiteTable<%s> onsite_%s = {size_t(%s), size_t(%s)}; "
                .formatted(type, name, rows, table.group("columns"));
        if (isFlat) {
            return storage + "%s* %s = onsite_%s[0];".formatted(type, name, name);
        }
        return storage + "OnsiteTable<%s>& %s = onsite_%s;".formatted(type, name, name);
    }

    /// The matches from a declaration to the end of its block.
    private List<MatchResult> inScope(MatchResult declaration, String regex) {
        int start = declaration.end();
        return Pattern.compile(regex)
                .matcher(code)
                .region(start, endOfBlock(start))
                .results()
                .toList();
    }

    /// The offset after the brace that closes the block around `start`, or the end of the code.
    private int endOfBlock(int start) {
        int depth = 0;
        for (int i = start; i < code.length(); i++) {
            if (code.charAt(i) == '{') {
                depth++;
            } else if (code.charAt(i) == '}') {
                depth--;
            }
            if (depth < 0) {
                return i + 1;
            }
        }
        return code.length();
    }
}
