package onsite.app.offers;

import io.javalin.http.Context;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.offers.OffersView.Column;
import onsite.app.store.Journal;
import onsite.app.store.Kind;
import onsite.career.offer.Comparison;
import onsite.career.offer.Offer;
import onsite.career.offer.Pay;
import onsite.career.offer.Rates;

/// Builds the Offers page's view from the candidate's saved offers and preferences.
final class ComparisonPage {
    private static final Map<Integer, String> PRICES = Map.of(100, "Stays flat", 70, "Drops 30%", 130, "Rises 30%");

    /// @param doubt the validation error that the form would show if the offer were entered today
    private record Own(String id, Offer offer, Optional<String> doubt) {}

    private final List<Own> own = new ArrayList<>();
    private final Map<String, String> wishes;

    ComparisonPage(Journal journal) {
        wishes = Wishes.of(journal);
        for (var entry : journal.entries(Kind.OFFER).current()) {
            var form = new OfferForm(entry.body().fields());
            form.saved().ifPresent(offer -> own.add(new Own(entry.id(), offer, form.doubt())));
        }
    }

    List<Offer> offers() {
        return own.stream().map(Own::offer).toList();
    }

    private Stream<Currency> currencies() {
        return Stream.concat(
                offers().stream().map(Offer::currency),
                Wishes.limit(wishes, offers()).map(Wishes.Sum::currency).stream());
    }

    Optional<RateForm> rateForm() {
        return RateForm.of(wishes, currencies().toList());
    }

    OffersView view(Context context, Optional<RateForm> rateForm, Optional<OffersView.Removed> removed) {
        if (own.isEmpty()) {
            return OffersView.empty(removed);
        }
        int price = price(context);
        Rates rates = RateForm.rates(wishes);
        Comparison comparison = Comparison.of(offers(), Pay.YEARS, BigDecimal.valueOf(price), rates);
        var findings = new Findings(comparison);
        var columns = new OfferColumns(comparison, findings);
        List<Column> shown = new ArrayList<>();
        List<OffersView.Exits> exits = new ArrayList<>();
        List<OffersView.Doubt> doubts = new ArrayList<>();
        for (int i = 0; i < own.size(); i++) {
            String id = own.get(i).id();
            Pay pay = comparison.pays().get(i);
            shown.add(columns.column(id, pay, Wishes.limit(wishes, offers())));
            pay.offer()
                    .options()
                    .ifPresent(options -> exits.add(Payouts.of(id, findings.name(pay), pay.offer(), options)));
            own.get(i).doubt().ifPresent(doubt -> doubts.add(new OffersView.Doubt(id, findings.name(pay), doubt)));
        }
        return new OffersView(
                findings.headline(),
                findings.basis(currencies()),
                doubts,
                Stream.of(100, 70, 130)
                        .map(each -> new OffersView.Price(each, PRICES.getOrDefault(each, ""), each == price))
                        .toList(),
                shown,
                comparison.ranked().stream()
                        .map(pay -> shown.get(findings.index(pay)))
                        .toList(),
                new Asking(comparison, findings)
                        .panel(
                                own.stream().map(Own::id).toList(),
                                Optional.ofNullable(context.queryParam("ask")).orElse("")),
                rateForm,
                exits,
                criteria(),
                own.stream().map(one -> Fit.score(wishes, one.id())).toList(),
                removed);
    }

    private List<OffersView.Criterion> criteria() {
        return Fit.CRITERIA.stream()
                .map(each -> new OffersView.Criterion(
                        each.id(),
                        each.name(),
                        Fit.weight(wishes, each),
                        own.stream()
                                .map(one -> Fit.rating(wishes, each, one.id()))
                                .toList()))
                .toList();
    }

    private static int price(Context context) {
        String price = context.queryParam("price");
        return PRICES.keySet().stream()
                .filter(each -> String.valueOf(each).equals(price))
                .findFirst()
                .orElse(100);
    }
}
