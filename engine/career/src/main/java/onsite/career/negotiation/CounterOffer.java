package onsite.career.negotiation;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.career.offer.CounterOfferRaise;
import onsite.career.offer.Money;
import onsite.career.offer.MoneyFormat;
import onsite.career.typed.InputParser;

/// A counteroffer by email.
///
/// @param setup what they offered
/// @param top the upper end of each range that is asked for; otherwise the same as `wanted`
public record CounterOffer(NegotiationSetup setup, OfferTerms wanted, OfferTerms top, Details details, Note note) {
    /// Offer details that [OfferTerms] doesn't cover.
    ///
    /// @param stockYears the vesting period
    /// @param firstYearPercent how much of the stock vests in the first year
    /// @param fixedBonus a bonus stated as an amount, which doesn't grow with the base
    public record Details(int stockYears, BigDecimal firstYearPercent, Money fixedBonus) {}

    /// The free-text parts of the email. Each may be empty.
    ///
    /// @param to the recruiter's name, in any format
    /// @param strength as in "I also bring …"
    /// @param perks additional requests, one line each
    /// @param wouldWalk whether to say that the candidate can't accept the offer as it is
    public record Note(String to, String from, String strength, List<String> perks, boolean wouldWalk) {
        public Note {
            perks = List.copyOf(perks);
        }
    }

    /// First-year pay under the requested terms, by component.
    public record FirstYear(Money base, Money bonus, Money stock, Money signOn) {
        public Money total() {
            return base.plus(bonus).plus(stock).plus(signOn);
        }
    }

    public FirstYear firstYear() {
        return new FirstYear(
                wanted.base(),
                wanted.base().percent(wanted.bonusPercent()).plus(details.fixedBonus()),
                wanted.stock().percent(details.firstYearPercent()),
                wanted.signOn());
    }

    /// One warning for each pay component that exceeds the limit in [CounterOfferRaise].
    public List<String> warnings() {
        OfferTerms offered = setup.opening();
        CounterOfferRaise limit = CounterOfferRaise.limit(offered.base(), offered.stock());
        List<String> warnings = new ArrayList<>();
        for (PayComponent part : PayComponent.values()) {
            Money more = switch (part) {
                case BASE -> limit.base();
                // Without a grant to start from, go by the base.
                case STOCK -> offered.stock().cents() == 0 ? offered.base() : limit.stock();
                case SIGN_ON -> limit.signOn();
            };
            Money most = offered.get(part).plus(more);
            if (wanted.get(part).compareTo(most) > 0) {
                warnings.add("Asking for %s is a big step. Without a strong reason, stay at or below %s."
                        .formatted(DialogueWriter.got(part, exact(wanted.get(part))), setup.words(most)));
            }
        }
        return warnings;
    }

    public String text() {
        List<String> asks = new ArrayList<>();
        ask(PayComponent.BASE, "Base salary", "").ifPresent(asks::add);
        ask(PayComponent.STOCK, "Stock", over(details.stockYears())).ifPresent(asks::add);
        ask(PayComponent.SIGN_ON, "Sign-on bonus", "").ifPresent(asks::add);
        note.perks().forEach(perk -> asks.add("- " + perk));
        String to = InputParser.firstName(note.to());
        return """
        Hi%s,

        Thank you for the offer! I’d love to work at %s.

        Before I sign, I’d like to talk about the %s. %sHere’s what I’m hoping for:

        %s

        %s%s Do you have time to talk this week?

        Best,
        %s
        """.formatted(
                        to.isEmpty() ? "" : " " + to,
                        setup.company().replaceFirst("\\.$", ""),
                        asksForMoney() ? "numbers" : "details",
                        reasons(),
                        String.join("\n", asks),
                        asksForMoney() ? sum() + "\n\n" : "",
                        note.wouldWalk()
                                ? "I can’t accept the offer as it stands, but if we can get there, I’m ready to sign."
                                : "If we can get there, I’m ready to sign.",
                        note.from().isEmpty() ? "[your name]" : note.from());
    }

    private boolean asksForMoney() {
        return !top.equals(setup.opening());
    }

    private static String over(int years) {
        List<String> numbers = List.of("one year", "two years", "three years", "four years", "five years");
        return " over " + (years <= numbers.size() ? numbers.get(years - 1) : years + " years");
    }

    private String reasons() {
        String rival = setup.rival()
                .map(other -> "%s’s offer averages %s a year, but I’d rather join you. "
                        .formatted(other.company(), setup.words(other.average())))
                .orElse("");
        String current = setup.current()
                .map(pay -> "Your offer is below the " + setup.words(pay) + " a year I make now. ")
                .orElse("");
        String strength = note.strength().replaceFirst("[.!]+$", "");
        return current + rival + (strength.isEmpty() ? "" : "I’d bring " + strength + " to the team. ");
    }

    private Optional<String> ask(PayComponent part, String name, String after) {
        Money offered = setup.opening().get(part);
        if (top.get(part).equals(offered)) {
            return Optional.empty();
        }
        return Optional.of("- %s: %s%s%s%s"
                .formatted(
                        name,
                        exact(wanted.get(part)),
                        top.get(part).equals(wanted.get(part)) ? "" : " to " + exact(top.get(part)),
                        after,
                        offered.cents() == 0 ? "" : " (you offered " + exact(offered) + ")"));
    }

    private String sum() {
        FirstYear year = firstYear();
        List<String> parts = Stream.of(
                        part(year.base(), " base"),
                        part(year.bonus(), " bonus"),
                        part(year.stock(), " stock"),
                        part(year.signOn(), " sign-on"))
                .flatMap(Optional::stream)
                .toList();
        return (top.equals(wanted) ? "That comes to " : "At the low end, that comes to ")
                + exact(year.total())
                + " in the first year"
                + (parts.size() > 1 ? ": " + DialogueWriter.list(parts) : "")
                + ".";
    }

    /// Empty if the amount is zero.
    private Optional<String> part(Money amount, String what) {
        return amount.cents() == 0 ? Optional.empty() : Optional.of(exact(amount) + what);
    }

    private String exact(Money money) {
        return MoneyFormat.exact(money, setup.currency());
    }
}
