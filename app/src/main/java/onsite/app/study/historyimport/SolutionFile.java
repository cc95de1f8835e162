package onsite.app.study.historyimport;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.command.SourceFile;
import onsite.exercise.text.HumanFormat;

/// A source file in a folder of solutions.
///
/// @param path with `/` between folders
/// @param text empty if it's too large
/// @param statement the README beside it; may be empty
/// @param committed the date of its latest commit; may be empty
record SolutionFile(String path, String text, boolean isTooLarge, String statement, String committed) {
    private static final Pattern ISO_DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

    /// LeetHub 3.0 writes the month first, and then the time.
    private static final Pattern LEETHUB_DATE = Pattern.compile("(\\d\\d-\\d\\d)-(20\\d\\d)(?:-\\d\\d){3}$");

    private static final Pattern ATTEMPT = Pattern.compile("(?i)(?:submission|solution|attempt|v)?[-_ ]?(\\d{1,6})");

    private static final Pattern OTHER_JUDGE = Pattern.compile(
            "(?i)gfg|geeks.?for.?geeks|hacker.?rank|code.?forces|code.?chef|code.?wars|atcoder|kattis|lint.?code"
                    + "|interview.?bit|algo.?expert|coding.?ninjas|project.?euler|advent.?of.?code|nowcoder|acwing|\\b(cses|uva|spoj|poj)\\b");

    /// A name that's declared, or called on something other than an object.
    private static final Pattern DECLARED = Pattern.compile(
            "(?:class|struct|type|impl)\\s+(\\w+)|(?<![\\w.])(\\w++)\\s*+(?:\\(|=\\s*(?:function|\\(|\\w+\\s*=>))");

    private static final Pattern BLOCK_COMMENT = Pattern.compile("(?s)(\"{3}|'{3}).*?(\\1|\\z)|/\\*.*?(\\*/|\\z)");

    /// A line of starter code: a comment, an import, a declaration or a bracket.
    private static final Pattern NO_STATEMENT =
            Pattern.compile("(?:#|//|/?\\*|(?:import|from|package|using) ).*|pass|\\.\\.\\.|[{};]*|.*[{:]");

    /// A comment that begins with a number, as in `// LeetCode #5`. One later in a sentence may be a related problem's.
    private static final Pattern NUMBER_IN_COMMENT =
            Pattern.compile("(?im)^\\h*+[/*#]++\\h*+(?:(?:question|problem): )?(?:leet ?code|lc)"
                    + "(?: problem| question| no)?[-:.# ]{0,3}0*([1-9]\\d{0,3})(?![\\w%]|\\.\\d| ?ms)");

    String stem() {
        return path.substring(path.lastIndexOf('/') + 1, path.lastIndexOf('.'));
    }

    /// The name of a folder above it: 1 for its own. Empty if there is none.
    String folder(int levels) {
        String[] names = path.split("/", -1);
        return levels < names.length ? names[names.length - 1 - levels] : "";
    }

    /// The date in its name, or else that of its commit.
    String date() {
        Matcher leetHub = LEETHUB_DATE.matcher(stem());
        if (leetHub.find()) {
            return leetHub.group(2) + "-" + leetHub.group(1);
        }
        Matcher iso = ISO_DATE.matcher(stem());
        return iso.find() ? iso.group() : committed;
    }

    int attempt() {
        Matcher numbered = ATTEMPT.matcher(stem());
        return numbered.matches() ? Integer.parseInt(numbered.group(1)) : 0;
    }

    String about() {
        return path + " " + HumanFormat.truncate(statement.isEmpty() ? text : statement, 400);
    }

    /// The region that an editor plugin has marked, or else everything.
    String code() {
        return SourceFile.markedCode(text);
    }

    /// Whether it's empty, or only the starter code, which plugins save for every problem that somebody opens.
    boolean isUnsolved() {
        String withoutBlocks = BLOCK_COMMENT.matcher(code()).replaceAll("");
        return !isTooLarge && withoutBlocks.lines().map(String::strip).allMatch(NO_STATEMENT.asMatchPredicate());
    }

    /// Other judges reuse LeetCode's titles and numbers for different tasks. The innermost name of a judge decides, and
    /// the repository's own name doesn't count.
    Optional<String> otherJudge() {
        for (String name : Stream.of(path.split("/")).skip(1).toList().reversed()) {
            Matcher judge = OTHER_JUDGE.matcher(name);
            if (name.matches("(?i).*[ln]eet.?code.*")) {
                return Optional.empty();
            }
            if (judge.find()) {
                return Optional.of(judge.group());
            }
        }
        return Optional.empty();
    }

    /// Empty if its comments have none, or several.
    Optional<Integer> numberInComment() {
        List<Integer> numbers = NUMBER_IN_COMMENT
                .matcher(text)
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .distinct()
                .toList();
        return numbers.size() == 1 ? Optional.of(numbers.getFirst()) : Optional.empty();
    }

    boolean isTest() {
        return stem().matches("tests?|test_.*|.*([._]test|\\.spec|Tests?)");
    }

    boolean looksLikeLeetCode() {
        return text.contains("class Solution")
                || text.contains("impl Solution")
                || text.contains("@param {")
                || statement.contains("<h2>")
                || (text + statement).contains("leetcode.c");
    }

    /// The names of its functions and classes, in lower case and without underscores. A last `1` marks the first of
    /// several approaches, and is dropped.
    Set<String> identifiers() {
        return DECLARED.matcher(text)
                .results()
                .map(found -> found.group(found.group(1) == null ? 2 : 1))
                .map(word -> word.replaceAll("_|1$", "").toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }
}
