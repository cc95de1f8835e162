package onsite.career.negotiation;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.career.negotiation.NegotiationMove.Kind;
import onsite.career.offer.Compensation;
import onsite.career.offer.CounterOfferRaise;
import onsite.career.offer.ExchangeRates;
import onsite.career.offer.GrantRenewal;
import onsite.career.offer.Money;
import onsite.career.offer.Offer;
import onsite.career.offer.OfferComparison;
import onsite.career.offer.StockGrant;
import onsite.career.offer.StockGrantSize;
import onsite.career.offer.VestingFrequency;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Rankings, emails and calls for seeded offers, checked against each offer's pay year by year.
@Tag("slow")
class RandomOffersTest {
    private static final int SEEDS = 1_000;
    private static final BigDecimal FLAT = BigDecimal.valueOf(100);
    private static final Currency DOLLARS = Currency.getInstance("USD");
    private static final List<String> SCHEDULES =
            List.of("100", "100", "100/0/0/0", "50/50", "50/30/20", "25/25/25/25", "5/15/40/40", "10/10/20/20/40");

    private static Offer offer(String company, Random random) {
        List<BigDecimal> schedule = Stream.of(pick(SCHEDULES, random).split("/", -1))
                .map(BigDecimal::new)
                .toList();
        var size = new StockGrantSize.Value(thousands(random, 20, 400));
        List<StockGrant> grants = new ArrayList<>();
        grants.add(new StockGrant(size, schedule, 12 * random.nextInt(2), VestingFrequency.QUARTERLY, 0));
        if (random.nextInt(5) == 0) {
            var refresher = new StockGrantSize.Value(thousands(random, 10, 60));
            for (int year = 1; year <= 9; year++) {
                grants.add(new StockGrant(refresher, schedule, 0, VestingFrequency.QUARTERLY, 12 * year));
            }
        }
        boolean hasFixedBonus = random.nextInt(4) == 0;
        return new Offer(
                company,
                "",
                DOLLARS,
                thousands(random, 140, 240),
                BigDecimal.valueOf(hasFixedBonus ? 0 : random.nextInt(21)),
                hasFixedBonus ? thousands(random, 5, 40) : Money.ZERO,
                Stream.generate(() -> thousands(random, 5, 120))
                        .limit(random.nextInt(3))
                        .toList(),
                grants,
                Optional.empty(),
                random.nextBoolean() ? thousands(random, 1, 15) : Money.ZERO,
                pick(List.of(GrantRenewal.values()), random));
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static Money thousands(Random random, int min, int max) {
        return Money.of(1_000L * random.nextInt(min, max + 1));
    }

    private static OfferComparison comparison(int seed, int offers, int years) {
        var random = new Random(new SplittableRandom(seed).nextLong());
        List<Offer> all = IntStream.range(0, offers)
                .mapToObj(i -> offer("Company " + i, random))
                .toList();
        return OfferComparison.of(all, years, FLAT, ExchangeRates.NONE);
    }

    private static List<String> winners(OfferComparison comparison, int renewingBits) {
        OfferComparison then =
                comparison.renewing(IntStream.range(0, comparison.pays().size())
                        .filter(i -> (renewingBits & (1 << i)) != 0)
                        .boxed()
                        .toList());
        return then.pays().stream()
                .filter(pay -> !then.isBehind(pay))
                .map(pay -> pay.offer().company())
                .toList();
    }

    @Test
    void aRenewalIsAskedAboutExactlyIfItsAnswerCanChangeTheWinner() {
        int asked = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            int offers = 2 + seed % 2;
            OfferComparison comparison = comparison(seed, offers, 2 + seed % 5);
            List<List<String>> winners = IntStream.range(0, 1 << offers)
                    .mapToObj(bits -> winners(comparison, bits))
                    .toList();
            List<Integer> deciding = IntStream.range(0, offers)
                    .filter(i -> IntStream.range(0, winners.size())
                            .anyMatch(bits -> !winners.get(bits).equals(winners.get(bits | (1 << i)))))
                    .boxed()
                    .toList();

            assertThat(comparison.decidingRenewals()).as("seed %d", seed).isEqualTo(deciding);
            asked += deciding.size();
        }
        assertThat(asked).isGreaterThan(SEEDS / 20);
    }

    /// The lower of two offers whose order is certain, with the other as its rival.
    private record Pair(int seed, OfferComparison comparison, Compensation less) {
        static List<Pair> all() {
            List<Pair> pairs = new ArrayList<>();
            for (int seed = 0; seed < SEEDS; seed++) {
                OfferComparison both = RandomOffersTest.comparison(seed, 2, Compensation.YEARS);
                if (both.decidingRenewals().isEmpty() && both.next().isPresent()) {
                    pairs.add(new Pair(seed, both, both.next().get()));
                }
            }
            assertThat(pairs).hasSizeGreaterThan(SEEDS / 2);
            return pairs;
        }

