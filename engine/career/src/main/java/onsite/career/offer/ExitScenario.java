package onsite.career.offer;

import java.math.BigDecimal;

/// An exit scenario: a price at which the company may be sold.
///
/// @param percent its probability
public record ExitScenario(Money value, BigDecimal percent) {
    public ExitScenario {
        if (value.cents() < 0) {
            throw new IllegalArgumentException("a company can't be sold for less than nothing");
        }
        if (percent.signum() < 0 || percent.compareTo(BigDecimal.valueOf(100)) > 0) {
            throw new IllegalArgumentException("a chance must be between 0 and 100%");
        }
    }
}
