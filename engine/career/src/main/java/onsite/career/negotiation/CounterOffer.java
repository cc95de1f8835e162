package onsite.career.negotiation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.career.offer.CounterOfferRaise;
import onsite.career.offer.Money;
import onsite.career.offer.MoneyFormat;
import onsite.career.typed.InputParser;

/// A counteroffer by email. It cites another offer's pay, or the candidate's own, only if the request stays within it.
///
/// @param setup what they offered
/// @param top the upper end of each range that is asked for; otherwise the same as `wanted`
public record CounterOffer(NegotiationSetup setup, OfferTerms wanted, OfferTerms top, Note note) {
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
                wanted.base(), wanted.bonus(), wanted.stock().percent(grant().firstYearPercent()), wanted.signOn());
    }

    /// One warning for each pay component that exceeds the limit in [CounterOfferRaise], and one for each reason that
    /// the request exceeds.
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
        String beyond =
                "You’re asking for up to %s a year, which is more than %s. So the email leaves out that number.";
        String asked = setup.words(top.highestAverage());
        setup.rival()
                .filter(rival -> !supports(rival.average()))
                .ifPresent(rival ->
                        warnings.add(beyond.formatted(asked, rival.company() + "’s " + setup.words(rival.average()))));
        setup.current()
                .filter(pay -> !supports(pay))
                .ifPresent(pay -> warnings.add(beyond.formatted(asked, "the " + setup.words(pay) + " you make now")));
        return warnings;
    }

    private GrantTerms grant() {
        return wanted.fixed().grant();
    }

    /// Whether the request stays within a yearly figure, as the email rounds both.
    private boolean supports(Money figure) {
        Money asked = top.highestAverage();
        return asked.compareTo(figure) <= 0 || setup.words(asked).equals(setup.words(figure));
    }

    public String text() {
        List<String> asks = new ArrayList<>();
        ask(PayComponent.BASE, "Base salary", "").ifPresent(asks::add);
        ask(PayComponent.STOCK, "Stock", " " + grant().words()).ifPresent(asks::add);
        boolean hasInstallments = wanted.fixed().secondSignOn().cents() > 0;
        ask(PayComponent.SIGN_ON, "Sign-on bonus", hasInstallments ? " in the first year" : "")
                .ifPresent(asks::add);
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

    private String reasons() {
        String rival = setup.rival()
                .map(other -> supports(other.average())
                        ? "%s’s offer averages %s a year, but I’d rather join you. "
                                .formatted(other.company(), setup.words(other.average()))
                        : "I also have an offer from %s, but I’d rather join you. ".formatted(other.company()))
                .orElse("");
        String current = setup.current()
                .map(pay -> supports(pay)
                        ? "Your offer is below the " + setup.words(pay) + " a year I make now. "
                        : "Your offer is below what I make now. ")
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

    /// Beside a cited yearly figure, the request is a yearly average, too. A first year above that figure would seem
    /// to contradict it.
    private String sum() {
        Optional<Money> cited = setup.alternative().filter(this::supports);
        if (cited.isEmpty()) {
            return firstYearSum();
        }
        return firstYear().total().compareTo(cited.get()) <= 0 ? firstYearSum() + " " + average() : average();
    }

    private String average() {
        boolean mayRenew = grant().endsEarly() && wanted.stock().cents() > 0;
        String basis = switch (grant().renewal()) {
            case UNKNOWN -> ", if the grant renews";
            case RENEWS -> ", with the grant renewed";
            case ONCE -> ", without a new grant";
        };
        return "Over four years, the whole package would average %s%s a year%s."
                .formatted(
                        top.equals(wanted) ? "" : "up to ", setup.words(top.highestAverage()), mayRenew ? basis : "");
    }

    private String firstYearSum() {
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
