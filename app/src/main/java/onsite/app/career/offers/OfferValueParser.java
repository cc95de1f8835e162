package onsite.app.career.offers;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import onsite.career.offer.Money;
import onsite.career.typed.InputParser;
import onsite.career.typed.ParseResult;
import onsite.career.typed.ParsedAmount;
import onsite.career.typed.ParsedBonus;
import onsite.catalog.yaml.YamlBinder;
import onsite.catalog.yaml.YamlFile;
import onsite.catalog.yaml.YamlValue;

/// Parses the numbers of one offer with [InputParser], in that offer's currency. A [YamlBinder] picks the parser by
/// type, so each kind of number has its own type.
final class OfferValueParser {
    enum Source {
        FILE,
        /// Also asks whether a grant of `280` means 280,000, since answering takes only a click.
        FORM
    }

    record Salary(Money money) {}

    record Yearly(Money money) {}

    record Price(BigDecimal number) {}

    record Percent(BigDecimal number) {}

    record Factor(BigDecimal number) {}

    record Months(int count) {}

    /// One of the two is zero.
    record Target(BigDecimal percent, Money fixed) {}

    /// @param about the ambiguous text
    record Asked(String about, ParseResult.Question<?> question) {}

    private final Source source;
    private final Optional<Currency> known;
    private final Map<String, Asked> questions = new HashMap<>();

    /// @param text of the file, which names its currency by its key or in the base
    OfferValueParser(String text, Source source) {
        Map<String, YamlValue> keys =
                YamlFile.read(text, "", List.of(), (_, _) -> {}).orElse(Map.of());
        Function<String, Optional<String>> value =
                key -> Optional.ofNullable(keys.get(key)).flatMap(YamlValue::emptiableText);
        this.source = source;
        this.known = value.apply("currency")
                .flatMap(code -> InputParser.currency(code).found())
                .or(() -> value.apply("base")
                        .flatMap(base ->
                                InputParser.yearly(base, Optional.empty()).found())
                        .flatMap(ParsedAmount::currency));
    }

    Currency currency() {
        return known.orElse(Currency.getInstance("USD"));
    }

    /// The clarifying question behind an error message, if any.
    Optional<Asked> asked(String sentence) {
        return Optional.ofNullable(questions.get(sentence));
    }

    YamlBinder registerParsers(YamlBinder binder) {
        return binder.parser(Salary.class, text -> new Salary(money(text, InputParser.salary(text, known))))
                .parser(Yearly.class, text -> new Yearly(money(text, InputParser.yearly(text, known))))
                .parser(Money.class, this::total)
                .parser(Price.class, text -> new Price(value(text, inCurrency(InputParser.price(text, known)))))
                .parser(Percent.class, text -> new Percent(value(text, InputParser.percent(text))))
                .parser(Factor.class, text -> new Factor(value(text, InputParser.factor(text))))
                .parser(
                        Long.class,
                        text -> value(text, InputParser.count(text).map(BigDecimal::valueOf))
                                .longValue())
                .parser(
                        Months.class,
                        text -> new Months(value(text, InputParser.months(text).map(BigDecimal::valueOf))
                                .intValue()))
                .parser(Target.class, this::bonus)
                .parser(Currency.class, text -> value(text, InputParser.currency(text)));
    }

    private Money total(String text) {
        return money(text, source == Source.FORM ? InputParser.largeSum(text, known) : InputParser.money(text, known));
    }

    private Target bonus(String text) {
        Function<BigDecimal, Target> percent = number -> new Target(number, Money.ZERO);
        ParseResult<Target> reading = InputParser.bonus(text, known).then(bonus -> switch (bonus) {
            case ParsedBonus.Percent each -> ParseResult.of(percent.apply(each.percent()));
            case ParsedBonus.Fixed each ->
                each.amount().in(currency()).map(fixed -> new Target(BigDecimal.ZERO, Money.of(fixed)));
        });
        return value(text, reading);
    }

    private ParseResult<BigDecimal> inCurrency(ParseResult<ParsedAmount> reading) {
        return reading.then(amount -> amount.in(currency()));
    }

    private Money money(String text, ParseResult<ParsedAmount> reading) {
        return Money.of(value(text, inCurrency(reading)));
    }

    private <T> T value(String text, ParseResult<T> reading) {
        Optional<T> value = reading.found();
        String problem = reading.problem().replaceFirst("\\.$", "");
        // In a file, a comma in the suggested number could end the value.
        int fix = reading instanceof ParseResult.Question ? problem.lastIndexOf(" Write ") : problem.length();
        String sentence = problem.substring(0, fix) + problem.substring(fix).replace(",", "");
        if (reading instanceof ParseResult.Question<T> question) {
            questions.put(sentence, new Asked(text, question));
        }
        return value.orElseThrow(() -> new IllegalArgumentException(sentence));
    }
}
