package onsite.career.typed;

import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.career.typed.ParseResult.Choice;

/// Parses currency symbols, codes and names.
final class CurrencyParser {
    /// Each line maps spellings to the currencies that they can stand for.
    private static final Map<String, List<Currency>> SIGNS = signs("""
                    $ dollar dollars = USD CAD AUD NZD SGD HKD MXN TWD ARS CLP COP
                    us$ = USD
                    c$ ca$ can$ = CAD
                    a$ au$ = AUD
                    nz$ = NZD
                    s$ sg$ = SGD
                    hk$ = HKD
                    mx$ = MXN
                    nt$ = TWD
                    r$ = BRL
                    € euro euros = EUR
                    £ pound pounds = GBP
                    ₹ rs rs. rupee rupees = INR PKR LKR NPR
                    ¥ ￥ = JPY CNY
                    yen 円 = JPY
                    cn¥ rmb yuan 元 = CNY
                    kr kr. = SEK NOK DKK
                    fr. sfr franc francs = CHF
                    zł zl = PLN
                    kč = CZK
                    ₪ nis = ILS
                    ₩ = KRW
                    ₺ = TRY
                    ₴ = UAH
                    ₦ = NGN
                    ₫ = VND
                    ₱ = PHP
                    """);

    /// Ambiguous symbols, for which no currency is much more likely than the others.
    private static final Set<String> SHARED = Set.of("¥", "￥", "kr", "kr.");

    private static final Set<String> DOTS_FOR_THOUSANDS = Set.of(
            "EUR", "BRL", "DKK", "NOK", "SEK", "PLN", "CZK", "HUF", "RON", "TRY", "IDR", "VND", "ARS", "CLP", "COP");

    private CurrencyParser() {}

    private static Map<String, List<Currency>> signs(String table) {
        Map<String, List<Currency>> signs = new HashMap<>();
        for (Currency currency : Currency.getAvailableCurrencies()) {
            signs.put(currency.getCurrencyCode().toLowerCase(Locale.ROOT), List.of(currency));
        }
        for (String line : table.lines().toList()) {
            String[] sides = line.split(" = ", 2);
            var currencies =
                    Stream.of(sides[1].split(" ")).map(Currency::getInstance).toList();
            Stream.of(sides[0].split(" ")).forEach(sign -> signs.put(sign, currencies));
        }
        return Map.copyOf(signs);
    }

    static boolean isSign(String text) {
        return SIGNS.containsKey(text.toLowerCase(Locale.ROOT));
    }

    static ParseResult<Currency> read(String text) {
        return read(text, Optional.empty(), "");
    }

    /// @param after what follows the code in each choice
    static ParseResult<Currency> read(String text, Optional<Currency> known, String after) {
        String sign = text.toLowerCase(Locale.ROOT);
        List<Currency> meanings = SIGNS.get(sign);
        if (meanings == null) {
            return ParseResult.refuse(InputParser.quoted(text) + " isn't a currency. Enter a code such as USD or EUR.");
        }
        if (known.filter(meanings::contains).isPresent()) {
            return ParseResult.of(known.orElseThrow());
        }
        return SHARED.contains(sign)
                ? new ParseResult.Question<>(
                        "Which currency is " + text + "?",
                        meanings.stream().map(each -> Choice.of(each + after)).toList())
                : ParseResult.of(meanings.getFirst());
    }

    static boolean hasDotsForThousands(Currency currency) {
        return DOTS_FOR_THOUSANDS.contains(currency.getCurrencyCode());
    }
}
