package onsite.app.study.anki;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.platform.text.DisplaySanitizer;
import org.jsoup.Jsoup;

/// Fills one of Anki's card templates with a note's fields.
///
/// @see <a href="https://docs.ankiweb.net/templates/fields.html">Anki's manual, Field Replacements</a>
record CardTemplate(String name, String front, String back) {
    private static final Pattern TAG = Pattern.compile("(?s)<!--.*?(?:-->|\\z)|\\{\\{\\{?([^{}]*+)\\}\\}");
    private static final Pattern FILLER = Pattern.compile("(?i)\\s|</?(br|div) ?/?>");
    private static final Pattern READING = Pattern.compile(" ?([^ >\\[]{1,100})\\[(?!sound:)([^\\]\\[]+)\\]");

    /// The message says why the card can't be shown.
    static final class Fault extends Exception {
        Fault(String reason) {
            super(reason);
        }
    }

    /// @param number of the card within its note, from 1
    String question(Map<String, String> fields, int number) throws Fault {
        return fill(front, fields, number, true, false);
    }

    String answer(Map<String, String> fields, int number) throws Fault {
        Map<String, String> all = new HashMap<>(fields);
        all.put("FrontSide", "<div>" + fill(front, fields, number, true, true) + "</div>");
        return fill(back, all, number, false, true);
    }

    private record Section(String field, boolean shown) {}

    private static String fill(String side, Map<String, String> fields, int number, boolean hidesCloze, boolean isBack)
            throws Fault {
        var html = new StringBuilder();
        Deque<Section> open = new ArrayDeque<>();
        Matcher tags = TAG.matcher(side);
        int copied = 0;
        while (tags.find()) {
            boolean shown = open.isEmpty() || open.getFirst().shown();
            if (shown) {
                html.append(side, copied, tags.start());
            }
            copied = tags.end();
            String tag = Objects.requireNonNullElse(tags.group(1), "").strip();
            if (tag.startsWith("#") || tag.startsWith("^")) {
                String field = tag.substring(1).strip();
                boolean filled = field.equals("c" + number) || isFilled(fields.getOrDefault(field, ""));
                open.push(new Section(field, shown && filled == tag.startsWith("#")));
            } else if (tag.startsWith("/")) {
                if (open.isEmpty()
                        || !open.pop().field().equals(tag.substring(1).strip())) {
                    throw new Fault("its template closes a condition that isn't open");
                }
            } else if (shown && !tag.isEmpty()) {
                html.append(replacement(tag, fields, number, hidesCloze, isBack));
            }
            checkLength(html);
        }
        if (!open.isEmpty()) {
            throw new Fault("its template never closes a condition");
        }
        return html.append(side, copied, side.length()).toString();
    }

    private static void checkLength(CharSequence html) throws Fault {
        if (html.length() > AnkiImport.HTML_CHARACTERS_MAX) {
            throw new Fault(AnkiImport.TOO_MUCH_HTML);
        }
    }

    private static boolean isFilled(String field) {
        return !FILLER.matcher(field).replaceAll("").isEmpty();
    }

    /// Applies the filters from right to left. Like Anki, it ignores those that it doesn't know.
    private static String replacement(
            String tag, Map<String, String> fields, int number, boolean hidesCloze, boolean isBack) throws Fault {
        List<String> words = List.of(tag.split(":", -1));
        String name = words.getLast();
        if (!name.isEmpty() && !fields.containsKey(name)) {
            throw new Fault("its template uses the field " + DisplaySanitizer.quoted(name) + ", which doesn't exist");
        }
        String html = fields.getOrDefault(name, "");
        List<String> filters = words.subList(0, words.size() - 1);
        if (filters.contains("type")) {
            String expected = filters.contains("cloze") ? new Cloze(html).only(number, false) : html;
            return isBack ? "<div>" + expected + "</div>" : "";
        }
        for (String filter : filters.reversed()) {
            checkLength(html);
            html = switch (filter) {
                case "cloze" -> new Cloze(html).side(number, hidesCloze);
                case "cloze-only" -> new Cloze(html).only(number, hidesCloze);
                case "text" ->
                    Jsoup.parseBodyFragment(html)
                            .body()
                            .wholeText()
                            .replace("&", "&amp;")
                            .replace("<", "&lt;");
                case "hint" -> isFilled(html) ? "<details>" + html + "</details>" : "";
                case "furigana" -> readings(html, "<ruby>$1<rt>$2</rt></ruby>");
                case "kanji" -> readings(html, "$1");
                case "kana" -> readings(html, "$2");
                default -> filter.startsWith("tts ") ? "<audio></audio>" : html;
            };
        }
        return html;
    }

    private static String readings(String html, String replacement) {
        return READING.matcher(html.replace("&nbsp;", " ")).replaceAll(replacement);
    }
}
