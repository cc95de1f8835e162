package onsite.career.typed;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.career.typed.ParseResult.Choice;

/// Parses dates.
///
/// @param isAhead whether a date without a year is today or later, rather than today or earlier
record DateParser(String text, LocalDate today, boolean isAhead) {
    private static final DateTimeFormatter FULL = DateTimeFormatter.ofPattern("EEEE, MMMM d, uuuu", Locale.US);
    private static final String YEAR = "([0-9]{4}|[0-9]{2})";
    private static final String DAY = "([0-9]{1,2})(?:st|nd|rd|th)?";
    private static final Pattern YEAR_FIRST =
            Pattern.compile("([0-9]{4})[-/.]([0-9]{1,2})[-/.]([0-9]{1,2})(?:[t ]00:00(?::00)?)?");
    private static final Pattern NUMBERS = Pattern.compile("([0-9]{1,2})([-/.]) ?([0-9]{1,2})(?:\\2 ?" + YEAR + "?)?");
    private static final Pattern MONTH_FIRST =
            Pattern.compile("([a-z]{3,9})\\.?[ -]?" + DAY + "(?:(?:, ?|[ -])" + YEAR + ")?");
    private static final Pattern DAY_FIRST =
            Pattern.compile(DAY + "\\.?[ -]?(?:of )?([a-zä]{3,9})\\.?(?:,?[ -]" + YEAR + ")?");
    private static final Pattern WEEKDAY = Pattern.compile("(?:(next|last|this|on) )?([a-z]{3,9})\\.?(?:,? (.+))?");
    private static final Pattern RELATIVE = Pattern.compile("(in )?([0-9]{1,3}|an?) (day|week|month)s?( ago)?");

    /// A date without a year that is up to this many days on the unexpected side of today is ambiguous.
    private static final int NEAR_DAYS = 14;

    /// A past date probably has the wrong year if adding a year puts it within this many months from today.
    private static final int SLIP_MONTHS = 3;

    /// The German months that don't begin like the English ones.
    private static final Map<String, String> MONTHS = Map.of(
            "mär",
            "mar",
            "märz",
            "mar",
            "mrz",
            "mar",
            "mai",
            "may",
            "juni",
            "jun",
            "juli",
            "jul",
            "okt",
            "oct",
            "oktober",
            "oct",
            "dez",
            "dec",
            "dezember",
            "dec");

    ParseResult<LocalDate> read() {
        String lower = text.toLowerCase(Locale.ROOT);
        int near = Stream.of("yesterday", "today", "tomorrow").toList().indexOf(lower);
        if (near >= 0) {
            return ParseResult.of(today.plusDays(near - 1));
        }
        Matcher relative = RELATIVE.matcher(lower);
        if (relative.matches() && (relative.group(1) == null) != (relative.group(4) == null)) {
            int count = relative.group(2).startsWith("a") ? 1 : Integer.parseInt(relative.group(2));
            var unit = ChronoUnit.valueOf(relative.group(3).toUpperCase(Locale.ROOT) + "S");
            return ParseResult.of(today.plus(relative.group(1) == null ? -count : count, unit));
        }
        Matcher words = WEEKDAY.matcher(lower);
        Optional<DayOfWeek> weekday = words.matches() ? named(DayOfWeek.values(), words.group(2)) : Optional.empty();
        if (weekday.isEmpty()) {
            return calendar(lower);
        }
        if (words.group(3) == null) {
            return weekday(weekday.get(), words.group(1) == null ? "" : words.group(1));
        }
        return calendar(words.group(3))
                .then(date -> date.getDayOfWeek() == weekday.get()
                        ? ParseResult.of(date)
                        : ParseResult.ask(
                                "The weekday in " + text + " doesn't match the date. Is this the day?", choice(date)));
    }

    private ParseResult<LocalDate> weekday(DayOfWeek day, String word) {
        LocalDate next = today.with(TemporalAdjusters.next(day));
        LocalDate last = today.with(TemporalAdjusters.previous(day));
        return switch (word) {
            case "last" -> ParseResult.of(last);
            case "next" -> either(next, next.plusWeeks(1));
            default -> {
                LocalDate nearest = isAhead ? next : last;
                yield today.getDayOfWeek() == day ? either(today, nearest) : ParseResult.of(nearest);
            }
        };
    }

    private ParseResult<LocalDate> calendar(String date) {
        Matcher parts = YEAR_FIRST.matcher(date);
        if (parts.matches()) {
            return date(part(parts, 1), number(parts, 2), number(parts, 3));
        }
        return yearLast(date).then(this::checkYear);
    }

