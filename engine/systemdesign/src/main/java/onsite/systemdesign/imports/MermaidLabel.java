package onsite.systemdesign.imports;

import java.util.regex.Pattern;

/// Turns the label of a Mermaid node or link into plain text, without quotes, HTML, Markdown and icons.
final class MermaidLabel {
    private static final Pattern ENTITY = Pattern.compile("(?:&#?|#)(\\w{1,6});");

    private MermaidLabel() {}

    static String plain(String label) {
        String text = label.strip()
                .replaceAll("^\"`?|`?\"$", "")
                .replaceAll("(?i)</?(?:br|hr|p|div|li)\\s*/?>|\\\\n", "\n")
                .replaceAll("(?i)</?(?:a|b|i|u|em|strong|small|big|span|font|code|su[bp]|ul|img|center)\\b[^<>]*>", "")
                .replaceAll("\\bfa[bklrs]?:fa-[\\w-]+|\\*\\*", "");
        return HtmlText.decoded(text, ENTITY);
    }
}
