package onsite.career.negotiation;

import java.math.BigDecimal;
import onsite.career.offer.Money;

/// The terms of an offer that recruiters discuss.
///
/// @param base per year
/// @param bonusPercent percentage of the base
/// @param stock total over four years
/// @param signOn total over all installments
public record OfferTerms(Money base, BigDecimal bonusPercent, Money stock, Money signOn) {
    public static final int YEARS = 4;

    public static final OfferTerms NOTHING = new OfferTerms(Money.ZERO, BigDecimal.ZERO, Money.ZERO, Money.ZERO);

    public Money get(PayComponent part) {
        return switch (part) {
            case BASE -> base;
            case STOCK -> stock;
            case SIGN_ON -> signOn;
        };
    }

    public OfferTerms with(PayComponent part, Money amount) {
        return switch (part) {
            case BASE -> new OfferTerms(amount, bonusPercent, stock, signOn);
            case STOCK -> new OfferTerms(base, bonusPercent, amount, signOn);
            case SIGN_ON -> new OfferTerms(base, bonusPercent, stock, amount);
        };
    }

    /// Everything over four years, without raises.
    public Money total() {
        long year = base.plus(base.percent(bonusPercent)).cents();
        return new Money(Math.addExact(YEARS * year, stock.plus(signOn).cents()));
    }

    /// The four-year total of one component. The base includes its bonus.
    public Money total(PayComponent part) {
        return NOTHING.with(part, get(part)).withBonus(bonusPercent).total();
    }

    public OfferTerms withBonus(BigDecimal percent) {
        return new OfferTerms(base, percent, stock, signOn);
    }

    /// The annual average, rounded down to a cent.
    public Money average() {
        return new Money(Math.floorDiv(total().cents(), YEARS));
    }
}