    /// Around New Year, people write the old year for a day in the new one.
    private ParseResult<LocalDate> checkYear(LocalDate date) {
        LocalDate later = date.plusYears(1);
        return isAhead && !later.isBefore(today) && later.isBefore(today.plusMonths(SLIP_MONTHS))
                ? ParseResult.ask(
                        "%s is almost a year ago. Which day do you mean?".formatted(text), choice(later), choice(date))
                : ParseResult.of(date);
    }

    private ParseResult<LocalDate> yearLast(String date) {
        Matcher parts = NUMBERS.matcher(date);
        if (parts.matches()) {
            int first = number(parts, 1);
            int second = number(parts, 3);
            ParseResult<LocalDate> dayFirst = date(part(parts, 4), second, first);
            ParseResult<LocalDate> monthFirst = date(part(parts, 4), first, second);
            // A date with two dots, like 12.03.2027 or 12.03., has the day first.
            boolean hasDots = date.matches(".*\\..*\\..*");
            if (second > 12 && first <= 12) {
                return monthFirst;
            }
            if (first > 12 || first == second || hasDots) {
                return dayFirst;
            }
            return likeliest(monthFirst)
                    .flatMap(one -> likeliest(dayFirst).map(other -> either(one, other)))
                    .orElse(dayFirst);
        }
        Matcher monthFirst = MONTH_FIRST.matcher(date);
        Matcher dayFirst = DAY_FIRST.matcher(date);
        if (monthFirst.matches() || dayFirst.matches()) {
            boolean startsWithMonth = monthFirst.matches();
            parts = startsWithMonth ? monthFirst : dayFirst;
            String name = part(parts, startsWithMonth ? 1 : 2);
            Optional<Month> month = named(Month.values(), MONTHS.getOrDefault(name, name));
            if (month.isPresent()) {
                return date(part(parts, 3), month.get().getValue(), number(parts, startsWithMonth ? 2 : 1));
            }
        }
        return refuse("isn't a date");
    }

    /// @param year empty if it was left out
    private ParseResult<LocalDate> date(String year, int month, int day) {
        if (month < 1 || month > 12 || day < 1 || day > Month.of(month).maxLength()) {
            return refuse("isn't on the calendar");
        }
        if (!year.isEmpty()) {
            int full = Integer.parseInt(year) + (year.length() == 2 ? 2000 : 0);
            if (full < 2000 || full >= 2200) {
                return refuse("is in the year " + full);
            }
            return YearMonth.of(full, month).isValidDay(day)
                    ? ParseResult.of(LocalDate.of(full, month, day))
                    : refuse("isn't on the calendar");
        }
        Optional<LocalDate> missed = Optional.empty();
        for (int years = -1; years <= 1; years++) {
            var in = YearMonth.of(today.getYear() + (isAhead ? years : -years), month);
            if (in.isValidDay(day)) {
                LocalDate date = in.atDay(day);
                long ahead = ChronoUnit.DAYS.between(today, date) * (isAhead ? 1 : -1);
                if (ahead >= 0) {
                    return missed.map(near -> either(near, date)).orElse(ParseResult.of(date));
                }
                missed = ahead >= -NEAR_DAYS ? Optional.of(date) : Optional.empty();
            }
        }
        return refuse("needs a year");
    }

    private static Optional<LocalDate> likeliest(ParseResult<LocalDate> reading) {
        return reading instanceof ParseResult.Question<LocalDate> question
                ? Optional.of(LocalDate.parse(question.choices().getFirst().text()))
                : reading.found();
    }

    private ParseResult<LocalDate> either(LocalDate one, LocalDate other) {
        return ParseResult.ask(
                "Does “%s” mean %s, or %s?".formatted(text, FULL.format(one), FULL.format(other)),
                choice(one),
                choice(other));
    }

    private static Choice choice(LocalDate date) {
        return new Choice(FULL.format(date), date.toString());
    }

    private ParseResult<LocalDate> refuse(String cause) {
        return ParseResult.refuse("%s %s. Enter a date such as Mar 12 or %s-03-12."
                .formatted(InputParser.quoted(text), cause, today.getYear()));
    }

    private static <T extends Enum<T>> Optional<T> named(T[] all, String start) {
        return Stream.of(all)
                .filter(each -> each.name().startsWith(start.toUpperCase(Locale.ROOT)))
                .findFirst();
    }

    private static String part(Matcher parts, int group) {
        return parts.group(group) == null ? "" : parts.group(group);
    }

    private static int number(Matcher parts, int group) {
        return Integer.parseInt(parts.group(group));
    }
}
