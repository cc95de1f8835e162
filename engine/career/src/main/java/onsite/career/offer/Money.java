package onsite.career.offer;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/// An exact amount in cents. The currency is stored on the offer.
///
/// @param cents may be negative
public record Money(long cents) implements Comparable<Money> {
    public static final Money ZERO = new Money(0);

    /// @param amount in major units, such as dollars
    public static Money of(long amount) {
        return new Money(Math.multiplyExact(amount, 100L));
    }

    /// Rounds half a cent up.
    ///
    /// @param amount in major units, such as dollars
    public static Money of(BigDecimal amount) {
        return new Money(
                amount.movePointRight(2).setScale(0, RoundingMode.HALF_UP).longValueExact());
    }

    public static Money sum(List<Money> amounts) {
        return amounts.stream().reduce(ZERO, Money::plus);
    }

    /// The amount in major units, such as dollars, with two decimals.
    public BigDecimal amount() {
        return BigDecimal.valueOf(cents, 2);
    }

    public Money plus(Money other) {
        return new Money(Math.addExact(cents, other.cents));
    }

    public Money minus(Money other) {
        return new Money(Math.subtractExact(cents, other.cents));
    }

    /// Rounds half a cent up.
    public Money percent(BigDecimal percent) {
        return of(amount().multiply(percent).movePointLeft(2));
    }

    @Override
    public int compareTo(Money other) {
        return Long.compare(cents, other.cents);
    }
}
