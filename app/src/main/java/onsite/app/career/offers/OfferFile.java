package onsite.app.career.offers;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Currency;
import java.util.List;
import java.util.Optional;
import onsite.app.career.offers.OfferValueParser.Factor;
import onsite.app.career.offers.OfferValueParser.Months;
import onsite.app.career.offers.OfferValueParser.Percent;
import onsite.app.career.offers.OfferValueParser.Price;
import onsite.app.career.offers.OfferValueParser.Salary;
import onsite.app.career.offers.OfferValueParser.Target;
import onsite.app.career.offers.OfferValueParser.Yearly;
import onsite.career.offer.ExitScenario;
import onsite.career.offer.GrantRenewal;
import onsite.career.offer.Money;
import onsite.career.offer.Offer;
import onsite.career.offer.StockGrant;
import onsite.career.offer.StockGrantSize;
import onsite.career.offer.StockOptions;
import onsite.career.offer.VestingFrequency;
import onsite.catalog.yaml.ErrorSink;
import onsite.catalog.yaml.YamlBinder;
import onsite.catalog.yaml.YamlLocations;
import onsite.catalog.yaml.YamlValue;

/// The schema of an offer's YAML file. `docs/formats.md` describes the keys.
record OfferFile(
        String company,
        String level,
        Currency currency,
        Salary base,
        Target bonusPercent,
        List<Money> signOn,
        Equity equity,
        Optional<Options> options,
        Yearly benefitsPerYear) {
    private static final BigDecimal GRANT_MAX = BigDecimal.TEN.pow(13);
    private static final List<BigDecimal> FOUR_YEARS =
            StockGrant.even(Money.ZERO).schedule();
    private static final String SPLIT =
            "inside [ ] and { }, a comma ends a number: write 50000, or \"50,000\" in quotes";

    record Equity(List<Award> grants, Optional<Boolean> renews) {
        /// Where the first grant vests within a year, so do the refreshers.
        List<StockGrant> all() {
            List<BigDecimal> refresher = grants.stream()
                    .filter(award -> award.afterMonths().count() == 0)
                    .findFirst()
                    .map(award -> award.percents(FOUR_YEARS))
                    .filter(schedule -> schedule.size() == 1)
                    .orElse(FOUR_YEARS);
            return grants.stream()
                    .map(award -> award.grant(
                            award.afterMonths().count() > 0 && award.cliff() <= 12 ? refresher : FOUR_YEARS,
                            award.cliff()))
                    .toList();
        }
    }

    record Award(
            Optional<Money> value,
            Optional<Long> shares,
            Optional<Price> price,
            Optional<List<Percent>> schedule,
            Optional<Months> cliffMonths,
            VestingFrequency frequency,
            Months afterMonths) {
        Award {
            if (value.isEmpty() && (shares.isEmpty() || price.isEmpty())) {
                throw new IllegalArgumentException("value is missing: write value: 280K, or both shares and price");
            }
            if (value.isEmpty()
                    && price.get()
                                    .number()
                                    .multiply(BigDecimal.valueOf(shares.get()))
                                    .compareTo(GRANT_MAX)
                            > 0) {
                throw new IllegalArgumentException("no grant is worth that much: enter the price of one share");
            }
        }

        int cliff() {
            return cliffMonths.map(Months::count).orElse(0);
        }

        List<BigDecimal> percents(List<BigDecimal> usual) {
            return schedule.map(OfferFile::numbers).orElse(usual);
        }

        StockGrant grant(List<BigDecimal> usualSchedule, int cliff) {
            return new StockGrant(
                    value.<StockGrantSize>map(StockGrantSize.Value::new)
                            .orElseGet(() -> new StockGrantSize.Shares(
                                    shares.orElseThrow(), price.orElseThrow().number())),
                    percents(usualSchedule),
                    cliff,
                    frequency,
                    Math.min(afterMonths.count(), 1200));
        }

        /// First without the cliff, so that each mistake is reported at its own line.
        void check(YamlLocations at) {
            at.of(this, "schedule")
                    .built(() -> grant(FOUR_YEARS, 0))
                    .ifPresent(_ -> at.of(this, "cliffMonths").built(() -> grant(FOUR_YEARS, cliff())));
        }
    }

    private record Chance(Money value, Percent percent) {}

    private record Options(
            Long shares,
            Price strike,
            Price preferredPrice,
            Long fullyDilutedShares,
            Optional<Long> preferredShares,
            Money preferences,
            boolean participating,
            Optional<Factor> cap,
            List<Percent> dilution,
            List<Chance> exits,
            Long vestingYears,
            Optional<Months> cliffMonths) {
        StockOptions stock() {
            return new StockOptions(
                    shares,
                    strike.number(),
                    preferredPrice.number(),
                    fullyDilutedShares,
                    preferredShares.orElseGet(this::investorsShares),
                    preferences,
                    participating,
                    cap.map(Factor::number),
                    numbers(dilution),
                    exits.stream()
                            .map(each -> new ExitScenario(
                                    each.value(), each.percent().number()))
                            .toList(),
                    (int) Math.min(vestingYears, 100),
                    cliffMonths.map(Months::count).orElse(12));
        }

        /// Estimates investors' shares, assuming a 1x liquidation preference and the latest price for all.
        private long investorsShares() {
            return preferredPrice.number().signum() == 0
                    ? 0
                    : preferences
                            .amount()
                            .divide(preferredPrice.number(), 0, RoundingMode.HALF_UP)
                            .min(BigDecimal.valueOf(Math.max(0, fullyDilutedShares - shares)))
                            .longValueExact();
        }
    }

    /// @param values created for the same text
    /// @return empty if there is any error; all errors are reported
    static Optional<Offer> read(String text, OfferValueParser values, ErrorSink mistakes) {
        // In {value: 280,000}, YAML sees the key 000.
        ErrorSink explained = (line, sentence) ->
                mistakes.at(line, sentence.matches("'[0-9][^']*' is not a key.*") ? SPLIT : sentence);
        return values.registerParsers(new YamlBinder(explained))
                .lenient("an offer")
                .example("company", "Acme")
                .example("base", "180K")
                .example("strike", "5")
                .defaultValue("level", "")
                .defaultValue("currency", values.currency())
                .defaultValue("bonusPercent", new Target(BigDecimal.ZERO, Money.ZERO))
                .defaultValue("signOn", List.of())
                .defaultValue("equity", new Equity(List.of(), Optional.empty()))
                .defaultValue("benefitsPerYear", new Yearly(Money.ZERO))
                .defaultValue("grants", List.of())
                .defaultValue("frequency", VestingFrequency.QUARTERLY)
                .defaultValue("afterMonths", new Months(0))
                .defaultValue("preferredPrice", new Price(BigDecimal.ZERO))
                .defaultValue("preferences", Money.ZERO)
                .defaultValue("participating", false)
                .defaultValue("dilution", List.of())
                .defaultValue("exits", List.of())
                .defaultValue("vestingYears", 4L)
                .defaultValue("percent", new Percent(BigDecimal.ZERO))
                .check(Award.class, Award::check)
                .check(Options.class, (options, at) -> at.of(options).built(options::stock))
                .check(OfferFile.class, OfferFile::checkCommas)
                .read(text, OfferFile.class)
                .map(OfferFile::offer);
    }

    /// To YAML, `[50,000]` is 50 in the first year and nothing in the second.
    private void checkCommas(YamlLocations at) {
        List<YamlValue> years = at.of(this, "signOn").elements();
        for (int year = 1; year < years.size(); year++) {
            YamlValue each = years.get(year);
            boolean isRest = each.emptiableText().orElse("").matches("[0-9]{3}([^0-9kKmM].*)?");
            boolean followsLittle = signOn.get(year - 1).compareTo(Money.of(1000)) < 0;
            boolean splitsDecimal =
                    years.get(year - 1).emptiableText().orElse("").matches("[^0-9]*[1-9][0-9]{0,2}")
                            && each.emptiableText().orElse("").matches("[0-9]{1,2} ?[kKmM].*");
            if (each.line() == years.get(year - 1).line() && ((isRest && followsLittle) || splitsDecimal)) {
                each.mistake(SPLIT);
                return;
            }
        }
    }

    private static List<BigDecimal> numbers(List<Percent> percents) {
        return percents.stream().map(Percent::number).toList();
    }

    private Offer offer() {
        return new Offer(
                company,
                level,
                currency,
                base.money(),
                bonusPercent.percent(),
                bonusPercent.fixed(),
                signOn,
                equity.all(),
                options.map(Options::stock),
                benefitsPerYear.money(),
                equity.renews().map(GrantRenewal::of).orElse(GrantRenewal.UNKNOWN));
    }
}
