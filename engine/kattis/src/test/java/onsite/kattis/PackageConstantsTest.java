package onsite.kattis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class PackageConstantsTest {
    @Test
    void aValueThatLooksLikeAConstantStaysAsItIs() throws UnusablePackageException {
        assertThat(new PackageConstants(Map.of("a", "{{b}}", "b", "{{a}}")).in("{{a}} {{b}}"))
                .isEqualTo("{{b}} {{a}}");
    }

    @Test
    void everythingElseStaysAsItIs() throws UnusablePackageException {
        assertThat(new PackageConstants(Map.of("n", "$1\\")).in("{{n}} {{{n}}} {{m}} {n} {{ n }}"))
                .isEqualTo("$1\\ {$1\\} {{m}} {n} {{ n }}");
    }

    @Test
    void aSmallFileCantBecomeAHugeOne() {
        var constants = new PackageConstants(Map.of("a", "x".repeat(100_000)));

        assertThatThrownBy(() -> constants.in("{{a}}".repeat(150_000)))
                .isInstanceOf(UnusablePackageException.class)
                .hasMessageContaining("constants make a file longer than 4 million characters");
    }
}
