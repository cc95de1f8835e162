package onsite.app.career.offers;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import onsite.app.career.offers.OffersView.Fact;
import onsite.app.career.offers.OffersView.Panel;
import onsite.app.platform.web.FormParams;
import onsite.career.offer.Compensation;
import onsite.career.offer.CounterOfferRaise;
import onsite.career.offer.Money;
import onsite.career.offer.MoneyFormat;
import onsite.career.offer.Offer;
import onsite.career.offer.OfferComparison;
import onsite.career.offer.StockGrant;
import onsite.career.offer.YearOfPay;

/// Builds the panel that advises what to ask one company for to match the best offer.
final class NegotiationAdvicePanel {
    private final OfferComparison comparison;
    private final ComparisonSummary summary;

    /// At today's share price, because a recruiter must only be told what another offer really
    /// says.
    private final OfferComparison today;

    NegotiationAdvicePanel(OfferComparison comparison, ComparisonSummary summary) {
        this.comparison = comparison;
        this.summary = summary;
        this.today = OfferComparison.of(
                comparison.pays().stream().map(Compensation::offer).toList(),
                Compensation.YEARS,
                BigDecimal.valueOf(100),
                comparison.rates());
    }

    /// @param ids of the offers, in the order of the comparison
    /// @param asked the id of the offer to improve; defaults to the second-best one
    Optional<Panel> panel(List<String> ids, String asked) {
        if (comparison.pays().size() == 1) {
            return Optional.of(alone(today.best()));
        }
        if (!comparison.isComparable() || comparison.next().isEmpty()) {
            return Optional.empty();
        }
        Compensation chosen = comparison.next().get();
        List<Fact> others = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            Compensation pay = comparison.pays().get(i);
            if (comparison.isBehind(pay)) {
                String address = "/offers?price=" + comparison.pricePercent() + "&ask=" + ids.get(i);
                others.add(new Fact(summary.name(pay), address + "#ask"));
                chosen = ids.get(i).equals(asked) ? pay : chosen;
            }
        }
        String name = summary.name(chosen);
        others.removeIf(other -> other.name().equals(name));
        Compensation flat = today.pays().get(summary.index(chosen));
        ComparisonSummary.Advice advice = summary.advice(chosen);
        return Optional.of(new Panel(
                advice.goal(),
                "Ask " + name + " " + advice.how(),
                advice.asks(),
                advice.why() + hint(chosen),
                practice(flat),
                letter(flat),
                others));
    }

    /// There is no gap to close, so the candidate decides what to ask for.
    private Panel alone(Compensation pay) {
        return new Panel(
                "Before you answer",
                "Ask " + pay.offer().company() + " for more",
                List.of(),
                "Try the call with a simulated recruiter first.",
                practice(pay),
                letter(pay),
                List.of());
    }

    private static String hint(Compensation less) {
        return (less.offer().stock().cents() > 0 ? " Stock is usually the easiest to raise." : "")
                + (less.offer().bonusPercent().signum() > 0
                        ? " A higher base also raises your bonus and every later raise."
                        : " Later raises build on your base.");
    }

    /// The URL of the prefilled negotiation form, which assumes four years of stock.
    private String practice(Compensation pay) {
        Offer offer = pay.offer();
        Map<String, String> fields = terms(pay);
        fields.put("sign-on", text(Money.sum(offer.signOn())));
        if (first(offer)
                .filter(grant -> grant.schedule().size() != Compensation.YEARS)
                .isPresent()) {
            fields.put(
                    "stock",
                    text(Money.sum(pay.years().stream().map(YearOfPay::equity).toList())));
        }
        return FormParams.address("/negotiation", fields);
    }

    /// The URL of the prefilled counteroffer. It totals the first year, so it gets only that year's sign-on.
    private String letter(Compensation pay) {
        Offer offer = pay.offer();
        Map<String, String> fields = terms(pay);
        Money signOn = offer.signOn().stream().findFirst().orElse(Money.ZERO);
        fields.put("sign-on", text(signOn));
        first(offer).ifPresent(grant -> {
            BigDecimal percent = grant.cliffMonths() > 12
                    ? BigDecimal.ZERO
                    : grant.schedule().getFirst();
            fields.put("first-year", MoneyFormat.plain(percent) + "%");
            fields.put("stock-years", String.valueOf(grant.schedule().size()));
        });
        if (today.isBehind(pay)) {
            CounterOfferRaise raise = CounterOfferRaise.toward(today.gap(pay), offer);
            want(fields, "base", offer.base(), raise.base());
            want(fields, "stock", offer.stock(), raise.stock());
            want(fields, "sign-on", signOn, raise.signOn());
        }
        return FormParams.address("/counter-offer", fields);
    }

    private static void want(Map<String, String> fields, String part, Money offered, Money more) {
        if (more.cents() > 0) {
            fields.put("want-" + part, text(offered.plus(more)));
            fields.put("write", "yes");
        }
    }

    private static Optional<StockGrant> first(Offer offer) {
        return offer.grants().stream().filter(grant -> grant.afterMonths() == 0).findFirst();
    }

    private Map<String, String> terms(Compensation pay) {
        Offer offer = pay.offer();
        BigDecimal percent = offer.bonusPercent();
        String bonus = offer.fixedBonus().cents() > 0
                ? offer.currency() + " " + text(offer.fixedBonus())
                : MoneyFormat.plain(percent) + (percent.signum() > 0 ? "%" : "");
        Map<String, String> fields = new TreeMap<>(Map.of(
                "company", offer.company(),
                "currency", offer.currency().getCurrencyCode(),
                "base", text(offer.base()),
                "bonus", bonus,
                "stock", text(offer.stock())));
        if (today.isBehind(pay)) {
            Compensation best = today.best();
            fields.put("rival", best.offer().company());
            fields.put(
                    "rival-average",
                    String.valueOf(today.convert(best.average(), best, pay).cents() / 100));
        }
        return fields;
    }

    /// Small amounts keep their cents, so that the next form doesn't ask whether they mean thousands.
    private static String text(Money money) {
        boolean isWhole = money.cents() == 0 || (money.cents() % 100 == 0 && money.cents() >= 100_000);
        return isWhole ? String.valueOf(money.cents() / 100) : money.amount().toPlainString();
    }
}
