package onsite.career.typed;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.career.offer.Money;
import onsite.career.offer.MoneyFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InputParserTest {
    /// A Saturday.
    private static final LocalDate TODAY = LocalDate.of(2026, 12, 26);

    private static final Optional<Currency> NONE = Optional.empty();
    private static final Map<String, Function<String, ParseResult<?>>> READERS = Map.ofEntries(
            Map.entry("salary", text -> InputParser.salary(text, NONE)),
            Map.entry("euros", text -> InputParser.salary(text, Optional.of(Currency.getInstance("EUR")))),
            Map.entry("grant", text -> InputParser.largeSum(text, NONE)),
            Map.entry("money", text -> InputParser.money(text, NONE)),
            Map.entry("price", text -> InputParser.price(text, NONE)),
            Map.entry("bonus", text -> InputParser.bonus(text, NONE)),
            Map.entry("percent", InputParser::percent),
            Map.entry("factor", InputParser::factor),
            Map.entry("count", InputParser::count),
            Map.entry("months", InputParser::months),
            Map.entry("date", text -> InputParser.date(text, TODAY)),
            Map.entry("past", text -> InputParser.pastDate(text, TODAY)),
            Map.entry("time", InputParser::time),
            Map.entry("minutes", text -> InputParser.duration(text, ChronoUnit.MINUTES)),
            Map.entry("hours", text -> InputParser.duration(text, ChronoUnit.HOURS)));

    /// `?` starts the choices of a question, and `!` words of a refusal.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    salary | 0185000 | 185000
                    salary | 185 K | 185000
                    salary | 1,2 Mio. € | 1200000 EUR
                    salary | 85.000,- € | 85000 EUR
                    salary | 85.000 € brutto | 85000 EUR
                    salary | 85k€ | 85000 EUR
                    salary | CHF 120'000 | 120000 CHF
                    salary | $120k CAD | 120000 CAD
                    salary | CAD$120k | 120000 CAD
                    salary | 12 LPA | 1200000 INR
                    salary | Rs. 12,00,000 | 1200000 INR
                    salary | £120k p.a. | 120000 GBP
                    salary | 185000, | 185000
                    salary | 85.000 | ? 85,000
                    euros | 85.000 | 85000
                    salary | 85,5 | ? 85,500
                    salary | 1.250k | ? 1,250,000 or 1,250
                    salary | €7.000/month | ? EUR 84,000
                    salary | ¥9M | ? JPY 9M or CNY 9M
                    salary | $75/hour | ! hours
                    salary | 150-180k | ! range
                    salary | -5000 | ! negative
                    salary | 18,00,0 | ! separator
                    salary | 185,0000 | ? 185,000
                    salary | $85k EUR | ! two currencies
                    salary | 99999b | ! too large
                    salary | TBD | ! leave it empty
                    grant | 280 | ? 280,000 or 280.00
                    grant | 100k/yr | ! the total
                    price | 12.125 | 12.125
                    price | 12,5 | 12.5
                    price | $1,250 | 1250 USD
                    price | 1,250 | ? 1250 or 1.25
                    price | €1.250 | ? EUR 1250 or EUR 1.25
                    price | $.05 per share | 0.05 USD
                    percent | 12,5 % | 12.5
                    percent | 0.15 | ? 15% or 0.15%
                    percent | 0.15% | 0.15
                    percent | $20,000 | ! amount
                    percent | 20,000 | ! amount
                    bonus | $20,000 | 20000 USD
                    bonus | 20k | 20000
                    bonus | 500 | ! over 200%
                    count | 10k | 10000
                    count | 10.000 | ? 10,000 or 10
                    count | 1.500 | ? 1,500
                    count | $10,000 | ! money
                    count | 2.5 | ! whole
                    months | 1 year | 12
                    date | Mar 12 | 2027-03-12
                    date | 12th of March, 2027 | 2027-03-12
                    date | Fri, Mar 12 | 2027-03-12
                    date | Thu, Mar 12 | ? 2027-03-12
                    date | 12.03. | 2027-03-12
                    date | 12.03.27 | 2027-03-12
                    date | 3/25/2027 | 2027-03-25
                    date | 03/12/2027 | ? 2027-03-12 or 2027-12-03
                    date | Dec 20 | ? 2026-12-20 or 2027-12-20
                    date | 18.01.2026 | ? 2027-01-18 or 2026-01-18
                    date | 2026-01-18 | 2026-01-18
                    past | 18.01.2026 | 2026-01-18
                    date | 3. März | 2027-03-03
                    past | 2. Dez 2026 | 2026-12-02
                    count | 1 Mrd | 1000000000
                    date | Tuesday | 2026-12-29
                    date | next Tuesday | ? 2026-12-29 or 2027-01-05
                    date | in 2 weeks | 2027-01-09
                    past | Mar 12 | 2026-03-12
                    past | 3 days ago | 2026-12-23
                    date | 120326 | ! such as
                    date | 0026-12-03 | ! year 26
                    date | 2027-02-29 | ! calendar
                    time | 12am | 00:00
                    time | 12:30 p.m. | 12:30
                    time | 14h30 | 14:30
                    time | 930 | 09:30
                    time | 2:30 | ? 2:30 pm or 2:30 am
                    time | 2pm PST | ! time zone
                    time | 25:00 | ! valid time
                    minutes | 1h 30 | PT1H30M
                    minutes | 1.5 | ? 90 minutes
                    hours | 1,5 | PT1H30M
                    hours | 45 min | PT45M
                    """)
    void textIsReadAskedAboutOrRefused(String kind, String text, String expected) {
        switch (READERS.getOrDefault(kind, InputParser::currency).apply(text)) {
            case ParseResult.Value<?> read -> assertThat(shown(read.value())).isEqualTo(expected);
            case ParseResult.Refused<?> refused -> {
                assertThat(expected).as(refused.sentence()).startsWith("! ");
                assertThat(refused.sentence()).contains(text, expected.substring(2));
            }
            case ParseResult.Question<?> question ->
                assertThat(question.choices().stream()
                                .map(ParseResult.Choice::text)
                                .collect(Collectors.joining(" or ", "? ", "")))
                        .isEqualTo(expected);
        }
    }

    private static String shown(Object value) {
        return switch (value) {
            case ParsedAmount amount ->
                shown(amount.number())
                        + amount.currency().map(each -> " " + each).orElse("");
            case ParsedBonus.Fixed fixed -> shown(fixed.amount());
            case BigDecimal number -> MoneyFormat.plain(number);
            default -> value.toString();
        };
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Dr. Maya Chen | Maya",
                "Chen, Maya | Maya",
                "Chen, Dr. Maya | Maya",
                "maya | Maya",
                "CHEN Maya | Maya",
                "Maya Chen, PhD | Maya",
                "Maya, recruiter | Maya",
                "Maya (Acme) <m@example.com> | Maya",
                "van der Berg, Anna | Anna",
                "Dr. Chen | Dr. Chen",
                "m@example.com | ''",
                "Acme recruiting team | ''"
            })
    void greetingsGetAFirstName(String contact, String name) {
        assertThat(InputParser.firstName(contact)).isEqualTo(name);
    }

    @Test
    void moneyInAnyLocaleIsReadRightOrAskedAbout() {
        var random = new Random(1);
        List<Locale> locales = Stream.of("en-US", "de-DE", "fr-FR", "de-CH", "pt-BR")
                .map(Locale::forLanguageTag)
                .toList();
        for (int i = 0; i < 3000; i++) {
            int decimals = 2 * random.nextInt(2);
            var number = BigDecimal.valueOf(random.nextLong((long) Math.pow(10, 1 + random.nextInt(11))), decimals);
            String text = String.format(locales.get(i % locales.size()), "%,." + decimals + "f", number);

            ParseResult<ParsedAmount> reading = InputParser.money(text, NONE);

            if (reading instanceof ParseResult.Question<ParsedAmount> question) {
                reading = InputParser.money(question.choices().getFirst().text(), NONE);
            }
            assertThat(reading.found().map(ParsedAmount::number))
                    .as(text)
                    .hasValueSatisfying(read -> assertThat(read).isEqualByComparingTo(number));
        }
    }

    @Test
    void whatOnsiteWritesInACurrencyIsReadBack() {
        for (String code : List.of(
                "USD", "EUR", "GBP", "CAD", "AUD", "CHF", "INR", "SGD", "JPY", "CNY", "BRL", "MXN", "ILS", "KRW", "SEK",
                "PLN", "HKD", "NZD", "TWD", "PHP", "VND")) {
            Currency currency = Currency.getInstance(code);
            for (long amount : List.of(187_500L, 187_450L, 1_250_000L)) {
                assertThat(InputParser.salary(MoneyFormat.exact(Money.of(amount), currency), Optional.of(currency))
                                .found()
                                .map(InputParserTest::shown))
                        .contains(amount + " " + code);
            }
        }
    }

    @Test
    void datesInAnyOrderAreReadRightOrAskedAbout() {
        for (String pattern :
                List.of("uuuu-MM-dd", "d.M.uuuu", "M/d/uuuu", "d/M/uu", "EEE, MMM d, uuuu", "d MMMM uuuu")) {
            for (LocalDate day : TODAY.datesUntil(TODAY.plusYears(2)).toList()) {
                String text = DateTimeFormatter.ofPattern(pattern, Locale.US).format(day);
                ParseResult<LocalDate> reading = InputParser.date(text, TODAY);
                if (reading instanceof ParseResult.Question<LocalDate> question) {
                    assertThat(question.choices())
                            .as(text)
                            .extracting(ParseResult.Choice::text)
                            .contains(day.toString());
                } else {
                    assertThat(reading.found()).as(text).contains(day);
                }
            }
        }
    }

    @Test
    @Tag("slow")
    void noTextThrowsAndAnswersEndTheQuestions() {
        List<String> pieces = List.of(
                "0",
                "1",
                "12",
                "85",
                "000",
                "250",
                "2027",
                "99999999",
                ".",
                ",",
                " ",
                "'",
                "/",
                "-",
                ":",
                "%",
                "$",
                "€",
                "¥",
                "kr",
                "k",
                "m",
                "b",
                "h",
                "pm",
                "Mar",
                "Fri",
                "/mo",
                "L",
                "😀");
        var random = new Random(2);
        for (int i = 0; i < 8000; i++) {
            String text = random.ints(1 + random.nextInt(6), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            InputParser.firstName(text);
            InputParser.ends(text);
            READERS.forEach((kind, reader) -> assertThat(questions(reader, text, 0))
                    .as("%s: %s", kind, text)
                    .isLessThan(4));
        }
    }

    /// One text can raise several: about its currency, its separator and its size.
    private static int questions(Function<String, ParseResult<?>> reader, String text, int asked) {
        return asked < 4 && reader.apply(text) instanceof ParseResult.Question<?> question
                ? question.choices().stream()
                        .mapToInt(choice -> questions(reader, choice.text(), asked + 1))
                        .max()
                        .orElseThrow()
                : asked;
    }
}
