package onsite.career.offer;

import static onsite.career.offer.Examples.FLAT;
import static onsite.career.offer.Examples.schedule;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import onsite.career.offer.Vesting.Tranche;
import org.junit.jupiter.api.Test;

class VestingTest {
    @Test
    void vestedSharesAddUpToTheGrant() {
        for (int seed = 0; seed < 2000; seed++) {
            StockGrant grant = random(new Random(seed));
            long shares = grant.stock() instanceof StockGrantSize.Shares all ? all.shares() : 0;
            var vesting = new Vesting(grant);
            List<Tranche> tranches = vesting.tranches();
            int end = grant.afterMonths() + 12 * grant.schedule().size();

            assertThat(tranches.stream().mapToLong(Tranche::units).sum())
                    .as("seed %s: %s", seed, grant)
                    .isEqualTo(shares);
            assertThat(tranches)
                    .as("seed %s: %s", seed, grant)
                    .allMatch(tranche -> tranche.units() > 0
                            && tranche.month() <= end
                            && tranche.month() >= grant.afterMonths() + grant.cliffMonths());
            assertThat(vesting.worth(end, FLAT)).isEqualTo(grant.stock().value());
        }
    }

    private static StockGrant random(Random random) {
        List<BigDecimal> schedule = new ArrayList<>();
        int left = 10_000;
        int years = 1 + random.nextInt(6);
        for (int i = 1; i < years; i++) {
            int percent = random.nextInt(left + 1);
            schedule.add(BigDecimal.valueOf(percent, 2));
            left -= percent;
        }
        schedule.add(BigDecimal.valueOf(left, 2));
        return new StockGrant(
                new StockGrantSize.Shares(random.nextInt(5000), BigDecimal.valueOf(random.nextInt(100_000), 2)),
                schedule,
                random.nextInt(12 * years + 1),
                Examples.frequency(random),
                random.nextInt(30));
    }

    @Test
    void cliffHoldsBackWhatWouldHaveVested() {
        var grant = new StockGrant(
                new StockGrantSize.Shares(4800, BigDecimal.TEN),
                schedule("25", "25", "25", "25"),
                12,
                VestingFrequency.MONTHLY,
                0);

        assertThat(new Vesting(grant).tranches()).hasSize(37).startsWith(new Tranche(12, 1200), new Tranche(13, 100));
    }

    @Test
    void fractionsOfAShareWaitForTheNextDate() {
        var grant = new StockGrant(
                new StockGrantSize.Shares(10, BigDecimal.ONE),
                schedule("33", "33", "22", "12"),
                0,
                VestingFrequency.YEARLY,
                0);

        assertThat(new Vesting(grant).tranches())
                .containsExactly(new Tranche(12, 3), new Tranche(24, 3), new Tranche(36, 2), new Tranche(48, 2));
    }

    @Test
    void scheduleMustAddUp() {
        assertThatThrownBy(() -> new StockGrant(
                        new StockGrantSize.Value(Money.of(1)), schedule("50", "40"), 0, VestingFrequency.YEARLY, 0))
                .hasMessage("the schedule adds up to 90%: change it so that it adds up to 100%");
    }
}