        Money cited() {
            return comparison.best().average();
        }

        NegotiationSetup setup() {
            return new NegotiationSetup(
                    less.offer().company(),
                    List.of(Recruiter.values()).get(seed % Recruiter.values().length),
                    DOLLARS,
                    OfferTerms.of(less.offer()),
                    Optional.of(new NegotiationSetup.Rival("Rival", cited())),
                    Optional.empty(),
                    seed);
        }

        /// What the offer would average with these amounts, if an unknown renewal comes.
        Money average(OfferTerms request) {
            Offer offer = less.offer();
            List<StockGrant> grants = new ArrayList<>(offer.grants());
            grants.set(0, grants.getFirst().worth(request.stock()));
            List<Money> signOn = Stream.concat(
                            Stream.of(request.signOn()), offer.signOn().stream().skip(1))
                    .toList();
            var raised = new Offer(
                    offer.company(),
                    "",
                    DOLLARS,
                    request.base(),
                    offer.bonusPercent(),
                    offer.fixedBonus(),
                    signOn,
                    grants,
                    Optional.empty(),
                    offer.benefitsPerYear(),
                    offer.renewal());
            return Compensation.of(raised.ifRenewed(), Compensation.YEARS, FLAT).average();
        }
    }

    @Test
    void theEmailKeepsTheOffersTermsAndStaysWithinTheOfferThatItCites() {
        for (Pair pair : Pair.all()) {
            NegotiationSetup setup = pair.setup();
            OfferTerms offered = setup.opening();
            var raise = CounterOfferRaise.atMost(
                    pair.comparison().certainGap(pair.less()), pair.less().offer());
            OfferTerms wanted = offered.with(PayComponent.BASE, offered.base().plus(raise.base()))
                    .with(PayComponent.STOCK, offered.stock().plus(raise.stock()))
                    .with(PayComponent.SIGN_ON, offered.signOn().plus(raise.signOn()));
            var email = new CounterOffer(setup, wanted, wanted, new CounterOffer.Note("", "", "", List.of(), false));

            assertThat(offered.total())
                    .as("seed %d", pair.seed())
                    .isEqualTo(pair.less().total());
            assertThat(pair.average(wanted)).as("seed %d", pair.seed()).isLessThanOrEqualTo(pair.cited());
            assertThat(email.warnings()).as("seed %d", pair.seed()).isEmpty();
            assertThat(email.text()).as("seed %d", pair.seed()).contains("averages " + setup.words(pair.cited()));
            if (raise.stock().cents() > 0) {
                assertThat(email.text())
                        .as("seed %d", pair.seed())
                        .contains(
                                setup.words(wanted.stock()) + " "
                                        + period(pair.less().offer()),
                                "would average " + setup.words(pair.average(wanted)));
            }
        }
    }

    private static String period(Offer offer) {
        long years = offer.grants().getFirst().schedule().stream()
                .filter(percent -> percent.signum() > 0)
                .count();
        return List.of("over one year", "over two years", "over three years", "over four years", "over five years")
                .get((int) years - 1);
    }

    @Test
    void theCallKeepsTheOffersTermsAndSuggestsNothingAboveTheOfferThatItCites() {
        int suggested = 0;
        for (Pair pair : Pair.all()) {
            Negotiation call = Negotiation.replay(pair.setup(), List.of(NegotiationMove.of(Kind.RIVAL)));
            assertThat(call.lines().getFirst().text())
                    .as("seed %d", pair.seed())
                    .contains(" in stock " + period(pair.less().offer()));

            for (DialogueOption line : call.sayings()) {
                Money amount = line.amount().orElse(Money.ZERO);
                if (line.kind().part().isPresent() && amount.cents() > 0) {
                    OfferTerms request =
                            call.state().table().with(line.kind().part().get(), amount);
                    assertThat(pair.average(request)).as("seed %d", pair.seed()).isLessThanOrEqualTo(pair.cited());
                    suggested++;
                }
            }
        }
        assertThat(suggested).isGreaterThan(SEEDS);
    }

    @Test
    void theDebriefAdvisesAnotherReasonBeforeARequestAboveTheCitedOffer() {
        for (Pair pair : Pair.all()) {
            List<NegotiationMove> moves = List.of(NegotiationMove.of(Kind.RIVAL), NegotiationMove.of(Kind.BEST));
            Negotiation call = Negotiation.replay(pair.setup(), moves);

            call.advice(call.state())
                    .ifPresent(move -> move.kind()
                            .part()
                            .ifPresent(part -> assertThat(
                                            pair.average(call.state().table().with(part, move.amount())))
                                    .as("seed %d", pair.seed())
                                    .isLessThanOrEqualTo(pair.cited())));
        }
    }
}
