package onsite.app.career.offers;

import io.javalin.http.Context;
import java.time.Instant;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.html.Form;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntryKind.Fields;
import onsite.app.platform.web.FormParams;
import onsite.career.offer.Money;
import onsite.career.offer.MoneyFormat;
import onsite.career.offer.Offer;
import onsite.career.typed.InputParser;

/// The candidate's offer preferences: criterion weights, exchange rates, and their private goal and minimum.
final class OfferPreferences {
    /// Pseudo-field that gets an error if another tab changed one of the same fields.
    private static final String CONFLICT = "conflict";

    private OfferPreferences() {}

    /// An amount per year.
    record Sum(Money money, Currency currency) {
        /// Empty if nothing was saved.
        static Optional<Sum> saved(String text, Currency usual) {
            return InputParser.yearly(text, Optional.of(usual))
                    .found()
                    .map(amount ->
                            new Sum(Money.of(amount.number()), amount.currency().orElse(usual)));
        }

        String words() {
            return MoneyFormat.words(money, currency);
        }
    }

    static Map<String, String> of(Journal journal) {
        return journal.entries(OfferEntries.WISHES).only().map(Fields::fields).orElse(Map.of());
    }

    /// The lowest yearly pay that the candidate would accept.
    static Optional<Sum> limit(Map<String, String> wishes, List<Offer> offers) {
        return Sum.saved(wishes.getOrDefault("limit", ""), currency(wishes, offers));
    }

    /// The currency of the goal and minimum. Defaults to the one that all offers share, or else USD.
    static Currency currency(Map<String, String> wishes, List<Offer> offers) {
        List<Currency> all = offers.stream().map(Offer::currency).distinct().toList();
        return InputParser.currency(wishes.getOrDefault("currency", ""))
                .found()
                .orElse(all.size() == 1 ? all.getFirst() : Currency.getInstance("USD"));
    }

    /// Three-way merges a form into the saved preferences. `offers/was.jte` sends each field's original value, so
    /// an unchanged field doesn't overwrite what another tab saved. If both changed it, the form gets an error.
    static Form changed(Map<String, String> saved, Context context, List<String> names) {
        Map<String, String> typed = FormParams.typed(context, names, OfferForm.CHARACTERS_MAX);
        Map<String, String> merged = new HashMap<>(saved);
        Map<String, String> conflicts = new HashMap<>();
        for (String name : names) {
            String was = context.formParam(name + "-was");
            String mine = typed.getOrDefault(name, "");
            String theirs = saved.getOrDefault(name, "");
            if (!mine.equals(was)) {
                merged.put(name, mine);
                if (was != null && !theirs.equals(was) && !theirs.equals(mine)) {
                    conflicts.put(name, theirs.isEmpty() ? "cleared this" : "changed this to " + theirs);
                }
            }
        }
        merged.values().removeIf(String::isEmpty);
        var form = new Form(merged);
        conflicts.forEach((name, what) -> {
            form.complain(name, "You " + what + " in another tab. Save again to replace it.");
            form.complain(CONFLICT, name);
        });
        return form;
    }

    /// The HTTP status for a form with errors.
    static int status(Form form) {
        return form.complaint(CONFLICT).isEmpty() ? 422 : 409;
    }

    static void put(Journal journal, Map<String, String> fields, Instant now) {
        journal.entries(OfferEntries.WISHES).put(new Fields(fields), now);
    }
}
