package onsite.app.study.historyimport;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Finds the marks that people make up for a list or a column of titles: a symbol, a sign, a strikethrough, or a word
/// after the title. A word counts only if Onsite knows it as a mark, or if several entries end in it.
final class LineMarks {
    private static final int LENGTH_MAX = 500;

    /// Not units, such as ℃ and ㎡, a product, such as N × 3, or the lines of a table.
    private static final Pattern SYMBOL =
            Pattern.compile("\\[[ xX]?]|~~|(?<!\\w ?)×|×(?! ?\\w)|[\\p{So}√&&[^°®©℀-⅏㌀-㏿─-╿]]");

    /// A few words after punctuation, or else the last word.
    private static final List<Pattern> ENDINGS = List.of(
            Pattern.compile(
                    "(.*)(?:[\\t,;|(\\[:]| [-–—=>→]+ )\\s*([^\\s,;|()\\[\\]]+(?: [^\\s,;|()\\[\\]]+){0,2})[)\\]]?"),
            Pattern.compile("(.*\\S)\\s+([^\\s,;|()\\[\\]]+)"));

    /// @param rest the entry without its mark
    /// @param mark empty if it has none
    record Marked(String rest, String mark) {}

    private final ProblemIndex index;
    private final EntryParser parser;
    private final Map<String, Long> endings;

    /// Whether some entries begin with a plus and others with a minus, so that these may be more than bullets.
    private final boolean hasSigns;

    LineMarks(ProblemIndex index, List<String> entries) {
        this.index = index;
        this.parser = new EntryParser(index);
        this.hasSigns = entries.stream().anyMatch(entry -> entry.startsWith("+"))
                && entries.stream().anyMatch(entry -> entry.startsWith("-"));
        this.endings = entries.stream()
                .distinct()
                .flatMap(entry -> ending(entry).stream())
                .collect(Collectors.groupingBy(each -> each.mark().toLowerCase(Locale.ROOT), Collectors.counting()));
    }

    Marked of(String entry) {
        Optional<Marked> ending = ending(entry)
                .filter(each -> ListWords.isMark(each.mark())
                        || endings.getOrDefault(each.mark().toLowerCase(Locale.ROOT), 0L) > 1);
        if (ending.isPresent()) {
            return ending.get();
        }
        if (hasSigns && entry.matches("[-+].*")) {
            return new Marked(entry.substring(1).strip(), entry.charAt(0) + " at the start");
        }
        String symbols = SYMBOL.matcher(entry)
                .results()
                .map(MatchResult::group)
                .distinct()
                .collect(Collectors.joining());
        return new Marked(SYMBOL.matcher(entry).replaceAll("").strip(), symbols);
    }

    private Optional<Marked> ending(String entry) {
        if (entry.length() > LENGTH_MAX) {
            return Optional.empty();
        }
        String text = EntryParser.withoutStatistics(
                        ListWords.DATE.matcher(entry).replaceAll(""))
                .replaceFirst("[\\s,;|·]++$", "");
        return ENDINGS.stream()
                .map(pattern -> pattern.matcher(text))
                .filter(Matcher::matches)
                .map(match -> new Marked(match.group(1), match.group(2)))
                .filter(each -> mayBeMark(each.mark()) && !parser.hasKnownTitle(text))
                .filter(each -> parser.namesProblem(each.rest()) || endsNumberedTitle(text, each))
                .findFirst()
                .map(each -> new Marked(without(entry, each.mark()), each.mark()));
    }

    private static String without(String entry, String mark) {
        int start = entry.lastIndexOf(mark);
        boolean isLast = start >= 0 && entry.substring(start + mark.length()).matches("[\\s,;|)\\]]*");
        return isLast ? entry.substring(0, start).replaceFirst("[-–—=>→\\s,;|:(\\[]++$", "") : entry;
    }

    private boolean mayBeMark(String text) {
        return ListWords.isMark(text)
                || !(text.matches("(?i).*[\\d·/].*|i{1,3}|iv|vi{0,3}|\\P{L}*")
                        || index.isTopic(text)
                        || index.isListName(text)
                        || index.listed(text).isPresent()
                        || ListWords.isLanguage(text));
    }

    /// After a title that isn't one of ours, only punctuation or a known mark shows where the title ends.
    private static boolean endsNumberedTitle(String text, Marked ending) {
        boolean isSetOff = !text.equals(ending.rest() + " " + ending.mark());
        return ending.rest().matches("[-*• ]*#?\\d{1,4}[.,]? ?\\p{L}.*")
                && (isSetOff || ListWords.isStatus(ending.mark()));
    }
}
