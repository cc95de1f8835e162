package onsite.codebase.assisted;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// The assistant's scripted explanation of a method, valid while the method is unchanged.
///
/// @param at a substring of the method's first line
/// @param says Markdown
public record MethodExplanation(String file, String at, String says) {

    /// A method's line range.
    ///
    /// @param first 1-based
    /// @param code its source without whitespace
    public record Method(int first, int last, String code) {}

    /// Locates the method, which ends before the next line that isn't indented deeper than its first. Returns empty
    /// unless exactly one line matches.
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
