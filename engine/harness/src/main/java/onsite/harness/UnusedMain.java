package onsite.harness;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A solution's `main` method that nothing calls. It often uses helpers from other files of the candidate's project.
///
/// @param start the offset of its return type
/// @param end the offset of its closing brace
record UnusedMain(int start, int end, long firstLine, long lastLine) {
    private static final Pattern HEAD = Pattern.compile("\\bvoid\\s++main\\s*+\\([^{};]{0,200}+\\{");
    private static final Pattern MENTION = Pattern.compile("\\bmain\\s*+\\(|::\\s*+main\\b");

    static Optional<UnusedMain> in(String source) {
        String bare = SourceBlanker.java(source);
        Matcher head = HEAD.matcher(bare);
        if (!head.find() || MENTION.matcher(bare).results().count() > 1) {
            return Optional.empty();
        }
        int depth = 1;
        for (int at = head.end(); at < bare.length(); at++) {
            if (bare.charAt(at) == '{') {
                depth++;
            } else if (bare.charAt(at) == '}') {
                depth--;
            }
            if (depth == 0) {
                return Optional.of(new UnusedMain(head.start(), at, lineOf(bare, head.start()), lineOf(bare, at)));
            }
        }
        return Optional.empty();
    }

    private static long lineOf(String source, int offset) {
        return source.substring(0, offset + 1).lines().count();
    }

    boolean contains(long offset) {
        return start <= offset && offset <= end;
    }

    String advice() {
        String lines = firstLine == lastLine ? "line " + firstLine : "lines " + firstLine + " to " + lastLine;
        return "Onsite never calls main, so remove that method (" + lines + ").";
    }
}
