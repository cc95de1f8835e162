package onsite.career.negotiation;

import java.math.BigDecimal;
import onsite.career.offer.Money;

/// The parts of an offer that recruiters talk about.
///
/// @param base a year
/// @param bonusPercent of the base
/// @param stock over four years
/// @param signOn all of it
public record Terms(Money base, BigDecimal bonusPercent, Money stock, Money signOn) {
    public static final int YEARS = 4;

    public static final Terms NOTHING = new Terms(Money.ZERO, BigDecimal.ZERO, Money.ZERO, Money.ZERO);

    public Money get(Part part) {
        return switch (part) {
            case BASE -> base;
            case STOCK -> stock;
            case SIGN_ON -> signOn;
        };
    }

    public Terms with(Part part, Money amount) {
        return switch (part) {
            case BASE -> new Terms(amount, bonusPercent, stock, signOn);
            case STOCK -> new Terms(base, bonusPercent, amount, signOn);
            case SIGN_ON -> new Terms(base, bonusPercent, stock, amount);
        };
    }

    /// Everything over four years, without raises.
    public Money total() {
        long year = base.plus(base.percent(bonusPercent)).cents();
        return new Money(Math.addExact(YEARS * year, stock.plus(signOn).cents()));
    }

    /// The total of one part over four years. With the base comes its bonus.
    public Money total(Part part) {
        return NOTHING.with(part, get(part)).withBonus(bonusPercent).total();
    }

    public Terms withBonus(BigDecimal percent) {
        return new Terms(base, percent, stock, signOn);
    }

    /// A year on average, rounded down to a cent.
    public Money average() {
        return new Money(Math.floorDiv(total().cents(), YEARS));
    }
}
