package onsite.career.offer;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The liquidation waterfall when a startup is sold. `investors`, `others` and `yours` add up to the price.
///
/// Investors get their liquidation preferences first, and convert to common stock if that pays more. The common share
/// price is the one at which all payouts add up to the sale price.
///
/// @param investors paid for all preferred shares
/// @param others paid for all common shares but yours
/// @param yours paid for your shares, before the cost of exercising
/// @param payout your proceeds after the strike price; zero if your options are underwater
public record ExitWaterfall(Money price, Money investors, Money others, Money yours, Money payout) {
    private static final MathContext EXACT = MathContext.DECIMAL128;

    /// The preferred shares sold in one funding round.
    ///
    /// @param preference the liquidation preference of all these shares
    private record Round(BigDecimal shares, BigDecimal preference, boolean participating, Optional<BigDecimal> cap) {

        /// The round's payout at this common share price.
        BigDecimal paid(BigDecimal share) {
            BigDecimal converted = shares.multiply(share);
            if (!participating) {
                return preference.max(converted);
            }
            BigDecimal both = preference.add(converted);
            return cap.map(multiple -> both.min(preference.multiply(multiple)).max(converted))
                    .orElse(both);
        }

        /// The breakpoints: common share prices at which investors hit their cap or convert.
        Stream<BigDecimal> breakpoints() {
            if (shares.signum() == 0) {
                return Stream.empty();
            }
            BigDecimal each = preference.divide(shares, EXACT);
            return participating
                    ? cap.stream()
                            .flatMap(multiple ->
                                    Stream.of(each.multiply(multiple).subtract(each), each.multiply(multiple)))
                    : Stream.of(each);
        }
    }

    public static ExitWaterfall of(StockOptions options, Money price) {
        List<Round> rounds = rounds(options);
        BigDecimal share = share(options, rounds, price.amount());
        Money investors =
                share.signum() == 0 ? price : Money.of(paid(rounds, share).min(price.amount()));
        Money yours = Money.of(BigDecimal.valueOf(options.shares())
                .multiply(share)
                .min(price.minus(investors).amount()));
        Money cost = Money.of(options.strike().multiply(BigDecimal.valueOf(options.shares())));
        return new ExitWaterfall(
                price,
                investors,
                price.minus(investors).minus(yours),
                yours,
                yours.compareTo(cost) > 0 ? yours.minus(cost) : Money.ZERO);
    }

    /// The upper bound on the payout at this price. Exceeds `payout` only if the investors' share count is unknown.
    public Money payoutMax(StockOptions options) {
        boolean alwaysTakeBoth = options.participating() && options.cap().isEmpty();
        return options.lacksInvestors() && !alwaysTakeBoth && price.compareTo(options.preferences()) > 0
                ? of(options.withoutPreferences(), price).payout()
                : payout;
    }

    /// The vested part of a payout after this many years.
    public static Money vested(Money payout, StockOptions options, int years) {
        return Money.of(payout.amount()
                .multiply(BigDecimal.valueOf(options.vested(years)))
                .divide(BigDecimal.valueOf(options.shares()), EXACT));
    }

    /// The sale price above which your options are in the money.
    public static Money breakEven(StockOptions options) {
        List<Round> rounds = rounds(options);
        return Money.of(paid(rounds, options.strike())
                .add(common(options).multiply(options.strike()))
                .setScale(2, RoundingMode.UP));
    }

    /// Later rounds sell shares at today's price, on the terms of the earlier ones.
    private static List<Round> rounds(StockOptions options) {
        List<Round> rounds = new ArrayList<>();
        rounds.add(new Round(
                BigDecimal.valueOf(options.preferredShares()),
                options.preferences().amount(),
                options.participating(),
                options.cap()));
        BigDecimal all = BigDecimal.valueOf(options.fullyDilutedShares());
        for (BigDecimal percent : options.dilution()) {
            BigDecimal sold =
                    all.multiply(percent).divide(BigDecimal.valueOf(100).subtract(percent), EXACT);
            rounds.add(
                    new Round(sold, sold.multiply(options.preferredPrice()), options.participating(), options.cap()));
            all = all.add(sold);
        }
        return rounds;
    }

    private static BigDecimal common(StockOptions options) {
        return BigDecimal.valueOf(options.fullyDilutedShares() - options.preferredShares());
    }

    private static BigDecimal paid(List<Round> rounds, BigDecimal share) {
        return rounds.stream().map(round -> round.paid(share)).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /// Solves for the common share price. The total payout is increasing and piecewise linear in it, so this
    /// interpolates between breakpoints.
    private static BigDecimal share(StockOptions options, List<Round> rounds, BigDecimal price) {
        var turns = new TreeSet<BigDecimal>();
        rounds.forEach(round -> round.breakpoints().forEach(turns::add));
        BigDecimal from = BigDecimal.ZERO;
        if (price.compareTo(paid(rounds, from)) <= 0) {
            return from;
        }
        turns.add(turns.isEmpty() ? BigDecimal.ONE : turns.last().add(BigDecimal.ONE));
        BigDecimal to = from;
        for (BigDecimal turn : turns.tailSet(BigDecimal.ZERO, false)) {
            from = to;
            to = turn;
            if (sum(options, rounds, to).compareTo(price) >= 0) {
                break;
            }
        }
        BigDecimal least = sum(options, rounds, from);
        return price.subtract(least)
                .multiply(to.subtract(from))
                .divide(sum(options, rounds, to).subtract(least), EXACT)
                .add(from);
    }

    private static BigDecimal sum(StockOptions options, List<Round> rounds, BigDecimal share) {
        return paid(rounds, share).add(common(options).multiply(share));
    }
}
