package onsite.app.career.negotiation;

import io.javalin.http.Context;
import java.math.BigDecimal;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import onsite.app.platform.html.Form;
import onsite.app.platform.web.FormParams;
import onsite.career.negotiation.FixedTerms;
import onsite.career.negotiation.GrantTerms;
import onsite.career.negotiation.NegotiationSetup;
import onsite.career.negotiation.NegotiationSetup.Rival;
import onsite.career.negotiation.OfferTerms;
import onsite.career.negotiation.Recruiter;
import onsite.career.offer.GrantRenewal;
import onsite.career.offer.Money;
import onsite.career.offer.MoneyFormat;
import onsite.career.typed.InputParser;
import onsite.career.typed.ParseResult;
import onsite.career.typed.ParsedAmount;
import onsite.career.typed.ParsedBonus;
import onsite.exercise.KebabCaseEnum;

/// The offer form for negotiations, with its validation errors. The same fields are stored, and other pages may link to
/// the form with some of them filled in.
public final class NegotiationOfferForm extends Form {
    private static final Currency DOLLARS = Currency.getInstance("USD");
    private static final List<String> CURRENCIES = List.of("USD", "EUR", "GBP", "CAD", "AUD", "CHF", "INR", "SGD");

    private static final List<String> FIELDS = List.of(
            "company",
            "recruiter",
            "currency",
            "base",
            "bonus",
            "stock",
            "sign-on",
            "sign-on-2",
            "stock-years",
            "first-year",
            "four-years",
            "renews",
            "other",
            "rival",
            "rival-average",
            "current");

    private static final int CHARACTERS_MAX = 200;
    private static final BigDecimal ALL = BigDecimal.valueOf(100);
    private static final BigDecimal AMOUNT_MAX = BigDecimal.TEN.pow(9);

    /// An amount parser from [InputParser].
    interface Reader extends BiFunction<String, Optional<Currency>, ParseResult<ParsedAmount>> {}

    NegotiationOfferForm(Map<String, String> fields) {
        super(fields);
    }

    /// @param more fields besides those of the offer
    static NegotiationOfferForm sent(Context context, List<String> more) {
        List<String> names = Stream.concat(FIELDS.stream(), more.stream()).toList();
        return new NegotiationOfferForm(FormParams.typed(context, names, CHARACTERS_MAX));
    }

    static NegotiationOfferForm of(NegotiationSetup setup) {
        Map<String, String> fields = fields(setup.company(), setup.currency(), setup.opening());
        fields.put("recruiter", setup.recruiter().id());
        setup.rival().ifPresent(rival -> {
            fields.put("rival", rival.company());
            fields.put("rival-average", plain(rival.average()));
        });
        setup.current().ifPresent(pay -> fields.put("current", plain(pay)));
        return new NegotiationOfferForm(fields);
    }

    /// The fields that state an offer, for a link to the practice call or to the email. Mutable, and sorted by name.
    public static Map<String, String> fields(String company, Currency currency, OfferTerms terms) {
        FixedTerms fixed = terms.fixed();
        Map<String, String> fields = new TreeMap<>();
        fields.put("company", company);
        fields.put("currency", currency.getCurrencyCode());
        fields.put("base", plain(terms.base()));
        fields.put(
                "bonus",
                fixed.bonus().cents() > 0 ? currency + " " + plain(fixed.bonus()) : plain(terms.bonusPercent()));
        fields.put("stock", plain(terms.stock()));
        fields.put("sign-on", plain(terms.signOn()));
        if (fixed.secondSignOn().cents() > 0) {
            fields.put("sign-on-2", plain(fixed.secondSignOn()));
        }
        if (fixed.other().cents() > 0) {
            fields.put("other", plain(fixed.other()));
        }
        if (terms.stock().cents() > 0) {
            addVesting(fields, fixed.grant());
        }
        return fields;
    }

    private static void addVesting(Map<String, String> fields, GrantTerms grant) {
        GrantTerms even = GrantTerms.even(grant.years());
        fields.put("stock-years", String.valueOf(grant.years()));
        if (grant.firstYearPercent().compareTo(even.firstYearPercent()) != 0) {
            fields.put("first-year", plain(grant.firstYearPercent()));
        }
        if (grant.fourYearPercent().compareTo(even.fourYearPercent()) != 0) {
            fields.put("four-years", plain(grant.fourYearPercent()));
        }
        if (grant.endsEarly() && grant.renewal() != GrantRenewal.UNKNOWN) {
            fields.put("renews", String.valueOf(grant.renewal() == GrantRenewal.RENEWS));
        }
    }

    /// Small amounts keep their cents, so that the form doesn't ask whether they mean thousands.
    public static String plain(Money money) {
        boolean isWhole = money.cents() == 0 || (money.cents() % 100 == 0 && money.cents() >= 100_000);
        return isWhole ? String.valueOf(money.cents() / 100) : money.amount().toPlainString();
    }

