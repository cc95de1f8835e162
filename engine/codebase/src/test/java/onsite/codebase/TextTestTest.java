package onsite.codebase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TextTestTest {

    private static String fed(String input) {
        return new TextTest("", input, Optional.empty()).expandedInput();
    }

    @Test
    void aFileHasACommentAndTestsWithOrWithoutOutput() {
        assertThat(TextTest.parse("why\r\n=== one\r\nin\r\n--- expected\r\nout\r\n===\nmore"))
                .containsExactly(
                        new TextTest("one", "in\n", Optional.of("out\n")),
                        new TextTest("test 2", "more", Optional.empty()));
    }

    @Test
    void anEmptyExpectedOutputIsStillExpected() {
        assertThat(TextTest.parse("=== a\n--- expected").getFirst().expected()).contains("");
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
        assertThat(TextTest.normalizeOutput(" a \r\n\ne\u0301\n\n")).isEqualTo(" a\n\n\u00e9");
    }
}
