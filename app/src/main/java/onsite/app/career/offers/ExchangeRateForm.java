package onsite.app.career.offers;

import io.javalin.http.Context;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.html.Form;
import onsite.career.offer.ExchangeRates;
import onsite.career.offer.MoneyFormat;
import onsite.career.typed.InputParser;
import onsite.career.typed.ParseResult;

/// The form for exchange rates. They're saved with the [OfferPreferences]: `fx-EUR` is the price of a euro in the
/// currency `fx-base`, and `fx-EUR-on` its date.
///
/// @param others the currencies that need a rate
/// @param saved all preferences, as they were last saved
public record ExchangeRateForm(Currency base, List<Currency> others, Form form, Map<String, String> saved) {
    private static final String BASE = "fx-base";
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("MMM d, uuuu", Locale.US);
    private static final BigDecimal PRICE_MAX = BigDecimal.valueOf(100_000);
    private static final BigDecimal PRICE_MIN = new BigDecimal("0.00001");

    /// Empty if there is only one currency.
    ///
    /// @param used the first becomes the base, unless there is one
    static Optional<ExchangeRateForm> of(Map<String, String> wishes, List<Currency> used) {
        if (used.stream().distinct().count() < 2) {
            return Optional.empty();
        }
        Currency base =
                InputParser.currency(wishes.getOrDefault(BASE, "")).found().orElse(used.getFirst());
        List<Currency> others =
                used.stream().distinct().filter(each -> !each.equals(base)).toList();
        return Optional.of(new ExchangeRateForm(base, others, new Form(wishes), wishes));
    }

    static ExchangeRates rates(Map<String, String> wishes) {
        Optional<Currency> base =
                InputParser.currency(wishes.getOrDefault(BASE, "")).found();
        if (base.isEmpty()) {
            return ExchangeRates.NONE;
        }
        Map<Currency, ExchangeRates.Rate> rates = new HashMap<>();
        wishes.forEach((name, text) -> {
            Optional<Currency> currency = name.matches("fx-[A-Z]{3}")
                    ? InputParser.currency(name.substring(3)).found()
                    : Optional.empty();
            Optional<LocalDate> on = InputParser.date(wishes.getOrDefault(name + "-on", ""), LocalDate.EPOCH)
                    .found();
            if (currency.isPresent() && on.isPresent()) {
                price(text, base.get())
                        .found()
                        .ifPresent(price -> rates.put(currency.get(), new ExchangeRates.Rate(price, on.get())));
            }
        });
        return new ExchangeRates(base.get(), rates);
    }

    static ParseResult<BigDecimal> price(String text, Currency base) {
        return InputParser.price(text, Optional.of(base))
                .then(price -> price.currency().orElse(base).equals(base)
                                && price.number().compareTo(PRICE_MIN) >= 0
                                && price.number().compareTo(PRICE_MAX) <= 0
                        ? ParseResult.of(price.number())
                        : ParseResult.refuse("\"%s\" isn't an exchange rate in %s. Enter a number such as 1.08."
                                .formatted(text, base)));
    }

    static ParseResult<LocalDate> day(String text, LocalDate today) {
        return InputParser.pastDate(text, today)
                .then(day -> day.isAfter(today)
                        ? ParseResult.refuse(
                                DATE.format(day) + " is in the future. Enter the day you looked up the rate.")
                        : ParseResult.of(day));
    }

    /// Such as `1 EUR = 1.08 USD on Mar 5, 2027`, for each of these currencies that has a rate.
    static List<String> words(ExchangeRates rates, Stream<Currency> used) {
        return used.distinct()
                .flatMap(currency -> Optional.ofNullable(rates.rates().get(currency)).stream()
                        .map(rate -> "1 %s = %s %s on %s"
                                .formatted(
                                        currency,
                                        MoneyFormat.plain(rate.price()),
                                        rates.base(),
                                        DATE.format(rate.on()))))
                .toList();
    }

    public static String field(Currency currency) {
        return "fx-" + currency;
    }

    public List<String> fields() {
        return others.stream()
                .flatMap(each -> Stream.of(field(each), field(each) + "-on"))
                .toList();
    }

    public boolean isOpen() {
        return form.hasComplaints() || others.stream().anyMatch(each -> !form.has(field(each)));
    }

    ExchangeRateForm sent(Context context) {
        Form sent = OfferPreferences.changed(saved, context, fields());
        String shown = context.formParam(BASE);
        if (shown != null && !shown.equals(base.getCurrencyCode())) {
            fields().forEach(name -> sent.complain(
                    name, "Your offers changed, and rates are now in " + base + ". Check this, and save again."));
        }
        return new ExchangeRateForm(base, others, sent, saved);
    }

    /// All preferences with the new rates; empty if the form has errors.
    Optional<Map<String, String>> read(LocalDate today) {
        Map<String, String> wishes = new HashMap<>(form.values());
        wishes.put(BASE, base.getCurrencyCode());
        for (Currency currency : others) {
            String price = field(currency);
            String on = price + "-on";
            form.read(price, text -> price(text, base));
            // If the rate changed but its date didn't, use today's date.
            boolean isNew = !form.value(price).equals(saved.get(price))
                    && form.value(on).equals(saved.get(on));
            Optional<LocalDate> typedDay = form.read(on, text -> day(text, today));
            LocalDate day = isNew ? today : typedDay.orElse(today);
            wishes.put(on, day.toString());
            if (!form.has(price)) {
                wishes.remove(on);
            }
        }
        return form.hasComplaints() ? Optional.empty() : Optional.of(wishes);
    }
}
