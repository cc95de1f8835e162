package onsite.app.negotiation;

import java.util.Currency;
import java.util.List;
import java.util.Optional;
import onsite.career.negotiation.Part;
import onsite.career.offer.Money;
import onsite.career.typed.Reading;
import onsite.career.typed.Reading.Choice;
import onsite.career.typed.Typed;

/// A requested amount, or a range such as `195K-210K`.
///
/// @param top the same as `low` unless it's a range
record Wanted(Money low, Money top) {
    /// @param part empty for a whole year's pay
    static Reading<Wanted> read(String text, Optional<Part> part, Currency currency) {
        TypedOffer.Reader reader = part.orElse(Part.BASE) == Part.BASE ? Typed::salary : Typed::largeSum;
        List<String> ends = part.isPresent() ? Typed.ends(text) : List.of(text);
        Reading<Money> low = TypedOffer.money(reader.apply(ends.getFirst(), Optional.of(currency)), currency);
        if (ends.size() == 1) {
            return low.map(amount -> new Wanted(amount, amount));
        }
        Reading<Money> top = TypedOffer.money(reader.apply(ends.getLast(), Optional.of(currency)), currency);
        return within(low, "", "–" + ends.getLast())
                .then(from -> within(top, ends.getFirst() + "–", "")
                        .then(to -> from.compareTo(to) <= 0
                                ? Reading.of(new Wanted(from, to))
                                : Reading.refuse("Start the range with the lower amount.")));
    }

    /// Extends the suggested corrections for one end of the range to include the other end.
    private static Reading<Money> within(Reading<Money> end, String before, String after) {
        return end instanceof Reading.Question<Money>(String sentence, List<Choice> choices)
                ? new Reading.Question<>(
                        sentence,
                        choices.stream()
                                .map(each -> new Choice(each.label(), before + each.text() + after))
                                .toList())
                : end;
    }
}
