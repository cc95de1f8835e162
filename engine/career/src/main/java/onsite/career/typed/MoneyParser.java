package onsite.career.typed;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.career.typed.ParseResult.Choice;

/// Parses money: a number with an optional currency and an optional period such as `/yr`.
final class MoneyParser {
    enum Kind {
        TOTAL,
        LARGE,
        YEARLY,
        SALARY,
        PRICE
    }

    private static final BigDecimal THOUSAND = BigDecimal.valueOf(1000);
    private static final Pattern FILLER =
            Pattern.compile("(?i)^(?:~|≈|about |approx\\.? |ca\\. )|[.,][-–](?![0-9])| (?:gross|brutto)\\b");
    private static final Pattern PERIOD =
            Pattern.compile("(?i)(?: ?/ ?| per | an? | ?(?=p\\.?a\\.?$)| (?=annually|yearly|monthly|hourly))"
                    + "(?:(y|yr|year|yearly|annum|annually|p\\.?a)|(mo|month|monthly)"
                    + "|(h|hr|hour|hourly|day|wk|week)|(share|sh))\\.?$");
    private static final Pattern AROUND = Pattern.compile("([^0-9]*?) ?([.,]?[0-9].*)");

    private final String text;
    private final Optional<Currency> known;
    private final Kind kind;

    private MoneyParser(String text, Optional<Currency> known, Kind kind) {
        this.text = text;
        this.known = known;
        this.kind = kind;
    }

    static ParseResult<ParsedAmount> read(String text, Optional<Currency> known, Kind kind) {
        return new MoneyParser(text, known, kind).read();
    }

    private ParseResult<ParsedAmount> read() {
        String rest = FILLER.matcher(text).replaceAll("").strip();
        Matcher period = PERIOD.matcher(rest);
        if (!period.find()) {
            return amount(rest).then(this::plausible);
        }
        boolean isYearly = kind == Kind.YEARLY || kind == Kind.SALARY;
        ParseResult<ParsedAmount> amount = amount(rest.substring(0, period.start()));
        if (period.group(isYearly ? 1 : 4) != null && (isYearly || kind == Kind.PRICE)) {
            return amount.then(this::plausible);
        }
        if (!isYearly) {
            return ParseResult.refuse(InputParser.quoted(text)
                    + " is a rate. Enter "
                    + (kind == Kind.PRICE ? "the price of one share." : "the total."));
        }
        if (period.group(2) != null && amount instanceof ParseResult.Value<ParsedAmount>(ParsedAmount month)) {
            BigDecimal year = month.number().multiply(BigDecimal.valueOf(12));
            return ParseResult.ask(text + " is monthly. Are there 12 payments a year?", choice(year, month.currency()));
        }
        return ParseResult.refuse(InputParser.quoted(text)
                + " isn't per year. Multiply it by the hours, days or months you're paid"
                + " for: 40 hours a week is 2,080 a year.");
    }

    private ParseResult<ParsedAmount> amount(String written) {
        Matcher around = AROUND.matcher(written.replaceFirst("(?i)^rs\\. ?", "Rs "));
        if (!around.matches()) {
            return notANumber();
        }
        List<String> signs = new ArrayList<>();
        if (!around.group(1).isEmpty()) {
            String before = around.group(1);
            signs.addAll(
                    CurrencyParser.isSign(before)
                            ? List.of(before)
                            : List.of(before.split(" |(?<=[A-Za-z]{3})(?=\\p{Sc})", -1)));
        }
        String rest = around.group(2);
        // Take the longest numeric prefix: "5" in "5 kr", and "85k" in "85kEUR".
        for (int end = rest.length(); end > 0; end--) {
            Optional<ParsedNumber> numeral =
                    ParsedNumber.of(rest.substring(0, end).strip());
            String after = rest.substring(end).strip();
            if (numeral.isPresent() && (after.isEmpty() || CurrencyParser.isSign(after))) {
                if (!after.isEmpty()) {
                    signs.add(after);
                }
                if (signs.isEmpty()
                        && (numeral.get().zeros() == 5 || numeral.get().zeros() == 7)) {
                    signs.add("rupees");
                }
                return signs.stream().allMatch(CurrencyParser::isSign)
                        ? currency(signs, rest.substring(0, end).strip())
                                .then(currency -> number(numeral.get(), currency))
                        : notANumber();
            }
        }
        return notANumber();
    }

