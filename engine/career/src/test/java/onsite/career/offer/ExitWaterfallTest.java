package onsite.career.offer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ExitWaterfallTest {
    private static final StockOptions STARTUP = Examples.startup(false, Optional.empty());

    @Test
    void optionsOfTheGuidePayOnlyAboveTheLastValuation() {
        assertThat(payout(STARTUP, 250)).isEqualTo(Money.ZERO);
        assertThat(payout(STARTUP, 500)).isEqualTo(Money.ZERO);
        assertThat(payout(STARTUP, 1000)).isEqualTo(Money.of(500_000));
        assertThat(ExitWaterfall.breakEven(STARTUP)).isEqualTo(Money.of(500_000_000));
    }

    @Test
    void belowTheirPreferencesInvestorsGetEverything() {
        ExitWaterfall sale = ExitWaterfall.of(STARTUP, Money.of(100_000_000));

        assertThat(sale.investors()).isEqualTo(sale.price());
        assertThat(sale.yours()).isEqualTo(Money.ZERO);
    }

    @Test
    void investorsTakeTheirPreferencesUntilConvertingPaysMore() {
        // $130M for 70M common shares
        assertThat(ExitWaterfall.of(STARTUP, Money.of(250_000_000)).yours()).isEqualTo(new Money(18_571_429));
    }

    @Test
    void participatingInvestorsArePaidTwice() {
        // ($1B - $120M) / 100M shares = $8.80 a share
        StockOptions participating = Examples.startup(true, Optional.empty());

        assertThat(payout(participating, 1000)).isEqualTo(Money.of(380_000));
    }

    @Test
    void cappedInvestorsConvertWhenThatPaysMore() {
        StockOptions capped = Examples.startup(true, Optional.of(BigDecimal.TWO));

        // $240M for investors, $460M for 70M common shares
        assertThat(ExitWaterfall.of(capped, Money.of(700_000_000)).investors()).isEqualTo(Money.of(240_000_000));
        assertThat(payout(capped, 1000)).isEqualTo(Money.of(500_000));
    }

    @Test
    void laterRoundsDilute() {
        // 125M shares after a round that sells 20%
        StockOptions diluted = Examples.startup(false, Optional.empty(), 20);

        assertThat(payout(diluted, 1000)).isEqualTo(Money.of(300_000));
    }

    @Test
    void outlookCountsWhatNobodyEstimatedAsNothing() {
        var options = new StockOptions(
                STARTUP.shares(),
                STARTUP.strike(),
                STARTUP.preferredPrice(),
                STARTUP.fullyDilutedShares(),
                STARTUP.preferredShares(),
                STARTUP.preferences(),
                false,
                Optional.empty(),
                List.of(),
                List.of(
                        new ExitScenario(Money.of(500_000_000), BigDecimal.valueOf(20)),
                        new ExitScenario(Money.of(1_000_000_000), BigDecimal.valueOf(10))),
                4,
                12);

        OptionsValuation outlook = OptionsValuation.of(options);

        assertThat(outlook.nothingPercent()).contains(BigDecimal.valueOf(90));
        assertThat(outlook.expected()).isEqualTo(Money.of(50_000));
    }

    @Test
    void payoutsAddUpToThePrice() {
        for (int seed = 0; seed < 3000; seed++) {
            var random = new Random(seed);
            StockOptions options = random(random);
            Money price = new Money(random.nextLong(200_000_000_000L));
            ExitWaterfall sale = ExitWaterfall.of(options, price);
            String which = "seed " + seed + ": " + options + " " + sale;

            assertThat(sale.investors().plus(sale.others()).plus(sale.yours()))
                    .as(which)
                    .isEqualTo(price);
            assertThat(List.of(sale.investors(), sale.others(), sale.yours(), sale.payout()))
                    .as(which)
                    .allMatch(amount -> amount.cents() >= 0);
            // All common shares get the same.
            long others = options.fullyDilutedShares() - options.preferredShares() - options.shares();
            assertThat((double) sale.others().cents() / others * options.shares())
                    .as(which)
                    .isCloseTo((double) sale.yours().cents(), within(2.0));
            assertThat(ExitWaterfall.of(options, price.plus(Money.of(1_000_000)))
                            .yours())
                    .as(which)
                    .isGreaterThanOrEqualTo(sale.yours());
        }
    }

    private static StockOptions random(Random random) {
        boolean participating = random.nextBoolean();
        return new StockOptions(
                1 + random.nextInt(1_000_000),
                BigDecimal.valueOf(random.nextInt(1000), 2),
                BigDecimal.valueOf(random.nextInt(2000), 2),
                100_000_000,
                random.nextInt(60_000_000),
                Money.of(random.nextInt(400_000_000)),
                participating,
                participating && random.nextBoolean()
                        ? Optional.of(BigDecimal.valueOf(10 + random.nextInt(30), 1))
                        : Optional.empty(),
                random.nextBoolean() ? List.of() : List.of(BigDecimal.valueOf(random.nextInt(40))),
                List.of(),
                4,
                12);
    }

    private static Money payout(StockOptions options, int millions) {
        return ExitWaterfall.of(options, Money.of(millions * 1_000_000L)).payout();
    }

    @Test
    void unknownInvestorsGiveARangeThatHoldsWhateverTheyOwn() {
        for (int seed = 0; seed < 500; seed++) {
            var random = new Random(seed);
            boolean participating = random.nextBoolean();
            Optional<BigDecimal> cap = random.nextBoolean() ? Optional.of(BigDecimal.TWO) : Optional.empty();
            Money price = Money.of(random.nextInt(2_000_000_000));
            StockOptions unknown = owning(0, participating, cap);

            Money real = ExitWaterfall.of(owning(1 + random.nextInt(99_000_000), participating, cap), price)
                    .payout();

            ExitWaterfall sale = ExitWaterfall.of(unknown, price);
            assertThat(real.cents())
                    .as("seed %s", seed)
                    .isBetween(
                            sale.payout().cents() - 1, sale.payoutMax(unknown).cents() + 1);
        }
    }

    private static StockOptions owning(long preferred, boolean participating, Optional<BigDecimal> cap) {
        return new StockOptions(
                100_000,
                BigDecimal.TWO,
                BigDecimal.ZERO,
                100_000_000,
                preferred,
                Money.of(120_000_000),
                participating,
                cap,
                List.of(),
                List.of(),
                4,
                18);
    }

    @Test
    void onlyVestedOptionsPay() {
        StockOptions options = owning(0, false, Optional.empty());

        assertThat(List.of(1, 2, 4, 5))
                .map(years -> ExitWaterfall.vested(Money.of(300_000), options, years))
                .containsExactly(Money.ZERO, Money.of(150_000), Money.of(300_000), Money.of(300_000));
    }
}
