package onsite.codebase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class StdioTestCaseTest {

    private static String fed(String input) {
        return new StdioTestCase("", input, Optional.empty()).expandedInput();
    }

    @Test
    void aFileHasACommentAndTestsWithOrWithoutOutput() {
        assertThat(StdioTestCase.parse("why\r\n=== one\r\nin\r\n--- expected\r\nout\r\n===\nmore"))
                .containsExactly(
                        new StdioTestCase("one", "in\n", Optional.of("out\n")),
                        new StdioTestCase("test 2", "more", Optional.empty()));
    }

    @Test
    void anEmptyExpectedOutputIsStillExpected() {
        assertThat(StdioTestCase.parse("=== a\n--- expected").getFirst().expected())
                .contains("");
    }

    @Test
    void shorthandIsWrittenOut() {
        assertThat(fed("{{3*$1}}{{U+0009}}{{name}}\n\n")).isEqualTo("$1$1$1\t{{name}}\n");
    }

    @Test
    void shorthandCannotFillTheMemory() {
        assertThatThrownBy(() -> fed("{{9000000*a}}{{999999999999999999*bb}}"))
                .hasMessageContaining("16 million characters");
    }

    @Test
    void onlyInvisibleDifferencesAreIgnored() {
        assertThat(StdioTestCase.normalizeOutput(" a \r\n\ne\u0301\n\n")).isEqualTo(" a\n\n\u00e9");
    }
}