    /// A currency code disambiguates a symbol, as in `$120k CAD`.
    private ParseResult<Optional<Currency>> currency(List<String> signs, String number) {
        Optional<Currency> code = signs.stream()
                .filter(sign -> sign.matches("[A-Za-z]{3}"))
                .flatMap(sign -> CurrencyParser.read(sign).found().stream())
                .findFirst();
        Optional<Currency> named = Optional.empty();
        for (String sign : signs) {
            ParseResult<Currency> each = CurrencyParser.read(sign, code.or(() -> known), " " + number);
            if (each.found().isEmpty()) {
                return each.map(Optional::of);
            }
            if (named.isPresent() && !named.equals(each.found())) {
                return ParseResult.refuse(InputParser.quoted(text) + " names two currencies. Keep one.");
            }
            named = each.found();
        }
        return ParseResult.of(named);
    }

    private ParseResult<ParsedAmount> number(ParsedNumber numeral, Optional<Currency> currency) {
        boolean dots = currency.or(() -> known)
                .filter(CurrencyParser::hasDotsForThousands)
                .isPresent();
        Optional<BigDecimal> number = numeral.clear();
        if (!numeral.mark().isEmpty() && numeral.zeros() == 0) {
            if (kind == Kind.PRICE) {
                boolean isUnclear = dots || (numeral.mark().equals(",") && currency.isEmpty());
                number = isUnclear ? Optional.empty() : number.or(() -> Optional.of(numeral.decimal()));
            } else if (dots) {
                number = Optional.of(numeral.grouped());
            }
        }
        if (number.isPresent()) {
            return number.get().compareTo(ParsedNumber.MAX) > 0
                    ? ParseResult.refuse(InputParser.quoted(text) + " is too large. Check the zeros.")
                    : ParseResult.of(new ParsedAmount(number.get(), currency));
        }
        Choice large = choice(numeral.grouped(), currency);
        Choice small = kind == Kind.LARGE ? cents(numeral.decimal(), currency) : choice(numeral.decimal(), currency);
        return kind == Kind.SALARY && numeral.decimal().compareTo(THOUSAND) < 0
                ? ParseResult.ask("Does " + text + " mean " + large.label() + "?", large)
                : ParseResult.ask("Does %s mean %s or %s?".formatted(text, large.label(), small.label()), large, small);
    }

    private ParseResult<ParsedAmount> plausible(ParsedAmount amount) {
        BigDecimal number = amount.number();
        boolean isSmall = number.signum() > 0 && number.compareTo(THOUSAND) < 0;
        Choice thousands = choice(number.multiply(THOUSAND), amount.currency());
        if (isSmall && kind == Kind.LARGE && !text.matches(".*[.,][0-9]{2}(?![0-9]).*")) {
            return ParseResult.ask(
                    "Does " + text + " mean " + thousands.label() + "?", thousands, cents(number, amount.currency()));
        }
        // With cents and a period, it's neither thousands nor an hourly wage.
        if (!isSmall || kind != Kind.SALARY || text.matches(".*[.,][0-9]{2} a year")) {
            return ParseResult.of(amount);
        }
        String small = text + " is too small for a year's pay.";
        return number.compareTo(BigDecimal.ONE) < 0
                ? ParseResult.refuse(small + " Enter an amount such as 185,000.")
                : ParseResult.ask(small + " Do you mean " + thousands.label() + "?", thousands);
    }

    private Choice choice(BigDecimal number, Optional<Currency> currency) {
        String code = currency.map(each -> each + " ").orElse("");
        String written = ParsedNumber.written(number);
        return new Choice(code + written, code + (kind == Kind.PRICE ? written.replace(",", "") : written));
    }

    /// Formats the amount with cents, which the parser takes to mean that it isn't in thousands.
    private static Choice cents(BigDecimal number, Optional<Currency> currency) {
        return Choice.of(currency.map(each -> each + " ").orElse("")
                + number.setScale(2, RoundingMode.HALF_UP).toPlainString());
    }

    private ParseResult<ParsedAmount> notANumber() {
        return ParseResult.refuse(
                text.endsWith("%")
                        ? InputParser.quoted(text) + " is a percentage. Enter an amount of money."
                        : ParsedNumber.whyNot(text, kind == Kind.PRICE ? "12.50" : "185,000 or 185K"));
    }
}
