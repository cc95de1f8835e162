package onsite.app.career.offers;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.career.offer.ExitWaterfall;
import onsite.career.offer.Money;
import onsite.career.offer.MoneyFormat;
import onsite.career.offer.Offer;
import onsite.career.offer.OptionsValuation;
import onsite.career.offer.StockOptions;
import onsite.exercise.text.HumanFormat;

/// The table of startup option payouts, by exit price and years vested. For the page and the terminal.
///
/// @param id of the offer
public record OptionPayoutTable(String id, String name, Offer offer, StockOptions options) {
    /// @param amounts one for each of the [#years]
    public record Payout(String price, List<String> amounts) {}

    private Stream<Integer> vested() {
        int all = options.vestingYears();
        return Stream.of(1, 2, all).filter(each -> each <= all).distinct();
    }

    public List<String> years() {
        return vested().map(each -> "After " + HumanFormat.count(each, "year")).toList();
    }

    public List<Payout> sales() {
        return OptionsValuation.of(options).sales().stream()
                .map(sale -> new Payout(
                        words(sale.price()),
                        vested().map(each -> payout(sale, each)).toList()))
                .toList();
    }

    /// How likely the options pay nothing, in a sentence; empty without an estimate.
    public String chance() {
        OptionsValuation outlook = OptionsValuation.of(options);
        String basis = options.lacksInvestors() ? ", going by the lower amounts" : "";
        return outlook.nothingPercent()
                .map(nothing ->
                        "By your estimate, there’s a %s%% chance that your options pay nothing. Fully vested, they pay %s on average%s."
                                .formatted(MoneyFormat.plain(nothing), words(outlook.expected()), basis))
                .orElse("");
    }

    public String assumes() {
        return vesting() + " " + dilution() + investors();
    }

    private String payout(ExitWaterfall sale, int years) {
        String least = words(ExitWaterfall.vested(sale.payout(), options, years));
        String most = words(ExitWaterfall.vested(sale.payoutMax(options), options, years));
        return least.equals(most) ? least : least + "–" + most;
    }

    private String vesting() {
        return "Only vested options count. Yours vest over "
                + HumanFormat.count(options.vestingYears(), "year")
                + (options.cliffMonths() == 0
                        ? "."
                        : ", with nothing vesting before month " + options.cliffMonths() + ".");
    }

    private String dilution() {
        String rounds = options.dilution().stream()
                .map(each -> MoneyFormat.plain(each) + "%")
                .collect(Collectors.joining(", then "));
        String terms = options.preferredPrice().signum() == 0
                ? " without preferences of their own."
                : " at the latest price and on the same terms.";
        String dilution = rounds.isEmpty() ? "no new rounds." : "new rounds that sell " + rounds + terms;
        return "Amounts are after the strike price and before taxes, assuming %s shares and %s"
                .formatted(MoneyFormat.count(options.fullyDilutedShares()), dilution);
    }

    private String investors() {
        if (options.preferences().cents() == 0) {
            return "";
        }
        String back = words(options.preferences());
        if (options.lacksInvestors()) {
            return " Investors can take "
                    + back
                    + " first. What's left for you depends on how much they own, so ask for their"
                    + " price per share.";
        }
        long percent = Math.round(100.0 * options.preferredShares() / options.fullyDilutedShares());
        return " Investors own "
                + (percent == 0 ? "under 1" : String.valueOf(percent))
                + "% and"
                + (options.participating()
                        ? " get their " + back + " back first, plus their share of the rest."
                        : " can take their " + back + " back instead of their share.");
    }

    private String words(Money money) {
        return MoneyFormat.words(money, offer.currency());
    }
}
