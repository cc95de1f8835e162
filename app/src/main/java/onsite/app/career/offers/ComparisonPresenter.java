package onsite.app.career.offers;

import io.javalin.http.Context;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.career.offers.OffersView.Column;
import onsite.app.platform.store.Journal;
import onsite.app.platform.web.FormParams;
import onsite.career.offer.Compensation;
import onsite.career.offer.ExchangeRates;
import onsite.career.offer.Offer;
import onsite.career.offer.OfferComparison;

/// Builds the Offers page's view from the candidate's saved offers and preferences.
final class ComparisonPresenter {
    private static final Map<Integer, String> PRICES = Map.of(100, "Stays flat", 70, "Drops 30%", 130, "Rises 30%");

    /// @param doubt the validation error that the form would show if the offer were entered today
    private record Own(String id, Offer offer, Optional<String> doubt) {}

    private final List<Own> own;
    private final List<OffersView.Example> setAside;
    private final Map<String, String> wishes;

    ComparisonPresenter(Journal journal) {
        wishes = OfferPreferences.of(journal);
        List<Own> all = new ArrayList<>();
        for (var entry : journal.entries(OfferEntries.OFFER).current()) {
            var form = OfferForm.stored(entry.body().fields());
            form.saved().ifPresent(offer -> all.add(new Own(entry.id(), offer, form.doubt())));
        }
        own = ExampleOffers.compared(all, each -> each.offer().company());
        setAside = all.stream()
                .filter(each -> !own.contains(each))
                .map(each -> new OffersView.Example(each.id(), each.offer().company()))
                .toList();
    }

    List<Offer> offers() {
        return own.stream().map(Own::offer).toList();
    }

    private Stream<Currency> currencies() {
        return Stream.concat(
                offers().stream().map(Offer::currency),
                OfferPreferences.limit(wishes, offers()).map(OfferPreferences.Sum::currency).stream());
    }

    Optional<ExchangeRateForm> rateForm() {
        return ExchangeRateForm.of(wishes, currencies().toList());
    }

    OffersView view(Context context, Optional<ExchangeRateForm> rateForm, Optional<OffersView.Removed> removed) {
        if (own.isEmpty()) {
            return OffersView.empty(removed);
        }
        int price = price(context);
        ExchangeRates rates = ExchangeRateForm.rates(wishes);
        OfferComparison comparison = OfferComparison.of(offers(), Compensation.YEARS, BigDecimal.valueOf(price), rates);
        var summary = new ComparisonSummary(comparison);
        var columns = new OfferChartBuilder(comparison, summary);
        List<Column> shown = new ArrayList<>();
        List<OptionPayoutTable> exits = new ArrayList<>();
        List<OffersView.Doubt> doubts = new ArrayList<>();
        for (int i = 0; i < own.size(); i++) {
            String id = own.get(i).id();
            Compensation pay = comparison.pays().get(i);
            shown.add(columns.column(id, pay, OfferPreferences.limit(wishes, offers())));
            pay.offer()
                    .options()
                    .ifPresent(
                            options -> exits.add(new OptionPayoutTable(id, summary.name(pay), pay.offer(), options)));
            own.get(i).doubt().ifPresent(doubt -> doubts.add(new OffersView.Doubt(id, summary.name(pay), doubt)));
        }
        List<OffersView.Price> prices = Stream.of(100, 70, 130)
                .map(each -> new OffersView.Price(each, PRICES.getOrDefault(each, ""), each == price))
                .toList();
        var renewals = new RenewalQuestions(comparison, summary);
        Optional<OffersView.Question> question = renewals.offers().stream()
                .findFirst()
                .map(offer -> new OffersView.Question(own.get(offer).id(), renewals.question(offer)));
        List<Compensation> order = question.isPresent() ? comparison.pays() : comparison.ranked();
        List<Column> ranked =
                order.stream().map(pay -> shown.get(summary.index(pay))).toList();
        Optional<OffersView.Panel> panel = new NegotiationAdvicePanel(comparison, summary)
                .panel(
                        own.stream().map(Own::id).toList(),
                        FormParams.query(context, "ask").orElse(""));
        return new OffersView(
                summary.headline(),
                renewals.outcomes(),
                question,
                summary.basis(currencies()),
                doubts,
                prices,
                shown,
                ranked,
                setAside,
                panel,
                rateForm,
                exits,
                new OfferFitScore(wishes),
                removed);
    }

    private static int price(Context context) {
        String price = context.queryParam("price");
        return PRICES.keySet().stream()
                .filter(each -> String.valueOf(each).equals(price))
                .findFirst()
                .orElse(100);
    }
}
