package onsite.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Removes what an email, a chat or a web page adds to each line of a text. Indentation and fenced code stay.
public final class PastedMessage {
    private static final String TIME = "(?:\\d{1,4}[-/.]\\d\\d?[-/.]\\d{1,4},? (?:at )?|(?:Today|Yesterday) at )?"
            + "\\d\\d?:\\d\\d(?::\\d\\d)?(?: ?[AaPp][Mm])?";
    private static final String SENDER =
            "(?!(?i:input|output|expected|example|explanation|result|return)s?\\b)@?\\p{L}[\\p{L}.'_-]*+(?: \\p{Lu}[\\p{L}.'-]*+){0,2}";

    /// `[10:32] Robin: `, `1/2/26, 10:32 - Robin: `, `Robin (10:32): `, or a line such as `Robin  10:32 AM`.
    private static final Pattern CHAT = Pattern.compile(
            ("^(?:\\[TIME](?: <?SENDER[:>])?(?: |$)|TIME(?: -)? <?SENDER[:>](?: |$)|SENDER [(\\[]TIME[)\\]]:?(?: |$)"
                            + "|SENDER(?:,? ++| [—-] )TIME *+$)")
                    .replace("TIME", TIME)
                    .replace("SENDER", SENDER));

    /// Python's prompt, `>>> f(1)`, isn't a quotation.
    private static final Pattern QUOTE = Pattern.compile("^ {0,3}(?:(?!>>> [\\w.]++\\()>(?!=) ?)++");

    private static final Pattern FENCE = Pattern.compile("\\s*+(?:`{3,}+[^`]*+|~{3,}+.*+)");
    private static final Pattern HTML_BLOCK = Pattern.compile("(?m)^\\s*+<(?:p|pre|ul|ol|div|h[1-6]|strong)[ >]");
    private static final Pattern TAG = Pattern.compile(
            "<(/?(?:p|pre|ul|ol|li|div|h[1-6]|hr|br|strong|b|em|i|u|code|span|font|a|img|su[bp]))(?:\\s[^<>]*+|/)?>");
    private static final Pattern ENTITY = Pattern.compile("&(?:#(\\d{1,5})|#x(\\p{XDigit}{1,4})|(\\w++));");
    private static final Map<String, String> ENTITIES =
            Map.of("lt", "<", "gt", ">", "amp", "&", "quot", "\"", "apos", "'", "nbsp", " ", "le", "≤", "ge", "≥");

    private PastedMessage() {}

    public static boolean isFence(String line) {
        return FENCE.matcher(line).matches();
    }

    public static String unwrapped(String pasted) {
        String text = pasted.replaceAll("\r\n?", "\n").replaceAll("[\\u00a0\\u2007\\u202f]", " ");
        List<String> lines = new ArrayList<>();
        boolean isInFence = false;
        boolean isFenceQuoted = false;
        for (String line : (isHtml(text) ? withoutTags(text) : text).lines().toList()) {
            String bare =
                    isInFence && !isFenceQuoted ? line : QUOTE.matcher(line).replaceFirst("");
            bare = isInFence ? bare : CHAT.matcher(bare).replaceFirst("");
            if (isFence(bare)) {
                isInFence = !isInFence;
                isFenceQuoted = !bare.equals(line);
            }
            lines.add(bare);
        }
        return String.join("\n", lines);
    }

    /// A question about HTML has its tags in strings or in fenced code, not at the start of its own lines.
    private static boolean isHtml(String text) {
        String prose = text.replaceAll("(?s)```.*?```", "");
        return HTML_BLOCK.matcher(prose).results().count() >= 2;
    }

    private static String withoutTags(String html) {
        String[] parts = html.split("```", -1);
        for (int i = 0; i < parts.length; i += 2) {
            String text = TAG.matcher(parts[i].replaceAll("(?m)^\\s*+(?=</?(?:li|p|ul|ol|div)\\b)", ""))
                    .replaceAll(tag -> switch (tag.group(1)) {
                        case "pre", "/pre" -> "\n```\n";
                        case "/p", "br", "hr", "/h1", "/h2", "/h3", "/h4", "/h5", "/h6" -> "\n";
                        case "li" -> "- ";
                        case "sup" -> "^";
                        default -> "";
                    });
            parts[i] = ENTITY.matcher(text)
                    .replaceAll(entity -> Matcher.quoteReplacement(
                            entity.group(3) != null
                                    ? ENTITIES.getOrDefault(entity.group(3), entity.group())
                                    : Character.toString(
                                            entity.group(1) != null
                                                    ? Integer.parseInt(entity.group(1))
                                                    : Integer.parseInt(entity.group(2), 16))));
        }
        return String.join("```", parts);
    }
}
