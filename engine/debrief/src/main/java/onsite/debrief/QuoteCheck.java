package onsite.debrief;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Checks the quotes in a model's Markdown against a round. It links each real one to its line, and takes out the
/// others.
public record QuoteCheck(Timeline timeline) {

    /// Stands where a false quote was.
    public static final String REMOVED = "*(a quote that isn't in the round)*";

    /// Such as `[12]`, `[line 12]` or `([12, 13])`. It only takes a closing parenthesis that it has opened.
    private static final String NUMBER = "\\h?\\(?\\[(?:line )?(?<%s>\\d{1,5})(?:[,–-][\\h\\d,–-]{0,30})?]"
            + "(?:(?<=\\(\\[[^\\]]{1,45}])\\))?(?!\\()";

    private static final String CODE = "(?ms:^\\h*+(?<fence>```|~~~).*?(?:^\\h*+\\k<fence>|\\z))|`[^`\\n]*`";

    private static final String DOUBLE = "(?:(?<![\\p{L}\\p{N}])\"|“)(?<double>[^\"“”\\n]{1,2000})[\"”]";

    /// An apostrophe inside a word doesn't end it.
    private static final String SINGLE =
            "(?<![\\p{L}\\p{N}])['‘]" + "(?<single>(?:[^'‘’\"“”`\\[\\n]++|(?<=\\p{L})['’](?=\\p{L})){1,100}+)['’]";

    /// Words after one of these are attributed to the candidate, even without a number.
    private static final String SAYING =
            "said|wrote|answered|replied|claimed|admitted|added|asked|explained|insisted|mentioned|stated|told \\w+";

    /// In order: code, a block quote with a number, anything in quotation marks, and a number by itself. A number
    /// after any other quotation mark gets no link, because that would make an unchecked quote look checked.
    private static final Pattern TOKEN = Pattern.compile(CODE
            + "|(?m:^>\\h*+(?<block>[^\"“\\n\\[]{1,2000}?)" + NUMBER.formatted("blockLine") + "\\.?\\h*$)"
            + "|(?<said>(?i:\\byou (?:also )?(?:" + SAYING + "))[:,]?\\h[*_]{0,2})?"
            + "(?:" + DOUBLE + "|" + SINGLE + ")(?<after>[*_.,]{0,3})"
            + "(?:" + NUMBER.formatted("line") + ")?"
            + "|(?<=\\h)(?<![\"”’'][*_.,]{0,3}\\h)\\[(?<alone>\\d{1,5})](?!\\()");

    /// Code, or the character that starts a link's target or its definition, unless that's on the web.
    private static final Pattern LOCAL_TARGET =
            Pattern.compile(CODE + "|(?<=])(?<start>\\((?!https?://)|:(?=\\s*+<?[#&\\\\]))");

    private static final Pattern LINK = Pattern.compile(" ?\\[\\\\\\[(\\d+)[a-z, ]*\\\\]]\\(#line-\\d+\\)");
    private static final Pattern GAP = Pattern.compile("\\[?(?:…|\\.\\.\\.)]?");

    public String apply(String markdown) {
        return TOKEN.matcher(withoutOwnLinks(markdown))
                .replaceAll(found -> Matcher.quoteReplacement(replacement(found)));
    }

    /// A model could otherwise write a link that looks checked.
    private static String withoutOwnLinks(String markdown) {
        String plain = markdown.replaceAll("\\[\\\\?\\[?(\\d{1,5})[^\\]\\n]{0,20}]{1,2}\\(#line-\\d*\\)", "[$1]")
                .replaceAll("]\\(#line-\\d*\\)", "]");
        return LOCAL_TARGET.matcher(plain).replaceAll(found -> found.group("start") == null ? "$0" : "\\\\$0");
    }

    /// For a text that's read beside another round's lines.
    static String withoutLinks(String checked) {
        return LINK.matcher(checked).replaceAll("");
    }

    /// For a text that's read beside its own round's lines.
    static String withNumbers(String checked) {
        return LINK.matcher(checked).replaceAll(" [$1]");
    }

    private String replacement(MatchResult found) {
        if (found.group("block") != null) {
            return "> " + quote(found.group("block").strip(), "", Integer.parseInt(found.group("blockLine")));
        }
        if (found.group("line") != null || found.group("said") != null) {
            return Objects.requireNonNullElse(found.group("said"), "")
                    + quote(
                            Objects.requireNonNullElse(found.group("double"), found.group("single")),
                            found.group("after"),
                            found.group("line") == null ? 0 : Integer.parseInt(found.group("line")));
        }
        if (found.group("alone") != null) {
            int number = Integer.parseInt(found.group("alone"));
            return timeline.line(number).isPresent() ? link(number, "") : found.group();
        }
        return found.group();
    }

    /// A quote with the wrong number gets the right one. Somebody else's words are marked as that.
    private String quote(String words, String after, int cited) {
        List<Integer> lines = IntStream.rangeClosed(1, timeline.entries().size())
                .filter(number -> has(entry(number), words))
                .boxed()
                .toList();
        Optional<Integer> theirs =
                lines.stream().filter(number -> entry(number).isTheirs()).findFirst();
        Optional<Integer> line = lines.contains(cited)
                ? Optional.of(cited)
                : theirs.or(() -> lines.stream().findFirst());
        return line.map(number -> "“" + words + "”" + after + " " + link(number, whose(entry(number))))
                .orElse(REMOVED + after);
    }

    private Timeline.Entry entry(int number) {
        return timeline.entries().get(number - 1);
    }

    /// The pieces around an ellipsis have to come in the entry's order.
    private static boolean has(Timeline.Entry entry, String quote) {
        List<String> pieces = GAP.splitAsStream(quote)
                .filter(piece -> piece.codePoints().anyMatch(Character::isLetterOrDigit))
                .toList();
        String rest = entry.text();
        for (String piece : pieces) {
            Optional<String> said = Quotes.find(piece, List.of(rest)).map(Quotes.Passage::quote);
            if (said.isEmpty()) {
                return false;
            }
            rest = rest.substring(rest.indexOf(said.get()) + said.get().length());
        }
        return !pieces.isEmpty();
    }

    private static String whose(Timeline.Entry entry) {
        return switch (entry.kind()) {
            case CANDIDATE, WORK -> "";
            case INTERVIEWER -> ", the interviewer";
            case RESULT -> ", a result";
        };
    }

    private static String link(int number, String whose) {
        return "[\\[" + number + whose + "\\]](#line-" + number + ")";
    }
}
