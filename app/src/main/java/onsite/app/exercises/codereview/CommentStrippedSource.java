package onsite.app.exercises.codereview;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.exercise.Language;
import onsite.exercise.text.HumanFormat;

/// A program without its comments, which would give its flaw away.
///
/// @param about its first comment, as a sentence; may be empty
record CommentStrippedSource(String source, String about) {
    private static final String QUOTED = "\"(?:[^\"\\\\\\n]|\\\\.)*+\"|'(?:[^'\\\\\\n]|\\\\.)*+'";

    /// Group 1 is a comment. The other alternatives skip string literals, where a comment can't start.
    private static final Pattern SLASHES =
            Pattern.compile("(//[^\\n]*(?:\\n *//[^\\n]*)*+|(?s:/\\*.*?\\*/))|`[^`]*`|" + QUOTED);

    private static final Pattern HASHES =
            Pattern.compile("(#[^\\n]*(?:\\n *#[^\\n]*)*+|(?ms:^[ \\t]*\"\"\".*?\"\"\"))|" + QUOTED);

    /// Marks where a comment was, so that comment-only lines can be dropped.
    private static final String GONE = "\u0000";

    static CommentStrippedSource of(String text, Language language) {
        Pattern pattern = language == Language.PYTHON ? HASHES : SLASHES;
        List<String> comments = pattern.matcher(text)
                .results()
                .filter(found -> found.group(1) != null)
                .map(MatchResult::group)
                .toList();
        String source = pattern.matcher(text)
                .replaceAll(found -> found.group(1) == null ? Matcher.quoteReplacement(found.group()) : GONE)
                .lines()
                .filter(line -> !line.contains(GONE) || !line.replace(GONE, "").isBlank())
                .map(line -> line.replace(GONE, "").stripTrailing())
                .collect(Collectors.joining("\n"));
        return new CommentStrippedSource(
                source.strip().replaceAll("\n{4,}", "\n\n\n").replace(":\n\n", ":\n"),
                comments.isEmpty() ? "" : sentence(comments.getFirst()));
    }

    private static String sentence(String comment) {
        String words = comment.replaceAll("(?m)^\\s*(/\\*+|//+|#+|\\*(?!/))|\\*/|\"\"\"", " ")
                .strip()
                .replaceAll("\\s+", " ")
                .replaceFirst("^(Wrong|Too slow|Slow): ", "");
        // An identifier, such as most_common, isn't capitalized.
        return words.matches("[a-z]+[_A-Z].*") ? words : HumanFormat.capitalize(words);
    }

    int lines() {
        return (int) source.lines().filter(line -> !line.isBlank()).count();
    }
}
