package onsite.career.offer;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Currency;
import java.util.List;
import java.util.Locale;

/// Formats amounts the way people write them: `$146K`, `$1.2M`. [onsite.career.typed.InputParser] parses them.
public final class MoneyFormat {
    private record Unit(int zeros, int decimals, String letter) {}

    private static final List<Unit> UNITS =
            List.of(new Unit(0, 0, ""), new Unit(3, 1, "K"), new Unit(6, 2, "M"), new Unit(9, 2, "B"));

    private MoneyFormat() {}

    /// Rounds to about four digits.
    public static String words(Money money, Currency currency) {
        return (money.cents() < 0 ? "-" : "")
                + symbol(currency)
                + digits(money.amount().abs());
    }

    /// As short as [#words], unless that would round: `$187,450`. For quoting an offer.
    public static String exact(Money money, Currency currency) {
        long cents = money.cents();
        if (cents % roundingUnitCents(cents) == 0) {
            return words(money, currency);
        }
        String format = cents % 100 == 0 ? "%,.0f" : "%,.2f";
        return symbol(currency) + String.format(Locale.US, format, money.amount());
    }

    /// The precision of the short form: $1 below $1,000, $100 below a million, and $10,000 from there on.
    private static long roundingUnitCents(long cents) {
        if (cents < 100_000) {
            return 100;
        }
        return cents < 100_000_000 ? 10_000 : 1_000_000;
    }

    /// A number such as `100M`.
    public static String count(long number) {
        return digits(BigDecimal.valueOf(number));
    }

    private static String digits(BigDecimal amount) {
        String digits = "";
        for (Unit unit : UNITS) {
            BigDecimal scaled = amount.movePointLeft(unit.zeros()).setScale(unit.decimals(), RoundingMode.HALF_UP);
            digits = plain(scaled) + unit.letter();
            if (scaled.compareTo(BigDecimal.valueOf(1000)) < 0) {
                break;
            }
        }
        return digits;
    }

    /// The price of a share, with all its decimals.
    public static String price(BigDecimal price, Currency currency) {
        return symbol(currency) + plain(price);
    }

    /// `$`, or `CHF` and a non-breaking space.
    private static String symbol(Currency currency) {
        String symbol = currency.getSymbol(Locale.US);
        return Character.isLetter(symbol.charAt(symbol.length() - 1)) ? symbol + "\u00a0" : symbol;
    }

    /// Without an exponent or trailing zeros.
    public static String plain(BigDecimal number) {
        return number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
    }
}