    private static String plain(BigDecimal percent) {
        return MoneyFormat.plain(percent) + (percent.signum() > 0 ? "%" : "");
    }

    /// Whether any field about vesting or other pay has a value, so that their section must be expanded.
    public boolean hasMoreTerms() {
        return Stream.of("stock-years", "first-year", "four-years", "renews", "sign-on-2", "other")
                .anyMatch(this::has);
    }

    /// Empty if any field is invalid.
    Optional<NegotiationSetup> setup(long seed) {
        require("company", "Enter the name of the company.");
        require("base", "Enter the base salary per year, such as 180K.");
        read("currency", InputParser::currency);
        Money base = amount("base", InputParser::salary).orElse(Money.ZERO);
        var terms = new OfferTerms(
                base,
                bonusPercent(),
                amount("stock", InputParser::largeSum).orElse(Money.ZERO),
                amount("sign-on", InputParser::largeSum).orElse(Money.ZERO),
                fixedTerms());
        Optional<Rival> rival = rival();
        Optional<Money> current = amount("current", InputParser::salary);
        return hasComplaints()
                ? Optional.empty()
                : Optional.of(
                        new NegotiationSetup(value("company"), recruiter(), currency(), terms, rival, current, seed));
    }

    private FixedTerms fixedTerms() {
        int years = read("stock-years", text -> InputParser.count(text, 1, 10)).orElse(OfferTerms.YEARS);
        GrantTerms even = GrantTerms.even(years);
        GrantRenewal renewal = switch (value("renews")) {
            case "true" -> GrantRenewal.RENEWS;
            case "false" -> GrantRenewal.ONCE;
            default -> GrantRenewal.UNKNOWN;
        };
        var grant = new GrantTerms(
                years,
                vestedPercent("first-year").orElse(even.firstYearPercent()),
                vestedPercent("four-years").orElse(even.fourYearPercent()),
                renewal);
        return new FixedTerms(
                grant,
                fixedBonus().orElse(Money.ZERO),
                amount("sign-on-2", InputParser::largeSum).orElse(Money.ZERO),
                amount("other", InputParser::largeSum).orElse(Money.ZERO));
    }

    private Optional<BigDecimal> vestedPercent(String field) {
        return read(
                field,
                text -> InputParser.percent(text)
                        .then(percent -> percent.compareTo(ALL) <= 0
                                ? ParseResult.of(percent)
                                : ParseResult.<BigDecimal>refuse("No more than 100% can vest.")));
    }

    public Recruiter recruiter() {
        return KebabCaseEnum.of(Recruiter.class, value("recruiter")).orElse(Recruiter.PATIENT);
    }

    /// The currency options, including one from a link that isn't in the default list.
    public List<String> currencies() {
        return Stream.concat(CURRENCIES.stream(), Stream.of(currency().getCurrencyCode()))
                .distinct()
                .toList();
    }

    /// USD is only the default selection, so a currency typed in the base salary overrides it.
    public Currency currency() {
        return InputParser.currency(value("currency"))
                .found()
                .filter(chosen -> !chosen.equals(DOLLARS))
                .or(() -> InputParser.yearly(value("base"), Optional.empty())
                        .found()
                        .flatMap(ParsedAmount::currency))
                .orElse(DOLLARS);
    }

    private Optional<Rival> rival() {
        if (!has("rival") && !has("rival-average")) {
            return Optional.empty();
        }
        require("rival", "Enter the name of the other company.");
        require("rival-average", "Enter what the other company pays a year.");
        return amount("rival-average", InputParser::salary).map(average -> new Rival(value("rival"), average));
    }

    private Optional<ParsedBonus> bonus() {
        return read("bonus", text -> InputParser.bonus(text, Optional.of(currency())));
    }

    /// Empty if the bonus is a percentage.
    private Optional<Money> fixedBonus() {
        return bonus().orElse(null) instanceof ParsedBonus.Fixed fixed
                ? accept("bonus", money(ParseResult.of(fixed.amount()), currency()))
                : Optional.empty();
    }

    private BigDecimal bonusPercent() {
        return bonus().orElse(null) instanceof ParsedBonus.Percent each ? each.percent() : BigDecimal.ZERO;
    }

    /// Empty if the field is blank or invalid.
    Optional<Money> amount(String field, Reader reader) {
        return read(field, text -> money(reader.apply(text, Optional.of(currency())), currency()));
    }

    /// Up to a billion, in the offer's currency.
    static ParseResult<Money> money(ParseResult<ParsedAmount> reading, Currency currency) {
        return reading.then(amount -> amount.in(currency))
                .then(number -> number.compareTo(AMOUNT_MAX) <= 0
                        ? ParseResult.of(Money.of(number))
                        : ParseResult.refuse("That’s over a billion. Check the zeros."));
    }
}
