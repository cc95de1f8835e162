package onsite.app.study.historyimport;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A problem's name as somebody wrote it, such as `0001-two-sum`, `[1]Two Sum`, `1` or `TwoSum`.
///
/// @param number 0 if there is none
/// @param title the rest; may be empty
record ProblemName(String text, int number, String title, TitleWords split) {
    private static final Pattern NUMBER_FIRST =
            Pattern.compile("[_\\[#]?(?i:leet[-_ ]?code|lc|problem|question|no|[lnpqs])?[-_. #]{0,2}0*([1-9]\\d{0,3})"
                    + "(?![-_.]\\d\\d[-_.]\\d)(?:$|[-_.:,)\\]\\s–—]+|(?=[A-Z]|\\P{ASCII}))(.*)");

    /// A single digit after a title is a sequel or a second attempt.
    private static final Pattern NUMBER_LAST =
            Pattern.compile("(.*?\\p{L})[-_ (#]*(?i:leetcode|lc)?[-_ ]?(\\d{2,4})\\)?");

    /// The number after one of these counts something other than problems.
    private static final Pattern COUNTED = Pattern.compile(
            "(?i)(leet.?code|lc|(bi)?week(ly)?|contests?|day|round|part|chapter|lesson|lecture|session|exercise|assignment|homework|practice|[-_ ])++");

    /// A position in a list, a topic's initials, and a title, such as `02-AH-ValidAnagram`.
    private static final Pattern TAGGED = Pattern.compile("[a-z]?\\d{1,4}[-_. ]+\\d?[A-Z]{2,4}[-_. ]+(.+)");

    private static final Pattern WORD_BOUNDARY =
            Pattern.compile("[^A-Za-z0-9]+|(?<=[a-z])(?=[A-Z0-9])|(?<=[A-Z0-9])(?=[A-Z][a-z])");
    private static final Pattern IGNORED = Pattern.compile("[ _-]i$|[^a-z0-9]");
    private static final Set<String> FILLERS = Set.of("a", "an", "the", "of", "in", "to", "and", "from", "with");
    private static final Map<String, String> SEQUELS = Map.of("2", "ii", "3", "iii", "4", "iv");

    ProblemName(String text, int number, String title) {
        this(text, number, title, TitleWords.of(title));
    }

    static ProblemName parse(String text) {
        if (text.length() > 500) {
            return titled(text); // no title, and slow to match
        }
        Matcher first = NUMBER_FIRST.matcher(text);
        if (first.matches() && !text.matches("(?i)[234][-_ ]?sum\\b.*")) {
            return new ProblemName(text, Integer.parseInt(first.group(1)), first.group(2));
        }
        Matcher last = NUMBER_LAST.matcher(text);
        return last.matches() && !COUNTED.matcher(last.group(1)).matches()
                ? new ProblemName(text, Integer.parseInt(last.group(2)), last.group(1))
                : titled(text);
    }

    static ProblemName titled(String title) {
        return new ProblemName(title, 0, title);
    }

    static ProblemName of(int number, String title) {
        return new ProblemName(title.isEmpty() ? String.valueOf(number) : number + ". " + title, number, title);
    }

    ProblemName withoutTag() {
        Matcher tagged = TAGGED.matcher(text);
        return tagged.matches() ? new ProblemName(text, number, tagged.group(1)) : this;
    }

    /// False for a translated title, too.
    boolean hasEnglishTitle() {
        return !split.key().isEmpty()
                && title.codePoints().noneMatch(point -> point > 0x36f && Character.isLetter(point));
    }

    /// Equal for all spellings of a title.
    static String key(String title) {
        String key = IGNORED.matcher(title.toLowerCase(Locale.ROOT)).replaceAll("");
        return key.startsWith("three") ? "3" + key.substring("three".length()) : key;
    }

    /// The words that tell titles apart, in lower case, with a sequel's number in Roman numerals.
    static List<String> words(String title) {
        return WORD_BOUNDARY
                .splitAsStream(title)
                .map(word -> word.toLowerCase(Locale.ROOT))
                .filter(word -> !word.isEmpty() && !FILLERS.contains(word))
                .map(word -> SEQUELS.getOrDefault(word, word))
                .toList();
    }

    static boolean numbersSequel(String word) {
        return SEQUELS.containsValue(word);
    }

    /// Whether the title is a short form of another.
    boolean abbreviates(String other) {
        return split.abbreviates(TitleWords.of(other));
    }
}
