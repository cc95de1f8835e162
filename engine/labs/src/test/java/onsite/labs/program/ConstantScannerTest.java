package onsite.labs.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.exercise.Language;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConstantScannerTest {
    private static List<Integer> constants(Language language, String text) {
        return ConstantScanner.of(new LabSource(language, "Shop", text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JAVA   | if (seen.size() > 1_000L) evict();                     | 1000
            JAVA   | int mask = 0x3FF;                                      | 1023
            JAVA   | int size = 1 << 10;                                    | 1024
            JAVA   | int size = (int) Math.pow(2, 9);                       | 512
            JAVA   | int BITS = 5 + 3; int MASK = (1 << Shop.BITS) - 1;     | 256
            JAVA   | long keep = Duration.ofMinutes(5).toMillis();          | 300000
            PYTHON | WINDOW = 10 * 100                                      | 1000
            PYTHON | WINDOW = 2 * 10**3                                     | 2000
            PYTHON | WINDOW = int(1e3)                                      | 1000
            PYTHON | PAGE: int = 4096; seen = deque(maxlen=PAGE // 8)       | 512
            PYTHON | self.size = 25; self.window = 4 * self.size            | 100
            GO     | const bits uint = 7; var seen [1 << bits]int           | 128
            GO     | size := 20; window := (size + 5) * 2 * 3               | 150
            GO     | const keep = 2 * time.Hour                             | 7200000
            """)
    void foldsConstantExpressions(Language language, String text, int value) {
        assertThat(constants(language, text)).contains(value);
    }

    @Test
    void skipsCommentsStringsNamesAndFractions() {
        assertThat(constants(Language.PYTHON, "crc32(n1, '%08x', 0.75, 7)  # 99"))
                .containsExactly(7);
    }

    @Test
    void skipsWhatDoesNotFitIntoAnInt() {
        assertThat(constants(Language.PYTHON, "x = 9 ** 999 * 3, 3 / 0, 0 / 0, 0xFFFFFFFFFFFFFFFF, " + "9".repeat(99)))
                .containsExactly(0, 3, 9, 999);
    }
}
