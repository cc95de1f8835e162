package onsite.app.anki;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.owasp.html.HtmlSanitizer;

/// Converts the HTML of a field to Markdown. Keeps lines, lists, emphasis, code and links.
final class HtmlToMarkdown implements HtmlSanitizer.Policy {
    /// Placeholder for an image or a sound, which the user's cards don't support.
    static final String MEDIA = "(media left out)";

    private static final Pattern SOUND = Pattern.compile("\\[sound:[^\\]\\[]*\\]");

    /// An underscore inside a word means nothing in Markdown, nor does a lone `<`.
    private static final Pattern SPECIAL =
            Pattern.compile("[\\\\`*]|(?<![\\p{L}\\d])_|_(?![\\p{L}\\d])|\\](?=[(:])|<(?=\\S)|&(?=#?\\w+;)");

    private static final Set<String> VOID = Set.of("br", "hr", "img", "input", "source", "wbr", "col");

    private record Open(String tag, String link, StringBuilder text) {}

    private final Deque<Open> open = new ArrayDeque<>();

    private HtmlToMarkdown() {
        open.push(new Open("", "", new StringBuilder()));
    }

    static String of(String html) {
        var markdown = new HtmlToMarkdown();
        HtmlSanitizer.sanitize(SOUND.matcher(html).replaceAll("<img>"), markdown);
        return markdown.out().toString().strip();
    }

    private StringBuilder out() {
        return open.getFirst().text();
    }

    private boolean isIn(String tag) {
        return open.stream().anyMatch(each -> each.tag().equals(tag));
    }

    @Override
    public void openDocument() {}

    @Override
    public void closeDocument() {
        while (open.size() > 1) {
            closeTag(open.getFirst().tag());
        }
    }

    @Override
    public void openTag(String tag, List<String> attributes) {
        switch (tag) {
            case "img" -> out().append(MEDIA);
            case "br", "hr" -> out().append(isIn("pre") || isIn("code") ? "\n" : "  \n");
            default -> {
                if (!VOID.contains(tag)) {
                    int href = attributes.indexOf("href") + 1;
                    String link = href % 2 == 1 ? attributes.get(href) : "";
                    open.push(new Open(tag, link, new StringBuilder()));
                }
            }
        }
    }

    @Override
    public void text(String chunk) {
        String text = chunk.replace('\u00a0', ' ');
        if (isIn("pre") || isIn("code")) {
            out().append(text);
            return;
        }
        text = SPECIAL.matcher(text.replaceAll("[\\r\\n\\t]+", " ")).replaceAll("\\\\$0");
        boolean beginsLine = out().isEmpty() || out().charAt(out().length() - 1) == '\n';
        // Anki indents code with no-break spaces. Markdown would drop ordinary ones.
        int indent = text.length() - text.stripLeading().length();
        if (beginsLine && indent > 1 && chunk.startsWith("\u00a0") && !text.isBlank()) {
            text = "\u00a0".repeat(indent) + text.stripLeading();
        }
        out().append(beginsLine ? text.replaceFirst("^( *)(#+ |>|[-=]+ *$)", "$1\\\\$2") : text);
    }

    @Override
    public void closeTag(String tag) {
        if (!open.getFirst().tag().equals(tag)) {
            return;
        }
        Open closed = open.pop();
        String text = closed.text().toString();
        if (isIn("pre") || isIn("code")) {
            if (tag.equals("div")) {
                block(text, "\n");
            } else {
                out().append(text);
            }
            return;
        }
        switch (tag) {
            case "style", "script" -> {}
            case "b", "strong" -> wrap(text, "**", "**");
            case "i", "em" -> wrap(text, "*", "*");
            case "sup" -> out().append(text.matches("\\w+") ? "^" + text : "^(" + text + ")");
            case "sub" -> out().append('_').append(text);
            case "pre", "code" -> code(text, tag.equals("pre") || text.strip().contains("\n"));
            case "a" -> {
                boolean isWeb = closed.link().matches("https?://[^\\s()<>]+");
                wrap(text, isWeb ? "[" : "", isWeb ? "](" + closed.link() + ")" : "");
            }
            case "li" -> {
                String marker = open.getFirst().tag().equals("ol") ? "1. " : "- ";
                block(marker + text.strip().replace("\n", "\n   "), "\n");
            }
            case "td", "th" -> out().append(out().isEmpty() ? "" : " | ").append(text.strip());
            case "div", "tr" -> block(text.stripTrailing(), "  \n");
            case "p", "ul", "ol", "table", "blockquote", "h1", "h2", "h3", "h4" -> block(text.strip(), "\n\n");
            default -> out().append(text);
        }
    }

    private void code(String text, boolean isBlock) {
        if (isBlock) {
            String fence = text.contains("```") ? "~~~~" : "```";
            block(fence + "\n" + text.replaceFirst("^\n+", "").stripTrailing() + "\n" + fence, "\n\n");
        } else {
            wrap(text, text.contains("`") ? "`` " : "`", text.contains("`") ? " ``" : "`");
        }
    }

    /// Keeps whitespace outside the delimiters, as Markdown requires.
    private void wrap(String text, String before, String after) {
        String core = text.strip();
        if (core.isEmpty() || core.contains("\n")) {
            out().append(text);
        } else {
            int start = text.indexOf(core);
            out().append(text, 0, start).append(before).append(core).append(after);
            out().append(text, start + core.length(), text.length());
        }
    }

    private void block(String text, String gap) {
        int end = out().length();
        while (end > 0 && Character.isWhitespace(out().charAt(end - 1))) {
            end--;
        }
        boolean hasEmptyLine = out().indexOf("\n\n", end) >= 0;
        out().setLength(end);
        out().append(end == 0 ? "" : hasEmptyLine ? "\n\n" : gap).append(text).append(gap);
    }
}
