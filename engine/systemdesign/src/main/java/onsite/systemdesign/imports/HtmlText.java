package onsite.systemdesign.imports;

import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Turns an HTML label into plain text. It never loads or runs anything that the label refers to.
final class HtmlText {
    private static final Pattern BREAK = Pattern.compile("(?i)</?(?:br|hr|p|div|li|tr|h[1-6])\\b[^<>]*+>");
    private static final Pattern TAG = Pattern.compile("<[/!]?[a-zA-Z-][^<>]*+>");
    private static final Pattern ENTITY = Pattern.compile("&#?(\\w{1,6});");
    private static final Map<String, String> NAMED =
            Map.of("quot", "\"", "amp", "&", "lt", "<", "gt", ">", "nbsp", " ", "apos", "'", "rarr", "→");

    private HtmlText() {}

    static String plain(String html) {
        return decoded(TAG.matcher(BREAK.matcher(html).replaceAll("\n")).replaceAll(""), ENTITY);
    }

    /// Replaces the entities, and drops empty lines.
    ///
    /// @param entity its first group is the name or number, of up to 6 characters
    static String decoded(String text, Pattern entity) {
        return entity.matcher(text)
                .replaceAll(each -> Matcher.quoteReplacement(character(each)))
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    private static String character(MatchResult entity) {
        String name = entity.group(1);
        if (name.matches("x\\p{XDigit}+")) {
            return Character.toString(Integer.parseInt(name.substring(1), 16));
        }
        return name.matches("\\d+")
                ? Character.toString(Integer.parseInt(name))
                : NAMED.getOrDefault(name, entity.group());
    }
}
