package onsite.career.negotiation;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.Optional;
import onsite.career.negotiation.NegotiationSetup.Rival;
import onsite.career.offer.Money;
import onsite.exercise.KebabCaseEnum;

/// Ready-made offers to practice with, one for each recruiter.
@SuppressWarnings("ImmutableEnumChecker") // records of numbers
public enum PracticeOffer implements KebabCaseEnum {
    /// The guide's example of a senior engineer's offer, with Amazon's as the other one.
    GOOGLE("Google", Recruiter.PATIENT, 180, 20, 280, 50, Optional.of(new Rival("Amazon", Money.of(335_000)))),
    STARTUP("Northwind", Recruiter.FOUNDER, 150, 0, 120, 0, Optional.empty()),
    BANK("Globex", Recruiter.POLICY, 170, 15, 100, 10, Optional.empty()),
    AGENCY("Initech", Recruiter.PUSHY, 165, 10, 160, 20, Optional.empty());

    private final String company;
    private final Recruiter recruiter;
    private final OfferTerms opening;
    private final Optional<Rival> rival;

    PracticeOffer(
            String company,
            Recruiter recruiter,
            long base,
            int bonusPercent,
            long stock,
            long signOn,
            Optional<Rival> rival) {
        this.company = company;
        this.recruiter = recruiter;
        this.opening = new OfferTerms(
                Money.of(1_000 * base),
                BigDecimal.valueOf(bonusPercent),
                Money.of(1_000 * stock),
                Money.of(1_000 * signOn));
        this.rival = rival;
    }

    public NegotiationSetup setup(long seed) {
        return new NegotiationSetup(company, recruiter, Currency.getInstance("USD"), opening, rival, current(), seed);
    }

    /// One offer is a pay cut, so that there's a reason to say so.
    private Optional<Money> current() {
        return this == STARTUP ? Optional.of(Money.of(195_000)) : Optional.empty();
    }
}
