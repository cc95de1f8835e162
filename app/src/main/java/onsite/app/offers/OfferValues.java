package onsite.app.offers;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import onsite.career.offer.Money;
import onsite.career.typed.Amount;
import onsite.career.typed.Bonus;
import onsite.career.typed.OldNumbers;
import onsite.career.typed.Reading;
import onsite.career.typed.Typed;
import onsite.catalog.yaml.Binder;
import onsite.catalog.yaml.YamlFile;
import onsite.catalog.yaml.YamlValue;

/// Parses the numbers of one offer with [Typed], in that offer's currency. A [Binder] picks the parser by type, so each
/// kind of number has its own type.
final class OfferValues {
    enum Source {
        FILE,
        /// Also asks whether a grant of `280` means 280,000, since answering takes only a click.
        FORM,
        /// A form that an older version saved: parsed leniently, so that it keeps its meaning.
        OLD_FORM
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
    record Asked(String about, Reading.Question<?> question) {}

    private final Source source;
    private final Optional<Currency> known;
    private final Map<String, Asked> questions = new HashMap<>();

    /// @param text of the file, which names its currency by its key or in the base
    OfferValues(String text, Source source) {
        Map<String, YamlValue> keys =
                YamlFile.read(text, "", List.of(), (_, _) -> {}).orElse(Map.of());
        Function<String, Optional<String>> value =
                key -> Optional.ofNullable(keys.get(key)).flatMap(YamlValue::emptiableText);
        this.source = source;
        this.known = value.apply("currency")
                .flatMap(code -> Typed.currency(code).found())
                .or(() -> value.apply("base")
                        .flatMap(base -> Typed.yearly(base, Optional.empty()).found())
                        .flatMap(Amount::currency));
    }

    Currency currency() {
        return known.orElse(Currency.getInstance("USD"));
    }

    /// The clarifying question behind an error message, if any.
    Optional<Asked> asked(String sentence) {
        return Optional.ofNullable(questions.get(sentence));
    }

    Binder teach(Binder binder) {
        return binder.form(Salary.class, text -> new Salary(money(text, Typed.salary(text, known))))
                .form(Yearly.class, text -> new Yearly(money(text, Typed.yearly(text, known))))
                .form(Money.class, this::total)
                .form(Price.class, text -> new Price(number(text, inCurrency(Typed.price(text, known)))))
                .form(Percent.class, text -> new Percent(number(text, Typed.percent(text))))
                .form(Factor.class, text -> new Factor(number(text, Typed.factor(text))))
                .form(
                        Long.class,
                        text -> number(text, Typed.count(text).map(BigDecimal::valueOf))
                                .longValue())
                .form(
                        Months.class,
                        text -> new Months(number(text, Typed.months(text).map(BigDecimal::valueOf))
                                .intValue()))
                .form(Target.class, this::bonus)
                .form(Currency.class, text -> value(text, Typed.currency(text), Optional::empty));
    }

    private Money total(String text) {
        return money(text, source == Source.FORM ? Typed.largeSum(text, known) : Typed.money(text, known));
    }

    private Target bonus(String text) {
        Function<BigDecimal, Target> percent = number -> new Target(number, Money.ZERO);
        Reading<Target> reading = Typed.bonus(text, known).then(bonus -> switch (bonus) {
            case Bonus.Percent each -> Reading.of(percent.apply(each.percent()));
            case Bonus.Fixed each ->
                each.amount().in(currency()).map(fixed -> new Target(BigDecimal.ZERO, Money.of(fixed)));
        });
        // An amount in another currency never meant a percentage.
        return value(
                text,
                reading,
                () -> OldNumbers.money(text)
                        .map(number -> number.longValue() >= 1000
                                ? new Target(BigDecimal.ZERO, Money.of(number))
                                : percent.apply(number)));
    }

    private Reading<BigDecimal> inCurrency(Reading<Amount> reading) {
        return reading.then(amount -> amount.in(currency()));
    }

    private Money money(String text, Reading<Amount> reading) {
        return Money.of(value(text, inCurrency(reading), () -> OldNumbers.money(text)));
    }

    private BigDecimal number(String text, Reading<BigDecimal> reading) {
        return value(text, reading, () -> OldNumbers.number(text));
    }

    private <T> T value(String text, Reading<T> reading, Supplier<Optional<T>> old) {
        Optional<T> value = source == Source.OLD_FORM ? reading.found().or(old) : reading.found();
        String problem = reading.problem().replaceFirst("\\.$", "");
        // In a file, a comma in the suggested number could end the value.
        int fix = reading instanceof Reading.Question ? problem.lastIndexOf(" Write ") : problem.length();
        String sentence = problem.substring(0, fix) + problem.substring(fix).replace(",", "");
        if (reading instanceof Reading.Question<T> question) {
            questions.put(sentence, new Asked(text, question));
        }
        return value.orElseThrow(() -> new IllegalArgumentException(sentence));
    }
}
