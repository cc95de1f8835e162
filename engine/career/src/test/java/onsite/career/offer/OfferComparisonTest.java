package onsite.career.offer;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OfferComparisonTest {
    private static final List<Currency> CURRENCIES =
            Stream.of("USD", "EUR", "GBP", "INR").map(Currency::getInstance).toList();

    @Test
    @Tag("slow")
    void addingAnOfferNeverReordersTheOthersOrChangesWhatTheyPay() {
        for (int seed = 0; seed < 3000; seed++) {
            var random = new Random(seed);
            int currencies = 1 + random.nextInt(CURRENCIES.size());
            ExchangeRates rates = rates(random);
            BigDecimal price = BigDecimal.valueOf(50 + random.nextInt(100));
            List<Offer> offers = IntStream.range(0, 2 + random.nextInt(4))
                    .mapToObj(i -> offer(random, "Offer " + i, currencies))
                    .toList();
            List<Offer> more = new ArrayList<>(offers);
            more.add(random.nextInt(offers.size() + 1), offer(random, "New", CURRENCIES.size()));

            List<Compensation> before =
                    OfferComparison.of(offers, Compensation.YEARS, price, rates).ranked();
            List<Compensation> after =
                    OfferComparison.of(more, Compensation.YEARS, price, rates).ranked();

            assertThat(after.stream().filter(pay -> !pay.offer().company().equals("New")))
                    .as("seed %s", seed)
                    .containsExactlyElementsOf(before);
        }
    }

    @Test
    void theGapIsInTheCurrencyOfTheOfferThatPaysLess() {
        Offer dollars = plain("A", 0, 120_000, List.of());
        Offer euros = plain("B", 1, 100_000, List.of());
        List<Offer> both = List.of(dollars, euros);

        assertThat(OfferComparison.of(both, 4, Examples.FLAT, ExchangeRates.NONE)
                        .isComparable())
                .isFalse();
        OfferComparison strong = OfferComparison.of(both, 4, Examples.FLAT, euro("1.25"));
        assertThat(strong.best().offer()).isEqualTo(euros);
        assertThat(strong.gap(strong.next().orElseThrow()).base()).isEqualTo(Money.of(5_000));
        OfferComparison weak = OfferComparison.of(both, 4, Examples.FLAT, euro("0.8"));
        assertThat(weak.best().offer()).isEqualTo(dollars);
        assertThat(weak.gap(weak.next().orElseThrow()).base()).isEqualTo(Money.of(50_000));
    }

    private static ExchangeRates euro(String price) {
        return new ExchangeRates(
                Examples.DOLLARS,
                Map.of(CURRENCIES.get(1), new ExchangeRates.Rate(new BigDecimal(price), LocalDate.EPOCH)));
    }

    /// Some are missing.
    private static ExchangeRates rates(Random random) {
        Currency base = CURRENCIES.get(random.nextInt(CURRENCIES.size()));
        Map<Currency, ExchangeRates.Rate> rates = new HashMap<>();
        for (Currency each : CURRENCIES) {
            if (!each.equals(base) && random.nextInt(4) > 0) {
                rates.put(
                        each, new ExchangeRates.Rate(BigDecimal.valueOf(1 + random.nextInt(200), 2), LocalDate.EPOCH));
            }
        }
        return new ExchangeRates(base, rates);
    }

    /// Round numbers, so that some offers tie.
    private static Offer offer(Random random, String name, int currencies) {
        int years = List.of(1, 2, 4, 5, 10).get(random.nextInt(5));
        var grant = new StockGrant(
                new StockGrantSize.Value(Money.of(100_000L * random.nextInt(6))),
                Collections.nCopies(years, BigDecimal.valueOf(100 / years)),
                12 * random.nextInt(2),
                Examples.frequency(random),
                0);
        return plain(name, random.nextInt(currencies), 100_000 + 25_000 * random.nextInt(6), List.of(grant));
    }

    private static Offer plain(String name, int currency, long base, List<StockGrant> grants) {
        return new Offer(
                name,
                "",
                CURRENCIES.get(currency),
                Money.of(base),
                BigDecimal.ZERO,
                Money.ZERO,
                List.of(),
                grants,
                Optional.empty(),
                Money.ZERO,
                GrantRenewal.UNKNOWN);
    }
}
