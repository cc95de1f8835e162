package onsite.career.offer;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/// The possible payouts of stock options.
///
/// @param sales the payout for each exit; default exits if the candidate entered none
/// @param nothingPercent the probability of no payout, by the candidate's own estimate; unlisted outcomes count as no
///     payout. Empty without an estimate
/// @param expected the expected value; zero without an estimate
public record OptionsValuation(List<ExitWaterfall> sales, Optional<BigDecimal> nothingPercent, Money expected) {
    private static final BigDecimal ALL = BigDecimal.valueOf(100);
    private static final Money SMALL = Money.of(100_000_000);
    private static final Money LARGE = Money.of(1_000_000_000);

    public OptionsValuation {
        sales = List.copyOf(sales);
    }

    public static OptionsValuation of(StockOptions options) {
        BigDecimal paying = BigDecimal.ZERO;
        Money expected = Money.ZERO;
        boolean isEstimated = false;
        for (ExitScenario exit : options.exits()) {
            Money payout = ExitWaterfall.of(options, exit.value()).payout();
            isEstimated |= exit.percent().signum() > 0;
            if (payout.cents() > 0) {
                paying = paying.add(exit.percent());
                expected = expected.plus(payout.percent(exit.percent()));
            }
        }
        return new OptionsValuation(
                prices(options).stream()
                        .map(price -> ExitWaterfall.of(options, price))
                        .toList(),
                isEstimated ? Optional.of(ALL.subtract(paying)) : Optional.empty(),
                expected);
    }

    /// The exit prices. Defaults to $250M, $500M and $1B, or for a much smaller or larger company to 0.5, 1 and 2
    /// times its last valuation.
    private static List<Money> prices(StockOptions options) {
        if (!options.exits().isEmpty()) {
            return options.exits().stream().map(ExitScenario::value).toList();
        }
        Money valuation = Money.of(options.preferredPrice().multiply(BigDecimal.valueOf(options.fullyDilutedShares())));
        boolean isUsual = valuation.compareTo(SMALL) >= 0 && valuation.compareTo(LARGE) <= 0;
        return isUsual || valuation.cents() == 0
                ? List.of(Money.of(250_000_000), Money.of(500_000_000), LARGE)
                : List.of(valuation.percent(BigDecimal.valueOf(50)), valuation, valuation.plus(valuation));
    }
}
