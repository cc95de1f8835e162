package onsite.app.career.offers;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Currency;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.ExitCode;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TextFileDecoder;
import onsite.career.offer.Compensation;
import onsite.career.offer.ExchangeRates;
import onsite.career.offer.Money;
import onsite.career.offer.Offer;
import onsite.career.offer.OfferComparison;
import onsite.career.offer.OptionsValuation;
import onsite.career.offer.StockOptions;
import onsite.career.offer.YearOfPay;
import onsite.career.typed.InputParser;
import onsite.career.typed.ParseResult;
import onsite.career.typed.ParsedAmount;
import onsite.catalog.Diagnostic;
import onsite.catalog.Diagnostics;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "compare",
        description = {
            "Compares job offers, year by year.",
            "Each file describes one offer. docs/formats.md shows the format, and content/offers has examples."
        })
public final class CompareOffersCommand implements Callable<Integer> {
    private final Terminal terminal;
    private final Clock clock;

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "offers in YAML")
    private List<Path> files = List.of();

    @Option(
            names = "--share-price",
            paramLabel = "PERCENT",
            description = "the share price after you start, as a percentage of today's: 70 if it drops by 30%%")
    private String price = "100";

    @Option(names = "--years", paramLabel = "N", description = "how many years to compare, from 1 to 10 (default: 4)")
    private String years = String.valueOf(Compensation.YEARS);

    @Option(
            names = "--rate",
            paramLabel = "CODE=PRICE",
            description = "an exchange rate, such as EUR=1.08; give one for every currency but one")
    private List<String> rates = List.of();

    @Option(names = "--rate-date", paramLabel = "DATE", description = "the date of these rates (default: today)")
    private String rateDate = "today";

    @Option(names = "--json", description = "print one JSON object")
    private boolean json;

    public CompareOffersCommand(Terminal terminal, Clock clock) {
        this.clock = clock;
        this.terminal = terminal;
    }

    private record Report(List<OfferReport> offers) {}

    private record OfferReport(
            String company,
            String currency,
            List<YearReport> years,
            BigDecimal average,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Converted converted,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            List<ExitReport> exits,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            RenewalReport ifRenewed) {}

    /// The pay if a grant with an unknown renewal does renew.
    private record RenewalReport(List<YearReport> years, BigDecimal average, boolean decidesWinner) {}

    private record YearReport(int year, BigDecimal cash, BigDecimal equity, BigDecimal benefits, BigDecimal total) {}

    private record Converted(String currency, BigDecimal average) {}

    private record ExitReport(BigDecimal exitValue, BigDecimal payout) {}

    @Override
    public Integer call() throws JsonProcessingException {
        BigDecimal pricePercent = value("--share-price", sharePrice());
        int count = value("--years", InputParser.count(years, 1, 10));
        List<Offer> offers = withoutExamples(offers());
        OfferComparison comparison = OfferComparison.of(offers, count, pricePercent, rates(offers));
        PrintStream out = terminal.out();
        if (json) {
            out.println(new ObjectMapper()
                    .enable(JsonGenerator.Feature.WRITE_BIGDECIMAL_AS_PLAIN)
                    .writeValueAsString(report(comparison)));
        } else {
            new ComparisonPrinter(comparison, new ComparisonSummary(comparison), out).print();
        }
        return ExitCode.DONE;
    }

    private List<Offer> withoutExamples(List<Offer> offers) {
        List<Offer> compared = ExampleOffers.compared(offers, Offer::company);
        if (compared.size() < offers.size()) {
            terminal.err().println("Left out the examples, because they don't compete with a real offer.");
            terminal.err().println("If one is real, remove " + ExampleOffers.MARK + " from its company.");
        }
        return compared;
    }

    private static <T> T value(String option, ParseResult<T> reading) {
        return reading.found().orElseThrow(() -> new BadInputException(option + ": " + reading.problem()));
    }

    private ParseResult<BigDecimal> sharePrice() {
        // A share price may exceed the usual limit on percentages.
        return price.matches("[0-9]{4}|10000") ? ParseResult.of(new BigDecimal(price)) : InputParser.percent(price);
    }

    /// Prices are in the currency that they name, or else in the one offer currency without a rate.
    private ExchangeRates rates(List<Offer> offers) {
        Map<Currency, String> prices = new LinkedHashMap<>();
        for (String rate : rates) {
            String[] sides = rate.split("=", 2);
            if (sides.length < 2) {
                throw new BadInputException("--rate needs a currency and its price, such as EUR=1.08.");
            }
            if (prices.put(value("--rate", InputParser.currency(sides[0])), sides[1]) != null) {
                throw new BadInputException("--rate has " + sides[0] + " twice. Keep one.");
            }
        }
        if (prices.isEmpty()) {
            return ExchangeRates.NONE;
        }
        List<Currency> rest = Stream.concat(
                        offers.stream().map(Offer::currency).filter(each -> !prices.containsKey(each)),
                        prices.values().stream()
                                .flatMap(
                                        text -> InputParser.price(text, Optional.empty())
                                                .found()
                                                .flatMap(ParsedAmount::currency)
                                                .stream()))
                .distinct()
                .toList();
        if (rest.size() != 1 || prices.containsKey(rest.getFirst())) {
            String names = rest.stream().map(Currency::toString).collect(Collectors.joining(", "));
            throw new BadInputException("Give a --rate for every currency except the one to compare in."
                    + (rest.size() > 1 ? " These have none: " + names + "." : ""));
        }
        Currency base = rest.getFirst();
        LocalDate on = value(
                "--rate-date",
                ExchangeRateForm.day(rateDate, LocalDate.ofInstant(clock.instant(), ZoneId.systemDefault())));
        Map<Currency, ExchangeRates.Rate> read = new HashMap<>();
        prices.forEach((currency, text) ->
                read.put(currency, new ExchangeRates.Rate(value("--rate", ExchangeRateForm.price(text, base)), on)));
        return new ExchangeRates(base, read);
    }

    private List<Offer> offers() {
        var diagnostics = new Diagnostics();
        List<Offer> offers = new ArrayList<>();
        for (Path file : files) {
            if (!Files.exists(file)) {
                diagnostics.add(file, 0, "there is no such file");
                continue;
            }
            try {
                String text = text(file);
                OfferFile.read(text, new OfferValueParser(text, OfferValueParser.Source.FILE), diagnostics.in(file))
                        .ifPresent(offers::add);
            } catch (UnreadableFileException e) {
                diagnostics.add(file, e);
            }
        }
        if (!diagnostics.isEmpty()) {
            throw new BadInputException(
                    diagnostics.all().stream().map(Diagnostic::toString).collect(Collectors.joining("\n")));
        }
        return offers;
    }

    private static String text(Path file) throws UnreadableFileException {
        try {
            if (!Files.isRegularFile(file) || Files.size(file) > UntrustedFolder.FILE_BYTES_MAX) {
                throw new UnreadableFileException(0, "this isn't an offer: name a text file of at most 1 MiB");
            }
            return TextFileDecoder.decode(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new BadInputException(file + " can't be read: " + e.getMessage() + ".", e);
        }
    }

    private static Report report(OfferComparison comparison) {
        return new Report(IntStream.range(0, comparison.pays().size())
                .mapToObj(index -> report(comparison, index))
                .toList());
    }

    private static OfferReport report(OfferComparison comparison, int index) {
        Compensation pay = comparison.pays().get(index);
        Compensation renewed = comparison.ifRenewed(pay);
        boolean isConverted = comparison.isComparable() && !comparison.isInOneCurrency();
        return new OfferReport(
                pay.offer().company(),
                pay.offer().currency().getCurrencyCode(),
                pay.years().stream().map(CompareOffersCommand::report).toList(),
                number(pay.average()),
                isConverted
                        ? new Converted(
                                comparison.rates().base().getCurrencyCode(),
                                number(Money.of(comparison.worth(pay, pay.average()))))
                        : null,
                pay.offer().options().map(CompareOffersCommand::report).orElse(null),
                comparison.mayRenew(pay)
                        ? new RenewalReport(
                                renewed.years().stream()
                                        .map(CompareOffersCommand::report)
                                        .toList(),
                                number(renewed.average()),
                                comparison.decidingRenewals().contains(index))
                        : null);
    }

    private static YearReport report(YearOfPay year) {
        return new YearReport(
                year.year(), number(year.cash()), number(year.equity()), number(year.benefits()), number(year.total()));
    }

    private static List<ExitReport> report(StockOptions options) {
        return OptionsValuation.of(options).sales().stream()
                .map(sale -> new ExitReport(number(sale.price()), number(sale.payout())))
                .toList();
    }

    /// Without trailing zeros: 286000 and 298500.5.
    private static BigDecimal number(Money money) {
        BigDecimal amount = money.amount().stripTrailingZeros();
        return amount.scale() < 0 ? amount.setScale(0) : amount;
    }
}
