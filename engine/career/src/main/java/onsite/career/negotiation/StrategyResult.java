package onsite.career.negotiation;

import java.util.Currency;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.career.negotiation.NegotiationSetup.Rival;
import onsite.career.negotiation.NegotiationState.End;
import onsite.career.offer.Money;
import onsite.career.offer.MoneyFormat;

/// The results of one strategy over many simulated negotiations. Every strategy faces the same recruiters with the same
/// budgets.
///
/// @param average gain over four years among the offers that weren't withdrawn, rounded to $1,000
/// @param nothing how many of 1,000 negotiations ended with the first offer
/// @param lost how many of 1,000 negotiations ended without an offer
public record StrategyResult(NegotiationStrategy strategy, Money average, int nothing, int lost) {
    public static final int PRACTICES = 1_000;

    /// The opening offer of every simulation: the first [PracticeOffer].
    public static final OfferTerms OPENING = PracticeOffer.GOOGLE.setup(0).opening();

    /// The assumptions behind the results.
    public static final List<String> ASSUMPTIONS = List.of(
            "The recruiters are simulated. Their rules follow common advice, not data about real negotiations.",
            "The first offer is a $180K base with a 20% bonus, $280K in stock over four years, and a $50K sign-on bonus.",
            "We ran each strategy against each of the four recruiters 250 times, with a different budget each time.",
            "Every company can pay more than its first offer. Real ones sometimes can’t.",
            "Only a made-up offer can cost you the real one: when the recruiter asks for proof, one company in five withdraws. The average gain leaves those cases out.");

    public static final List<StrategyResult> ALL =
            Stream.of(NegotiationStrategy.values()).map(StrategyResult::of).toList();

    private static StrategyResult of(NegotiationStrategy strategy) {
        List<Negotiation> ends = IntStream.range(0, PRACTICES)
                .mapToObj(seed -> strategy.play(setup(seed, strategy == NegotiationStrategy.RIVAL)))
                .toList();
        List<Long> gains = ends.stream()
                .filter(end -> end.state().end() == End.SIGNED)
                .map(end -> end.state().table().total().minus(OPENING.total()).cents())
                .toList();
        long average = gains.stream().mapToLong(gain -> gain).sum() / Math.max(1, gains.size());
        long step = Money.of(1_000).cents();
        return new StrategyResult(
                strategy,
                new Money((average + step / 2) / step * step),
                (int) gains.stream().filter(gain -> gain == 0).count(),
                PRACTICES - gains.size());
    }

    public String averageWords() {
        return MoneyFormat.words(average, Currency.getInstance("USD"));
    }

    static NegotiationSetup setup(int seed, boolean hasRival) {
        Recruiter[] recruiters = Recruiter.values();
        return new NegotiationSetup(
                "Google",
                recruiters[seed % recruiters.length],
                Currency.getInstance("USD"),
                OPENING,
                hasRival ? Optional.of(new Rival("Amazon", Money.of(335_000))) : Optional.empty(),
                Optional.empty(),
                seed);
    }
}
