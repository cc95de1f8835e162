package onsite.career.offer;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/// Options to buy shares of a startup, and the investor terms that affect their payout.
///
/// @param strike the exercise price per share
/// @param preferredPrice what investors paid for a share in the latest round
/// @param fullyDilutedShares all shares and options of the company, yours included
/// @param preferredShares how many of them belong to investors
/// @param preferences the liquidation preferences: what investors get back first in a sale
/// @param participating whether investors also share in the remainder
/// @param cap for participating investors: they get at most this multiple of their preferences, unless they convert
///     their shares
/// @param dilution the percentage of the company that each future round sells
/// @param exits exit scenarios; empty without an estimate
/// @param vestingYears the options vest monthly and evenly over this period
/// @param cliffMonths none vest before the cliff
public record StockOptions(
        long shares,
        BigDecimal strike,
        BigDecimal preferredPrice,
        long fullyDilutedShares,
        long preferredShares,
        Money preferences,
        boolean participating,
        Optional<BigDecimal> cap,
        List<BigDecimal> dilution,
        List<ExitScenario> exits,
        int vestingYears,
        int cliffMonths) {

    private static final BigDecimal VALUE_MAX = BigDecimal.TEN.pow(13);

    public StockOptions {
        dilution = List.copyOf(dilution);
        exits = List.copyOf(exits);
        if (shares < 1) {
            throw new IllegalArgumentException("there must be at least one option");
        }
        if (vestingYears < 1 || vestingYears > 10 || cliffMonths < 0 || cliffMonths > 12 * vestingYears) {
            throw new IllegalArgumentException("options must vest over 1 to 10 years, with the cliff before the end");
        }
        if (preferredShares < 0 || shares + preferredShares > fullyDilutedShares) {
            throw new IllegalArgumentException(
                    "your options and the investors' shares are more than all " + fullyDilutedShares + " shares");
        }
        if (strike.signum() < 0 || preferredPrice.signum() < 0 || preferences.cents() < 0) {
            throw new IllegalArgumentException("prices and preferences can't be negative");
        }
        if (strike.max(preferredPrice)
                        .multiply(BigDecimal.valueOf(fullyDilutedShares))
                        .compareTo(VALUE_MAX)
                > 0) {
            throw new IllegalArgumentException("no company is worth that much: enter the price of one share");
        }
        if (cap.filter(multiple -> multiple.compareTo(BigDecimal.ONE) < 0).isPresent()) {
            throw new IllegalArgumentException("the cap must be at least 1 times the preferences");
        }
        BigDecimal chances = exits.stream().map(ExitScenario::percent).reduce(BigDecimal.ZERO, BigDecimal::add);
        if (chances.compareTo(BigDecimal.valueOf(100)) > 0) {
            throw new IllegalArgumentException("the chances of all exits add up to "
                    + chances.toPlainString()
                    + "%: they can't be more than 100%");
        }
        if (dilution.stream().anyMatch(round -> round.signum() < 0 || round.compareTo(BigDecimal.valueOf(100)) >= 0)) {
            throw new IllegalArgumentException("a round must sell something, but not the whole company");
        }
    }

    /// The number of options vested after this many years.
    public long vested(int years) {
        int months = 12 * Math.min(years, vestingYears);
        return months < cliffMonths ? 0 : shares * months / (12L * vestingYears);
    }

    /// Whether investors have preferences but their share count is unknown. Payouts then treat every share as
    /// common stock, which is the worst case for you.
    public boolean lacksInvestors() {
        return preferences.cents() > 0 && preferredShares == 0;
    }

    /// The best case if [#lacksInvestors]: they own enough to be better off converting.
    StockOptions withoutPreferences() {
        return new StockOptions(
                shares,
                strike,
                preferredPrice,
                fullyDilutedShares,
                preferredShares,
                Money.ZERO,
                participating,
                cap,
                dilution,
                exits,
                vestingYears,
                cliffMonths);
    }
}
