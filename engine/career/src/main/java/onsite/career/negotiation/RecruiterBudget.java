package onsite.career.negotiation;

import onsite.career.offer.Money;

/// The recruiter's hidden limits and traits, derived from the seed.
///
/// @param most the company's maximum for each pay component
/// @param reported the market rate for this level, per year; never less than `most`
/// @param frank whether any one reason unlocks the whole budget
/// @param checks whether the recruiter wants to see another company's offer letter
/// @param withdraws whether the company withdraws its offer after a bluff
record RecruiterBudget(OfferTerms most, Money reported, boolean frank, boolean checks, boolean withdraws) {
    private static final int FRANK_PERCENT = 30;
    private static final int WITHDRAWS_PERCENT = 20;
    private static final long STEP = Money.of(5_000).cents();

    static RecruiterBudget of(NegotiationSetup setup) {
        Recruiter.HeadroomRange room = setup.recruiter().room();
        OfferTerms opening = setup.opening();
        long seed = setup.seed();
        Money base = opening.base();
        OfferTerms most = opening.with(
                        PayComponent.BASE,
                        more(PayComponent.BASE, base, base, draw(seed, 1, room.baseMin(), room.baseMax())))
                .with(
                        PayComponent.STOCK,
                        more(
                                PayComponent.STOCK,
                                opening.stock(),
                                opening.stock(),
                                draw(seed, 2, room.stockMin(), room.stockMax())))
                .with(
                        PayComponent.SIGN_ON,
                        more(
                                PayComponent.SIGN_ON,
                                opening.signOn(),
                                base,
                                draw(seed, 3, room.signOnMin(), room.signOnMax())));
        long reported = most.average().cents() * draw(seed, 4, 101, 105) / 100;
        return new RecruiterBudget(
                most,
                new Money((reported / STEP + 1) * STEP),
                draw(seed, 7, 1, 100) <= FRANK_PERCENT,
                draw(seed, 5, 1, 100) <= setup.recruiter().temper().checksPercent(),
                draw(seed, 6, 1, 100) <= WITHDRAWS_PERCENT);
    }

    private static Money more(PayComponent part, Money now, Money of, int percent) {
        return now.plus(part.steps(of.cents() / 100 * percent));
    }

    /// Uniform between `min` and `max`, inclusive.
    ///
    /// Mixes the seed as SplitMix64 does (Steele, Lea and Flood: Fast Splittable Pseudorandom Number Generators,
    /// 2014), so that adjacent seeds give unrelated numbers.
    ///
    /// @param which distinguishes draws from the same seed
    private static int draw(long seed, int which, int min, int max) {
        long z = mix(mix(seed) + which * 0x9E3779B97F4A7C15L);
        return min + (int) Long.remainderUnsigned(z, max - min + 1L);
    }

    private static long mix(long seed) {
        long z = (seed ^ (seed >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}
