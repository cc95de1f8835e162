package onsite.migrations.estimates;

import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// A search and replace that ignores case.
record Rewrite(Pattern pattern, Function<MatchResult, String> replacement) {
    static Rewrite of(String regex, String replacement) {
        return of(regex, _ -> replacement);
    }

    static Rewrite of(String regex, Function<MatchResult, String> replacement) {
        return new Rewrite(Pattern.compile(regex, Pattern.CASE_INSENSITIVE), replacement);
    }

    /// Applies them in order, so an earlier one can take the words that a later one would misread.
    static String applyAll(List<Rewrite> rewrites, String text) {
        String result = text;
        for (Rewrite rewrite : rewrites) {
            result = rewrite.pattern.matcher(result).replaceAll(rewrite.replacement);
        }
        return result;
    }
}
