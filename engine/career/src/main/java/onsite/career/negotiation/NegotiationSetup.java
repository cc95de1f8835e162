package onsite.career.negotiation;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.career.offer.Money;
import onsite.career.offer.MoneyFormat;

/// The starting conditions of a practice negotiation.
///
/// @param rival a real offer from another company, if the candidate has one
/// @param current the candidate's current annual pay, if they entered it
/// @param seed determines the recruiter's headroom and reaction to a bluff
public record NegotiationSetup(
        String company,
        Recruiter recruiter,
        Currency currency,
        OfferTerms opening,
        Optional<Rival> rival,
        Optional<Money> current,
        long seed) {

    /// @param average annual total, averaged over four years
    public record Rival(String company, Money average) {}

    /// The best annual pay available without this offer (the BATNA).
    public Optional<Money> alternative() {
        return Stream.concat(rival.map(Rival::average).stream(), current.stream())
                .max(Money::compareTo);
    }

    public NegotiationSetup withBonus(BigDecimal percent) {
        return new NegotiationSetup(company, recruiter, currency, opening.withBonus(percent), rival, current, seed);
    }

    /// Such as `$190K`; see [MoneyFormat].
    public String words(Money money) {
        return MoneyFormat.words(money, currency);
    }

    /// The first offer, such as `a $180K base with a 20% bonus, $280K in stock over four years, and
    /// a $50K sign-on bonus`.
    public String terms() {
        return DialogueWriter.list(Stream.of(PayComponent.values())
                .filter(part -> part == PayComponent.BASE || opening.get(part).cents() > 0)
                .map(this::part)
                .toList());
    }

    private String part(PayComponent part) {
        return DialogueWriter.got(part, words(opening.get(part)))
                + switch (part) {
                    case BASE -> bonus();
                    case STOCK -> " over four years";
                    case SIGN_ON -> "";
                };
    }

    private String bonus() {
        BigDecimal percent = opening.bonusPercent().stripTrailingZeros();
        return percent.signum() == 0 ? "" : " with " + DialogueWriter.a(percent.toPlainString() + "%") + " bonus";
    }
}
