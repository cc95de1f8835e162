package onsite.app.platform.text;

import java.time.LocalDate;
import java.time.Month;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.career.typed.InputParser;
import onsite.career.typed.ParseResult;
import onsite.career.typed.ParseResult.Choice;
import onsite.catalog.text.ErrorText;
import onsite.exercise.KebabCaseEnum;

/// Parses an imported table's dates, using unambiguous ones to infer the day/month order.
///
/// @param order empty if undetermined
public record ImportDateParser(Optional<Order> order, LocalDate today) {
    private static final Pattern NUMERIC = Pattern.compile("([0-9]{1,2})[/-]([0-9]{1,2})(?:[/-]([0-9]{4}|[0-9]{2}))?");
    private static final Pattern STAMP = Pattern.compile("(?i)(.{3,40}?)(?:T|,? (?:at )?)"
            + "([0-9]{1,2}(?::[0-9]{2}(?::[0-9.]{2,12})?(?: ?[ap]m)?| ?[ap]m))"
            + " ?(\\(?(?:z|utc|[a-z]{1,3}t)?(?:[-+][0-9:]{1,5})?\\)?)(?: → .*)?");
    private static final Pattern RELATIVE = Pattern.compile("(?i)[^0-9]*|.*\\b(day|week|month)s?\\b.*");

    /// A date without a year that resolves to more than this many months ahead may be in the past.
    private static final int AHEAD_MONTHS = 9;

    /// How to read `03/12/2027`.
    public enum Order implements KebabCaseEnum {
        MDY,
        DMY
    }

    /// A date with the time that trackers add to it.
    ///
    /// @param time empty if there is none, or if it's midnight
    public record Stamp(String day, String time, boolean hasZone) {
        public static Stamp of(String cell) {
            String text = cell.replaceAll("\\p{Z}", " ");
            Matcher parts = STAMP.matcher(text);
            if (!parts.matches()) {
                return new Stamp(text.replaceFirst(" → .*", ""), "", false);
            }
            String time = parts.group(2).matches("[0:.]+") ? "" : parts.group(2);
            return new Stamp(
                    parts.group(1), time, !time.isEmpty() && !parts.group(3).isEmpty());
        }
    }

    private static List<MatchResult> numeric(List<String> cells) {
        return cells.stream()
                .map(cell -> NUMERIC.matcher(Stamp.of(cell).day()))
                .filter(Matcher::matches)
                .map(Matcher::toMatchResult)
                .toList();
    }

    private static int number(MatchResult date, int group) {
        return Integer.parseInt(date.group(group));
    }

    /// Infers the order from the unambiguous dates; empty unless they agree.
    public static Optional<Order> order(List<String> cells) {
        List<MatchResult> dates = numeric(cells);
        boolean dayFirst = dates.stream().anyMatch(date -> number(date, 1) > 12);
        boolean monthFirst = dates.stream().anyMatch(date -> number(date, 2) > 12);
        return dayFirst != monthFirst ? Optional.of(dayFirst ? Order.DMY : Order.MDY) : Optional.empty();
    }

    /// The first date whose meaning depends on the order.
    public static Optional<String> ambiguous(List<String> cells) {
        return numeric(cells).stream()
                .filter(date -> number(date, 1) != number(date, 2))
                .filter(date -> Math.max(number(date, 1), number(date, 2)) <= 12)
                .map(MatchResult::group)
                .findFirst();
    }

    /// Drops the time, and rewrites the date in an unambiguous format.
    public String day(String cell) {
        String day = Stamp.of(cell).day();
        Matcher parts = NUMERIC.matcher(day);
        if (order.isEmpty() || !parts.matches()) {
            return day;
        }
        int group = order.get() == Order.MDY ? 1 : 2;
        int month = number(parts, group);
        int ofMonth = number(parts, 3 - group);
        if (month < 1 || month > 12) {
            return day;
        }
        String year = parts.group(3);
        return year == null
                ? Month.of(month).name().toLowerCase(Locale.ROOT) + " " + ofMonth
                : String.format(Locale.ROOT, "%s%s-%02d-%02d", year.length() == 2 ? "20" : "", year, month, ofMonth);
    }

    /// Parses a date relative to the application date: `Dec 10` is the first December 10 from then on.
    public ParseResult<LocalDate> after(LocalDate applied, String day) {
        if (RELATIVE.matcher(day).matches()) {
            return InputParser.date(day, today);
        }
        return InputParser.date(day, applied).then(date -> {
            LocalDate before = date.minusYears(1);
            return date.isAfter(applied.plusMonths(AHEAD_MONTHS))
                            && InputParser.pastDate(day, applied).found().equals(Optional.of(before))
                    ? ParseResult.ask(
                            "Which year is " + ErrorText.quoted(day) + " in?",
                            Choice.of(before.toString()),
                            Choice.of(date.toString()))
                    : ParseResult.of(date);
        });
    }
}
