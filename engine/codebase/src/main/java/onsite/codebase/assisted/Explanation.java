package onsite.codebase.assisted;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// What the assistant says about a method, as long as it's as the author wrote it.
///
/// @param at a part of the method's first line
/// @param says Markdown
public record Explanation(String file, String at, String says) {

    /// Where a method is.
    ///
    /// @param first from 1
    /// @param code without spaces
    public record Method(int first, int last, String code) {}

    /// A method ends before the next line that isn't indented more than its first one. Empty unless
    /// exactly one line matches.
    public Optional<Method> in(String text) {
        List<String> lines = text.lines().toList();
        int[] found = IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).contains(at))
                .toArray();
        if (found.length != 1) {
            return Optional.empty();
        }
        int first = found[0];
        int end = first + 1;
        while (end < lines.size()
                && (lines.get(end).isBlank()
                        || depth(lines.get(end)) > depth(lines.get(first))
                        || lines.get(end).strip().startsWith(")"))) {
            end++;
        }
        String code = String.join("", lines.subList(first, end)).replaceAll("\\s", "");
        boolean brace = end < lines.size() && lines.get(end).strip().equals("}");
        return Optional.of(new Method(first + 1, brace ? end + 1 : end, code));
    }

    private static int depth(String line) {
        return line.length() - line.stripLeading().length();
    }
}
