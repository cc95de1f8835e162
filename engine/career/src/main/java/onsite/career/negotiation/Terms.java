package onsite.career.negotiation;

import java.math.BigDecimal;
import onsite.career.offer.Money;

/// The terms of an offer that recruiters discuss.
///
/// @param base per year
/// @param bonusPercent percentage of the base
/// @param stock total over four years
/// @param signOn total over all installments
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

    /// The four-year total of one component. The base includes its bonus.
    public Money total(Part part) {
        return NOTHING.with(part, get(part)).withBonus(bonusPercent).total();
    }

    public Terms withBonus(BigDecimal percent) {
        return new Terms(base, percent, stock, signOn);
    }

    /// The annual average, rounded down to a cent.
    public Money average() {
        return new Money(Math.floorDiv(total().cents(), YEARS));
    }
}
