package onsite.career.offer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Currency;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MoneyFormatTest {
    @ParameterizedTest
    @CsvSource({
        "0, $0",
        "950, $950",
        "30416.67, $30.4K",
        "298500, $298.5K",
        "146000, $146K",
        "999960, $1M",
        "1144000, $1.14M",
        "995000000, $995M",
        "1000000000, $1B",
        "-101000, -$101K"
    })
    void amountsAreShort(java.math.BigDecimal amount, String words) {
        assertThat(MoneyFormat.words(Money.of(amount), Examples.DOLLARS)).isEqualTo(words);
    }

    @Test
    void currencyWithoutASignKeepsItsCode() {
        assertThat(MoneyFormat.words(Money.of(120_000), Currency.getInstance("CHF")))
                .isEqualTo("CHF\u00a0120K");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"187450 | $187,450", "187500 | $187.5K", "1234000 | $1,234,000", "950.5 | $950.50"})
    void quotedAmountsAreNeverRounded(java.math.BigDecimal amount, String words) {
        assertThat(MoneyFormat.exact(Money.of(amount), Examples.DOLLARS)).isEqualTo(words);
    }
}
