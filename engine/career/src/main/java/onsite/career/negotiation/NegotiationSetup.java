package onsite.career.negotiation;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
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

    /// Such as `$190K`; see [MoneyFormat].
    public String words(Money money) {
        return MoneyFormat.words(money, currency);
    }

    /// The first offer, such as `a $180K base with a 20% bonus, $280K in stock over four years, and
    /// a $50K sign-on bonus`.
    public String terms() {
        List<String> parts = new ArrayList<>(List.of(part(PayComponent.BASE) + bonus()));
        FixedTerms fixed = opening.fixed();
        if (opening.stock().cents() > 0) {
            parts.add(part(PayComponent.STOCK) + " " + fixed.grant().words());
        }
        if (opening.signOn().cents() > 0) {
            parts.add(part(PayComponent.SIGN_ON));
        }
        if (fixed.secondSignOn().cents() > 0) {
            parts.add(DialogueWriter.got(PayComponent.SIGN_ON, words(fixed.secondSignOn())) + " in year two");
        }
        if (fixed.other().cents() > 0) {
            parts.add(words(fixed.other()) + " in refreshers or benefits over four years");
        }
        return DialogueWriter.list(parts);
    }

    private String part(PayComponent part) {
        return DialogueWriter.got(part, words(opening.get(part)));
    }

    private String bonus() {
        if (opening.fixed().bonus().cents() > 0) {
            return " with " + DialogueWriter.a(words(opening.bonus())) + " bonus";
        }
        BigDecimal percent = opening.bonusPercent().stripTrailingZeros();
        return percent.signum() == 0 ? "" : " with " + DialogueWriter.a(percent.toPlainString() + "%") + " bonus";
    }
}
