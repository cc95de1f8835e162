package onsite.app.study.historyimport;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Judges by its cells whether a column could say which problems are solved. If in doubt, it could: a needless question
/// is better than a problem that counts as solved by mistake.
///
/// @param header empty if the table has none
/// @param cells those that aren't empty
/// @param hasBlanks whether any problem has nothing in this column
record ColumnMarks(ProblemIndex index, String header, List<String> cells, boolean hasBlanks) {
    private static final int KINDS_MAX = 3;
    private static final int SAMPLE_CELLS = 100;
    private static final Pattern SHORT = Pattern.compile("\\S{1,20}( \\S{1,20}){0,2}");
    private static final Pattern AMOUNT = Pattern.compile("(?i)\\d[\\d.,:]* ?(%|m|mins?|minutes|h|hrs?|hours?)?");
    private static final Pattern ZERO = Pattern.compile("0[0.,:]*\\D*");

    private static final Pattern ABOUT_PROBLEM = Pattern.compile("(?i).*\\b(topics?|patterns?|category|tags?|company"
            + "|companies|language|freq\\w*|acceptance|source|platform|week|day|related|similar|description)\\b.*");
    private static final Pattern ABOUT_SOLUTION = Pattern.compile("(?i).*\\b(complexity|hints?)\\b.*");
    private static final Pattern FREE_TEXT =
            Pattern.compile("(?i).*\\b(notes?|comments?|remarks?|approach|idea|insight|takeaway)s?\\b.*");
    private static final Pattern DURATION = Pattern.compile("(?i).*\\b(time|mins?|minutes|duration)\\b.*");

    /// Whether the cells themselves talk about solving, as `Pass` and `Fail` do, and `yes` and `no` don't.
    boolean speakOfSolving() {
        return most(ListWords::speaksOfSolving);
    }

    /// Whether most cells are marks that Onsite knows, whatever they say yes or no to.
    boolean areKnownMarks() {
        return most(ListWords::isMark);
    }

    boolean mayBeStatus() {
        if (ABOUT_SOLUTION.matcher(words()).matches()) {
            return false; // O(1) and O(n) look like yes and no
        }
        if (areKnownMarks() || most(cell -> cell.codePoints().noneMatch(Character::isLetterOrDigit))) {
            return true;
        }
        if (cells.isEmpty()
                || RowDetails.namesFrequency(header)
                || ABOUT_PROBLEM.matcher(words()).matches()
                || most(this::describesProblem)) {
            return false;
        }
        if (most(AMOUNT.asMatchPredicate())) {
            boolean isDuration = DURATION.matcher(words()).matches();
            boolean hasGaps = hasBlanks
                    || cells.stream()
                            .anyMatch(AMOUNT.asMatchPredicate().negate().or(ZERO.asMatchPredicate()));
            return hasGaps || (!isDuration && hasFewKinds());
        }
        if (FREE_TEXT.matcher(words()).matches()) {
            return repeatsFewKinds();
        }
        boolean areDatesOrLinks = HistoryColumn.DATE.holdsMost(cells) || HistoryColumn.LINK.holdsMost(cells);
        return hasBlanks || (!areDatesOrLinks && (hasFewKinds() || repeatsFewKinds()));
    }

    /// The header, also if it's written as `time_taken` or `TimeTaken`, or has several lines.
    private String words() {
        return header.replaceAll("[_\\s]|(?<=[a-z])(?=[A-Z])", " ");
    }

    private boolean describesProblem(String cell) {
        return index.isTopic(cell.split(",", 2)[0])
                || index.isListName(cell)
                || index.listed(cell).isPresent()
                || HistoryColumn.DIFFICULTY.holds(cell)
                || cell.matches("[EMH]")
                || ListWords.isLanguage(cell);
    }

    private boolean most(Predicate<String> test) {
        List<String> sample = cells.subList(0, Math.min(cells.size(), SAMPLE_CELLS));
        return !sample.isEmpty() && 2 * sample.stream().filter(test).count() >= sample.size();
    }

    private Map<String, Long> counts() {
        return cells.stream()
                .collect(Collectors.groupingBy(cell -> cell.toLowerCase(Locale.ROOT), Collectors.counting()));
    }

    /// A short table may not repeat any of its marks.
    private boolean hasFewKinds() {
        int kinds = counts().size();
        int kindsMax = kinds < cells.size() ? 2 * KINDS_MAX : KINDS_MAX;
        return kinds <= kindsMax && cells.stream().allMatch(SHORT.asMatchPredicate());
    }

    private boolean repeatsFewKinds() {
        long repeated = counts().values().stream()
                .filter(count -> count > 1)
                .sorted(Comparator.reverseOrder())
                .limit(KINDS_MAX)
                .reduce(0L, Long::sum);
        return 2 * repeated >= cells.size();
    }
}
