package onsite.app.study.historyimport;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.Difficulty;

/// Recognizes the dates, statuses and difficulties in a list of problems.
final class ListWords {
    private static final String MONTH =
            "(?:jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?"
                    + "|sep(?:t|tember)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?)\\.?";
    private static final String DAY = "\\d\\d?(?:st|nd|rd|th)?";
    private static final String TIME = "(?:(?:T|,? )\\d\\d?:\\d\\d[:.\\d]*(?: ?[ap]m|z)?)?";

    /// Only finds a date. [ImportDateParser] reads it.
    static final Pattern DATE = Pattern.compile("(?i)\\b(?:"
            + String.join(
                    "|",
                    "\\d{4}[-/.]\\d\\d?[-/.]\\d\\d?",
                    "\\d\\d?[-/.]\\d\\d?[-/.]\\d{2,4}",
                    DAY + "[ -]" + MONTH + "[ -]\\d{4}",
                    DAY + "-" + MONTH + "-\\d\\d",
                    MONTH + " " + DAY + "(?:,? \\d{4})?",
                    "(?:\\d+|a) (?:day|week|month)s? ago",
                    "yesterday",
                    "today")
            + ")" + TIME + "(?!\\d)");

    static final Pattern DIFFICULTY = Pattern.compile("(?i)\\b(easy|medium|med|hard)\\b\\.?");

    private static final Pattern SOLVED = Pattern.compile(
            "(?i)done|solved|accepted|ac|completed?|finished|passed|mastered|yes|y|true|x|\\[x]|[✓✔✅☑√🗸🗹]\\x{FE0F}?");
    private static final Pattern UNSOLVED =
            Pattern.compile("(?i)to[ -]?(do|solve)|not (yet|started|done|solved)|unsolved|attempted|tried|in progress"
                    + "|pending|planned|backlog|skipped|fail(ed)?|gave up|stuck|incomplete|unfinished|wip|no|n|false"
                    + "|\\[ ?]|[✗✘❌❎✕✖×☐⬜]\\x{FE0F}?|wrong answer|wa|tle|\\w+ limit exceeded|\\w+ error");

    /// Only safe to read where a mark is expected, because these could also be numbers or parts of titles.
    private static final Pattern YES =
            Pattern.compile("(?iu)1([.,]0+)?|100 ?%|pass|ok|:\\w+_check_mark:" + "|ja|oui|s[íì]|sim|да|是|wahr|vrai");

    private static final Pattern NO = Pattern.compile("(?iu)0([.,]0+)?|0 ?%|[-–—]|:x:|nein|non|não|нет|否|falsch|faux");

    /// Marks that answer whatever question their header asks.
    private static final Pattern NEUTRAL = Pattern.compile("(?i)yes|no|[ynx]|true|false|\\[.?]|\\P{L}+");

    private static final Pattern LANGUAGE = Pattern.compile(
            "(?i)python3?|py|java|c|c\\+\\+|cpp|c#|go|golang|rust|javascript|js|typescript|ts|kotlin|swift|ruby|sql");

    /// A remark that the problem may not be solved.
    static final Pattern DOUBT = Pattern.compile(
            "(?i)\\b(to ?do|unsolved|fail(ed)?|stuck|gave up|dnf|out of time"
                    + "|timed out|unfinished|incomplete|no idea|not (yet|done|solved|finished)|(could|did|can|have)n?['’]t)\\b");

    private ListWords() {}

    static boolean meansSolved(String status) {
        return SOLVED.matcher(status).matches();
    }

    static boolean meansUnsolved(String status) {
        return UNSOLVED.matcher(status).matches();
    }

    static boolean isStatus(String text) {
        return meansSolved(text) || meansUnsolved(text);
    }

    /// Like [#isStatus], for a place where a mark is expected.
    static boolean isMark(String text) {
        return isYes(text) || isNo(text);
    }

    private static boolean isYes(String mark) {
        return meansSolved(mark) || YES.matcher(mark).matches();
    }

    static boolean isNo(String mark) {
        return meansUnsolved(mark) || NO.matcher(mark).matches();
    }

    static boolean speaksOfSolving(String text) {
        return (isStatus(text) || text.equalsIgnoreCase("pass"))
                && !NEUTRAL.matcher(text).matches();
    }

    /// Whether a mark means solved; empty if that isn't clear. Beside `o`, `x` means failed. Beside `2`, `1` may mean
    /// started. Beside `done`, `pass` may mean skipped.
    ///
    /// @param beside the marks of the same column or list
    static Optional<Boolean> meaning(String mark, Set<String> beside) {
        String word = mark.replaceAll("^\\P{L}+|\\P{L}+$", "");
        String symbol = mark.replace(word, "").strip();
        if (speaksOfSolving(word) && isMark(symbol) && isYes(symbol) == isYes(word)) {
            return Optional.of(isYes(word)); // as in "✅ Solved"
        }
        Stream<String> others = beside.stream().filter(other -> !other.equalsIgnoreCase(mark));
        boolean isUnclear = switch (mark.toLowerCase(Locale.ROOT)) {
            case "x", "1" -> !others.allMatch(ListWords::isNo);
            case "pass" -> others.anyMatch(ListWords::isYes);
            default -> !isMark(mark);
        };
        return isUnclear ? Optional.empty() : Optional.of(isYes(mark));
    }

    static boolean isLanguage(String text) {
        return LANGUAGE.matcher(text).matches();
    }

    /// Medium if the text names none.
    static Difficulty difficultyIn(String text) {
        return difficulty(text).orElse(Difficulty.MEDIUM);
    }

    static Optional<Difficulty> difficulty(String text) {
        return DIFFICULTY
                .matcher(text)
                .results()
                .findFirst()
                .flatMap(found -> Difficulty.of(found.group(1).toLowerCase(Locale.ROOT)));
    }
}
