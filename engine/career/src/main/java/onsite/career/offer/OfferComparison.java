package onsite.career.offer;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Currency;
import java.util.List;
import java.util.Optional;

/// Offers compared over the same years.
///
/// An offer's value depends only on that offer and on the candidate's settings: the years, the share price and the
/// exchange rates. So adding an offer never reorders the others.
///
/// @param pays in the order of the offers
/// @param pricePercent the share price, as a percentage of today's
public record OfferComparison(List<Compensation> pays, BigDecimal pricePercent, ExchangeRates rates) {
    public OfferComparison {
        pays = List.copyOf(pays);
        if (pays.isEmpty()) {
            throw new IllegalArgumentException("there is nothing to compare");
        }
    }

    public static OfferComparison of(List<Offer> offers, int years, BigDecimal pricePercent, ExchangeRates rates) {
        return new OfferComparison(
                offers.stream()
                        .map(offer -> Compensation.of(offer, years, pricePercent))
                        .toList(),
                pricePercent,
                rates);
    }

    public boolean isInOneCurrency() {
        return pays.stream().map(pay -> pay.offer().currency()).distinct().count() == 1;
    }

    /// Whether no exchange rate is missing. Otherwise, there is no best offer.
    public boolean isComparable() {
        return pays.stream().map(this::unit).distinct().count() == 1;
    }

    /// The currency of [#worth]: the base of the rates, or the offer's own if it has no rate.
    private Currency unit(Compensation pay) {
        Currency own = pay.offer().currency();
        return rates.price(own).isPresent() ? rates.base() : own;
    }

    /// Converts an amount of this offer to the common currency, without rounding.
    public BigDecimal worth(Compensation pay, Money money) {
        return money.amount().multiply(rates.price(pay.offer().currency()).orElse(BigDecimal.ONE));
    }

    private BigDecimal worth(Compensation pay) {
        return worth(pay, pay.total());
    }

    /// Highest pay first. Offers without an exchange rate follow, grouped by currency.
    public List<Compensation> ranked() {
        return pays.stream()
                .sorted(Comparator.comparing((Compensation pay) -> !unit(pay).equals(rates.base()))
                        .thenComparing(pay -> unit(pay).getCurrencyCode())
                        .thenComparing(pay -> worth(pay).negate()))
                .toList();
    }

    /// The offer that pays the most over all years; the first one on a tie.
    public Compensation best() {
        return ranked().getFirst();
    }

    public boolean isBehind(Compensation pay) {
        return worth(pay).compareTo(worth(best())) < 0;
    }

    /// The same as [#best] for the first year.
    public Compensation bestFirstYear() {
        return pays.stream()
                .reduce((a, b) -> firstYear(b).compareTo(firstYear(a)) > 0 ? b : a)
                .orElseThrow();
    }

    public boolean isBehindInFirstYear(Compensation pay) {
        return firstYear(pay).compareTo(firstYear(bestFirstYear())) < 0;
    }

    private BigDecimal firstYear(Compensation pay) {
        return worth(pay, pay.first().total());
    }

    /// The second-best offer, which is the easiest to bring up to the best; empty if all pay the
    /// same.
    public Optional<Compensation> next() {
        return ranked().stream().filter(this::isBehind).findFirst();
    }

    /// An amount of one offer, in the currency of another.
    ///
    /// @throws java.util.NoSuchElementException if a rate is missing
    public Money convert(Money money, Compensation from, Compensation to) {
        return rates.convert(money, from.offer().currency(), to.offer().currency())
                .orElseThrow();
    }

    /// The shortfall of an offer against the best one, in the offer's own currency.
    public OfferShortfall gap(Compensation less) {
        Compensation best = best();
        return OfferShortfall.to(
                less, convert(best.total(), best, less), convert(best.first().total(), best, less), pricePercent);
    }
}
