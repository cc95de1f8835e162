package onsite.judge.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.ComplexityClass;
import org.junit.jupiter.api.Test;

/// Which solutions a package's check measures again, by what the runs that judged them showed.
class DeclaredComplexityCheckTest {
    private static final Optional<ComplexityClass> LINEAR = Optional.of(ComplexityClass.LINEAR);
    private static final Optional<ComplexityClass> QUADRATIC = Optional.of(ComplexityClass.QUADRATIC);
    private static final Optional<ComplexityClass> UNCLEAR = Optional.empty();

    private static List<String> doubted(
            Optional<ComplexityClass> java, Optional<ComplexityClass> python, Optional<ComplexityClass> go) {
        Map<String, Optional<ComplexityClass>> shown = new LinkedHashMap<>();
        shown.put("java", java);
        shown.put("python", python);
        shown.put("go", go);
        return DeclaredComplexityCheck.doubted(ComplexityClass.LINEAR, shown, Optional.of("java"));
    }

    @Test
    void oneRunThatShowsTheClaimIsEnough() {
        assertThat(doubted(UNCLEAR, LINEAR, UNCLEAR)).isEmpty();
        assertThat(doubted(LINEAR, LINEAR, LINEAR)).isEmpty();
    }

    @Test
    void whoContradictsIsMeasuredAgain() {
        assertThat(doubted(UNCLEAR, LINEAR, QUADRATIC)).containsExactly("go");
        assertThat(doubted(QUADRATIC, QUADRATIC, UNCLEAR)).containsExactly("java", "python");
    }

    @Test
    void whereNobodyShowsTheClaimTheReferenceIsMeasured() {
        assertThat(doubted(UNCLEAR, UNCLEAR, UNCLEAR)).containsExactly("java");
        assertThat(doubted(UNCLEAR, QUADRATIC, UNCLEAR)).containsExactly("python", "java");
    }
}
