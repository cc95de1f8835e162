package onsite.app.study.anki;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Builds one line of Markdown from styled text, so that it renders as that text.
final class MarkdownLine {
    /// An underscore inside a word means nothing in Markdown, nor does a lone `<`.
    private static final Pattern SPECIAL =
            Pattern.compile("[\\\\`*]|(?<![\\p{L}\\d])_|_(?![\\p{L}\\d])|\\](?=[(:])|<(?! )|&(?=#?\\w+;)");

    private static final Pattern BLOCK_START =
            Pattern.compile("^(?:\\d{1,9}(?=[.)](?: |$))|(?=#+(?: |$)|>|[-+](?: |$)|[-=|: ]+$|~~~))");
    private static final Pattern SPACES = Pattern.compile("[ \\t\\r\\n\\f]+");
    private static final Pattern GAP = Pattern.compile("[ \u00a0]+");
    private static final Pattern BACKTICKS = Pattern.compile("`+");

    /// @param link an address, or empty
    record Style(boolean bold, boolean italic, boolean code, String link) {
        static final Style PLAIN = new Style(false, false, false, "");

        private String stars() {
            return (bold ? "**" : "") + (italic ? "*" : "");
        }
    }

    private record Span(StringBuilder text, Style style, boolean isMarkdown) {}

    private final List<Span> spans = new ArrayList<>();
    private boolean afterSpace = true;

    /// Collapses white space as a browser does.
    void text(String raw, Style style) {
        String text = SPACES.matcher(raw).replaceAll(" ");
        if (afterSpace && text.startsWith(" ")) {
            text = text.substring(1);
        }
        if (text.isEmpty()) {
            return;
        }
        afterSpace = text.endsWith(" ");
        Style wanted = style.code() ? new Style(false, false, true, style.link()) : style;
        if (spans.isEmpty()
                || spans.getLast().isMarkdown()
                || !spans.getLast().style().equals(wanted)) {
            spans.add(new Span(new StringBuilder(), wanted, false));
        }
        spans.getLast().text().append(text);
    }

    void markdown(String markdown) {
        spans.add(new Span(new StringBuilder(markdown), Style.PLAIN, true));
        afterSpace = false;
    }

    boolean isEmpty() {
        return spans.isEmpty();
    }

    String build() {
        var line = new StringBuilder();
        var plain = new StringBuilder(); // escaped in one piece, because what's special depends on its neighbors
        for (int i = 0; i < spans.size(); i++) {
            Span span = spans.get(i);
            String text = span.text().toString().replace('\u00a0', ' ');
            String core = text.strip();
            int start = text.indexOf(core);
            int end = start + core.length();
            plain.append(span.text(), 0, start);
            char before = last(plain.isEmpty() ? line : plain);
            char after = end < text.length() ? ' ' : first(i + 1);
            Optional<String> styled = styled(span, core, before, after);
            if (styled.isPresent()) {
                line.append(escaped(plain.toString()).replaceFirst("!$", "\\\\!"))
                        .append(styled.get());
                plain.setLength(0);
            }
            plain.append(span.text(), styled.isPresent() ? end : start, text.length());
        }
        String whole = line.append(escaped(plain.toString())).toString();
        return BLOCK_START.matcher(withGaps(whole)).replaceFirst("$0\\\\");
    }

    /// Anki indents code with no-break spaces. Markdown would drop ordinary ones.
    private static String withGaps(String line) {
        return GAP.matcher(line).replaceAll(gap -> {
            int width = gap.group().length();
            if (gap.end() == line.length()) {
                return "";
            }
            return gap.start() == 0 || width > 1 ? "\u00a0".repeat(width) : " ";
        });
    }

    private char first(int span) {
        return span < spans.size() ? spans.get(span).text().charAt(0) : ' ';
    }

    private static char last(CharSequence text) {
        return text.isEmpty() ? ' ' : text.charAt(text.length() - 1);
    }

    /// Empty for plain text, and for emphasis that Markdown can't express between these neighbors.
    private static Optional<String> styled(Span span, String core, char before, char after) {
        if (core.isEmpty()) {
            return Optional.empty();
        }
        if (span.isMarkdown()) {
            return Optional.of(core);
        }
        Style style = span.style();
        if (!style.link().isEmpty()) {
            String label = style.code() ? code(core) : core.replaceAll("[\\\\`*_\\[\\]<&]", "\\\\$0");
            return Optional.of("[" + label + "](" + style.link() + ")");
        }
        if (style.code()) {
            return Optional.of(code(core));
        }
        boolean fits = before != '*' && canFlank(core.charAt(0), before) && canFlank(last(core), after);
        return fits && !style.stars().isEmpty()
                ? Optional.of(style.stars() + escaped(core) + style.stars())
                : Optional.empty();
    }

    private static boolean canFlank(char inside, char outside) {
        boolean isBoundary =
                outside == '\u00a0' || (outside >= ' ' && outside <= '~' && !Character.isLetterOrDigit(outside));
        return Character.isLetterOrDigit(inside) || (isBoundary && !Character.isSpaceChar(inside));
    }

    private static String escaped(String text) {
        return SPECIAL.matcher(text).replaceAll("\\\\$0");
    }

    static String code(String text) {
        String fence = fence(text, 1);
        String padding = text.contains("`") ? " " : "";
        return fence + padding + text + padding + fence;
    }

    /// More backticks than the text has in a row.
    static String fence(String text, int least) {
        return "`"
                .repeat(BACKTICKS
                        .matcher(text)
                        .results()
                        .mapToInt(run -> run.group().length() + 1)
                        .reduce(least, Math::max));
    }
}
