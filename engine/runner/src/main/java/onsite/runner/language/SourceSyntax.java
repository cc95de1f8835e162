package onsite.runner.language;

import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.BannedTechnique;

/// Enough of a language's syntax to find functions and banned calls without a parser.
///
/// @param blank replaces comments and literals with spaces, and keeps the lines
/// @param function matches a function's head. Of the groups that match, the first is its name, and the last has its
///     parameters
/// @param typeFirst whether a parameter's type comes before its name
/// @param solutionClass whether a problem's function is a method of the class `Solution`
/// @param banned regular expressions for this language's own ways to break a ban. For
///     [BannedTechnique#EXTRA_MEMORY], they match allocations of something growable
public record SourceSyntax(
        UnaryOperator<String> blank,
        Pattern function,
        boolean typeFirst,
        boolean solutionClass,
        Map<BannedTechnique, String> banned) {
    public SourceSyntax {
        banned = Map.copyOf(banned);
    }

    /// Replaces the pattern's matches with spaces, preserving lines and offsets.
    public static String blanked(Pattern pattern, String code) {
        return pattern.matcher(code)
                .replaceAll(found -> Stream.of(found.group().split("\n", -1))
                        .map(line -> " ".repeat(line.length()))
                        .collect(Collectors.joining("\n")));
    }
}
