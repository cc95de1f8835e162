package onsite.app.career.negotiation;

import java.util.Currency;
import java.util.List;
import java.util.Optional;
import onsite.career.negotiation.PayComponent;
import onsite.career.offer.Money;
import onsite.career.typed.InputParser;
import onsite.career.typed.ParseResult;
import onsite.career.typed.ParseResult.Choice;

/// A requested amount, or a range such as `195K-210K`.
///
/// @param top the same as `low` unless it's a range
record RequestedAmount(Money low, Money top) {
    /// @param part empty for a whole year's pay
    static ParseResult<RequestedAmount> read(String text, Optional<PayComponent> part, Currency currency) {
        NegotiationOfferForm.Reader reader =
                part.orElse(PayComponent.BASE) == PayComponent.BASE ? InputParser::salary : InputParser::largeSum;
        List<String> ends = part.isPresent() ? InputParser.ends(text) : List.of(text);
        ParseResult<Money> low =
                NegotiationOfferForm.money(reader.apply(ends.getFirst(), Optional.of(currency)), currency);
        if (ends.size() == 1) {
            return low.map(amount -> new RequestedAmount(amount, amount));
        }
        ParseResult<Money> top =
                NegotiationOfferForm.money(reader.apply(ends.getLast(), Optional.of(currency)), currency);
        return within(low, "", "–" + ends.getLast())
                .then(from -> within(top, ends.getFirst() + "–", "")
                        .then(to -> from.compareTo(to) <= 0
                                ? ParseResult.of(new RequestedAmount(from, to))
                                : ParseResult.refuse("Start the range with the lower amount.")));
    }

    /// Extends the suggested corrections for one end of the range to include the other end.
    private static ParseResult<Money> within(ParseResult<Money> end, String before, String after) {
        return end instanceof ParseResult.Question<Money>(String sentence, List<Choice> choices)
                ? new ParseResult.Question<>(
                        sentence,
                        choices.stream()
                                .map(each -> new Choice(each.label(), before + each.text() + after))
                                .toList())
                : end;
    }
}
