package onsite.career.typed;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.Optional;

/// A parsed amount of money.
///
/// @param currency empty if the text didn't name one
public record ParsedAmount(BigDecimal number, Optional<Currency> currency) {
    /// Rejects an amount whose currency differs from the offer's.
    public ParseResult<BigDecimal> in(Currency offer) {
        return currency.filter(named -> !named.equals(offer))
                .map(named -> ParseResult.<BigDecimal>refuse(
                        "This amount is in %s, but the offer is in %s. Convert it, or change the offer's currency."
                                .formatted(named, offer)))
                .orElse(ParseResult.of(number));
    }
}
