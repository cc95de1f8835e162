package onsite.systemdesign.imports;

import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Turns the label of a Mermaid node or link into plain text, without quotes, HTML, Markdown and icons.
final class MermaidLabel {
    private static final Pattern ENTITY = Pattern.compile("(?:&#?|#)(\\w{1,6});");
    private static final Map<String, String> NAMED =
            Map.of("quot", "\"", "amp", "&", "lt", "<", "gt", ">", "nbsp", " ", "apos", "'", "rarr", "→");

    private MermaidLabel() {}

    static String plain(String label) {
        String text = label.strip()
                .replaceAll("^\"`?|`?\"$", "")
                .replaceAll("(?i)</?(?:br|hr|p|div|li)\\s*/?>|\\\\n", "\n")
                .replaceAll("(?i)</?(?:a|b|i|u|em|strong|small|big|span|font|code|su[bp]|ul|img|center)\\b[^<>]*>", "")
                .replaceAll("\\bfa[bklrs]?:fa-[\\w-]+|\\*\\*", "");
        return ENTITY.matcher(text)
                .replaceAll(entity -> Matcher.quoteReplacement(character(entity)))
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    private static String character(MatchResult entity) {
        String name = entity.group(1);
        return name.matches("\\d+")
                ? Character.toString(Integer.parseInt(name))
                : NAMED.getOrDefault(name, entity.group());
    }
}
