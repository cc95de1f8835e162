package onsite.career.typed;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.Currency;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The entry point for parsing values that users type. No method throws, whatever the text.
///
/// The methods for money take the currency that the rest of the form or file has named, if any, to disambiguate `$` and
/// `85.000`. The result has a currency only if the text itself names one.
public final class InputParser {
    private static final Pattern RANGE =
            Pattern.compile("(.*?[0-9].*?) ?(?:[-–—]| to ) ?([^0-9]*[0-9][0-9.,' ]*([kKmM]\\b)?.*)");

    private InputParser() {}

    /// A one-time amount or a total: `185k`, `$1.2m`, `185 000`, `85.000,00 €`.
    public static ParseResult<ParsedAmount> money(String text, Optional<Currency> known) {
        return MoneyParser.read(tidy(text), known, MoneyParser.Kind.TOTAL);
    }

    /// A grant or a sign-on bonus, where `50` probably means 50,000. `50.00` doesn't ask.
    public static ParseResult<ParsedAmount> largeSum(String text, Optional<Currency> known) {
        return MoneyParser.read(tidy(text), known, MoneyParser.Kind.LARGE);
    }

    /// `15`, `15%`, or an amount per year such as `$20,000` or `20k`.
    public static ParseResult<ParsedBonus> bonus(String text, Optional<Currency> known) {
        ParseResult<ParsedAmount> amount = yearly(text, known);
        boolean isAmount = amount.found()
                .map(each -> each.currency().isPresent() || each.number().longValue() >= 1000)
                .orElse(amount instanceof ParseResult.Question);
        return isAmount
                ? amount.map(ParsedBonus.Fixed::new)
                : percent(text)
                        .then(percent -> percent.compareTo(BigDecimal.valueOf(200)) <= 0
                                ? ParseResult.of(new ParsedBonus.Percent(percent))
                                : ParseResult.refuse(quoted(tidy(text))
                                        + " is over 200% of the base. Enter a"
                                        + " percentage such as 15, or an amount"
                                        + " such as 20K."));
    }

    /// Splits a range such as `195K-210K` or `$195 to 210k` into its two bounds, unparsed. Any other text comes
    /// back as a single element.
    public static List<String> ends(String text) {
        Matcher range = RANGE.matcher(tidy(text));
        if (!range.matches()) {
            return List.of(text);
        }
        String unit = range.group(3) == null ? "" : range.group(3);
        return List.of(
                range.group(1) + (range.group(1).matches("[^0-9]*[0-9]{1,3}([.,][0-9]{1,2})?") ? unit : ""),
                range.group(2));
    }

    /// The name for a greeting: `Maya` for `Dr. Maya Chen` and for `Chen, Maya`. Empty if the text names no person.
    public static String firstName(String text) {
        return FirstNameParser.first(tidy(text));
    }

    /// An amount per year, which may also say so: `$185,000/yr`, `12 LPA`.
    public static ParseResult<ParsedAmount> yearly(String text, Optional<Currency> known) {
        return MoneyParser.read(tidy(text), known, MoneyParser.Kind.YEARLY);
    }

    /// An amount per year that is large enough to be somebody's pay. `900.00 a year` doesn't ask.
    public static ParseResult<ParsedAmount> salary(String text, Optional<Currency> known) {
        return MoneyParser.read(tidy(text), known, MoneyParser.Kind.SALARY);
    }

    /// The price of a share or an exchange rate, where `12.125` has three decimals.
    public static ParseResult<ParsedAmount> price(String text, Optional<Currency> known) {
        return MoneyParser.read(tidy(text), known, MoneyParser.Kind.PRICE);
    }

    /// `EUR`, `eur`, `€` or `euros`.
    public static ParseResult<Currency> currency(String text) {
        return CurrencyParser.read(tidy(text));
    }

    /// A non-negative integer: `10,000`, `10k`.
    public static ParseResult<Long> count(String text) {
        return CountParser.count(tidy(text));
    }

    /// An integer between `min` and `max`, inclusive.
    public static ParseResult<Integer> count(String text, int min, int max) {
        return count(text)
                .then(count -> count >= min && count <= max
                        ? ParseResult.of(count.intValue())
                        : ParseResult.refuse(
                                "%s is out of range. Enter a number from %s to %s.".formatted(tidy(text), min, max)));
    }

    /// 15 for `15` or `15 %`. Asks about `0.15`.
    public static ParseResult<BigDecimal> percent(String text) {
        return CountParser.percent(tidy(text));
    }

    /// A plain number such as `1.5`, `1,5` or `3x`.
    public static ParseResult<BigDecimal> factor(String text) {
        return CountParser.factor(tidy(text));
    }

    /// A date that is usually in the future, so `Mar 12` and `Friday` mean the next occurrence.
    public static ParseResult<LocalDate> date(String text, LocalDate today) {
        return new DateParser(tidy(text), today, true).read();
    }

    /// A date that is usually in the past, so `Mar 12` and `Friday` mean the most recent occurrence. A full date
    /// may still be in the future.
    public static ParseResult<LocalDate> pastDate(String text, LocalDate today) {
        return new DateParser(tidy(text), today, false).read();
    }

    /// `2pm`, `14:30`, `14.30`. Asks about `2:30`.
    public static ParseResult<LocalTime> time(String text) {
        return TimeParser.time(tidy(text));
    }

    /// Whole minutes: `45`, `1h 30`, `1.5 h`, `1:30`.
    ///
    /// @param unit of a number that has none: minutes or hours
    public static ParseResult<Duration> duration(String text, ChronoUnit unit) {
        return TimeParser.duration(tidy(text), unit);
    }

    /// `12`, `6 months` or `1 year`.
    public static ParseResult<Integer> months(String text) {
        return TimeParser.months(tidy(text));
    }

    /// Text pasted from a letter or a spreadsheet has invisible characters and many kinds of
    /// spaces.
    private static String tidy(String text) {
        String tidy = text.replaceAll("\\p{Cf}", "")
                .replaceAll("[\\s\\p{Z}]+", " ")
                .replaceFirst("[ ,;]+$", "")
                .strip();
        return tidy.length() > 80 ? tidy.substring(0, 80) + "…" : tidy;
    }

    static String quoted(String text) {
        return text.isEmpty() ? "An empty value" : "\"" + text + "\"";
    }
}
