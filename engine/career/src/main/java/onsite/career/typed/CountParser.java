package onsite.career.typed;

import java.math.BigDecimal;
import java.util.Optional;
import onsite.career.typed.ParseResult.Choice;

/// Parses counts, percentages and factors.
final class CountParser {
    private static final BigDecimal PERCENT_MAX = BigDecimal.valueOf(1000);

    private CountParser() {}

    static ParseResult<Long> count(String text) {
        Optional<ParsedNumber> read = ParsedNumber.of(text.replaceFirst("(?i) (shares|options|rsus|units)$", ""));
        if (read.isEmpty()) {
            return ParseResult.refuse(
                    isMoney(text)
                            ? InputParser.quoted(text) + " is an amount of money. Enter how many."
                            : ParsedNumber.whyNot(text, "10 or 10,000"));
        }
        ParsedNumber numeral = read.get();
        BigDecimal number = numeral.clear().orElse(numeral.grouped());
        if (number.compareTo(ParsedNumber.MAX) > 0) {
            return ParseResult.refuse(InputParser.quoted(text) + " is too large. Check the zeros.");
        }
        if (numeral.clear().isEmpty()) {
            String large = ParsedNumber.written(numeral.grouped());
            String small = ParsedNumber.written(numeral.decimal());
            return isWhole(numeral.decimal())
                    ? ParseResult.ask(
                            "Does %s mean %s or %s?".formatted(text, large, small), Choice.of(large), Choice.of(small))
                    : ParseResult.ask("Does %s mean %s?".formatted(text, large), Choice.of(large));
        }
        return isWhole(number)
                ? ParseResult.of(number.longValueExact())
                : ParseResult.refuse(InputParser.quoted(text) + " isn't a whole number. Round it.");
    }

    static ParseResult<BigDecimal> percent(String text) {
        String digits = text.replaceFirst("(?i) ?(%|percent|pct)$|^% ?", "");
        Optional<ParsedNumber> numeral = ParsedNumber.of(digits);
        boolean hasSign = !digits.equals(text);
        if (numeral.isEmpty() && !isMoney(text)) {
            return ParseResult.refuse(ParsedNumber.whyNot(text, "15%"));
        }
        if (numeral.isEmpty()
                || numeral.get().zeros() > 0
                || (hasSign && !digits.endsWith("000")
                                        ? numeral.get().decimal()
                                        : numeral.get().grouped())
                                .compareTo(PERCENT_MAX)
                        >= 0) {
            return ParseResult.refuse(
                    InputParser.quoted(text) + " looks like an amount. Enter a percentage such as 15%.");
        }
        BigDecimal number = numeral.get().decimal();
        if (!hasSign && number.signum() > 0 && number.compareTo(BigDecimal.ONE) < 0) {
            String large = ParsedNumber.written(number.movePointRight(2)) + "%";
            String small = ParsedNumber.written(number) + "%";
            return ParseResult.ask(
                    "Does %s mean %s or %s?".formatted(text, large, small), Choice.of(large), Choice.of(small));
        }
        return ParseResult.of(number);
    }

    static ParseResult<BigDecimal> factor(String text) {
        return ParsedNumber.of(text.replaceFirst(" ?[xX×]$", ""))
                .filter(numeral -> numeral.zeros() == 0)
                .flatMap(numeral -> numeral.mark().equals(",") ? Optional.empty() : Optional.of(numeral.decimal()))
                .map(ParseResult::of)
                .orElseGet(() -> ParseResult.refuse(ParsedNumber.whyNot(text, "1.5")));
    }

    private static boolean isMoney(String text) {
        return !(MoneyParser.read(text, Optional.empty(), MoneyParser.Kind.YEARLY) instanceof ParseResult.Refused);
    }

    static boolean isWhole(BigDecimal number) {
        return number.stripTrailingZeros().scale() <= 0;
    }
}
