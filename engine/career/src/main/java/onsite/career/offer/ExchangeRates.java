package onsite.career.offer;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.util.Currency;
import java.util.Map;
import java.util.Optional;

/// Exchange rates that the candidate entered. All are quoted in one base currency, so they can't contradict each other.
public record ExchangeRates(Currency base, Map<Currency, Rate> rates) {
    public static final ExchangeRates NONE = new ExchangeRates(Currency.getInstance("USD"), Map.of());

    /// @param price the price of one unit, in the base currency
    /// @param on the date of the quote
    public record Rate(BigDecimal price, LocalDate on) {
        public Rate {
            if (price.signum() <= 0) {
                throw new IllegalArgumentException("an exchange rate must be above 0");
            }
        }
    }

    public ExchangeRates {
        rates = Map.copyOf(rates);
    }

    /// The price of one unit, in the base currency.
    public Optional<BigDecimal> price(Currency currency) {
        return currency.equals(base)
                ? Optional.of(BigDecimal.ONE)
                : Optional.ofNullable(rates.get(currency)).map(Rate::price);
    }

    /// Rounded to a cent. Empty if a rate is missing.
    public Optional<Money> convert(Money money, Currency from, Currency to) {
        if (from.equals(to)) {
            return Optional.of(money);
        }
        return price(from)
                .map(money.amount()::multiply)
                .flatMap(inBase -> price(to).map(price -> inBase.divide(price, MathContext.DECIMAL128)))
                .filter(amount -> amount.abs().compareTo(BigDecimal.TEN.pow(16)) < 0)
                .map(Money::of);
    }
}
